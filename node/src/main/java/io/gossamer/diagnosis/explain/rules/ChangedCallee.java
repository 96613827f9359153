package io.gossamer.diagnosis.explain.rules;

import io.gossamer.diagnosis.explain.CauseThresholds;
import io.gossamer.diagnosis.locate.Mechanism;
import io.gossamer.topology.WorkloadName;
import java.util.Optional;

/** A platform dates its changes to the second, and says whose they are. */
final class ChangedCallee implements Review {
    @Override
    public String statement() {
        return "An unchanged program whose trouble begins with the change of a workload that it calls is that workload's victim.";
    }

    @Override
    public Optional<Fault> review(Fault fault, Scene scene) {
        boolean vague =
                fault.mechanism().isWaiting() || fault.is(Mechanism.FAILING, Mechanism.WARNING, Mechanism.UNREADY);
        if (!(vague || fault.is(Mechanism.ERROR))
                || !scene.complaint.kind().equals("errors")
                || scene.trigger(fault.culprit())
                        .or(() -> Changed.restart(fault.culprit(), scene))
                        .isPresent()) {
            return Optional.empty();
        }
        return scene.site.calledBy(fault.culprit()).stream()
                .filter(callee -> WorkloadName.hasNamespace(callee.name()))
                .flatMap(callee -> scene
                        .trigger(callee)
                        .or(() -> Changed.restart(callee, scene))
                        .filter(change -> scene.inquiry.onsetMillis() - change.onsetMillis()
                                <= CauseThresholds.SLACK_NANOS / 1_000_000)
                        .map(change -> vague
                                ? fault.causedBy(Fault.of(callee, Mechanism.CHANGED, change))
                                : fault.blaming(callee))
                        .stream())
                .findFirst();
    }
}
