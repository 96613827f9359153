package io.gossamer.tracing.alerts;

import io.gossamer.proto.ServiceHealthReport.Requests;
import io.gossamer.proto.ServiceHealthReport.Silence;
import io.gossamer.text.Durations;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;

/** The counts of one service from all nodes, and whether they show failing or slow requests. */
final class ServiceCounts {
    private final ServiceId id;
    private final List<NodeRequests> nodes;
    private final ServiceAlertConfig config;
    private final ServiceAlertConfig.Thresholds thresholds;
    private final long stepMillis;

    ServiceCounts(ServiceId id, List<NodeRequests> nodes, ServiceAlertConfig config) {
        this.id = id;
        this.nodes = nodes;
        this.config = config;
        thresholds = config.thresholds(id.name());
        stepMillis = config.step().toMillis();
    }

    /** @param subject names the service for people */
    Assessment assess(ServiceRule rule, Supplier<String> subject, long unixMillis) {
        boolean errors = rule == ServiceRule.ERRORS;
        double requests = sum(errors ? Requests::getCount : Requests::getTimed);
        double limit = rule.limit(thresholds);
        if (sum(errors ? Requests::getFailed : Requests::getSlow) == 0) {
            return nodes.stream().anyMatch(node -> node.requests().getAdopted())
                    ? new Assessment.Adopted()
                    : requests > 0 ? new Assessment.Healthy(config.window().toMillis()) : Assessment.UNKNOWN;
        }

        double[] total = series(Requests::getCountStepsList, Requests::getCount);
        if (!errors) {
            double[] untimed = series(Requests::getUntimedStepsList, each -> each.getCount() - each.getTimed());
            Arrays.setAll(total, step -> total[step] - untimed[step]);
        }
        double sampled = sum(each -> each.getSpans() > 0 ? each.getSpans() : each.getCount()) / sum(Requests::getCount);
        BadShare bad = new BadShare(
                errors
                        ? series(Requests::getFailedStepsList, Requests::getFailed)
                        : series(Requests::getSlowStepsList, Requests::getSlow),
                total,
                sampled,
                limit);
        // Only these are bad enough to page quickly, or for a small share.
        BadShare severe =
                errors ? bad : new BadShare(series(Requests::getStalledStepsList, each -> 0), total, sampled, limit);

        double usualCount = sum(Requests::getUsualCount);
        double usualSevere = sum(errors ? Requests::getUsualFailed : Requests::getUsualStalled);
        double shareMin = errors ? SymptomLimits.FAILED_SHARE_MIN : SymptomLimits.STALLED_SHARE_MIN;
        boolean limitSet = errors ? thresholds.errorRatioSet() : thresholds.slowRatioSet();
        boolean unusual = !limitSet
                && severe.runShare() >= shareMin
                && severe.runEvidence() >= SymptomLimits.BAD_MIN
                && severe.surpriseOver(usualSevere, usualCount) >= SymptomLimits.UNUSUAL_SURPRISE;
        boolean overLimit = bad.share() > limit;
        boolean clearlyOver = bad.surpriseOver(limit) >= SymptomLimits.OVER_LIMIT_SURPRISE
                && bad.runEvidence() >= SymptomLimits.BAD_MIN;

        if (requests >= config.requestsMin() && (overLimit || clearlyOver || unusual)) {
            boolean severeOver = severe.surpriseOver(limit) >= SymptomLimits.OVER_LIMIT_SURPRISE;
            int severeSteps = severe.runShare() >= SymptomLimits.OUTAGE_SHARE
                    ? SymptomLimits.OUTAGE_STEPS
                    : severe.runShare() >= limit / 2 ? SymptomLimits.DEGRADATION_STEPS : SymptomLimits.RARE_STEPS;
            // The totals of an older node cannot tell a blip from lasting trouble.
            boolean stepped = nodes.stream()
                    .noneMatch(
                            node -> node.stepMillis() == 0 && part(rule, node).bad() > 0);
            boolean ripe = stepped
                    && (((severeOver || unusual) && severe.hasLasted(severeSteps))
                            || (clearlyOver && bad.hasLasted(SymptomLimits.SLOWNESS_STEPS)));
            BadShare.Counts decisive = clearlyOver ? bad.run() : unusual ? severe.run() : bad.window();
            return new Assessment.Troubled(symptom(rule, subject.get(), bad, decisive, ripe, overLimit, unixMillis));
        }
        if (overLimit || bad.total() <= 0) {
            return Assessment.UNKNOWN;
        }
        // A share that is usual for the service is healthy, even if it is close to the limit.
        double usual = usualSevere / Math.max(1, usualCount);
        boolean recovered = bad.share() <= Math.max(limit / 2, errors ? 2 * usual : 0)
                && (limitSet
                        || severe.share() <= Math.max(shareMin, 2 * usual)
                        || severe.runEvidence() < SymptomLimits.BAD_MIN / 2.0);
        return recovered ? new Assessment.Healthy(bad.steadySteps() * stepMillis) : new Assessment.Borderline();
    }

    private Symptom symptom(
            ServiceRule rule,
            String subject,
            BadShare bad,
            BadShare.Counts decisive,
            boolean ripe,
            boolean overLimit,
            long unixMillis) {
        long runMillis = bad.runSteps() * stepMillis;
        long leadMillis = nodes.stream()
                .mapToLong(node -> node.requests().getLeadMillis())
                .max()
                .orElse(0);
        return new Symptom(
                rule,
                id,
                subject,
                String.format(
                        Locale.ROOT,
                        "%.1f%% of %d requests to %s %s in %s",
                        100 * decisive.share(),
                        Math.round(decisive.total()),
                        subject,
                        rule.phrase,
                        Durations.format(Duration.ofMillis(decisive.steps() * stepMillis))),
                unixMillis - runMillis - leadMillis,
                ripe,
                overLimit,
                decisive.share(),
                nodes.stream().anyMatch(node -> node.requests().getEntry()),
                Silence.Process.PROCESS_UNKNOWN,
                nodes.stream()
                        .filter(node -> node.requests().getCount() > 0)
                        .map(node -> part(rule, node))
                        .sorted(Comparator.comparingLong(Symptom.Part::bad)
                                .reversed()
                                .thenComparing(Symptom.Part::node))
                        .toList());
    }

    private static Symptom.Part part(ServiceRule rule, NodeRequests node) {
        Requests requests = node.requests();
        boolean errors = rule == ServiceRule.ERRORS;
        long bad = errors ? requests.getFailed() : requests.getSlow();
        return new Symptom.Part(
                node.node(),
                bad,
                bad + " of " + (errors ? requests.getCount() : requests.getTimed()) + " requests " + rule.phrase,
                errors ? requests.getFailedTracesList() : requests.getSlowTracesList());
    }

    private double sum(ToDoubleFunction<Requests> field) {
        return nodes.stream().map(NodeRequests::requests).mapToDouble(field).sum();
    }

    private double[] series(Function<Requests, List<Integer>> steps, ToLongFunction<Requests> total) {
        double[] sums = new double[SymptomLimits.WINDOW_STEPS];
        nodes.forEach(
                node -> node.addTo(sums, stepMillis, steps.apply(node.requests()), total.applyAsLong(node.requests())));
        return sums;
    }
}
