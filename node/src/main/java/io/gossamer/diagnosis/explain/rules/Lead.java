package io.gossamer.diagnosis.explain.rules;

import io.gossamer.topology.Entity;
import io.gossamer.topology.Observation;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Sends the walk on to a callee.
 *
 * @param accepts the callee's faults that would explain what the caller sees
 * @param otherwise what the caller's evidence shows by itself. An accepted fault replaces it, and is then at least as well supported.
 */
record Lead(
        Entity callee,
        Optional<Observation> pointer,
        List<String> assumptions,
        Predicate<Fault> accepts,
        Optional<Fault> otherwise)
        implements Finding {}
