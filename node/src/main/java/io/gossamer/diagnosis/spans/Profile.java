package io.gossamer.diagnosis.spans;

import io.gossamer.diagnosis.cause.CauseThresholds;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.telemetry.query.Templates;
import io.gossamer.topology.Entity;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A sample turned into series of observations, each in the order in which its traces began. */
final class Profile {
    /** Bounds the work for services that put ids into span names or log lines. */
    private static final int SERIES_MAX = 20_000;

    /** Random arrivals leave no gap this long, so it is a time that the period leaves out or in which traffic had stopped. */
    private static final double PAUSE_SECONDS_MIN = 20;

    private static final double PAUSE_FACTOR = 20;

    /** A call or log template that occurred in a request. */
    record Event(Signal signal, String name) {}

    /** The calls and logs of one request within its service. */
    static final class Request {
        /** With the time of each one's first occurrence. */
        final Map<Event, Long> events = new HashMap<>(4);

        final Map<SeriesKey, List<SampledSpan>> calls = new HashMap<>(2);

        /** A callee that usually reports did not, so the calls of this request cannot be compared. */
        boolean incomplete;
    }

    final Sample sample;
    final Entities entities;
    final Map<SeriesKey, List<Observation>> series = new LinkedHashMap<>();
    final Map<Event, SampledSpan.Log> logExamples = new HashMap<>();

    private final Map<Entity, List<SampledSpan>> requestsByService = new TreeMap<>();
    private final Map<TraceId, List<SampledSpan>> traces = new HashMap<>();
    private final IdentityHashMap<SampledSpan, Request> requests = new IdentityHashMap<>();
    private final Map<String, List<Event>> logEvents = new HashMap<>();
    private final Map<String, Integer> countedByName = new HashMap<>();

    Profile(Sample sample, Entities entities) {
        this.sample = sample;
        this.entities = entities;
        sample.traces().stream()
                .sorted(Comparator.comparingLong(trace -> trace.get(0).startNanos))
                .forEach(this::addTrace);
    }

    private void addTrace(List<SampledSpan> trace) {
        traces.put(trace.get(0).trace, trace);
        for (SampledSpan span : trace) {
            if (span.isRequest()) {
                add(SeriesKey.of(Signal.REQUESTS, span), span, span.durationNanos, span.counted);
                if (span.inPeriod) {
                    requestsByService
                            .computeIfAbsent(span.place(), first -> new ArrayList<>())
                            .add(span);
                }
                countedByName.merge(span.source.service.name(), span.counted ? 1 : 0, Integer::sum);
            }
            Request request = requests.computeIfAbsent(span.request(), first -> new Request());
            addSpan(span, request);
            for (SampledSpan.Log log : span.logs) {
                for (Event event : logEvents.computeIfAbsent(log.template(), template -> events(log))) {
                    request.events.merge(event, log.timeNanos(), Math::min);
                }
            }
        }
    }

    /** A line counts under its place in the code, its words, and its first words, in case the others are names or other data. */
    private List<Event> events(SampledSpan.Log log) {
        String text = Templates.withoutPlace(log.template());
        List<Event> events = Stream.of(log.template(), text, Templates.beginning(text))
                .distinct()
                .map(name -> new Event(Signal.LOGS, name))
                .toList();
        events.forEach(event -> logExamples.putIfAbsent(event, log));
        return events;
    }

    private void addSpan(SampledSpan span, Request request) {
        SampledSpan answer = span.answer();
        SampledSpan parent = span.parent;
        if (answer != null || span.isUnanswered()) {
            Entity callee = entities.callee(span);
            boolean counted = span.counted || (answer != null && answer.counted);
            SeriesKey key = SeriesKey.ofCall(span, callee);
            add(key, span, span.durationNanos, counted);
            request.calls.computeIfAbsent(key, first -> new ArrayList<>(1)).add(span);
            if (answer != null) {
                add(SeriesKey.ofTransit(span.place(), callee), span, span.selfNanos(), counted);
                request.events.merge(
                        new Event(Signal.CALLS, callee.service().name() + " " + answer.operation),
                        span.startNanos,
                        Math::min);
            } else if (entities.isTraced(span)) {
                request.incomplete = true;
            } else {
                request.events.merge(new Event(Signal.CALLS, span.operation), span.startNanos, Math::min);
            }
        } else {
            add(SeriesKey.of(Signal.SELF_TIME, span), span, span.selfNanos(), span.counted);
        }
        if (parent != null && span.isAsynchronous() && span.isRequest()) {
            add(
                    SeriesKey.of(Signal.QUEUE_TIME, span),
                    span,
                    Math.max(0, span.startNanos - parent.endNanos()),
                    span.counted);
        }
    }

    private void add(SeriesKey key, SampledSpan span, long nanos, boolean counted) {
        if (span.inPeriod && (series.size() < SERIES_MAX || series.containsKey(key))) {
            series.computeIfAbsent(key, first -> new ArrayList<>()).add(new Observation(span, nanos / 1e6, counted));
        }
    }

    /** @param entry the first span of a request, or one whose parent is missing */
    Request request(SampledSpan entry) {
        return Objects.requireNonNull(requests.get(entry));
    }

    Set<Entity> services() {
        return requestsByService.keySet();
    }

    List<SampledSpan> requestsOf(Entity service) {
        return requestsByService.getOrDefault(service, List.of());
    }

    List<SampledSpan> trace(SampledSpan span) {
        return traces.getOrDefault(span.trace, List.of());
    }

    /** The number of stored requests that each counted one of the service stands for. */
    double scale(Entity service) {
        int counted = countedByName.getOrDefault(service.service().name(), 0);
        return Math.max(1, sample.requestsOf(service).estimated() / Math.max(1, counted));
    }

    /** The calls that a request made to a place. */
    Stream<SampledSpan> calls(SampledSpan request, Entity callee) {
        return request(request).calls.entrySet().stream()
                .filter(each -> each.getKey().peer().equals(callee))
                .flatMap(each -> each.getValue().stream());
    }

    /**
     * The typical rate per second of some of a service's requests. It is the median over parts of their time, so that pauses and gaps in
     * the period do not lower it.
     */
    double rate(Entity service, List<SampledSpan> some) {
        return rate(service, some, 0.5);
    }

    /** The rate in the busiest of those parts. */
    double peakRate(Entity service, List<SampledSpan> some) {
        return rate(service, some, 1);
    }

    private double rate(Entity service, List<SampledSpan> some, double quantile) {
        List<SampledSpan> counted = some.stream()
                .filter(span -> span.counted)
                .sorted(Comparator.comparingLong(span -> span.startNanos))
                .toList();
        if (counted.size() < CauseThresholds.TRACES_MIN) {
            return 0;
        }
        double[] gaps = IntStream.range(1, counted.size())
                .mapToDouble(i -> (counted.get(i).startNanos - counted.get(i - 1).startNanos) / 1e9)
                .toArray();
        double usualGap = Series.quantile(Arrays.stream(gaps).sorted().toArray(), 0.5);
        double pause = Math.max(PAUSE_SECONDS_MIN, PAUSE_FACTOR * usualGap);
        int parts = Rate.blocks(counted.size() / 4.0);
        double[] rates = new double[parts];
        for (int part = 0; part < parts; part++) {
            double weight = 0;
            double seconds = 0;
            for (int i = part * gaps.length / parts; i < (part + 1) * gaps.length / parts; i++) {
                weight += counted.get(i).weight;
                seconds += gaps[i] > pause ? usualGap : gaps[i];
            }
            rates[part] = weight / Math.max(1e-3, seconds);
        }
        Arrays.sort(rates);
        return scale(service) * Series.quantile(rates, quantile);
    }
}
