package io.gossamer.diagnosis.explain.rules;

import io.gossamer.diagnosis.explain.CauseThresholds;
import io.gossamer.diagnosis.explain.Complaint;
import io.gossamer.diagnosis.locate.Mechanism;
import io.gossamer.topology.Observation.Kind;
import java.util.Optional;

/** Doubts a fault that would cause another kind of symptom. */
final class FitsSymptom implements Doubt {
    @Override
    public String statement() {
        return "Errors explain slowness only if a caller waits for their author, and a change alone explains only failures.";
    }

    @Override
    public Optional<String> doubt(Fault fault, Scene scene) {

        Complaint complaint = scene.complaint;
        if (fault.is(Mechanism.CHANGED)) {
            boolean lasting = complaint.entity().isService()
                    || (scene.has(complaint.entity(), Kind.FAILING)
                            && scene.isSampled(fault.culprit())
                            && scene.inquiry.nowMillis() - fault.proof().onsetMillis() > CauseThresholds.QUIET_MILLIS);
            boolean silenced = complaint.kind().equals("absence")
                    && (fault.path().size() == 1
                            || fault.trail().stream().anyMatch(each -> each.is(Kind.CALLS_STOPPED)));
            return silenced || (complaint.kind().equals("errors") && lasting)
                    ? Optional.empty()
                    : Optional.of("a change alone explains only requests that keep failing");
        }
        return complaint.kind().equals("latency")
                        && fault.is(Mechanism.ERROR, Mechanism.CROWDED)
                        && fault.trail().stream().noneMatch(each -> each.is(Kind.WAITS))
                ? Optional.of("nothing is seen to wait for " + fault.culprit().label())
                : Optional.empty();
    }
}
