package io.gossamer.diagnosis.sample;

import io.gossamer.diagnosis.rank.Templates;
import io.gossamer.proto.CauseSampleReply;
import io.gossamer.proto.CauseSampleReply.LogCount;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.SegmentSample;
import io.gossamer.storage.trace.SpanSummary;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.storage.trace.TraceStore;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The first round on one node: nominates traces for each service, and counts requests and untraced warnings. */
final class Survey {
    static final int SERVICES_MAX = 500;

    private static final int TRACES_PER_SERVICE_MAX = 2_000;
    private static final int TEMPLATES_PER_SERVICE_MAX = 50;

    private static final class Tally {
        final TreeMap<Long, TraceId> lowest = new TreeMap<>();
        final Map<String, LogCount.Builder> logs = new HashMap<>();
        long cutoff = Long.MAX_VALUE;
        long requests;
    }

    private final int tracesPerService;
    private final Map<String, Tally> services = new HashMap<>();

    Survey(int tracesPerService) {
        this.tracesPerService = Math.max(1, Math.min(TRACES_PER_SERVICE_MAX, tracesPerService));
    }

    CauseSampleReply read(TraceStore store, NavigableMap<Long, Long> ranges) throws StorageException {
        SegmentSample segments = new SegmentSample(ranges, this::addSpan, this::addLog);
        store.sample(segments);
        CauseSampleReply.Builder reply = CauseSampleReply.newBuilder();
        services.forEach((name, tally) -> {
            CauseSampleReply.Service.Builder service =
                    reply.addServicesBuilder().setName(name).setRequests(tally.requests * segments.weight(name, false));
            tally.lowest.values().forEach(id -> service.addTraceHigh(id.high()).addTraceLow(id.low()));
            tally.logs
                    .values()
                    .forEach(log -> service.addLogs(log.setEstimated(log.getSeen() * segments.weight(name, true))));
        });
        return reply.build();
    }

    private @Nullable Tally tally(String service) {
        return services.size() < SERVICES_MAX
                ? services.computeIfAbsent(service, first -> new Tally())
                : services.get(service);
    }

    private void addSpan(SpanSummary span) {
        Tally tally = tally(span.service());
        if (tally == null || !span.timed()) {
            return;
        }
        if (span.kind() == SpanKind.SPAN_KIND_SERVER
                || span.kind() == SpanKind.SPAN_KIND_CONSUMER
                || span.parentId() == 0) {
            tally.requests++;
        }
        long priority = LocalSampler.priority(span.traceHigh(), span.traceLow());
        if (priority < tally.cutoff) {
            tally.lowest.put(priority, new TraceId(span.traceHigh(), span.traceLow()));
            if (tally.lowest.size() > tracesPerService) {
                tally.cutoff = tally.lowest.pollLastEntry().getKey();
            }
        }
    }

    private void addLog(LogEntry entry) {
        Tally tally = tally(entry.origin().service());
        String text = Attributes.text(entry.log().getBody());
        String template = Templates.ofLog(entry.severity(), text);
        if (tally != null && (tally.logs.size() < TEMPLATES_PER_SERVICE_MAX || tally.logs.containsKey(template))) {
            LogCount.Builder count = tally.logs.computeIfAbsent(template, first -> LogCount.newBuilder()
                    .setTemplate(template)
                    .setExample(TraceEncoder.example(text))
                    .setSeverity(entry.severity())
                    .setFirstNanos(entry.timeNanos()));
            count.setSeen(count.getSeen() + 1).setFirstNanos(Math.min(count.getFirstNanos(), entry.timeNanos()));
        }
    }
}
