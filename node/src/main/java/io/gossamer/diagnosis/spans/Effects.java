package io.gossamer.diagnosis.spans;

import io.gossamer.diagnosis.cause.CauseThresholds;
import io.gossamer.diagnosis.cause.Phrases;
import io.gossamer.services.SymptomLimits;
import io.gossamer.topology.Entity;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Recognises trouble that follows from trouble elsewhere, and moves it to its cause. Requests queue in front of a service whose workers
 * all wait for something else. A process that gets no CPU times its calls, so whatever it calls seems slow.
 */
final class Effects {
    /** A chain of queues is followed this far. */
    private static final int ROUNDS = 4;

    /** One kind of call that has become slow for most requests. */
    private record SlowCall(Entity callee, List<SampledSpan> calls, double addedMillis, double concurrency) {}

    private final Hypotheses hypotheses;
    private final Profile profile;
    private final Baseline baseline;
    private final Set<Entity> starved;
    private final BiFunction<Entity, Entity, Optional<Hypothesis>> links;

    /**
     * @param starved services that are known to lack CPU time
     * @param links gives the link or host that is at fault for the calls from one place to another
     */
    Effects(Hypotheses hypotheses, Set<Entity> starved, BiFunction<Entity, Entity, Optional<Hypothesis>> links) {
        this.hypotheses = hypotheses;
        this.starved = starved;
        this.links = links;
        profile = hypotheses.profile;
        baseline = hypotheses.baseline;
    }

    void resolve() {
        Set<Entity> stalled = new TreeSet<>();
        for (Entity service : profile.services()) {
            if (takeCallsIfStalled(service)) {
                stalled.add(service);
            }
        }
        for (int round = 0; round < ROUNDS; round++) {
            for (Hypothesis hypothesis : hypotheses.all()) {
                if (hypothesis.place.isService() && !stalled.contains(hypothesis.place)) {
                    passOnWaiting(hypothesis);
                    passOnUnanswered(hypothesis);
                    new HangingCalls(hypotheses).passOn(hypothesis);
                }
            }
        }
        hypotheses.all().forEach(this::passOnToFailedCache);
        hypotheses.all().forEach(this::passOnToSlowdown);
    }

    /** Blames a caller for its slow calls, if it is slow in all that it does. Returns whether it is. */
    private boolean takeCallsIfStalled(Entity service) {
        Predicate<Charge> timedHere = charge -> charge.isTimedByCaller()
                && charge.isWaiting()
                && charge.span().place().equals(service);
        List<Hypothesis> callees = hypotheses.all().stream()
                .filter(other -> !other.place.equals(service)
                        && other.place.kind() != Entity.Kind.LINK
                        && other.place.kind() != Entity.Kind.HOST
                        && other.charges.stream().anyMatch(timedHere))
                .toList();
        Hypothesis own = hypotheses.at(service);
        boolean slowItself = own.charges.stream()
                        .filter(charge -> charge.isWaiting() && charge.kind() != Charge.Kind.POOL)
                        .count()
                >= CauseThresholds.CHARGES_MIN;
        if (callees.isEmpty() && !slowItself) {
            return false;
        }
        long onset = Stream.concat(callees.stream(), Stream.of(own).filter(each -> slowItself))
                .mapToLong(Hypothesis::onsetNanos)
                .min()
                .orElse(0);
        Set<Entity> slowed = slowedEdges(service, onset);
        long edges = hypotheses.entities.calledBy(service).stream()
                .filter(callee -> hasCalls(service, callee, onset))
                .count();
        // Calls to it and calls from it are both slow in transit if it is slow to read its sockets.
        boolean bothWays = slowed.stream().anyMatch(Entity::isService)
                && hypotheses.entities.callersOf(service).stream()
                        .anyMatch(caller -> slowedEdges(caller, onset).contains(service));
        boolean allSlow = (slowed.size() >= 2 || bothWays) && 3L * slowed.size() >= 2 * edges;
        Set<Entity> holding =
                slowCalls(service, onset).stream().map(SlowCall::callee).collect(Collectors.toSet());

        boolean stalled = allSlow;
        double ownMillis = own.millis();
        for (Hypothesis callee : callees) {
            boolean onlyHere = callee.share(timedHere) >= CauseThresholds.MOST;
            boolean comparable = slowItself && callee.millis() <= CauseThresholds.STALL_FACTOR_MAX * ownMillis;
            boolean inTransit = callee.share(charge -> charge.kind() == Charge.Kind.TRANSIT) >= 0.5;
            boolean elsewhere = isWellElsewhere(callee.place, service, onset);
            boolean guilty = starved.contains(service)
                    ? comparable || (onlyHere && (allSlow || elsewhere))
                    : allSlow
                            ? onlyHere || callee.place.isService()
                            : onlyHere && comparable && (inTransit || !holding.contains(callee.place));
            // Without a faulty link, time in transit that only one caller sees may be either end's.
            callee.ambiguous |= !guilty && inTransit && elsewhere;
            if (guilty) {
                List<Charge> taken = own.absorb(callee, timedHere);
                if (!slowItself) {
                    own.charges.addAll(taken);
                }
                stalled = true;
            }
        }
        return stalled
                && (allSlow || starved.contains(service)
                        ? callees.stream()
                                .noneMatch(each -> each.charges.stream().anyMatch(timedHere))
                        : holding.isEmpty());
    }

    private boolean hasCalls(Entity service, Entity callee, long onset) {
        return outside(service, callee, onset).size() >= CauseThresholds.TRACES_MIN;
    }

    /** For each call, whether it spent unusually long outside the server, as far as a server span tells. */
    private List<Boolean> outside(Entity service, Entity callee, long onset) {
        List<Boolean> slow = new ArrayList<>();
        for (SampledSpan request : profile.requestsOf(service)) {
            if (request.endNanos() >= onset) {
                profile.calls(request, callee).forEach(call -> {
                    boolean answered = call.answer() != null;
                    Baseline.Usual usual = baseline.values.get(
                            answered ? SeriesKey.ofTransit(service, callee) : SeriesKey.ofCall(call, callee));
                    if (usual != null && (answered || !callee.isService())) {
                        slow.add(call.selfNanos() / 1e6 > (usual.p95() + SymptomLimits.slowMillis(usual.p95())) / 2);
                    }
                });
            }
        }
        return slow;
    }

    private static double share(List<Boolean> values) {
        return (double) Collections.frequency(values, true) / Math.max(1, values.size());
    }

    /** The callees whose calls have slowed on the caller's side, without a faulty link to explain it. */
    private Set<Entity> slowedEdges(Entity service, long onset) {
        return hypotheses.entities.calledBy(service).stream()
                .filter(callee -> links.apply(service, callee).isEmpty())
                .filter(callee -> {
                    List<Boolean> calls = outside(service, callee, onset);
                    return calls.size() >= CauseThresholds.TRACES_MIN && share(calls) >= CauseThresholds.SHARE_MIN;
                })
                .collect(Collectors.toSet());
    }

    private boolean isWellElsewhere(Entity callee, Entity caller, long onset) {
        List<Boolean> others = hypotheses.entities.callersOf(callee).stream()
                .filter(other -> !other.equals(caller))
                .flatMap(other -> outside(other, callee, onset).stream())
                .toList();
        return others.size() >= 2 * CauseThresholds.TRACES_MIN
                && CauseThresholds.CONTRAST_FACTOR * share(others) <= share(outside(caller, callee, onset));
    }

    /** The service's calls whose median has grown so much that they hold its workers or connections; the most occupying first. */
    private List<SlowCall> slowCalls(Entity service, long onset) {
        List<SlowCall> found = new ArrayList<>();
        long end = profile.requestsOf(service).stream()
                .mapToLong(SampledSpan::endNanos)
                .max()
                .orElse(onset);
        profile.series.forEach((key, all) -> {
            if (key.signal() != Signal.CALL_TIME
                    || !key.service().equals(service)
                    || key.peer().equals(service)) {
                return;
            }
            List<Observation> since =
                    all.stream().filter(each -> each.span().endNanos() >= onset).toList();
            if (since.size() >= CauseThresholds.CHARGES_MIN
                    && !Charger.isPoolWait(since.get(0).span())) {
                double usual = baseline.meanMillis(key);
                double median = Series.quantile(Series.sortedValues(since), 0.5);
                if (median >= Math.max(CauseThresholds.HOLDING_FACTOR * usual, SymptomLimits.slowMillis(usual))) {
                    double added = since.stream()
                            .mapToDouble(each -> each.value() - usual)
                            .sum();
                    found.add(new SlowCall(
                            key.peer(),
                            since.stream()
                                    .filter(each -> each.value() >= median / 2)
                                    .map(Observation::span)
                                    .toList(),
                            median - usual,
                            added * profile.scale(service) / Math.max(1e3, (end - onset) / 1e6)));
                }
            }
        });
        found.sort(Comparator.comparingDouble(each -> -each.concurrency()));
        return found;
    }

    /** Waits in and in front of a service are the effect of a call that holds its workers, even if they last longer than that call. */
    private void passOnWaiting(Hypothesis hypothesis) {
        Predicate<Charge> waits = charge -> charge.isWaiting() && charge.kind() != Charge.Kind.REPEATS;
        if (hypothesis.charges.stream().noneMatch(waits)) {
            return;
        }
        List<SlowCall> slow = slowCalls(hypothesis.place, hypothesis.onsetNanos());
        if (slow.stream().mapToDouble(SlowCall::concurrency).sum() < CauseThresholds.HOLDING_CONCURRENCY) {
            return;
        }
        List<Charge> below = slow.get(0).calls().stream()
                .map(call -> call.error ? hypotheses.charger.failure(call, 0) : hypotheses.charger.delay(call))
                .toList();
        Entity deepest = Series.mostCommon(below.stream().map(Charge::place));
        Charge example = below.stream()
                .filter(charge -> charge.place().equals(deepest))
                .findFirst()
                .orElseThrow();
        Optional<Hypothesis> link =
                example.isTimedByCaller() ? links.apply(example.span().place(), deepest) : Optional.empty();
        // Time in transit that no probe explains may be the caller's own.
        if (deepest.equals(hypothesis.place)
                || (link.isEmpty()
                        && example.kind() == Charge.Kind.TRANSIT
                        && example.span().place().equals(hypothesis.place)
                        && hypotheses.at(deepest).charges.isEmpty())) {
            return;
        }
        Hypothesis cause = link.orElseGet(() -> hypotheses.at(deepest));
        Set<SampledSpan> known = cause.charges.stream().map(Charge::span).collect(Collectors.toSet());
        below.stream()
                .filter(charge -> charge.place().equals(deepest) && known.add(charge.span()))
                .forEach(cause.charges::add);
        List<Charge> taken = cause.absorb(hypothesis, waits);
        if (taken.size() >= CauseThresholds.CHARGES_MIN) {
            boolean pool = 2
                            * taken.stream()
                                    .filter(charge -> charge.kind() == Charge.Kind.POOL)
                                    .count()
                    > taken.size();
            cause.note(
                    "saturation",
                    "Requests queue " + (pool ? "for the connection pool of " : "at ")
                            + hypotheses.entities.name(hypothesis.place) + " behind these slow calls.");
        }
    }

    /** Calls without a server span share the fate of the service's other requests, if those went wrong first. */
    private void passOnUnanswered(Hypothesis hypothesis) {
        Predicate<Charge> unanswered = charge -> charge.kind() == Charge.Kind.UNANSWERED;
        if (hypothesis.charges.stream().noneMatch(unanswered)) {
            return;
        }
        int bad = hypotheses.bad.getOrDefault(hypothesis.place, List.of()).size();
        long onset = hypothesis.onsetNanos();
        for (Hypothesis cause : hypotheses.all()) {
            long own = cause.covered.stream()
                    .filter(each -> each.span().place().equals(hypothesis.place))
                    .count();
            if (!cause.equals(hypothesis)
                    && own >= Math.max(CauseThresholds.CHARGES_MIN, bad / 2.0)
                    && cause.onsetNanos() <= onset + CauseThresholds.SPREAD_NANOS_MIN) {
                cause.absorb(hypothesis, unanswered);
                return;
            }
        }
    }

    /** When a cache fails, its callers carry on without it and overload what lies behind it. */
    private void passOnToFailedCache(Hypothesis hypothesis) {
        if (!hypothesis.isWaiting()) {
            return;
        }
        Map<Entity, List<Charge>> failures = new TreeMap<>();
        for (Charge charge : hypothesis.charges) {
            profile.trace(charge.span()).stream()
                    .filter(call -> call.error
                            && call.isUnanswered()
                            && call.endNanos() <= charge.span().endNanos())
                    .filter(call -> baseline.failedShares.getOrDefault(
                                    SeriesKey.ofCall(call, hypotheses.entities.callee(call)), 1.0)
                            < CauseThresholds.SEVERE_SHARE_FELT)
                    .map(call -> hypotheses.charger.failure(call, 0))
                    .filter(failure -> failure.kind() == Charge.Kind.CALL
                            && !failure.place().equals(hypothesis.place))
                    .findFirst()
                    .ifPresent(failure -> failures.computeIfAbsent(failure.place(), first -> new ArrayList<>())
                            .add(failure));
        }
        failures.forEach((place, found) -> {
            if (!hypothesis.charges.isEmpty()
                    && found.size()
                            >= Math.max(
                                    CauseThresholds.CHARGES_MIN, CauseThresholds.MOST * hypothesis.charges.size())) {
                Hypothesis cause = hypotheses.at(place);
                cause.charges.addAll(found);
                cause.absorb(hypothesis, charge -> true);
                cause.note(
                        "calls",
                        "Requests carry on without it, and are slow at " + hypotheses.entities.name(hypothesis.place)
                                + ".");
            }
        });
    }

    /** A general slowdown makes a few requests fail in ways that do not mention it, as when a token expires or two writers meet. */
    private void passOnToSlowdown(Hypothesis errors) {
        if (errors.isWaiting() || errors.charges.isEmpty()) {
            return;
        }
        for (Hypothesis slowdown : hypotheses.all()) {
            if (slowdown.isWaiting()
                    && errors.charges.size() < CauseThresholds.INDEPENDENT_SHARE * slowdown.charges.size()
                    && Math.abs(errors.onsetNanos() - slowdown.onsetNanos()) <= CauseThresholds.SLACK_NANOS
                    && errors.covered.stream()
                                    .filter(bad -> bad.slow()
                                            && hypotheses
                                                    .charger
                                                    .delay(bad.span())
                                                    .place()
                                                    .equals(slowdown.place))
                                    .map(bad -> bad.span().trace)
                                    .distinct()
                                    .count()
                            >= CauseThresholds.MOST * errors.charges.size()) {
                Charge example = slowdown.absorb(errors, charge -> true).get(0);
                slowdown.note(
                        "errors",
                        "A few of the slow requests fail in " + hypotheses.entities.name(errors.place)
                                + (example.message().isEmpty()
                                        ? "."
                                        : " with " + Phrases.quote(example.message()) + "."));
                return;
            }
        }
    }
}
