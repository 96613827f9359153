package io.gossamer.diagnosis.sample;

import io.gossamer.core.time.TimeRange;
import io.gossamer.diagnosis.spans.Sample;
import io.gossamer.diagnosis.spans.SampledSpan;
import io.gossamer.proto.CauseSampleReply;
import io.gossamer.proto.CauseSampleRequest;
import io.gossamer.storage.trace.TraceId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Draws a sample in two rounds. Every node nominates, per service, the traces whose ids hash lowest; the lowest overall are then fetched
 * whole. Each service thus gets a uniform sample of its own, and busy services share their traces. Some failed requests are drawn on
 * purpose as well, so that a rare failure can be explained. Confined to one query.
 */
public final class Sampler {
    /** The nodes that may store telemetry. */
    public interface Nodes {
        int count();

        /** Passes on each answer, with its node's name, one at a time. */
        void ask(CauseSampleRequest request, BiConsumer<String, CauseSampleReply> onReply);

        /** The node that a process runs on, given its resource attributes and the node that received its spans. */
        String place(Map<String, String> resource, String receiver);

        /** The one node that has this address or host name. */
        Optional<String> nodeAt(String address);
    }

    /**
     * @param records spans and log lines over all nodes; this bounds time and memory
     * @param detailed with all attributes, further failed requests and the SDKs' metrics
     */
    public record Size(int tracesPerService, int records, boolean detailed) {
        public static final Size RANGE = new Size(400, 40_000, true);
        public static final Size BASELINE = new Size(800, 100_000, false);
    }

    private static final int TRACES_MAX = 12_000;

    private static final int FAILED_PER_SERVICE = 20;

    /** With more services than this, those in focus would get too few traces in equal turns. */
    private static final int EQUAL_SERVICES_MAX = 50;

    private static final int SATURATIONS_MAX = 200;

    /** What the nodes nominated for one service. */
    private static final class Nominees {
        final Survey.Lowest random = new Survey.Lowest();
        final Survey.Lowest failed = new Survey.Lowest();
    }

    private final Nodes nodes;
    private final SortedSet<String> focus;
    private int servicesOmitted;
    private boolean crowded;

    /** @param focus names of the services that matter most, if there are too many to examine all in depth */
    public Sampler(Nodes nodes, Collection<String> focus) {
        this.nodes = nodes;
        this.focus = focus.stream().limit(EQUAL_SERVICES_MAX).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Whether some sample had so many services that it depended on the focus. */
    public boolean isCrowded() {
        return crowded;
    }

    /** What the samples left out, in sentences. */
    public List<String> warnings() {
        return Stream.of(
                        servicesOmitted > 0
                                ? "About " + servicesOmitted + " services were not examined; the limit is 10,000."
                                : "",
                        crowded
                                ? "With so many services, only those that fail, alert or were asked for were examined in depth."
                                : "")
                .filter(text -> !text.isEmpty())
                .toList();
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

    /**
     * Draws a sample. In a crowded mesh, services that fail in a range come into focus, so draw the range before its baseline.
     *
     * @param settledNanos later spans may not have been exported yet
     */
    public Sample draw(Period period, Size size, long settledNanos) {
        if (period.isEmpty()) {
            return Sample.EMPTY;
        }
        Map<String, Nominees> nominees = new TreeMap<>();
        Map<String, Sample.Requests> requests = new HashMap<>();
        Map<String, Map<String, CauseSampleReply.LogCount>> logs = new HashMap<>();
        List<CauseSampleReply.Saturation> saturations = new ArrayList<>();
        CauseSampleRequest.Builder survey = period.request();
        survey.getSurveyBuilder()
                .setTracesPerService(size.tracesPerService())
                .addAllFocus(focus)
                .setFailedPerService(size.detailed() ? FAILED_PER_SERVICE : 0)
                .setSaturation(size.detailed());
        nodes.ask(survey.build(), (node, reply) -> {
            servicesOmitted += reply.getServicesOmitted();
            reply.getSaturationsList().stream()
                    .limit(Math.max(0, SATURATIONS_MAX - saturations.size()))
                    .forEach(saturations::add);
            for (CauseSampleReply.Service service : reply.getServicesList()) {
                String name = service.getName();
                if (nominees.size() >= Survey.SERVICES_MAX && !nominees.containsKey(name) && !focus.contains(name)) {
                    servicesOmitted++;
                    continue;
                }
                nominate(service, nominees.computeIfAbsent(name, first -> new Nominees()), size);
                if (service.getTraceLowCount() > 0) {
                    requests.merge(
                            name,
                            new Sample.Requests(
                                    service.getRequests(), service.getSeenRequests(), service.getSeenFailed()),
                            Sample.Requests::plus);
                }
                service.getLogsList()
                        .forEach(log -> logs.computeIfAbsent(name, first -> new TreeMap<>())
                                .merge(log.getTemplate(), log, Sampler::sum));
            }
        });
        crowded |= nominees.size() > EQUAL_SERVICES_MAX;
        requests.entrySet().stream()
                .filter(each -> size.detailed() && each.getValue().seenFailed() > 0)
                .sorted(Comparator.comparingLong(each -> -each.getValue().seenFailed()))
                .limit(Math.max(0, EQUAL_SERVICES_MAX / 2 - focus.size()))
                .forEach(each -> focus.add(each.getKey()));
        Map<String, List<CauseSampleReply.LogCount>> untraced = new HashMap<>();
        logs.forEach((service, lines) -> untraced.put(service, List.copyOf(lines.values())));
        return new Sample(
                fetch(nominees, period, size), period.nanos() / 1e9, settledNanos, requests, untraced, saturations);
    }

    private static void nominate(CauseSampleReply.Service service, Nominees nominees, Size size) {
        for (int i = 0; i < Math.min(service.getTraceHighCount(), service.getTraceLowCount()); i++) {
            nominees.random.add(service.getTraceHigh(i), service.getTraceLow(i), size.tracesPerService());
        }
        for (int i = 0; i < Math.min(service.getFailedTraceHighCount(), service.getFailedTraceLowCount()); i++) {
            nominees.failed.add(service.getFailedTraceHigh(i), service.getFailedTraceLow(i), FAILED_PER_SERVICE);
        }
    }

    private static CauseSampleReply.LogCount sum(CauseSampleReply.LogCount a, CauseSampleReply.LogCount b) {
        return a.toBuilder()
                .setSeen(a.getSeen() + b.getSeen())
                .setEstimated(a.getEstimated() + b.getEstimated())
                .setFirstNanos(Math.min(a.getFirstNanos(), b.getFirstNanos()))
                .build();
    }

    /** The services take turns, so that any first part of the result is a uniform sample for each of them. */
    private Map<TraceId, Integer> order(Map<String, Nominees> nominees, Size size) {
        record Turn(double time, TraceId trace) {}
        // The services that are not in focus together get as many turns as EQUAL_SERVICES_MAX / 10 that are.
        double othersPace = nominees.size() <= EQUAL_SERVICES_MAX || focus.isEmpty()
                ? 1
                : 10.0 * nominees.size() / EQUAL_SERVICES_MAX;
        List<Turn> turns = new ArrayList<>();
        nominees.forEach((service, own) -> {
            double pace = focus.contains(service) ? 1 : othersPace;
            for (Survey.Lowest lowest : List.of(own.random, own.failed)) {
                List<TraceId> ids = lowest.first(size.tracesPerService());
                for (int i = 0; i < ids.size(); i++) {
                    turns.add(new Turn(pace * (i + 1), ids.get(i)));
                }
            }
        });
        turns.sort(Comparator.comparingDouble(Turn::time));
        Map<TraceId, Integer> positions = new LinkedHashMap<>();
        turns.stream()
                .map(Turn::trace)
                .distinct()
                .limit(TRACES_MAX)
                .forEach(trace -> positions.put(trace, positions.size()));
        return positions;
    }

    private List<List<SampledSpan>> fetch(Map<String, Nominees> nominees, Period period, Size size) {
        Map<TraceId, Integer> positions = order(nominees, size);
        if (positions.isEmpty()) {
            return List.of();
        }
        CauseSampleRequest.Builder request = CauseSampleRequest.newBuilder();
        CauseSampleRequest.Fetch.Builder fetch = request.getFetchBuilder()
                .setRecordsMax(Math.max(
                        2 * TraceEncoder.TRACE_RECORDS_MAX,
                        Math.min(size.records(), 4 * size.records() / Math.max(1, nodes.count()))))
                .setAttributes(size.detailed())
                .setEntryAttributes(true);
        positions.keySet().forEach(id -> fetch.addTraceHigh(id.high()).addTraceLow(id.low()));
        TraceDecoder decoder = new TraceDecoder(List.copyOf(positions.keySet()), size.records(), nodes);
        nodes.ask(request.build(), decoder::add);

        Map<String, Set<TraceId>> counted = new HashMap<>();
        nominees.forEach((service, own) -> counted.put(
                service,
                own.random.first(size.tracesPerService()).stream()
                        .takeWhile(id -> positions.getOrDefault(id, Integer.MAX_VALUE) < decoder.wholeTraces())
                        .collect(Collectors.toSet())));
        return decoder.assemble(span -> {
            span.inPeriod = period.contains(span.startNanos);
            span.counted = span.inPeriod
                    && counted.getOrDefault(span.source.service.name(), Set.of())
                            .contains(span.trace);
        });
    }
}
