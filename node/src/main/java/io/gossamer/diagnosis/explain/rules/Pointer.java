package io.gossamer.diagnosis.explain.rules;

import io.gossamer.diagnosis.locate.Mechanism;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Observation;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** An observation of a caller that involves a callee. */
record Pointer(Observation seen, Entity callee, List<String> assumptions) {
    Fault fault(Mechanism mechanism) {
        return Fault.of(callee, mechanism, seen);
    }

    /** Concludes this fault, unless the callee is broken in a way that explains anything. */
    Lead to(Fault fault) {
        return to(fault, deeper -> false);
    }

    Lead to(Fault otherwise, Predicate<Fault> accepts) {
        return new Lead(
                callee,
                Optional.of(seen),
                assumptions,
                accepts.or(deeper -> deeper.mechanism().isHard() && deeper.convinces()),
                Optional.of(otherwise));
    }
}
