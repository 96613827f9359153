package io.gossamer.storage.trace;

import io.gossamer.storage.trace.internal.FirstLogs;
import io.gossamer.storage.trace.internal.LogRow;
import io.gossamer.storage.trace.internal.LogScan;
import io.gossamer.storage.trace.internal.Needle;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Serves the methods that take a {@link LogFilter}: a scan that keeps the newest matching entries. */
final class LogSearch extends LogScan<Origin> {
    private final LogFilter filter;
    private final Predicate<LogEntry> condition;
    private final String text;
    private final FirstLogs<LogEntry> newest;

    LogSearch(LogFilter filter, Predicate<LogEntry> condition, long from, long to, int limit) {
        this.condition = condition;
        this.filter = filter;
        text = filter.text().toLowerCase(Locale.ROOT);
        fromNanos = from;
        toNanos = to;
        trace = filter.traceId();
        required = text.isEmpty() ? List.of() : List.of(List.of(new Needle(filter.text(), true, false, false)));
        newest = new FirstLogs<>(this, Math.max(1, limit), TraceStore.BATCH_BYTES_MAX);
    }

    @Override
    public @Nullable Origin select(Origin origin) {
        return filter.service().isEmpty() || filter.service().equalsIgnoreCase(origin.service()) ? origin : null;
    }

    @Override
    public boolean visit(Origin origin, LogRow row) {
        if ((filter.minSeverity() == 0 || row.severity() >= filter.minSeverity())
                && newest.wants(row)
                && row.anyText(value -> value.toLowerCase(Locale.ROOT).contains(text))) {
            LogEntry entry = row.entry();
            if (condition.test(entry)) {
                newest.add(row, entry, entry, 0);
            }
        }
        return true;
    }

    List<LogEntry> found() {
        RecordBudget budget = new RecordBudget(TraceStore.BATCH_BYTES_MAX);
        List<LogEntry> found = new ArrayList<>();
        for (LogEntry entry : newest.values()) {
            found.add(entry);
            if (!budget.add(entry)) {
                break;
            }
        }
        return found;
    }
}
