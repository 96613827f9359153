package io.gossamer.diagnosis.spans;

import io.gossamer.diagnosis.cause.CauseThresholds;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.telemetry.query.Templates;
import io.gossamer.topology.Entity;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Compares every series with the baseline, whether or not requests suffer. It finds what charging cannot: a step that became slower
 * within a fast request, and calls or log lines that appear or vanish.
 */
final class Drift {
    /** Every series that could be compared, also those that did not change. */
    final List<Anomaly> tested;

    private final Profile profile;
    private final Baseline baseline;

    /** @param explained traces whose trouble has a known cause. Whatever else is odd in them is an effect. */
    Drift(Profile profile, Baseline baseline, Set<TraceId> explained) {
        this.profile = profile;
        this.baseline = baseline;
        List<Anomaly> times = new ArrayList<>();
        List<Anomaly> behaviour = new ArrayList<>();
        profile.series.forEach((key, observations) -> {
            List<Observation> all = observations.stream()
                    .filter(each -> !explained.contains(each.span().trace))
                    .toList();
            Baseline.Usual usual = baseline.values.get(key);
            if (usual == null
                    || Series.counted(all).isEmpty()
                    || (key.signal() == Signal.CALL_TIME && key.peer().isService())) {
                return;
            }
            if (key.signal() == Signal.REQUESTS) {
                compareEvents(key, all, behaviour);
            } else {
                times.add(compareTimes(key, all, usual));
            }
        });
        tested = Pooling.pool(times);
        tested.addAll(creditFirst(behaviour));
    }

    private static Anomaly compareTimes(SeriesKey key, List<Observation> all, Baseline.Usual usual) {
        List<Observation> counted = Series.counted(all);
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
                key, all, each -> each.value() > limit, usual.mean(), mean, surprise, size, Optional.empty());
        return surprise < 1 ? anomaly : anomaly.scaled(relevance(anomaly, counted));
    }

    /** From 0.5 to 1: a tenfold rise matters less where it is a sliver of the whole request. */
    private static double relevance(Anomaly anomaly, List<Observation> observations) {
        double part = observations.stream()
                .filter(anomaly.isBad())
                .mapToDouble(each -> Math.max(0, each.value() - anomaly.before())
                        / Math.max(
                                1e-3,
                                each.span()
                                        .waiting()
                                        .reduce((inner, outer) -> outer)
                                        .orElseThrow()
                                        .millis()))
                .average()
                .orElse(0);
        return 0.5 + 0.5 * Math.sqrt(Math.min(1, 2 * part * observations.size() / Series.traces(observations)));
    }

    private void compareEvents(SeriesKey key, List<Observation> all, List<Anomaly> found) {
        Map<Profile.Event, Rate> usual = baseline.events.getOrDefault(key, Map.of());
        List<Observation> complete = all.stream()
                .filter(each -> !profile.request(each.span()).incomplete)
                .toList();
        List<Observation> counted = Series.counted(complete);
        if (counted.isEmpty() || !baseline.events.containsKey(key)) {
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
            if (surprise >= CauseThresholds.SURPRISE_MIN) {
                found.add(new Anomaly(
                        new SeriesKey(event.signal(), key.service(), key.operation(), Entity.NONE),
                        complete,
                        each -> profile.request(each.span()).events.containsKey(event) != vanished,
                        rate.share(),
                        share,
                        surprise,
                        eventSize(event, rate.share(), share),
                        Optional.of(event)));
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
        record Deviation(Entity service, long nanos) {}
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
