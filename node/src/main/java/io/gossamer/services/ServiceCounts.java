package io.gossamer.services;

import io.gossamer.proto.AlertDetails;
import io.gossamer.proto.ServiceHealthReport.Requests;
import io.gossamer.proto.ServiceHealthReport.Silence;
import io.gossamer.text.Durations;
import io.gossamer.topology.ServiceId;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;

/** The counts of one service from all nodes, and whether they show failing or slow requests. */
final class ServiceCounts implements ShareEvidence.Counts {
    private static final double WORSE_SHARE = 0.15;

    private final ServiceId id;
    private final List<NodeRequests> nodes;
    private final ServiceAlertConfig config;
    final ServiceAlertConfig.Thresholds thresholds;
    private final long stepMillis;
    final boolean jobs;

    ServiceCounts(ServiceId id, List<NodeRequests> nodes, ServiceAlertConfig config) {
        this.id = id;
        this.nodes = nodes;
        this.config = config;
        jobs = nodes.stream().allMatch(node -> node.requests().hasJobs());
        thresholds = jobs ? config.thresholds(id.name()).forJobs() : config.thresholds(id.name());
        stepMillis = config.step().toMillis();
    }

    /** @param subject names the service for people */
    Assessment assess(ServiceRule rule, Supplier<String> subject, long unixMillis) {
        boolean errors = rule == ServiceRule.ERRORS;
        Defect defect = errors ? Defect.FAILED : Defect.SLOW;
        double requests = sum(errors ? Requests::getCount : Requests::getTimed);
        if (nodes.stream().allMatch(node -> node.share(defect).getDispersion() == 0)
                && sum(errors ? Requests::getFailed : Requests::getSlow) == 0) {
            return healthy(requests, SymptomLimits.WINDOW_STEPS);
        }
        ShareEvidence all = test(defect);
        ShareEvidence severe = errors ? all : test(Defect.STALLED);
        ShareEvidence best = severe.level.compareTo(all.level) > 0 ? severe : all;

        boolean fixed = defect.isExplicit(thresholds) || config.holdForSet();
        double limit = defect.limit(thresholds);
        double share = all.steps.share(0, all.steps.periods());
        boolean enough = requests >= config.requestsMin();
        boolean overLimit = fixed && enough && share > limit;
        // A small share often passes by itself, but not if it is all of one operation.
        boolean broken = best.level == ShareEvidence.Level.LIKELY
                && nodes.stream().anyMatch(node -> node.share(defect).getWholeOperation());
        boolean ripe = best.level == ShareEvidence.Level.RIPE || broken;
        boolean likely = (ripe || (requests > 0 && best.level.compareTo(ShareEvidence.Level.LIKELY) >= 0))
                && (enough || !config.requestsMinSet());
        if (likely || overLimit) {
            ShareEvidence shown = all.level.compareTo(ShareEvidence.Level.LIKELY) >= 0 ? all : best;
            double certainShare =
                    likely ? shown.certainShare() : Surprise.atLeast(share, all.steps.spans(all.steps.periods()));
            BadShare bad = likely ? shown.run : all.steps;
            int periods = likely ? shown.recentPeriods() : all.steps.periods();
            // A mean with its milder beginning would understate trouble that has become much worse.
            if (all.steps.presentShare() > bad.share(0, periods) + WORSE_SHARE) {
                bad = all.steps;
                periods = bad.presentPeriods();
            }
            Loss loss = errors
                    ? Loss.ofService(certainShare, shown.lastingShare())
                    : Loss.ofService(severe.certainShare(), severe.lastingShare());
            return new Assessment.Troubled(symptom(
                    rule,
                    subject.get(),
                    bad,
                    periods,
                    certainShare,
                    loss.receding(all.steps.newestShare() < bad.share(0, periods)),
                    ripe,
                    overLimit,
                    unixMillis - stepMillis * (likely ? shown.ageSteps() : all.steps.runPeriods())));
        }

        if (!config.holdForSet() && (isRecovering(defect) || (!errors && isRecovering(Defect.STALLED)))) {
            return new Assessment.Recovering();
        }
        if (requests == 0 || (fixed && share > limit)) {
            return Assessment.UNKNOWN;
        }
        // A share that is usual for the service is healthy, even if it is close to the limit.
        boolean close =
                fixed && share > Math.max(limit / 2, errors ? 2 * usual(defect).share() : 0);
        return close || best.level != ShareEvidence.Level.NONE
                ? new Assessment.Borderline()
                : healthy(requests, all.steps.steadyPeriods());
    }

    /** Empty if the window has no bad request, unless a node remembers trouble before it. */
    Optional<Trend> trend(ServiceRule rule) {
        boolean errors = rule == ServiceRule.ERRORS;
        if (sum(errors ? Requests::getFailed : Requests::getSlow) == 0) {
            Defect defect = errors ? Defect.FAILED : Defect.SLOW;
            double[] total = total(defect, BadShare.Scale.STEPS);
            double requests = Arrays.stream(total).sum();
            long measured = Arrays.stream(total).filter(step -> step > 0).count();
            return Optional.of(new Trend(0, 0, measured * stepMillis, requests)).filter(any -> isRecovering(defect));
        }
        BadShare steps = test(errors ? Defect.FAILED : Defect.SLOW).steps;
        BadShare lost = errors ? steps : test(Defect.STALLED).steps;
        return Optional.of(new Trend(
                lost.presentShare(), steps.healthyPeriods() * stepMillis, steps.quietPeriods() * stepMillis, 0));
    }

    private Assessment healthy(double requests, int steps) {
        if (nodes.stream().anyMatch(node -> node.requests().getAdopted())) {
            return new Assessment.Adopted();
        }
        return requests > 0 ? new Assessment.Healthy(steps * stepMillis) : Assessment.UNKNOWN;
    }

    private ShareEvidence test(Defect defect) {
        return new ShareEvidence(defect, this, usual(defect), thresholds, stepMillis);
    }

    private boolean isRecovering(Defect defect) {
        return nodes.stream().anyMatch(node -> node.share(defect).getRecovering());
    }

    /** Each node's dispersion and bursts weigh as much as its traffic. */
    ShareEvidence.Usual usual(Defect defect) {
        double count = 0;
        double bad = 0;
        double dispersion = 0;
        double burstSeconds = 0;
        for (NodeRequests node : nodes) {
            ShareEvidence.Usual own = node.usual(defect);
            count += own.count();
            bad += own.bad();
            dispersion += own.count() * own.dispersion();
            burstSeconds += own.count() * own.burstSeconds();
        }
        return new ShareEvidence.Usual(
                count, bad, Math.max(1, dispersion / Math.max(1, count)), burstSeconds / Math.max(1, count));
    }

    @Override
    public double[] bad(Defect defect, BadShare.Scale scale) {
        if (scale == BadShare.Scale.SLOTS) {
            return slots(node -> node.share(defect).getSlotsList(), each -> 0);
        }
        return switch (defect) {
            case FAILED -> series(Requests::getFailedStepsList);
            case SLOW -> series(Requests::getSlowStepsList);
            case STALLED -> series(Requests::getStalledStepsList);
        };
    }

    @Override
    public double[] total(Defect defect, BadShare.Scale scale) {
        boolean steps = scale == BadShare.Scale.STEPS;
        double[] total = steps
                ? series(Requests::getCountStepsList)
                : slots(node -> node.requests().getCountSlotsList(), Requests::getCount);
        if (defect != Defect.FAILED) {
            ToLongFunction<Requests> inWindow = each -> each.getCount() - each.getTimed();
            double[] untimed = steps
                    ? series(Requests::getUntimedStepsList)
                    : slots(node -> node.requests().getUntimedSlotsList(), inWindow);
            Arrays.setAll(total, period -> total[period] - untimed[period]);
        }
        return total;
    }

    @Override
    public double sampled() {
        double count = sum(Requests::getCount);
        return count == 0 ? 1 : sum(each -> each.getSpans() > 0 ? each.getSpans() : each.getCount()) / count;
    }

    /** Describes the newest {@code periods} of a series. Of slow requests, only the very slow ones are a loss. */
    private Symptom symptom(
            ServiceRule rule,
            String subject,
            BadShare bad,
            int periods,
            double certainShare,
            Loss loss,
            boolean ripe,
            boolean overLimit,
            long beganMillis) {
        long periodMillis = bad.scale.steps * stepMillis;
        double share = bad.share(0, periods);
        double total = bad.total(0, periods);
        long leadMillis = nodes.stream()
                .mapToLong(node -> node.requests().getLeadMillis())
                .max()
                .orElse(0);
        String condition = String.format(
                Locale.ROOT,
                "%.1f%% of %d %s %s %s",
                100 * share,
                Math.round(total),
                jobs ? "jobs of" : "requests to",
                subject,
                rule.phrase);
        return new Symptom(
                rule,
                id,
                subject,
                condition + " in " + Durations.format(Duration.ofMillis(periods * periodMillis)),
                AlertDetails.newBuilder().setCondition(condition).setJobs(jobs).build(),
                beganMillis - leadMillis,
                ripe,
                overLimit,
                share,
                certainShare,
                rule == ServiceRule.ERRORS
                        ? OperationLoss.addTo(
                                loss,
                                nodes,
                                share,
                                periods * periodMillis,
                                2 * config.window().toMillis())
                        : loss,
                jobs || nodes.stream().anyMatch(node -> node.requests().getEntry()),
                Silence.Process.PROCESS_UNKNOWN,
                nodes.stream()
                        .filter(node -> node.requests().getCount() > 0
                                || !part(rule, node).examples().isEmpty())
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
                bad + " of " + (errors ? requests.getCount() : requests.getTimed())
                        + (requests.hasJobs() ? " jobs " : " requests ") + rule.phrase,
                errors ? requests.getFailedTracesList() : requests.getSlowTracesList(),
                requests.getSlowMillisMap());
    }

    double sum(ToDoubleFunction<Requests> field) {
        double sum = 0;
        for (NodeRequests node : nodes) {
            sum += field.applyAsDouble(node.requests());
        }
        return sum;
    }

    private double[] slots(Function<NodeRequests, List<Integer>> slots, ToLongFunction<Requests> total) {
        double[] sums = new double[SymptomLimits.SLOTS];
        nodes.forEach(node -> node.addSlotsTo(sums, slots.apply(node), total.applyAsLong(node.requests())));
        return sums;
    }

    private double[] series(Function<Requests, List<Integer>> steps) {
        double[] sums = new double[SymptomLimits.WINDOW_STEPS];
        nodes.forEach(node -> node.addTo(sums, stepMillis, steps.apply(node.requests())));
        return sums;
    }
}
