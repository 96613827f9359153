package io.gossamer.traceql;

import io.gossamer.proto.SpanAggregate;
import io.gossamer.proto.TraceQlReply;
import io.gossamer.storage.trace.SpanView;
import java.util.List;
import java.util.function.Consumer;

/**
 * The state of a metrics query, in bounded memory. A node adds its spans to one and sends {@link #partial}; the coordinator merges the
 * partial results into another. One tally does not do both. Not thread-safe.
 */
public sealed interface Tally permits SeriesTally, ComparisonTally {
    /** @param completion whether a comparison counts only fields */
    static Tally of(Query query, Steps steps, long bytesMax, boolean completion) {
        if (query.metric instanceof Metric.Series series) {
            return new SeriesTally(series, steps, bytesMax);
        }
        if (query.metric instanceof Metric.Compare compare) {
            return new ComparisonTally(compare, bytesMax, !completion);
        }
        throw new IllegalArgumentException("the query has no metrics function");
    }

    /** Counts a span that starts in the range. */
    void add(SpanView span);

    SpanAggregate.Builder partial(boolean withExemplars);

    /** About the spans added so far. */
    List<String> warnings();

    void merge(SpanAggregate partial);

    /** Describes the merged result, and reports what it leaves out. */
    void finish(TraceQlReply.Builder reply, int exemplars, Consumer<String> warnings);
}
