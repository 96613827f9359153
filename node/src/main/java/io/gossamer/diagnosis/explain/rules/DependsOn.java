package io.gossamer.diagnosis.explain.rules;

import io.gossamer.diagnosis.explain.CauseThresholds;
import io.gossamer.diagnosis.locate.Mechanism;
import io.gossamer.diagnosis.locate.Proof;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Product;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Follows every known call. A proxy only passes on what it gets; any other program may do without its callee. */
final class DependsOn implements EntityRule {
    @Override
    public String statement() {
        return "A fault of something that it calls began at the same time.";
    }

    @Override
    public Stream<? extends Finding> find(Entity entity, Scene scene) {

        return scene.site.calledBy(entity).stream()
                .map(callee -> relays(entity, callee, scene)
                        ? new Lead(callee, Optional.empty(), List.of(), deeper -> true, Optional.empty())
                        : new Lead(
                                callee,
                                Optional.empty(),
                                List.of(entity.label() + " needs " + callee.label()),
                                deeper -> isOfSameTime(deeper, scene) && !wasDoneWithout(entity, callee, deeper, scene),
                                Optional.empty()));
    }

    /** A server that ends long after the trouble began needs a call that shows it. */
    private static boolean isOfSameTime(Fault deeper, Scene scene) {
        return deeper.is(Mechanism.STOPPED, Mechanism.FROZEN)
                ? deeper.proof().onsetMillis() - scene.inquiry.onsetMillis()
                        <= 2 * CauseThresholds.TRIGGER_NANOS / 1_000_000
                : !deeper.is(Mechanism.CHANGED) || scene.isNew(deeper.proof());
    }

    /** A call that is only guessed does not exist if the measured calls went on well after its server had ended. */
    private static boolean wasDoneWithout(Entity caller, Entity callee, Fault deeper, Scene scene) {
        return deeper.mechanism().proof == Proof.STATE
                && scene.site.isOfCalls()
                && scene.complaint.onsetMillis() - deeper.proof().onsetMillis() > CauseThresholds.AFTERMATH_MILLIS
                && !scene.topology.sureReach(List.of(caller)).contains(callee);
    }

    static boolean relays(Entity caller, Entity callee, Scene scene) {
        return caller.is(Entity.Kind.TARGET)
                || caller.role() == Product.Role.PROXY
                || Product.PGBOUNCER.isNameOf(caller.name())
                || !scene.topology.possibleOwners(caller).isEmpty()
                || (caller.role() == Product.Role.WEB_SERVER && callee.role() != Product.Role.STORE);
    }
}
