package io.gossamer.diagnosis.explain.rules;

import java.util.Optional;

/** A rule that keeps an explanation from being named as the cause. Each judges by itself, after the reviews. */
interface Doubt extends Rule {
    /** Why the fault does not convince, as a clause. */
    Optional<String> doubt(Fault fault, Scene scene);

    /** Whether the fault's evidence then counts for nothing, so that it is not even the best guess. */
    default boolean refutes() {
        return false;
    }
}
