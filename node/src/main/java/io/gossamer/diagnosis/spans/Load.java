package io.gossamer.diagnosis.spans;

import io.gossamer.diagnosis.cause.Cause;
import io.gossamer.diagnosis.cause.CauseThresholds;
import io.gossamer.diagnosis.cause.Phrases;
import io.gossamer.topology.Entity;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds out whether a busy place was merely asked for more, and by whom. */
final class Load {
    /** Keys that name a client, the most telling first. */
    private static final Pattern CLIENT_KEY =
            Pattern.compile(".*(tenant|customer|account|enduser|user\\.|client|api[._]?key).*");

    /** These only repeat the operation. */
    private static final Pattern ROUTE_KEY = Pattern.compile(".*(route|target|url|path|method|scheme|query).*");

    /** A caller that makes more calls per request than it used to. */
    record Amplification(Entity caller, Entity callee, double calls, double usual) {}

    private final Hypotheses all;
    private final Profile profile;
    private final Baseline baseline;
    private final Hypothesis hypothesis;
    private final long onset;

    Load(Hypothesis hypothesis, Hypotheses all) {
        this.all = all;
        this.hypothesis = hypothesis;
        profile = all.profile;
        baseline = all.baseline;
        onset = hypothesis.onsetNanos();
    }

    private List<SampledSpan> since(Entity service) {
        return profile.requestsOf(service).stream()
                .filter(span -> span.startNanos >= onset)
                .toList();
    }

    /**
     * The caller, at or upstream of the place, that amplifies most.
     *
     * @param retries whether failed calls count. Retrying is usually an effect of the failure.
     */
    Optional<Amplification> amplification(boolean retries) {
        List<Amplification> found = new ArrayList<>();
        for (Entity caller : profile.services()) {
            List<SampledSpan> requests = since(caller);
            for (Entity callee :
                    requests.size() < CauseThresholds.TRACES_MIN ? Set.<Entity>of() : all.entities.calledBy(caller)) {
                double usual = baseline.callsPerRequest.getOrDefault(SeriesKey.ofTransit(caller, callee), 0.0);
                long calls = requests.stream()
                        .flatMap(request -> profile.calls(request, callee))
                        .filter(call -> retries || !Charger.isFailedCall(call))
                        .count();
                double perRequest = (double) calls / requests.size();
                // Another mix of requests can raise the calls per request too, but not beyond a few each.
                if (usual > 0
                        && perRequest >= Math.max(1.5, CauseThresholds.AMPLIFICATION_FACTOR * usual)
                        && (caller.equals(hypothesis.place) || all.entities.reaches(callee, hypothesis.place))
                        && repeats(requests, callee, retries)) {
                    found.add(new Amplification(caller, callee, perRequest, usual));
                }
            }
        }
        return found.stream().max(Comparator.comparingDouble(each -> each.calls() / each.usual()));
    }

    /** Whether the place's requests have multiplied, and the caller's have not. That shows before the requests that retry have ended. */
    boolean isMultipliedBy(Entity caller) {
        return hypothesis.place.isService()
                && all.entities.calledBy(caller).contains(hypothesis.place)
                && growth(hypothesis.place) >= CauseThresholds.AMPLIFICATION_FACTOR
                && all.entities.callersOf(hypothesis.place).stream()
                        .allMatch(each -> growth(each) < CauseThresholds.PEAK_FACTOR);
    }

    /** A service's rate as a multiple of its usual one, or 0 if either is unknown. */
    private double growth(Entity service) {
        double usual = baseline.requestsOf(service).perSecond();
        List<SampledSpan> requests = since(service);
        return usual == 0 || requests.size() < CauseThresholds.TRACES_MIN ? 0 : profile.rate(service, requests) / usual;
    }

    /** Whether single requests repeat one call more often than any did before. */
    private boolean repeats(List<SampledSpan> requests, Entity callee, boolean retries) {
        return requests.stream()
                        .filter(request -> profile.request(request).calls.entrySet().stream()
                                .anyMatch(call -> call.getKey().peer().equals(callee)
                                        && call.getValue().stream()
                                                        .filter(each -> retries || !Charger.isFailedCall(each))
                                                        .count()
                                                >= CauseThresholds.AMPLIFICATION_FACTOR
                                                        * baseline.repeats.getOrDefault(call.getKey(), 1.0)))
                        .count()
                >= CauseThresholds.CHARGES_MIN;
    }

    /** More requests from outside, if they reach the place and it is still working. */
    Optional<Trigger> surge() {
        if (!isWorking()) {
            return Optional.empty();
        }
        return profile.services().stream()
                .filter(service ->
                        baseline.requestsOf(service).entry() && all.entities.reaches(service, hypothesis.place))
                .flatMap(service -> surge(service).stream())
                .findFirst();
    }

    /** Clients that retry against a frozen place raise the load too. */
    private boolean isWorking() {
        double now = 0;
        double usual = 0;
        if (hypothesis.place.isService()) {
            now = profile.rate(
                    hypothesis.place,
                    since(hypothesis.place).stream().filter(span -> !span.error).toList());
            usual = baseline.requestsOf(hypothesis.place).perSecond();
        }
        for (Entity caller :
                hypothesis.place.isService() ? List.<Entity>of() : all.entities.callersOf(hypothesis.place)) {
            List<SampledSpan> requests = since(caller);
            long done = requests.stream()
                    .flatMap(request -> profile.calls(request, hypothesis.place))
                    .filter(call -> !call.error)
                    .count();
            now += profile.rate(caller, requests) * done / Math.max(1, requests.size());
            usual += baseline.requestsOf(caller).perSecond()
                    * baseline.callsPerRequest.getOrDefault(SeriesKey.ofTransit(caller, hypothesis.place), 0.0);
        }
        return now >= CauseThresholds.THROUGHPUT_MIN * usual;
    }

    private Optional<Trigger> surge(Entity entry) {
        List<SampledSpan> requests = since(entry);
        double usualTotal = baseline.requestsOf(entry).perSecond();
        double rate = profile.rate(entry, requests);
        if (requests.isEmpty()
                || usualTotal == 0
                || baseline.requestsOf(entry).seconds() < CauseThresholds.USUAL_LOAD_SECONDS_MIN) {
            return Optional.empty();
        }
        // A flood of one expensive operation may hardly show in the total.
        String operation = Series.mostCommon(requests.stream().map(span -> span.operation));
        List<SampledSpan> same = requests.stream()
                .filter(span -> span.operation.equals(operation))
                .toList();
        SeriesKey key = SeriesKey.of(Signal.REQUESTS, same.get(0));
        double usualSame = baseline.ratesPerSecond.getOrDefault(key, 0.0);
        double rateSame = profile.rate(entry, same);
        boolean oneOperation = isSurge(
                        rateSame,
                        Math.max(usualSame, usualTotal / 10),
                        baseline.peakRatesPerSecond.getOrDefault(key, 0.0),
                        same.size())
                && rateSame - usualSame >= CauseThresholds.MOST * (rate - usualTotal)
                && usualSame < CauseThresholds.MOST * usualTotal;
        List<SampledSpan> surging = oneOperation ? same : requests;
        if (!(oneOperation
                        || isSurge(rate, usualTotal, baseline.requestsOf(entry).peakPerSecond(), requests.size()))
                || !reachPlace(surging)) {
            return Optional.empty();
        }

        String name = all.entities.name(entry);
        double now = oneOperation ? rateSame : rate;
        double usual = oneOperation ? usualSame : usualTotal;
        String what = oneOperation ? Phrases.name(operation) + " requests" : "requests";
        Optional<Contrast.Attribute> client = client(entry, surging);
        hypothesis.note(
                "load",
                String.format(Locale.ROOT, "%s receives %.1f %s per second (normally %.1f).", name, now, what, usual));
        return Optional.of(new Trigger(
                Cause.LOAD,
                entry,
                "load on " + name,
                "load on " + name + ": "
                        + (usual > 0 ? String.format(Locale.ROOT, "%.1f× the usual ", now / usual) : "a flood of ")
                        + what
                        + client.map(attribute -> ", mostly with " + attribute).orElse(""),
                "",
                client.map(attribute -> Collections.singletonMap(attribute.key(), attribute.value()))
                        .orElse(Map.of())));
    }

    private static boolean isSurge(double rate, double usual, double peak, int count) {
        return rate >= CauseThresholds.LOAD_FACTOR * usual
                && rate >= CauseThresholds.PEAK_FACTOR * peak
                && Math.sqrt(count) * (1 - usual / rate) >= CauseThresholds.SURPRISE_MIN;
    }

    private boolean reachPlace(List<SampledSpan> requests) {
        long reaching = requests.stream()
                .filter(request -> profile.trace(request).stream()
                        .anyMatch(span -> span.place().equals(hypothesis.place)
                                || (span.isUnanswered()
                                        && all.entities.callee(span).equals(hypothesis.place))))
                .count();
        return reaching >= CauseThresholds.SLOW_SHARE_FELT * requests.size();
    }

    /** An attribute that most of the requests share and that used to be rare. */
    private Optional<Contrast.Attribute> client(Entity entry, List<SampledSpan> requests) {
        Map<Contrast.Attribute, Integer> counts = new HashMap<>();
        requests.forEach(request -> request.forEachAttribute(
                (key, value) -> counts.merge(new Contrast.Attribute(entry, key, value), 1, Integer::sum)));
        Set<String> knownKeys = baseline.entryShares.keySet().stream()
                .filter(attribute -> attribute.service().equals(entry))
                .map(Contrast.Attribute::key)
                .collect(Collectors.toSet());
        return counts.entrySet().stream()
                .filter(each -> 2 * each.getValue() >= requests.size()
                        && !knownKeys.isEmpty()
                        && each.getValue()
                                >= CauseThresholds.CONTRAST_FACTOR
                                        * baseline.entryShares.getOrDefault(each.getKey(), 0.0)
                                        * requests.size())
                .map(Map.Entry::getKey)
                .filter(attribute -> !attribute.isIncidental()
                        && !attribute.isFlag()
                        && !ROUTE_KEY.matcher(attribute.key()).matches())
                .min(Comparator.comparing((Contrast.Attribute attribute) ->
                                !CLIENT_KEY.matcher(attribute.key()).matches())
                        .thenComparing(Contrast.Attribute::key));
    }
}
