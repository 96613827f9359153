package io.gossamer.diagnosis.sample;

import io.gossamer.proto.CauseSampleReply;
import io.gossamer.proto.CauseSampleReply.LogCount;
import io.gossamer.proto.CauseSampleRequest;
import io.gossamer.services.requests.AccessLogs;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.SegmentSample;
import io.gossamer.storage.trace.SpanSummary;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.storage.trace.TraceStore;
import io.gossamer.storage.trace.internal.MetricSource;
import io.gossamer.telemetry.query.Templates;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** The first round on one node: nominates traces for each service, and counts requests and untraced warnings. */
final class Survey {
    static final int SERVICES_MAX = 10_000;

    /** Services that are neither in focus nor failing share this many nominations. */
    private static final int TRACES_MAX = 40_000;

    private static final int TRACES_PER_SERVICE_MAX = 2_000;
    private static final int FAILING_SERVICES_MAX = 20;
    private static final int TEMPLATES_PER_SERVICE_MAX = 50;

    /** The traces whose ids hash lowest. */
    static final class Lowest {
        private final TreeMap<Long, TraceId> traces = new TreeMap<>();
        private long cutoff = Long.MAX_VALUE;

        void add(long high, long low, int limit) {
            long priority = LocalSampler.priority(high, low);
            if (priority < cutoff) {
                traces.put(priority, new TraceId(high, low));
            }
            while (traces.size() > limit) {
                cutoff = traces.pollLastEntry().getKey();
            }
        }

        List<TraceId> first(int count) {
            return traces.values().stream().limit(count).toList();
        }
    }

    private static final class Tally {
        final Lowest lowest = new Lowest();
        final Lowest lowestFailed = new Lowest();
        final Map<String, LogCount.Builder> logs = new HashMap<>();
        long requests;
        long failed;
    }

    private final CauseSampleRequest.Survey request;
    private final Set<String> focus;
    private final int tracesPerService;
    private final Map<String, Tally> services = new HashMap<>();
    private final Set<String> omitted = new HashSet<>();
    private int failing;

    Survey(CauseSampleRequest.Survey request) {
        this.request = request;
        focus = new HashSet<>(request.getFocusList());
        tracesPerService = Math.max(1, Math.min(TRACES_PER_SERVICE_MAX, request.getTracesPerService()));
    }

    CauseSampleReply read(
            TraceStore store, LongFunction<Optional<MetricSource>> metrics, NavigableMap<Long, Long> ranges)
            throws StorageException {
        SegmentSample segments = new SegmentSample(ranges, this::addSpan, this::addLog);
        store.sample(segments);
        CauseSampleReply.Builder reply = CauseSampleReply.newBuilder().setServicesOmitted(omitted.size());
        services.forEach((name, tally) -> {
            CauseSampleReply.Service.Builder service = reply.addServicesBuilder()
                    .setName(name)
                    .setRequests(tally.requests * segments.weight(name, false))
                    .setSeenRequests(tally.requests)
                    .setSeenFailed(tally.failed);
            tally.lowest
                    .first(limit(name))
                    .forEach(id -> service.addTraceHigh(id.high()).addTraceLow(id.low()));
            tally.lowestFailed
                    .first(tracesPerService)
                    .forEach(id -> service.addFailedTraceHigh(id.high()).addFailedTraceLow(id.low()));
            tally.logs
                    .values()
                    .forEach(log -> service.addLogs(log.setEstimated(log.getSeen() * segments.weight(name, true))));
        });
        Optional<MetricSource> source =
                request.getSaturation() && !ranges.isEmpty() ? metrics.apply(ranges.firstKey()) : Optional.empty();
        if (source.isPresent()) {
            reply.addAllSaturations(SdkMetrics.saturations(
                    source.get(), ranges.firstKey(), ranges.lastEntry().getValue()));
        }
        return reply.build();
    }

    private int limit(String service) {
        return focus.contains(service) ? tracesPerService : Math.min(tracesPerService, TRACES_MAX / services.size());
    }

    private @Nullable Tally tally(String service) {
        if (services.size() < SERVICES_MAX || services.containsKey(service) || focus.contains(service)) {
            return services.computeIfAbsent(service, first -> new Tally());
        }
        if (omitted.size() < SERVICES_MAX) {
            omitted.add(service);
        }
        return null;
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
            if (span.error()) {
                if (tally.failed++ == 0 && failing++ < FAILING_SERVICES_MAX) {
                    focus.add(span.service());
                }
                tally.lowestFailed.add(
                        span.traceHigh(),
                        span.traceLow(),
                        Math.min(request.getFailedPerService(), limit(span.service())));
            }
        }
        tally.lowest.add(span.traceHigh(), span.traceLow(), limit(span.service()));
    }

    private void addLog(LogEntry entry) {
        if (AccessLogs.isRequest(entry)) {
            return;
        }
        Tally tally = tally(entry.origin().service());
        String text = Attributes.text(entry.log().getBody());
        String template = Templates.ofLog(entry.severity(), text);
        if (tally != null && (tally.logs.size() < TEMPLATES_PER_SERVICE_MAX || tally.logs.containsKey(template))) {
            LogCount.Builder count = tally.logs.computeIfAbsent(
                    template,
                    first -> LogCount.newBuilder()
                            .setTemplate(template)
                            .setExample(TraceEncoder.example(text))
                            .setSeverity(entry.severity())
                            .setFirstNanos(entry.timeNanos()));
            count.setSeen(count.getSeen() + 1).setFirstNanos(Math.min(count.getFirstNanos(), entry.timeNanos()));
        }
    }
}
