package io.gossamer.diagnosis.explain.rules;

import io.gossamer.diagnosis.locate.Mechanism;
import io.gossamer.topology.Observation.Kind;
import java.util.Optional;

/** Heartbeats, streams and periodic jobs wait too. A wait that holds up requests shows at each program on their way. */
final class BackgroundWait implements Doubt {
    @Override
    public String statement() {
        return "A wait explains a symptom only if its requests are seen to be held up by it.";
    }

    @Override
    public Optional<String> doubt(Fault fault, Scene scene) {
        if (!fault.is(Mechanism.NO_ANSWER) || fault.proof().isMessage()) {
            return Optional.empty();
        }
        boolean alone = fault.isOneWait()
                && scene.complaint.kind().equals("errors")
                && fault.trail().stream()
                        .allMatch(seen -> seen.is(Kind.FAILING) || (!seen.isMessage() && seen.value() <= 2));
        return alone
                ? Optional.of("only one connection waits, and nothing times out")
                : fault.steps().stream()
                        .filter(step -> step.rule() instanceof DependsOn
                                && !DependsOn.relays(step.from(), step.to(), scene)
                                && !scene.topology.isTraced(step.from())
                                && scene.isSampled(step.from()))
                        .findFirst()
                        .map(step -> "nothing is seen to wait for " + step.to().label());
    }
}
