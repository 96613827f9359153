package io.gossamer.diagnosis.rank;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A sample turned into series of observations, each in the order in which its traces began. */
final class Profile {
    /** Bounds the work for services that put ids into span names or log lines. */
    private static final int SERIES_MAX = 20_000;

    /** A call or log template that occurred in a request. */
    record Event(Signal signal, String name) {}

    /** The calls and logs of one request within its service, with the time of each one's first occurrence. */
    static final class Request {
        final Map<Event, Long> events = new HashMap<>(4);

        /** A callee that usually reports did not, so the calls of this request cannot be compared. */
        boolean incomplete;

        private final Map<String, List<SampledSpan>> calls = new HashMap<>(2);
    }

    final Map<SeriesKey, List<Observation>> series = new LinkedHashMap<>();
    final IdentityHashMap<SampledSpan, Request> requests = new IdentityHashMap<>();
    final Map<Event, SampledSpan.Log> logExamples = new HashMap<>();
    final Map<String, Set<String>> servicesByNode = new HashMap<>();
    final Map<String, Set<String>> versions = new HashMap<>();
    final Map<String, Set<String>> callers = new TreeMap<>();

    private final Map<String, List<Event>> logEvents = new HashMap<>();
    private final Routes routes;
    private final Predicate<SeriesKey> known;
    private final boolean isBaseline;

    static Profile ofBaseline(Sample sample, Routes routes) {
        return new Profile(sample, routes, key -> true, true);
    }

    static Profile ofRange(Sample sample, Baseline baseline) {
        return new Profile(sample, baseline.routes, baseline.values::containsKey, false);
    }

    /** @param known whether the baseline has a series; the time of a new operation counts towards the span that started it */
    private Profile(Sample sample, Routes routes, Predicate<SeriesKey> known, boolean isBaseline) {
        this.isBaseline = isBaseline;
        this.routes = routes;
        this.known = known;
        sample.traces().stream()
                .sorted(Comparator.comparingLong(trace -> trace.get(0).startNanos))
                .forEach(this::addTrace);
    }

    private void addTrace(List<SampledSpan> trace) {
        IdentityHashMap<SampledSpan, Request> owners = new IdentityHashMap<>(trace.size());
        for (SampledSpan span : trace) {
            Request request = span.isRequest() ? null : owners.get(span.parent);
            if (request == null) {
                request = new Request();
                requests.put(span, request);
                add(Signal.REQUESTS, span, "", span.durationNanos, span.counted);
                servicesByNode
                        .computeIfAbsent(span.source.node(), node -> new TreeSet<>())
                        .add(span.service());
                if (span.parent != null) {
                    callers.computeIfAbsent(span.service(), first -> new TreeSet<>())
                            .add(span.parent.service());
                }
                versions.computeIfAbsent(span.service(), first -> new TreeSet<>())
                        .add(span.source.attributes().getOrDefault(Contrast.VERSION, ""));
            }
            owners.put(span, request);
            addSpan(span, request);
            for (SampledSpan.Log log : span.logs) {
                for (Event event : logEvents.computeIfAbsent(log.template(), template -> events(log))) {
                    request.events.merge(event, log.timeNanos(), Math::min);
                }
            }
        }
        for (SampledSpan span : trace) {
            Request request = requests.get(span);
            if (request != null) {
                request.calls.forEach((call, spans) -> addCallCount(span, call, spans));
                request.calls.clear();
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
        if (answer != null) {
            boolean counted = span.counted || answer.counted;
            add(
                    new SeriesKey(Signal.TRANSIT, span.service(), "", answer.service()),
                    timed(span, span.selfNanos(), counted));
            // A client that gave up on a busy server is a victim of the server's time.
            boolean failed = span.error && !answer.error && answer.durationNanos < 0.8 * span.durationNanos;
            addOutcome(Signal.CALL_ERRORS, span, answer.service(), failed, counted);
            addCall(request, answer.service() + " " + answer.operation, span);
            if (isBaseline) {
                add(Signal.DEPENDENCY_TIME, span, answer.service(), span.durationNanos, counted);
            }
        } else if (span.isUnanswered()) {
            String callee = routes.callee(span);
            if (callee.isEmpty()) {
                add(Signal.DEPENDENCY_TIME, span, span.peer, span.durationNanos, span.counted);
                addCall(request, span.operation, span);
            } else if (!isBaseline && !span.error) {
                // A service in trouble often fails to export its spans. Its calls are then compared whole.
                add(Signal.DEPENDENCY_TIME, span, callee, span.durationNanos, span.counted);
            }
            request.incomplete |= !callee.isEmpty();
            addOutcome(Signal.CALL_ERRORS, span, callee.isEmpty() ? span.peer : callee, span.error, span.counted);
        } else {
            add(Signal.SELF_TIME, span, "", span.selfNanos() + newWorkNanos(span), span.counted);
            boolean originates = span.error && span.children.stream().noneMatch(Profile::passesErrorUp);
            addOutcome(Signal.ERRORS, span, "", originates, span.counted);
        }
        SampledSpan parent = span.parent;
        if (parent != null && span.isAsynchronous() && span.isRequest()) {
            add(Signal.QUEUE_TIME, span, "", Math.max(0, span.startNanos - parent.endNanos()), span.counted);
        }
    }

    private static boolean passesErrorUp(SampledSpan child) {
        return child.error && !child.isAsynchronous();
    }

    private long newWorkNanos(SampledSpan span) {
        long nanos = 0;
        for (SampledSpan child : span.children) {
            if (!child.isRequest() && child.answer() == null && isNew(child)) {
                nanos += child.selfNanos();
            }
        }
        return Math.min(nanos, span.durationNanos - span.selfNanos());
    }

    private boolean isNew(SampledSpan span) {
        return span.isUnanswered()
                ? !known.test(new SeriesKey(Signal.DEPENDENCY_TIME, span.service(), span.operation, span.peer))
                        && routes.callee(span).isEmpty()
                : !known.test(new SeriesKey(Signal.SELF_TIME, span.service(), span.operation, ""));
    }

    private static void addCall(Request request, String name, SampledSpan span) {
        request.events.merge(new Event(Signal.CALLS, name), span.startNanos, Math::min);
        request.calls.computeIfAbsent(name, first -> new ArrayList<>(1)).add(span);
    }

    private void addCallCount(SampledSpan request, String call, List<SampledSpan> spans) {
        long nanos = spans.stream().mapToLong(span -> span.durationNanos).sum();
        add(
                new SeriesKey(Signal.CALL_COUNT, request.service(), request.operation, call),
                new Observation(request, spans.size(), Math.min(nanos, request.durationNanos) / 1e6, request.counted));
    }

    private void addOutcome(Signal signal, SampledSpan span, String peer, boolean failed, boolean counted) {
        add(
                new SeriesKey(signal, span.service(), span.operation, peer),
                new Observation(span, failed ? 1 : 0, span.durationNanos / 1e6, counted));
    }

    private void add(Signal signal, SampledSpan span, String peer, long nanos, boolean counted) {
        add(new SeriesKey(signal, span.service(), span.operation, peer), timed(span, nanos, counted));
    }

    private static Observation timed(SampledSpan span, long nanos, boolean counted) {
        return new Observation(span, nanos / 1e6, nanos / 1e6, counted);
    }

    private void add(SeriesKey key, Observation observation) {
        if (series.size() < SERIES_MAX || series.containsKey(key)) {
            series.computeIfAbsent(key, first -> new ArrayList<>()).add(observation);
        }
    }

    Request request(SampledSpan entry) {
        return Objects.requireNonNull(requests.get(entry));
    }
}
