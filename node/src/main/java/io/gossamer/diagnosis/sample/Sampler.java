package io.gossamer.diagnosis.sample;

import io.gossamer.diagnosis.rank.Sample;
import io.gossamer.diagnosis.rank.SampledSpan;
import io.gossamer.proto.CauseSampleReply;
import io.gossamer.proto.CauseSampleRequest;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.tracing.query.TimeRange;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/**
 * Draws a sample in two rounds. Every node nominates, per service, the traces whose ids hash lowest; the lowest overall are then fetched
 * whole. Each service thus gets a uniform sample of its own, and busy services share their traces. Confined to one query.
 */
public final class Sampler {
    /** The nodes that may store telemetry. */
    public interface Nodes {
        int count();

        /** Passes on each answer, with its node's name, one at a time. */
        void ask(CauseSampleRequest request, BiConsumer<String, CauseSampleReply> onReply);

        /** The node that a process runs on, given its resource attributes and the node that received its spans. */
        String place(Map<String, String> resource, String receiver);
    }

    /** @param records spans and log lines over all nodes; this bounds time and memory */
    public record Size(int tracesPerService, int records, boolean attributes) {
        public static final Size RANGE = new Size(400, 40_000, true);
        public static final Size BASELINE = new Size(800, 100_000, false);
    }

    private static final int TRACES_MAX = 12_000;

    private final Nodes nodes;

    public Sampler(Nodes nodes) {
        this.nodes = nodes;
    }

    /** The whole minutes in and around the range in which some span began. */
    public Period timeWithSpans(TimeRange range) {
        SortedSet<Long> minutes = new TreeSet<>();
        nodes.ask(
                Period.of(range)
                        .request()
                        .setMinutes(CauseSampleRequest.Minutes.getDefaultInstance())
                        .build(),
                (node, reply) -> minutes.addAll(reply.getMinutesList()));
        return Period.ofMinutes(minutes);
    }

    /** @param settledNanos spans that end later are not counted, because their children may not have been exported yet */
    public Sample draw(Period period, Size size, long settledNanos) {
        if (period.isEmpty()) {
            return Sample.EMPTY;
        }
        Map<String, TreeMap<Long, TraceId>> nominees = new TreeMap<>();
        Map<String, Double> requests = new HashMap<>();
        Map<String, Map<String, CauseSampleReply.LogCount>> logs = new HashMap<>();
        CauseSampleRequest.Builder survey = period.request();
        survey.getSurveyBuilder().setTracesPerService(size.tracesPerService());
        nodes.ask(survey.build(), (node, reply) -> {
            for (CauseSampleReply.Service service : reply.getServicesList()) {
                if (nominees.size() < Survey.SERVICES_MAX || nominees.containsKey(service.getName())) {
                    nominate(service, nominees.computeIfAbsent(service.getName(), first -> new TreeMap<>()), size);
                    if (service.getTraceLowCount() > 0) {
                        requests.merge(service.getName(), service.getRequests(), Double::sum);
                    }
                    service.getLogsList()
                            .forEach(log -> logs.computeIfAbsent(service.getName(), first -> new TreeMap<>())
                                    .merge(log.getTemplate(), log, Sampler::sum));
                }
            }
        });
        Map<String, List<CauseSampleReply.LogCount>> untraced = new HashMap<>();
        logs.forEach((service, lines) -> untraced.put(service, List.copyOf(lines.values())));
        return new Sample(fetch(nominees, period, size, settledNanos), period.nanos() / 1e9, requests, untraced);
    }

    private static void nominate(CauseSampleReply.Service service, TreeMap<Long, TraceId> lowest, Size size) {
        for (int i = 0; i < service.getTraceLowCount(); i++) {
            TraceId id = new TraceId(service.getTraceHigh(i), service.getTraceLow(i));
            lowest.put(LocalSampler.priority(id.high(), id.low()), id);
            if (lowest.size() > size.tracesPerService()) {
                lowest.pollLastEntry();
            }
        }
    }

    private static CauseSampleReply.LogCount sum(CauseSampleReply.LogCount a, CauseSampleReply.LogCount b) {
        return a.toBuilder()
                .setSeen(a.getSeen() + b.getSeen())
                .setEstimated(a.getEstimated() + b.getEstimated())
                .setFirstNanos(Math.min(a.getFirstNanos(), b.getFirstNanos()))
                .build();
    }

    private List<List<SampledSpan>> fetch(
            Map<String, TreeMap<Long, TraceId>> nominees, Period period, Size size, long settledNanos) {
        // The services take turns, so that any first part of the list is a uniform sample for each of them.
        Map<TraceId, Integer> positions = new LinkedHashMap<>();
        Map<String, List<TraceId>> drawn = new TreeMap<>();
        nominees.forEach((service, lowest) -> drawn.put(service, List.copyOf(lowest.values())));
        for (int turn = 0; turn < size.tracesPerService() && positions.size() < TRACES_MAX; turn++) {
            for (List<TraceId> ids : drawn.values()) {
                if (turn < ids.size()) {
                    positions.putIfAbsent(ids.get(turn), positions.size());
                }
            }
        }
        if (positions.isEmpty()) {
            return List.of();
        }
        CauseSampleRequest.Builder request = CauseSampleRequest.newBuilder();
        CauseSampleRequest.Fetch.Builder fetch = request.getFetchBuilder()
                .setRecordsMax(Math.max(
                        2 * TraceEncoder.TRACE_RECORDS_MAX,
                        Math.min(size.records(), 4 * size.records() / Math.max(1, nodes.count()))))
                .setAttributes(size.attributes());
        positions.keySet().forEach(id -> fetch.addTraceHigh(id.high()).addTraceLow(id.low()));
        TraceDecoder decoder = new TraceDecoder(List.copyOf(positions.keySet()), size.records(), nodes);
        nodes.ask(request.build(), decoder::add);

        Map<String, Set<TraceId>> counted = new HashMap<>();
        drawn.forEach((service, ids) -> counted.put(
                service,
                ids.stream()
                        .takeWhile(id -> positions.getOrDefault(id, Integer.MAX_VALUE) < decoder.wholeTraces())
                        .collect(Collectors.toSet())));
        return decoder.assemble(span -> period.contains(span.startNanos)
                && span.startNanos + span.durationNanos <= settledNanos
                && counted.getOrDefault(span.source.service(), Set.of()).contains(span.trace));
    }
}
