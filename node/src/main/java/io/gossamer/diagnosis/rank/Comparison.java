package io.gossamer.diagnosis.rank;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Tests every series of a range against the baseline. */
final class Comparison {
    /** The share of healthy requests that take over twice their 95th percentile, with a margin. */
    private static final double SLOW_BY_CHANCE = 0.02;

    private final Profile profile;
    private final Baseline baseline;

    /** Every series that could be compared, also those that did not change. */
    final List<Anomaly> tested;

    private final List<Anomaly> measured = new ArrayList<>();

    Comparison(Profile profile, Baseline baseline) {
        this.profile = profile;
        this.baseline = baseline;
        List<Anomaly> behaviour = new ArrayList<>();
        profile.series.forEach((key, all) -> {
            List<Observation> counted = Series.counted(all);
            if (counted.isEmpty()) {
                return;
            }
            Baseline.Usual usual = baseline.values.get(key);
            if (key.signal().isError()) {
                compareErrors(key, all, counted);
            } else if (usual != null && key.signal() == Signal.REQUESTS) {
                compareEvents(key, all, behaviour);
            } else if (usual != null) {
                compareValues(key, all, counted, usual);
            } else if (!baseline.knows(key.service())
                    && (key.signal() == Signal.SELF_TIME || key.signal() == Signal.DEPENDENCY_TIME)) {
                compareWithCallers(key, all, counted);
            }
        });
        tested = Pooling.pool(measured);
        tested.addAll(creditFirst(behaviour));
    }

    private void compareValues(SeriesKey key, List<Observation> all, List<Observation> counted, Baseline.Usual usual) {
        int traces = Series.traces(counted);
        double surprise = 0;
        double threshold = Double.MAX_VALUE;
        for (Baseline.Level level : usual.levels()) {
            double found =
                    level.rate().surprise(Series.share(counted, each -> each.value() > level.threshold()), traces);
            if (found > surprise) {
                surprise = found;
                threshold = level.threshold();
            }
        }
        double limit = threshold;
        double mean = Series.robustMean(Series.sortedValues(counted));
        double size = Math.max(0, Math.log((mean + 1) / (usual.mean() + 1)));
        Anomaly anomaly = new Anomaly(
                key, all, each -> each.value() > limit, usual.mean(), mean, surprise, size, Optional.empty(), false);
        measured.add(surprise < 1 ? anomaly : anomaly.scaled(relevance(anomaly, counted)));
    }

    /** A new service has no usual time, so it is judged by what it does to the requests that wait for it. */
    private void compareWithCallers(SeriesKey key, List<Observation> all, List<Observation> counted) {
        Predicate<Observation> delays = each -> usualOfCaller(each.span())
                .filter(usual -> each.value() > Math.max(2 * usual.p95(), usual.p95() + 50))
                .isPresent();
        List<Observation> bad = counted.stream().filter(delays).toList();
        if (bad.isEmpty()) {
            return;
        }
        int traces = Series.traces(counted);
        double surprise =
                new Rate(baseline.traces(), SLOW_BY_CHANCE, 0).surprise(Series.share(counted, delays), traces);
        double mean = Series.robustMean(Series.sortedValues(counted));
        double callerMean = usualOfCaller(bad.get(0).span()).orElseThrow().mean();
        double size = Math.log1p(mean / (callerMean + 1));
        measured.add(new Anomaly(key, all, delays, 0, mean, surprise, size, Optional.empty(), false));
    }

    /** The usual time of the nearest known request that waits for this span. */
    private Optional<Baseline.Usual> usualOfCaller(SampledSpan start) {
        for (SampledSpan span = start; span != null; span = span.isAsynchronous() ? null : span.parent) {
            if (span.isRequest() && baseline.knows(span.service())) {
                return Optional.ofNullable(
                        baseline.values.get(new SeriesKey(Signal.REQUESTS, span.service(), span.operation, "")));
            }
        }
        return Optional.empty();
    }

    /** From 0.5 to 1: a tenfold rise matters less where it is a sliver of the whole request. */
    private static double relevance(Anomaly anomaly, List<Observation> observations) {
        double sum = 0;
        int count = 0;
        for (Observation each : observations) {
            if (anomaly.isBad().test(each)) {
                SampledSpan root = each.span();
                while (root.parent != null && !root.isAsynchronous()) {
                    root = root.parent;
                }
                sum += anomaly.addedMillis(each) / Math.max(1e-3, root.durationNanos / 1e6);
                count++;
            }
        }
        return 0.5
                + 0.5
                        * Math.sqrt(Math.min(
                                1, 2 * sum / Math.max(1, count) * observations.size() / Series.traces(observations)));
    }

    private void compareErrors(SeriesKey key, List<Observation> all, List<Observation> counted) {
        Predicate<Observation> failed = each -> each.value() > 0;
        double share = Series.share(counted, failed);
        // An operation that is new, or that only runs when something fails, had as many chances as its service had
        // requests.
        Rate usual = baseline.errors.get(key);
        if (usual == null) {
            usual = Rate.never(Math.min(Series.traces(counted), baseline.traces()));
        }
        double size = 2 + 4 * Math.sqrt(Math.max(0, share - usual.share()));
        double surprise = usual.surprise(share, Series.traces(counted));
        measured.add(new Anomaly(key, all, failed, usual.share(), share, surprise, size, Optional.empty(), false));
    }

    private void compareEvents(SeriesKey key, List<Observation> all, List<Anomaly> found) {
        Map<Profile.Event, Rate> usual = baseline.events.getOrDefault(key, Map.of());
        List<Observation> complete = all.stream()
                .filter(each -> !profile.request(each.span()).incomplete)
                .toList();
        List<Observation> counted = Series.counted(complete);
        if (counted.isEmpty()) {
            return;
        }
        Map<Profile.Event, Integer> counts = new HashMap<>();
        usual.keySet().forEach(event -> counts.put(event, 0));
        counted.forEach(each ->
                profile.request(each.span()).events.keySet().forEach(event -> counts.merge(event, 1, Integer::sum)));
        int traces = Series.traces(counted);
        // A release moves lines without changing what they do.
        Set<String> moved = counts.keySet().stream()
                .filter(event -> hasPlace(event) && !usual.containsKey(event))
                .map(event -> Templates.withoutPlace(event.name()))
                .collect(Collectors.toSet());
        counts.keySet().removeIf(event -> hasPlace(event) && moved.contains(Templates.withoutPlace(event.name())));
        counts.forEach((event, count) -> {
            Rate rate = usual.getOrDefault(event, Rate.never(baseline.requestTraces.getOrDefault(key, 0)));
            double share = (double) count / counted.size();
            boolean vanished = share < rate.share();
            double surprise = vanished ? rate.complement().surprise(1 - share, traces) : rate.surprise(share, traces);
            if (surprise >= Anomaly.SURPRISE_MIN) {
                found.add(new Anomaly(
                        new SeriesKey(event.signal(), key.service(), key.operation(), ""),
                        complete,
                        each -> profile.request(each.span()).events.containsKey(event) != vanished,
                        rate.share(),
                        share,
                        surprise,
                        eventSize(event, rate.share(), share),
                        Optional.of(event),
                        vanished));
            }
        });
    }

    private static boolean hasPlace(Profile.Event event) {
        return event.signal() == Signal.LOGS
                && !Templates.withoutPlace(event.name()).equals(event.name());
    }

    /** A step that always happened and stopped, or a new complaint, is a fault; a shift between usual paths is mostly traffic. */
    private double eventSize(Profile.Event event, double before, double after) {
        SampledSpan.Log log = profile.logExamples.getOrDefault(event, baseline.logExamples.get(event));
        int severity = log == null ? 0 : log.severity();
        if (after < before) {
            return severity >= Templates.WARNING ? 0 : 4 * (1 - after / before) * before;
        }
        double novelty = 1 - before / after;
        return (severity >= Templates.ERROR ? 5 : severity >= Templates.WARNING ? 3.5 : 1.5)
                * novelty
                * Math.sqrt(after - before);
    }

    /** A service that misbehaves changes what its callers and callees do next, so the one that deviates first in a trace is credited. */
    private List<Anomaly> creditFirst(List<Anomaly> anomalies) {
        record Deviation(String service, long nanos) {}
        Map<Object, Deviation> first = new HashMap<>();
        for (Anomaly anomaly : anomalies) {
            for (Observation each : anomaly.score() < 1 ? List.<Observation>of() : anomaly.bad()) {
                long nanos = profile.request(each.span())
                        .events
                        .getOrDefault(anomaly.event().orElseThrow(), each.span().endNanos());
                first.merge(
                        each.span().trace,
                        new Deviation(anomaly.key().service(), nanos),
                        (a, b) -> a.nanos() <= b.nanos() ? a : b);
            }
        }
        return anomalies.stream()
                .map(anomaly -> anomaly.scaled(1
                        - 0.6
                                * Series.share(anomaly.bad(), each -> {
                                    Deviation earliest = first.get(each.span().trace);
                                    return earliest != null
                                            && !earliest.service()
                                                    .equals(anomaly.key().service());
                                })))
                .toList();
    }
}
