package io.gossamer.diagnosis.spans;

import io.gossamer.diagnosis.cause.CauseThresholds;
import io.gossamer.services.Surprise;
import io.gossamer.topology.Entity;
import io.gossamer.topology.ServiceId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The hypotheses of one analysis, at first one for each place that bad requests were charged to, and what they are tested against. */
final class Hypotheses {
    final Profile profile;
    final Baseline baseline;
    final Entities entities;
    final Charger charger;

    /** By service. */
    final Map<Entity, List<BadRequest>> bad = new TreeMap<>();

    private final Map<Entity, Hypothesis> byPlace = new TreeMap<>();
    private final Set<SampledSpan> badSpans = Collections.newSetFromMap(new IdentityHashMap<>());

    private final Set<ServiceId> failing;

    Hypotheses(Profile profile, Baseline baseline, Set<ServiceId> failing) {
        this.failing = failing;
        this.profile = profile;
        this.baseline = baseline;
        entities = profile.entities;
        charger = new Charger(profile, baseline);
        Set<SampledSpan> charged = Collections.newSetFromMap(new IdentityHashMap<>());
        for (Entity service : profile.services()) {
            for (SampledSpan request : profile.requestsOf(service)) {
                charger.charge(request).filter(each -> !isHousekeeping(each)).ifPresent(each -> {
                    bad.computeIfAbsent(service, first -> new ArrayList<>()).add(each);
                    badSpans.add(request);
                    Hypothesis hypothesis = at(each.charge().place());
                    hypothesis.covered.add(each);
                    if (charged.add(each.charge().span())) {
                        hypothesis.charges.add(each.charge());
                    }
                });
            }
        }
    }

    /** A slow reconnection or pool check of a server hurts nobody. A failed one is still evidence about its other end. */
    private static boolean isHousekeeping(BadRequest request) {
        return !request.failed()
                && request.span().isUnanswered()
                && request.span().peer.port() > 0
                && request.span().status == 0;
    }

    Hypothesis at(Entity place) {
        return byPlace.computeIfAbsent(place, Hypothesis::new);
    }

    /** Those that cover something, the largest first. */
    List<Hypothesis> all() {
        return byPlace.values().stream()
                .filter(each -> !each.absent.isEmpty() || (!each.covered.isEmpty() && !each.charges.isEmpty()))
                .sorted(Comparator.comparingLong(each -> -each.covered.stream()
                        .map(bad -> bad.span().trace)
                        .distinct()
                        .count()))
                .toList();
    }

    boolean isBad(SampledSpan request) {
        return badSpans.contains(request);
    }

    /** How unlikely it is by chance that so many requests of some service are bad because of this place. */
    double surprise(Hypothesis hypothesis) {
        long onset = hypothesis.onsetNanos();
        Map<Baseline.Blame, List<BadRequest>> byService = hypothesis.covered.stream()
                .collect(Collectors.groupingBy(
                        each -> new Baseline.Blame(each.span().place(), hypothesis.place, each.failed())));
        double best = 0;
        for (Map.Entry<Baseline.Blame, List<BadRequest>> entry : byService.entrySet()) {
            Entity service = entry.getKey().service();
            // A service that is new had as many chances to fail as the baseline has traces.
            int chances = baseline.requests.containsKey(service)
                    ? baseline.requestsOf(service).traces()
                    : baseline.traces();
            Rate usual = baseline.blames.getOrDefault(entry.getKey(), Rate.never(chances));
            // Failures that raise an alert are never usual, even if they are older than the alert.
            if (entry.getKey().failed()
                    && (baseline.requestsOf(service).traces() < CauseThresholds.BASELINE_TRACES_MIN
                            || (failing.contains(service.service())
                                    && usual.share() >= CauseThresholds.SEVERE_SHARE_FELT))) {
                usual = Rate.never(Math.max(chances, CauseThresholds.ASSUMED_SUCCESSES));
            }
            Stream<SampledSpan> hits = entry.getValue().stream().map(BadRequest::span);
            long all = traces(profile.requestsOf(service).stream(), onset);
            best = Math.max(best, usual.surprise((double) traces(hits, onset) / Math.max(1, all), all));
            if (entry.getKey().failed()) {
                best = Math.max(best, rareSurprise(service, entry.getValue().size()));
            }
        }
        return best;
    }

    private static long traces(Stream<SampledSpan> requests, long sinceNanos) {
        return requests.filter(span -> span.counted && span.endNanos() >= sinceNanos)
                .map(span -> span.trace)
                .distinct()
                .count();
    }

    /** Failures that are too rare for a random sample show in the full counts. Those drawn on purpose tell which part belongs here. */
    private double rareSurprise(Entity service, int charged) {
        Sample.Requests now = profile.sample.requestsOf(service);
        Sample.Requests before = baseline.totals.requestsOf(service);
        long sampled = bad.getOrDefault(service, List.of()).stream()
                .filter(BadRequest::failed)
                .count();
        double share = now.failedShare() * charged / Math.max(1, sampled);
        return charged < CauseThresholds.TRACES_MIN || share < CauseThresholds.CONTRAST_FACTOR * before.failedShare()
                ? 0
                : Surprise.between(share, now.seen(), before.failedShare(), before.seen());
    }
}
