package io.gossamer.storage.trace;

import io.opentelemetry.proto.logs.v1.LogRecord;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** One search for the newest log entries that match a filter. */
final class LogSearch {
    private final LogFilter filter;
    private final Predicate<LogEntry> condition;
    private final String text;
    private final long to;
    private final int limit;
    private List<LogEntry> found = List.of();
    /** Rises to the time of the last entry once there are enough. */
    private long from;

    LogSearch(LogFilter filter, Predicate<LogEntry> condition, long from, long to, int limit) {
        this.condition = condition;
        this.filter = filter;
        this.text = filter.text().toLowerCase(Locale.ROOT);
        this.from = from;
        this.to = to;
        this.limit = Math.max(1, limit);
    }

    List<LogEntry> run(List<SegmentRef> newestFirst) throws IOException {
        List<Long> terms = filter.service().isEmpty() ? List.of() : List.of(Hashes.nameTerm(filter.service()));
        for (SegmentRef ref : newestFirst) {
            if (ref.info().logs > 0 && ref.info().hasStartIn(from, to)) {
                ref.readIfIndexed(terms, this::search);
            }
        }
        return found;
    }

    private void search(Segment row) throws IOException {
        BooleanSupplier shapeMatches = row.where(shape -> shape.log()
                && (filter.minSeverity() == 0 || shape.kind() >= filter.minSeverity())
                && SpanSearch.nameMatches(filter.service(), shape.name().service()));
        List<LogEntry> candidates = new ArrayList<>(found);
        while (row.next()) {
            if (row.startNanos() >= from
                    && row.startNanos() < to
                    && shapeMatches.getAsBoolean()
                    && (filter.traceId() == null || filter.traceId().equals(row.traceId()))) {
                LogEntry entry = row.log();
                if ((text.isEmpty() || hasText(entry.log())) && condition.test(entry)) {
                    candidates.add(entry);
                }
            }
        }
        candidates.sort(Comparator.comparingLong(LogEntry::timeNanos)
                .thenComparingLong(entry -> entry.log().getObservedTimeUnixNano())
                .reversed());
        RecordBudget budget = new RecordBudget(TraceStore.BATCH_BYTES_MAX);
        Set<LogEntry> newest = new LinkedHashSet<>();
        for (LogEntry entry : candidates) {
            if (newest.add(entry) && (!budget.add(entry) || newest.size() == limit)) {
                from = Math.max(from, entry.timeNanos());
                break;
            }
        }
        found = List.copyOf(newest);
    }

    private boolean hasText(LogRecord log) {
        return hasText(Attributes.text(log.getBody()))
                || hasText(log.getEventName())
                || log.getAttributesList().stream()
                        .anyMatch(attribute -> hasText(Attributes.text(attribute.getValue())));
    }

    private boolean hasText(String value) {
        return value.toLowerCase(Locale.ROOT).contains(text);
    }
}
