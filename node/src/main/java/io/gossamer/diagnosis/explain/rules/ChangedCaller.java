package io.gossamer.diagnosis.explain.rules;

import io.gossamer.diagnosis.locate.Mechanism;
import io.gossamer.text.ErrorMeaning;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Product;
import java.util.Optional;

/** Moves the blame for a rejected query, as after a release without its migration. */
final class ChangedCaller implements Review {
    @Override
    public String statement() {
        return "A store that rejects what a changed application asks is not at fault, unless it has changed too.";
    }

    @Override
    public Optional<Fault> review(Fault fault, Scene scene) {

        int place = fault.path().indexOf(fault.culprit());
        return place > 0
                        && fault.is(Mechanism.ERROR)
                        && fault.culprit().role() == Product.Role.STORE
                        && scene.trigger(fault.culprit()).isEmpty()
                ? Optional.of(fault.path().get(place - 1))
                        .filter(caller -> Scene.runsCode(caller)
                                && (scene.trigger(caller).isPresent() || followsRestart(fault, caller, scene)))
                        .map(fault::blaming)
                : Optional.empty();
    }

    /** A restart also brings to light a password or a right that the store changed earlier. */
    private static boolean followsRestart(Fault fault, Entity caller, Scene scene) {
        return !ErrorMeaning.isAny(fault.proof().quotation(), ErrorMeaning.FATAL, ErrorMeaning.DISCONNECTED)
                && Changed.restart(caller, scene)
                        .filter(start -> start.onsetMillis() < fault.proof().onsetMillis())
                        .isPresent();
    }
}
