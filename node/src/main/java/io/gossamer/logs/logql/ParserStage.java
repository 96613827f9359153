package io.gossamer.logs.logql;

import io.gossamer.storage.trace.internal.LineProjection;
import io.gossamer.storage.trace.internal.LineValues;
import java.util.IdentityHashMap;

/**
 * A parser that works in two steps. Its projection finds the wanted values in the bytes of every line. Only once for each distinct result are
 * they decoded and made into labels.
 */
abstract class ParserStage implements Stage {
    /** A scan wants one or two sets of labels. */
    private final IdentityHashMap<WantedLabels, LineProjection> projections = new IdentityHashMap<>(2);

    /** It may also find values that are not wanted. */
    abstract LineProjection projectionFor(WantedLabels wanted);

    final LineValues valuesOf(LogLine line) {
        LineProjection projection = projections.get(line.wanted);
        if (projection == null) {
            projection = projectionFor(line.wanted);
            projections.put(line.wanted, projection);
        }
        return line.project(projection);
    }
}
