package io.gossamer.history.reports;

import io.gossamer.core.rpc.CallFailure;
import io.gossamer.proto.NetworkReport;
import io.gossamer.proto.ReportService;
import io.gossamer.proto.RequestStats;
import io.gossamer.proto.ServiceStatsReply;
import io.gossamer.proto.ServiceStatsRequest;
import io.gossamer.proto.SpanRow;
import io.gossamer.proto.SpanRowsReply;
import io.gossamer.proto.SpanRowsRequest;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.SpanSummary;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.storage.trace.TraceStore;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;

/** Reads what reports and exports need from tracing. Blocks. */
public final class TraceSource {
    private static final int SERVICES_MAX = 20;
    private static final int PAGE_ROWS = 4000;
    private static final int PAGE_BYTES = 1 << 20;
    private static final long MINUTE_NANOS = 60_000_000_000L;
    private static final Comparator<SpanRow> ORDER = Comparator.comparingLong(SpanRow::getStartUnixNanos)
            .thenComparing(SpanRow::getTraceId)
            .thenComparingLong(SpanRow::getSpanId)
            .thenComparing(SpanRow::getKind)
            .thenComparing(SpanRow::getService);

    private final Supplier<Optional<TraceStore>> store;
    private final Function<ServiceStatsRequest, ServiceStatsReply> statistics;

    public TraceSource(
            Supplier<Optional<TraceStore>> store, Function<ServiceStatsRequest, ServiceStatsReply> statistics) {
        this.store = store;
        this.statistics = statistics;
    }

    void addServices(NetworkReport.Builder report) {
        ServiceStatsReply reply;
        try {
            reply = statistics.apply(ServiceStatsRequest.newBuilder()
                    .setStart(report.getStart())
                    .setEnd(report.getEnd())
                    .build());
        } catch (RuntimeException e) {
            report.addNotes(
                    "Service statistics could not be read: " + CallFailure.of(e).getMessage() + ".");
            return;
        }
        reply.getCoverage().getWarningsList().forEach(warning -> report.addNotes("Services: " + warning));
        reply.getServicesList().stream()
                .sorted(Comparator.comparingDouble(
                                (RequestStats each) -> (double) each.getErrors() / Math.max(1, each.getCount()))
                        .thenComparingDouble(RequestStats::getP99Seconds)
                        .reversed())
                .limit(SERVICES_MAX)
                .forEach(each -> report.addServices(ReportService.newBuilder()
                        .setName(each.getService())
                        .setRequests(each.getCount())
                        .setErrors(each.getErrors())
                        .setP50Seconds(each.getP50Seconds())
                        .setP99Seconds(each.getP99Seconds())));
    }

    /** The earliest spans on this node that start in the range and sort after the request's cursor. */
    SpanRowsReply spans(SpanRowsRequest request) throws StorageException {
        long start = request.getStartUnixNanos();
        Optional<TraceStore> traces = start < request.getEndUnixNanos() ? store.get() : Optional.empty();
        if (traces.isEmpty()) {
            return SpanRowsReply.getDefaultInstance();
        }
        long end = sliceEnd(traces.get(), start, request.getEndUnixNanos());
        // The store scans in arrival order, so keep the earliest rows, and one more to tell whether the slice is
        // finished.
        NavigableSet<SpanRow> earliest = new TreeSet<>(ORDER);
        traces.get().scan(start, end, span -> {
            if (span.startNanos() >= start
                    && (earliest.size() <= PAGE_ROWS
                            || span.startNanos() <= earliest.last().getStartUnixNanos())) {
                SpanRow row = row(span);
                if (ORDER.compare(row, request.getAfter()) > 0
                        && earliest.add(row)
                        && earliest.size() > PAGE_ROWS + 1) {
                    earliest.pollLast();
                }
            }
        });
        SpanRowsReply.Builder reply = SpanRowsReply.newBuilder();
        int bytes = 0;
        for (SpanRow row : earliest) {
            reply.addRows(row);
            bytes += row.getSerializedSize();
            if (bytes > PAGE_BYTES || reply.getRowsCount() > PAGE_ROWS) {
                return reply.setNext(request.toBuilder()
                                .setStartUnixNanos(row.getStartUnixNanos())
                                .setAfter(row))
                        .build();
            }
        }
        return (end < request.getEndUnixNanos()
                        ? reply.setNext(request.toBuilder().setStartUnixNanos(end))
                        : reply)
                .build();
    }

    /** The end of a slice of time that holds about one page, so that a page does not scan the whole store. */
    private static long sliceEnd(TraceStore traces, long start, long end) throws StorageException {
        long spans = 0;
        for (Map.Entry<Long, Long> minute : traces.spansPerMinute(start, end).entrySet()) {
            spans += minute.getValue();
            if (spans >= PAGE_ROWS) {
                return Math.min(
                        end, Math.max(start, minute.getKey() * MINUTE_NANOS) + MINUTE_NANOS * PAGE_ROWS / spans);
            }
        }
        return end;
    }

    private static SpanRow row(SpanSummary span) {
        return SpanRow.newBuilder()
                .setTraceId(new TraceId(span.traceHigh(), span.traceLow()).toString())
                .setSpanId(span.spanId())
                .setParentId(span.parentId())
                .setStartUnixNanos(span.startNanos())
                .setDurationNanos(span.durationNanos())
                .setService(span.service())
                .setOperation(span.operation())
                .setRemoteService(span.remoteService())
                .setKind(span.kind().name().replace("SPAN_KIND_", "").toLowerCase(Locale.ROOT))
                .setError(span.error())
                .build();
    }
}
