package io.gossamer.diagnosis.explain.rules;

import io.gossamer.topology.Entity;
import java.util.stream.Stream;

/** A rule that reads what was observed of one entity on the walk. */
interface EntityRule extends Rule {
    Stream<? extends Finding> find(Entity entity, Scene scene);
}
