package io.gossamer.logs.delete;

import com.google.common.base.Suppliers;
import io.gossamer.logs.logql.EntryFilter;
import io.gossamer.logs.logql.LogLine;
import io.gossamer.logs.logql.LogPipeline;
import io.gossamer.logs.logql.LogStream;
import io.gossamer.logs.logql.WantedLabels;
import io.gossamer.proto.LogDeletionRecord;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.internal.LogRow;
import io.gossamer.storage.trace.internal.LogScan;
import io.gossamer.storage.trace.internal.LogSelection;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The lines that a deletion selects among the records of one node. Thread-safe. */
final class DeletedLines implements LogSelection {
    private final LogDeletionRecord deletion;
    private final String node;

    /** Few arriving lines are old enough to need it. */
    private final Supplier<EntryFilter> filter;

    DeletedLines(LogDeletionRecord deletion, String node) {
        this.deletion = deletion;
        this.node = node;
        filter = Suppliers.memoize(() -> new EntryFilter(LogPipeline.parseStored(deletion.getLogql()), node));
    }

    @Override
    public String id() {
        return deletion.getId();
    }

    @Override
    public boolean contains(LogEntry entry) {
        return isInRange(entry.timeNanos()) && filter.get().test(entry);
    }

    @Override
    public boolean mayContain(Origin origin, long timeNanos) {
        return isInRange(timeNanos) && filter.get().selects(origin);
    }

    private boolean isInRange(long timeNanos) {
        return timeNanos < deletion.getToNanos() && timeNanos >= deletion.getFromNanos();
    }

    @Override
    public LogScan<?> scan(Consumer<LogRow> selected) {
        return new Scan(selected);
    }

    private final class Scan extends LogScan<LogStream> {
        private final LogPipeline pipeline = LogPipeline.parseStored(deletion.getLogql());
        private final WantedLabels wanted = pipeline.wanted(List.of());
        private final Consumer<LogRow> selected;

        Scan(Consumer<LogRow> selected) {
            this.selected = selected;
            fromNanos = deletion.getFromNanos();
            toNanos = deletion.getToNanos();
            pipeline.narrow(this);
        }

        @Override
        public @Nullable LogStream select(Origin origin) {
            LogStream stream = LogStream.of(origin, node);
            return pipeline.selects(stream) ? stream : null;
        }

        @Override
        public boolean test(LogStream stream, LogRow row, long nanos) {
            return pipeline.surelyKeeps(new LogLine(stream, row, wanted));
        }

        @Override
        public boolean visit(LogStream stream, LogRow row) {
            if (test(stream, row, row.timeNanos())) {
                selected.accept(row);
            }
            return true;
        }
    }
}
