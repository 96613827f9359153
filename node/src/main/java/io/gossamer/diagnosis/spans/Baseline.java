package io.gossamer.diagnosis.spans;

import io.gossamer.diagnosis.cause.CauseThresholds;
import io.gossamer.services.SymptomLimits;
import io.gossamer.services.requests.SpanOutcome;
import io.gossamer.topology.Entity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A healthy sample, with which bad requests are contrasted. It keeps no spans, so it is small enough to cache. */
public final class Baseline {
    private static final int ENTRY_VALUES_MAX = 20_000;

    /** A value above the threshold is high; {@code rate} says how often that happens anyway. */
    record Level(double threshold, Rate rate) {}

    /** A distribution of milliseconds, with thresholds for a shift of all values, of many, and of a few. */
    record Usual(double mean, double median, double p95, List<Level> levels) {}

    /** The requests of a service that are bad because of a place. */
    record Blame(Entity service, Entity place, boolean failed) {}

    /** A call that most requests of an operation make. {@code answer} is the key of the request that answers it, if that is traced. */
    record Step(SeriesKey call, Optional<SeriesKey> answer, boolean poolWait) {}

    /** How a service's requests fared. {@code seconds} is the time from the first to the last. */
    record Requests(
            int traces,
            double seconds,
            double perSecond,
            double peakPerSecond,
            double failedShare,
            double meanMillis,
            boolean entry) {}

    final Entities entities;
    final Map<SeriesKey, Usual> values = new HashMap<>();

    /** These four are by the key of a {@link Signal#REQUESTS} series. */
    final Map<SeriesKey, Map<Profile.Event, Rate>> events = new HashMap<>();

    final Map<SeriesKey, Integer> requestTraces = new HashMap<>();
    final Map<SeriesKey, Double> ratesPerSecond = new HashMap<>();
    final Map<SeriesKey, Double> peakRatesPerSecond = new HashMap<>();

    /** By the same key, in the order in which they are made. */
    final Map<SeriesKey, List<Step>> steps = new HashMap<>();

    /** By the same key, the calls that few of its requests make, such as those behind a cache, and the share that does. */
    final Map<SeriesKey, Map<SeriesKey, Double>> rareCalls = new HashMap<>();

    final Map<Profile.Event, SampledSpan.Log> logExamples;
    final Map<Entity, Requests> requests = new HashMap<>();

    /** Of every call that occurred: how often a request that makes it does so. */
    final Map<SeriesKey, Double> repeats = new HashMap<>();

    /** The share of a call that fails, or of an operation's requests that is refused. */
    final Map<SeriesKey, Double> failedShares = new HashMap<>();

    /** By {@link SeriesKey#ofTransit}, also for dependencies. */
    final Map<SeriesKey, Double> callsPerRequest = new HashMap<>();

    /** When each version, process and flag variant was first seen. */
    final Map<Contrast.Attribute, Long> firstSeenNanos = new HashMap<>();

    /** The share of a service's requests that have an attribute, for the services that begin traces. */
    final Map<Contrast.Attribute, Double> entryShares = new HashMap<>();

    final Map<Blame, Rate> blames = new HashMap<>();

    /** The sample's totals, without its traces. */
    final Sample totals;

    private final SlowThresholds thresholds;

    private final int traces;

    public Baseline(Sample sample, SlowThresholds thresholds) {
        this.thresholds = thresholds;
        entities = new Entities(sample);
        traces = sample.traces().size();
        totals = sample.withoutTraces();
        Profile profile = new Profile(sample, entities);
        logExamples = profile.logExamples;
        profile.series.forEach((key, all) -> addSeries(profile, key, all));
        profile.services().forEach(service -> addService(profile, service));
        sample.traces().forEach(trace -> trace.forEach(this::addSettings));
        addBlames(profile);
    }

    private void addSeries(Profile profile, SeriesKey key, List<Observation> all) {
        List<Observation> counted = Series.counted(all);
        if (key.signal() == Signal.CALL_TIME) {
            repeats.put(
                    key,
                    (double) all.size()
                            / all.stream()
                                    .map(each -> each.span().request())
                                    .distinct()
                                    .count());
            failedShares.put(key, Series.share(all, each -> each.span().error));
        }
        if (key.signal() == Signal.REQUESTS) {
            failedShares.put(key, Series.share(all, each -> SpanOutcome.isRefusal(each.span().status)));
        }
        // A biased sample of times is better than none.
        List<Observation> times = Series.traces(counted) >= CauseThresholds.TRACES_MIN ? counted : all;
        if (Series.traces(times) >= CauseThresholds.TRACES_MIN) {
            values.put(key, usual(times));
        }
        if (key.signal() == Signal.REQUESTS && Series.traces(counted) >= CauseThresholds.TRACES_MIN) {
            requestTraces.put(key, Series.traces(counted));
            events.put(key, eventRates(profile, counted));
            steps.put(key, steps(profile, counted));
            rareCalls.put(key, rareCalls(profile, counted));
            List<SampledSpan> spans = counted.stream().map(Observation::span).toList();
            ratesPerSecond.put(key, profile.rate(key.service(), spans));
            peakRatesPerSecond.put(key, profile.peakRate(key.service(), spans));
        }
    }

    private void addService(Profile profile, Entity service) {
        List<SampledSpan> all = profile.requestsOf(service);
        List<Observation> counted = all.stream()
                .filter(span -> span.counted)
                .map(span -> new Observation(span, span.millis(), true))
                .toList();
        boolean entry = 2 * all.stream().filter(span -> span.parent == null).count() > all.size();
        LongSummaryStatistics starts =
                all.stream().mapToLong(span -> span.startNanos).summaryStatistics();
        requests.put(
                service,
                new Requests(
                        Series.traces(counted),
                        all.isEmpty() ? 0 : (starts.getMax() - starts.getMin()) / 1e9,
                        profile.rate(service, all),
                        profile.peakRate(service, all),
                        counted.isEmpty()
                                ? 0
                                : Series.rate(counted, each -> each.span().error)
                                        .share(),
                        counted.isEmpty() ? 0 : typical(counted, Series::robustMean),
                        entry));
        for (SampledSpan request : all) {
            profile.request(request)
                    .calls
                    .forEach((call, spans) -> callsPerRequest.merge(
                            SeriesKey.ofTransit(service, call.peer()),
                            (double) spans.size() / all.size(),
                            Double::sum));
            if (entry && entryShares.size() < ENTRY_VALUES_MAX) {
                request.forEachAttribute((key, value) ->
                        entryShares.merge(new Contrast.Attribute(service, key, value), 1.0 / all.size(), Double::sum));
            }
        }
    }

    private void addSettings(SampledSpan span) {
        if (!span.inPeriod) {
            return;
        }
        if (span.isRequest()) {
            firstSeenNanos.merge(
                    new Contrast.Attribute(span.place(), Contrast.VERSION, span.source.version()),
                    span.startNanos,
                    Math::min);
            firstSeenNanos.merge(
                    new Contrast.Attribute(span.place(), Contrast.NODE, span.source.instance()),
                    span.startNanos,
                    Math::min);
        }
        span.forEachAttribute((key, value) -> {
            if (key.startsWith(SampledSpan.FLAG)) {
                firstSeenNanos.merge(new Contrast.Attribute(span.place(), key, value), span.startNanos, Math::min);
            }
        });
    }

    /** Healthy times have bad requests too. */
    private void addBlames(Profile profile) {
        Charger charger = new Charger(profile, this);
        for (Entity service : profile.services()) {
            List<SampledSpan> counted = profile.requestsOf(service).stream()
                    .filter(span -> span.counted)
                    .toList();
            Map<Blame, boolean[]> hits = new HashMap<>();
            for (int i = 0; i < counted.size(); i++) {
                int index = i;
                charger.charge(counted.get(i))
                        .ifPresent(bad -> hits.computeIfAbsent(
                                        new Blame(service, bad.charge().place(), bad.failed()),
                                        first -> new boolean[counted.size()])[index] = true);
            }
            hits.forEach((blame, each) ->
                    blames.put(blame, Rate.of(each, requestsOf(service).traces())));
        }
    }

    public int traces() {
        return traces;
    }

    public boolean isTooSmall() {
        return traces < CauseThresholds.BASELINE_TRACES_MIN;
    }

    /** Whether it has enough requests of a service with this name. */
    public boolean knows(String name) {
        return requests.entrySet().stream()
                .anyMatch(each -> each.getKey().service().name().equalsIgnoreCase(name)
                        && each.getValue().traces() >= CauseThresholds.BASELINE_TRACES_MIN);
    }

    Requests requestsOf(Entity service) {
        return requests.getOrDefault(service, new Requests(0, 0, 0, 0, 0, 0, false));
    }

    /** A longer request is slow. Infinite if nothing says how long it should take. */
    double slowMillis(SampledSpan request) {
        double alerted = thresholds.millis(request.source.service, request.operation);
        Usual usual = values.get(SeriesKey.of(Signal.REQUESTS, request));
        return alerted > 0 ? alerted : usual == null ? Double.POSITIVE_INFINITY : SymptomLimits.slowMillis(usual.p95());
    }

    /** 0 for a series that is new. */
    double meanMillis(SeriesKey key) {
        Usual usual = values.get(key);
        return usual == null ? 0 : usual.mean();
    }

    private static Usual usual(List<Observation> observations) {
        double[] sorted = Series.sortedValues(observations);
        double median = Series.quantile(sorted, 0.5);
        double p95 = Series.quantile(sorted, 0.95);
        // The constants keep the jitter of very short spans from counting.
        List<Level> levels = Stream.of(
                        1.3 * median + 0.3, 1.3 * Series.quantile(sorted, 0.8) + 1, 2 * p95 + 2, 5 * p95 + 20)
                .map(threshold -> new Level(threshold, Series.rate(observations, each -> each.value() > threshold)))
                .toList();
        return new Usual(
                typical(observations, Series::robustMean),
                median,
                typical(observations, block -> Series.quantile(block, 0.95)),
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

    private static List<Step> steps(Profile profile, List<Observation> requests) {
        Map<SeriesKey, List<SampledSpan>> firstCalls = new HashMap<>();
        requests.forEach(request -> profile.request(request.span())
                .calls
                .forEach((key, calls) -> firstCalls
                        .computeIfAbsent(key, first -> new ArrayList<>())
                        .add(calls.get(0))));
        return firstCalls.entrySet().stream()
                .filter(call -> call.getValue().size() >= CauseThresholds.MOST * requests.size())
                .sorted(Comparator.comparingDouble(call -> call.getValue().stream()
                        .mapToLong(span -> span.startNanos - span.request().startNanos)
                        .average()
                        .orElse(0)))
                .map(call -> new Step(
                        call.getKey(),
                        Optional.ofNullable(call.getValue().get(0).answer())
                                .map(answer -> SeriesKey.of(Signal.REQUESTS, answer)),
                        Charger.isPoolWait(call.getValue().get(0))))
                .toList();
    }

    private static Map<SeriesKey, Double> rareCalls(Profile profile, List<Observation> requests) {
        Map<SeriesKey, Double> shares = new HashMap<>();
        requests.forEach(request -> profile.request(request.span())
                .calls
                .keySet()
                .forEach(call -> shares.merge(call, 1.0 / requests.size(), Double::sum)));
        shares.values().removeIf(share -> share > CauseThresholds.RARE_CALL_SHARE);
        return shares;
    }

    /** The share of such requests that usually make this call, if it is small. */
    Optional<Double> rareShare(SampledSpan request, SeriesKey call) {
        return Optional.ofNullable(rareCalls
                .getOrDefault(SeriesKey.of(Signal.REQUESTS, request), Map.of())
                .get(call));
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
