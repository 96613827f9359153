package io.gossamer.diagnosis.rank;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What is normal for each series. It keeps no spans, so it is small enough to cache. Immutable. */
public final class Baseline {
    /** Fewer traces than this say nothing about a series. */
    private static final int TRACES_MIN = 5;

    /** A value above the threshold is high; {@code rate} says how often that happens anyway. */
    record Level(double threshold, Rate rate) {}

    /** A distribution, with thresholds for a shift of all values, of many, and of a few. */
    record Usual(double mean, double median, double p95, double errorShare, List<Level> levels) {}

    final Routes routes;
    final Map<SeriesKey, Usual> values = new HashMap<>();
    final Map<SeriesKey, Rate> errors = new HashMap<>();

    /** By the key of a {@link Signal#REQUESTS} series. */
    final Map<SeriesKey, Map<Profile.Event, Rate>> events = new HashMap<>();

    final Map<SeriesKey, Integer> requestTraces = new HashMap<>();
    final Map<Profile.Event, SampledSpan.Log> logExamples;
    final Map<String, Set<String>> servicesByNode;
    final Map<String, Set<String>> versions;
    final Map<String, Set<String>> callers;

    /** The sample's totals, without its traces. */
    final Sample totals;

    private final int traces;

    public Baseline(Sample sample) {
        routes = new Routes(sample);
        traces = sample.traces().size();
        totals = new Sample(List.of(), sample.seconds(), sample.requests(), sample.untracedLogs());
        Profile profile = Profile.ofBaseline(sample, routes);
        logExamples = profile.logExamples;
        servicesByNode = profile.servicesByNode;
        versions = profile.versions;
        callers = profile.callers;
        profile.series.forEach((key, all) -> {
            List<Observation> counted = Series.counted(all);
            if (Series.traces(counted) < TRACES_MIN) {
                return;
            }
            if (key.signal().isError()) {
                errors.put(key, Series.rate(counted, each -> each.value() > 0));
            } else {
                values.put(key, usual(counted));
            }
            if (key.signal() == Signal.REQUESTS) {
                requestTraces.put(key, Series.traces(counted));
                events.put(key, eventRates(profile, counted));
            }
        });
    }

    public int traces() {
        return traces;
    }

    /** Whether the service had requests. */
    boolean knows(String service) {
        return totals.requests().containsKey(service) || versions.containsKey(service);
    }

    private static Usual usual(List<Observation> observations) {
        double[] sorted = Series.sortedValues(observations);
        double median = Series.quantile(sorted, 0.5);
        double p95 = Series.quantile(sorted, 0.95);
        // The constants keep the jitter of very short spans, and one more call, from counting.
        List<Level> levels = Stream.of(
                        1.3 * median + 0.3, 1.3 * Series.quantile(sorted, 0.8) + 1, 2 * p95 + 2, 5 * p95 + 20)
                .map(threshold -> new Level(threshold, Series.rate(observations, each -> each.value() > threshold)))
                .toList();
        return new Usual(
                typical(observations, Series::robustMean),
                median,
                typical(observations, block -> Series.quantile(block, 0.95)),
                Series.rate(observations, each -> each.span().error).share(),
                levels);
    }

    /** A statistic of the sorted values in a typical period, which an earlier incident does not raise. */
    private static double typical(List<Observation> observations, ToDoubleFunction<double[]> statistic) {
        int blocks = Rate.blocks(Series.traces(observations) / 3.0);
        int size = observations.size();
        double[] each = IntStream.range(0, blocks)
                .mapToDouble(block -> statistic.applyAsDouble(
                        Series.sortedValues(observations.subList(block * size / blocks, (block + 1) * size / blocks))))
                .sorted()
                .toArray();
        return Series.quantile(each, 0.5);
    }

    private static Map<Profile.Event, Rate> eventRates(Profile profile, List<Observation> requests) {
        Map<Profile.Event, boolean[]> hits = new HashMap<>();
        for (int i = 0; i < requests.size(); i++) {
            for (Profile.Event event :
                    profile.request(requests.get(i).span()).events.keySet()) {
                hits.computeIfAbsent(event, first -> new boolean[requests.size()])[i] = true;
            }
        }
        int traces = Series.traces(requests);
        Map<Profile.Event, Rate> rates = new HashMap<>();
        hits.forEach((event, each) -> rates.put(event, Rate.of(each, traces)));
        return rates;
    }
}
