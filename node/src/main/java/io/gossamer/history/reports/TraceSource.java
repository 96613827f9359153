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
import io.gossamer.storage.trace.SpanPage;
import io.gossamer.storage.trace.SpanSummary;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.storage.trace.TraceStore;
import io.gossamer.text.Escape;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Reads what reports and exports need from tracing. Blocks. */
public final class TraceSource {
    private static final int SERVICES_MAX = 20;
    private static final int PAGE_ROWS = 4000;
    private static final int PAGE_BYTES = 1 << 20;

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
        if (reply.getCoverage().getMissingCount() > 0) {
            String names = reply.getCoverage().getMissingList().stream()
                    .map(missing -> missing.getNode())
                    .collect(Collectors.joining(", "));
            report.addNotes(
                    "Services: requests on nodes that did not answer are not counted: " + Escape.truncate(names, 500));
        }
        reply.getServicesList().stream()
                .sorted(Comparator.comparingDouble(
                                (RequestStats each) -> (double) each.getErrors() / Math.max(1, each.getCount()))
                        .thenComparingDouble(RequestStats::getP99Seconds)
                        .reversed())
                .limit(SERVICES_MAX)
                .forEach(each -> {
                    ReportService.Builder service = report.addServicesBuilder()
                            .setName(each.getService())
                            .setRequests(each.getCount())
                            .setErrors(each.getErrors());
                    if (each.getUntimed()) {
                        service.setUntimed(true);
                    } else {
                        service.setP50Seconds(each.getP50Seconds()).setP99Seconds(each.getP99Seconds());
                    }
                });
    }

    /** The earliest spans on this node that start in the range and sort after the request's cursor. */
    SpanRowsReply spans(SpanRowsRequest request) throws StorageException {
        long start = request.getStartUnixNanos();
        Optional<TraceStore> traces = start < request.getEndUnixNanos() ? store.get() : Optional.empty();
        if (traces.isEmpty()) {
            return SpanRowsReply.getDefaultInstance();
        }
        List<SpanPage.Entry<SpanRow>> page = traces.get()
                .earliest(
                        start,
                        request.hasAfterPosition() ? request.getAfterPosition() : -1,
                        request.getEndUnixNanos(),
                        PAGE_ROWS,
                        TraceSource::row);
        SpanRowsReply.Builder reply = SpanRowsReply.newBuilder();
        Set<SpanRow> distinct = new HashSet<>();
        int bytes = 0;
        for (int i = 0; i < page.size() && !reply.hasNext(); i++) {
            SpanPage.Entry<SpanRow> entry = page.get(i);
            if (distinct.add(entry.value())) {
                reply.addRows(entry.value());
                bytes += entry.value().getSerializedSize();
            }
            if (bytes > PAGE_BYTES || i == PAGE_ROWS - 1) {
                reply.setNext(request.toBuilder()
                        .setStartUnixNanos(entry.startNanos())
                        .setAfterPosition(entry.position()));
            }
        }
        return reply.build();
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
