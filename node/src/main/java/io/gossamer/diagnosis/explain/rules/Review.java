package io.gossamer.diagnosis.explain.rules;

import java.util.Optional;

/** A rule that looks at a whole explanation, and offers a better one. No review sees what another has offered. */
interface Review extends Rule {
    /** Empty if the fault stands as it is. */
    Optional<Fault> review(Fault fault, Scene scene);
}
