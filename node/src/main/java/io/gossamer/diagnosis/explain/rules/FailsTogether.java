package io.gossamer.diagnosis.explain.rules;

import io.gossamer.diagnosis.explain.CauseThresholds;
import io.gossamer.diagnosis.locate.Mechanism;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Observation.Kind;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Follows the calls of a program whose errors name no server, unless a change of its own explains them. */
final class FailsTogether implements EntityRule {
    @Override
    public String statement() {
        return "A program that begins to complain together with its callee is that callee's victim.";
    }

    @Override
    public Stream<? extends Finding> find(Entity entity, Scene scene) {

        return scene.signs(entity, Kind.ERROR, Kind.REFUSED, Kind.TIMEOUT)
                .filter(sign -> sign.assumptions().isEmpty()
                        && scene.callees(entity, sign.seen()).isEmpty())
                .flatMap(sign -> scene.site.calledBy(entity).stream()
                        .map(callee -> new Lead(
                                callee,
                                Optional.of(sign.seen()),
                                List.of(),
                                deeper -> deeper.convinces()
                                        && !changedLast(entity, deeper.culprit(), scene)
                                        && (deeper.is(Mechanism.LIMIT, Mechanism.ERROR)
                                                || (scene.isOfUnnamedCall(sign.seen()) && !deeper.isOneWait())),
                                Optional.empty())));
    }

    /** A rollout changes both within moments, and the caller's change then stays the likelier one. */
    private static boolean changedLast(Entity caller, Entity callee, Scene scene) {
        return scene.trigger(caller)
                .filter(own -> scene.trigger(callee)
                        .filter(other ->
                                other.onsetMillis() - own.onsetMillis() > CauseThresholds.TRIGGER_NANOS / 1_000_000)
                        .isEmpty())
                .isPresent();
    }
}
