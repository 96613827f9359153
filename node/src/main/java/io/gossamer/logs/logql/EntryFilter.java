package io.gossamer.logs.logql;

import io.gossamer.promql.syntax.QueryException;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.internal.EntryRow;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Decides whether a log query selects records for removal. A line on which a stage fails is not selected. Thread-safe. */
public final class EntryFilter implements Predicate<LogEntry> {
    private final LogPipeline pipeline;
    private final WantedLabels wanted;
    private final String node;

    // Of the previous record.
    private @Nullable LogStream stream;
    private boolean selected;

    /** Throws {@link QueryException}. The node is the one whose own records these are. */
    public EntryFilter(String query, String node) {
        this(LogPipeline.parse(query), node);
    }

    /** It takes the pipeline over. */
    public EntryFilter(LogPipeline pipeline, String node) {
        this.pipeline = pipeline;
        wanted = pipeline.wanted(List.of());
        this.node = node;
    }

    @Override
    public synchronized boolean test(LogEntry entry) {
        return selects(entry.origin())
                && pipeline.surelyKeeps(new LogLine(Objects.requireNonNull(stream), new EntryRow(entry), wanted));
    }

    /** Whether the query's selector matches, whatever its stages do. */
    public synchronized boolean selects(Origin origin) {
        if (stream == null
                || !stream.origin().equals(origin)
                || !stream.origin().node().equals(origin.node())) {
            stream = LogStream.of(origin, node);
            selected = pipeline.selects(stream);
        }
        return selected;
    }
}
