package io.gossamer.diagnosis.explain.rules;

import java.util.Optional;

/** A rule that looks at a whole explanation, and moves its blame or doubts it. */
interface Review extends Rule {
    /** Empty if the fault stands as it is. */
    Optional<Fault> review(Fault fault, Scene scene);
}
