package io.gossamer.diagnosis.spans;

import io.gossamer.diagnosis.cause.CauseThresholds;
import io.gossamer.diagnosis.cause.Phrases;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.services.ServiceRule;
import io.gossamer.services.Surprise;
import io.gossamer.services.Symptom;
import io.gossamer.topology.Entity;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** What the requests that some hypotheses cover mean for each service, and for users. */
final class Harm {
    /** By {@link Symptom#id}, the part of that symptom which they account for, from 0 to 1. */
    final Map<String, Double> shares = new TreeMap<>();

    /** The services whose trouble comes from them in good part. */
    final SortedSet<Entity> services = new TreeSet<>();

    /** Whether they alone hurt about as many requests of some service as raise an alert. */
    boolean alarming;

    /** Whether they account for failures, which matter however few they are, or are alarming. */
    boolean felt;

    /** Whether they make requests fail or stall. */
    boolean severe;

    /** The largest share of any service's requests that they hurt. */
    double reach;

    /** From 0 to 1: the share of an entry operation's requests that is lost, or twice that of a whole entry service. */
    double loss;

    /** The same in words, or empty. */
    String lossText = "";
    /** The service that those words name, or empty. */
    String lossSubject = "";

    private final Hypotheses all;
    private final long onset;
    private double lossImportance;

    Harm(List<BadRequest> covered, List<Absent> absent, long onset, Hypotheses all) {
        this.all = all;
        this.onset = onset;
        covered.stream()
                .collect(Collectors.groupingBy(bad -> bad.span().place(), TreeMap::new, Collectors.toList()))
                .forEach(this::add);
        for (Absent each : absent) {
            shares.put(Symptom.id(ServiceRule.ABSENT.ruleName, each.service().key()), 1.0);
            services.add(Entity.service(each.service()));
            alarming = true;
            felt = true;
            reach = 1;
            if (each.entry()) {
                loss = each.service().hasRealUsers() ? 1 : loss;
                lossText = each.loss();
                lossSubject = "";
            }
        }
    }

    private void add(Entity service, List<BadRequest> own) {
        List<BadRequest> bad = all.bad.getOrDefault(service, List.of());
        List<SampledSpan> requests = since(service);
        double failedShare = addShare(ServiceRule.ERRORS, service, own, bad, BadRequest::failed);
        addShare(ServiceRule.LATENCY, service, own, bad, BadRequest::slow);
        boolean many = isMany(own, requests, BadRequest::slow, CauseThresholds.SLOW_SHARE_FELT)
                || isMany(own, requests, each -> each.failed() || each.stalled(), CauseThresholds.SEVERE_SHARE_FELT);
        severe |= own.stream().filter(each -> each.failed() || each.stalled()).count() >= CauseThresholds.TRACES_MIN
                && services.contains(service);
        reach = Math.max(
                reach,
                Math.min(
                        1,
                        (double) own.stream()
                                        .filter(each -> each.span().counted)
                                        .count()
                                / Math.max(4 * CauseThresholds.TRACES_MIN, requests.size())));
        alarming |= many;
        felt |= many || severe;
        if (all.baseline.requestsOf(service).entry() || own.stream().noneMatch(each -> each.span().hasParent)) {
            addLoss(service, own, requests, failedShare >= CauseThresholds.SHARE_MIN);
        }
    }

    private List<SampledSpan> since(Entity service) {
        return all.profile.requestsOf(service).stream()
                .filter(span -> span.counted && span.endNanos() >= onset)
                .toList();
    }

    private double addShare(
            ServiceRule rule,
            Entity service,
            List<BadRequest> own,
            List<BadRequest> bad,
            Predicate<BadRequest> condition) {
        long count = own.stream().filter(condition).count();
        double share = (double) count
                / Math.max(
                        1,
                        bad.stream()
                                .filter(condition.and(each -> each.span().endNanos() >= onset))
                                .count());
        if (count > 0) {
            shares.put(Symptom.id(rule.ruleName, service.service().key()), Math.min(1, share));
        }
        if (count >= CauseThresholds.CHARGES_MIN && share >= CauseThresholds.SHARE_MIN) {
            services.add(service);
        }
        return share;
    }

    private static boolean isMany(
            List<BadRequest> own, List<SampledSpan> requests, Predicate<BadRequest> condition, double share) {
        return own.stream()
                        .filter(condition)
                        .filter(each -> each.span().counted)
                        .count()
                >= Math.max(CauseThresholds.TRACES_MIN, share * requests.size());
    }

    private void addLoss(Entity entry, List<BadRequest> own, List<SampledSpan> since, boolean failing) {
        List<SampledSpan> requests = since.stream()
                .filter(span -> span.kind == SpanKind.SPAN_KIND_SERVER)
                .toList();
        Set<SampledSpan> lost = spans(own, each -> each.failed() || each.stalled());
        Set<SampledSpan> failed = spans(own, BadRequest::failed);
        Set<SampledSpan> slow = spans(own, BadRequest::slow);
        if (failing) {
            // The newest failures are charged to nobody until their other spans arrive, but they are no successes.
            requests.stream().filter(span -> span.error && !all.isBad(span)).forEach(span -> {
                lost.add(span);
                failed.add(span);
            });
        }
        boolean fails = failing && 2 * failed.size() >= lost.size() && 10 * failed.size() >= slow.size();
        Set<SampledSpan> shown = fails ? failed : slow;
        String verb = fails ? " fail" : " are slow";
        double users = entry.service().hasRealUsers() ? 1 : 0;
        loss = Math.max(loss, users * Math.min(1, 2 * Surprise.atLeast(share(requests, lost), requests.size())));
        long hurt = requests.stream().filter(shown::contains).count();
        String subject = all.entities.name(entry);
        String text = Phrases.percent(share(requests, shown)) + " of requests to " + subject + verb;
        for (List<SampledSpan> same : requests.stream()
                .collect(Collectors.groupingBy(span -> span.operation, TreeMap::new, Collectors.toList()))
                .values()) {
            if (same.stream().filter(lost::contains).count() >= CauseThresholds.CHARGES_MIN) {
                loss = Math.max(loss, users * Surprise.atLeast(share(same, lost), same.size()));
            }
            // An operation is named if the trouble is mostly its own, and it is not all that the service does.
            if (same.stream().filter(shown::contains).count() >= CauseThresholds.MOST * hurt
                    && same.size() < CauseThresholds.MOST * requests.size()) {
                text = Phrases.percent(share(same, shown)) + " of " + Phrases.name(same.get(0).operation) + " requests"
                        + verb;
                subject = "";
            }
        }
        double importance = hurt * all.profile.scale(entry) * (users + 1e-3);
        if (importance > lossImportance) {
            lossImportance = importance;
            lossText = text;
            lossSubject = subject;
        }
    }

    private static Set<SampledSpan> spans(List<BadRequest> requests, Predicate<BadRequest> condition) {
        return requests.stream().filter(condition).map(BadRequest::span).collect(Collectors.toCollection(HashSet::new));
    }

    private static double share(List<SampledSpan> requests, Set<SampledSpan> some) {
        return (double) requests.stream()
                        .filter(some::contains)
                        .mapToLong(span -> span.weight)
                        .sum()
                / Math.max(1, requests.stream().mapToLong(span -> span.weight).sum());
    }

    /** The figures of a service since the onset. */
    Optional<CauseSuspect.Impact> impact(Entity service) {
        List<SampledSpan> requests = since(service);
        Baseline.Requests usual = all.baseline.requestsOf(service);
        if (requests.isEmpty()) {
            return Optional.empty();
        }
        Set<SampledSpan> failed = spans(all.bad.getOrDefault(service, List.of()), BadRequest::failed);
        requests.stream().filter(span -> span.error).forEach(failed::add);
        return Optional.of(CauseSuspect.Impact.newBuilder()
                .setService(service.service().name())
                .setRequestsPerSecond(all.profile.rate(service, requests))
                .setErrorRatio(share(requests, failed))
                .setBaselineErrorRatio(usual.failedShare())
                .setMeanSeconds(requests.stream()
                                .mapToDouble(span -> span.weight * span.millis())
                                .sum()
                        / requests.stream().mapToLong(span -> span.weight).sum()
                        / 1e3)
                .setBaselineMeanSeconds(usual.meanMillis() / 1e3)
                .build());
    }
}
