package io.gossamer.diagnosis.explain.rules;

import io.gossamer.diagnosis.explain.CauseThresholds;
import io.gossamer.diagnosis.locate.Mechanism;
import io.gossamer.diagnosis.locate.Proof;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Observation.Kind;
import io.gossamer.topology.Product;
import java.util.Optional;

/** Programs log some reasons, such as a missing file, only as warnings. */
final class WarningPerFailure implements Review {
    @Override
    public String statement() {
        return "A new warning that comes about once per failed request is its reason.";
    }

    @Override
    public Optional<Fault> review(Fault fault, Scene scene) {

        Observation warning = fault.proof();
        if (fault.culprit().role() == Product.Role.PROXY && scene.has(fault.culprit(), Kind.SERVER_ERRORS)) {
            return Optional.empty();
        }
        return fault.path().stream()
                .filter(entity -> warning.is(Kind.DOUBTFUL) && scene.isTrigger(warning) && scene.isSampled(entity))
                .flatMap(entity -> scene.all(entity, Kind.FAILING))
                .filter(failing -> failing.value() >= CauseThresholds.REFUSALS_MIN
                        && warning.value() >= Math.min(failing.value() / 2, CauseThresholds.MATCHING_LINES_MAX))
                .findFirst()
                .map(failing -> fault.causedBy(
                        Fault.of(fault.culprit(), Mechanism.ERROR, warning).with(Support.of(Proof.TIMING))));
    }
}
