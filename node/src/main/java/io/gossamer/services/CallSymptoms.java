package io.gossamer.services;

import io.gossamer.alerting.rule.CausePlan;
import io.gossamer.proto.AlertDetails;
import io.gossamer.proto.ServiceHealthReport.Calls;
import io.gossamer.proto.ServiceHealthReport.Requests;
import io.gossamer.services.calls.CallLimits;
import io.gossamer.text.Durations;
import io.gossamer.topology.ServiceId;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Finds the servers whose calls fail or are slow. Calls stand for users' requests where nothing nearer to the users is measured, and are
 * then as severe as those of a site. One instance serves one evaluation.
 */
final class CallSymptoms {
    /** A caller whose own requests are counted shows by those what matters, so its calls have to be bad for this long to warn. */
    private static final long WARNING_MILLIS = 60_000;

    private static final double SLOW_SHARE_MIN = 0.2;

    /** A smaller share of failures does not explain the loss of most successes. */
    private static final double LOSS_SHARE_MIN = 0.1;

    /** The onset is too coarse to correct a rate by more. */
    private static final double TROUBLED_PART_MIN = 0.65;

    /** A worker's health checks are not its work. Requests count as that if there is one for this many of its calls. */
    private static final double CALLS_PER_REQUEST_MAX = 100;

    private static final double WORKED_SECONDS_MIN = 5;

    private static final List<Class<?>> WORST_FIRST = List.of(
            Assessment.Troubled.class,
            Assessment.Recovering.class,
            Assessment.Borderline.class,
            Assessment.Healthy.class);

    private final List<CallPair> pairs;
    private final ServiceAlertConfig config;
    private final long unixMillis;
    private final CountedRequests counted;

    CallSymptoms(List<CallPair> pairs, CountedRequests counted, ServiceAlertConfig config, long unixMillis) {
        this.pairs = pairs;
        this.counted = counted;
        this.config = config;
        this.unixMillis = unixMillis;
    }

    /** Of two assessments of one condition, the one that decides. */
    static Assessment worse(Assessment one, Assessment other) {
        Comparator<Assessment> order = Comparator.comparingInt(
                        (Assessment each) -> WORST_FIRST.contains(each.getClass())
                                ? -WORST_FIRST.indexOf(each.getClass())
                                : -WORST_FIRST.size())
                .thenComparing(each -> each instanceof Assessment.Troubled troubled
                        && troubled.symptom().ripe())
                .thenComparingDouble(each -> each instanceof Assessment.Troubled troubled
                        ? 2 * Impact.loss(troubled.symptom())
                                + troubled.symptom().share()
                        : 0);
        return order.compare(other, one) > 0 ? other : one;
    }

    Assessment assess(CallPair pair, ServiceRule rule) {
        ServiceCounts counts = new ServiceCounts(ServiceId.of(pair.callee()), pair.nodes(), config);
        Assessment assessment = counts.assess(rule, pair::callee, unixMillis);
        boolean errors = rule == ServiceRule.ERRORS;
        boolean unproven = assessment instanceof Assessment.Troubled || assessment instanceof Assessment.Borderline;
        if (unproven && hasPassedToKnownCallers(pair, errors)) {
            return new Assessment.Healthy(0);
        }
        if (!(assessment instanceof Assessment.Troubled troubled)) {
            return assessment;
        }
        Symptom symptom = troubled.symptom();
        Calls worst = pair.most(calls ->
                errors ? calls.getCounts().getFailed() : calls.getCounts().getSlow());
        Defect defect = errors ? Defect.FAILED : Defect.SLOW;
        boolean slight = !defect.isExplicit(counts.thresholds)
                && symptom.share() < (errors ? CallLimits.BAD_SHARE_MIN : SLOW_SHARE_MIN)
                && (!errors || worst.getLostOperation().isEmpty());
        return slight || isCountedAlready(pair, worst, errors)
                ? new Assessment.Healthy(0)
                : new Assessment.Troubled(describe(pair, worst, symptom));
    }

    /** Unidentified calls are a small part of those of known callers, and would take minutes to prove the recovery by themselves. */
    private boolean hasPassedToKnownCallers(CallPair pair, boolean errors) {
        return pair.any(Calls::getFromUnknown)
                && pair.sum(calls -> calls.getCounts().getCount()) > 0
                && pair.sum(calls -> errors
                                ? calls.getCounts().getFailed()
                                : calls.getCounts().getSlow())
                        == 0
                && pairs.stream()
                        .anyMatch(other -> other.callee().equals(pair.callee())
                                && !other.any(calls -> calls.getFromUnknown() || calls.getFromOutside())
                                && other.recentPerSecond() > pair.recentPerSecond());
    }

    /** A log or a span knows the same replies, with their routes and a longer past. It does not know what never got a reply. */
    private boolean isCountedAlready(CallPair pair, Calls worst, boolean errors) {
        double perSecond = counted.ofCallee(pair)
                        .mapToDouble(requests -> errors ? requests.getCount() : requests.getTimed())
                        .sum()
                / config.window().toSeconds();
        return (errors ? worst.getErrorReplies() : worst.getHanging() == 0)
                && perSecond > 0
                && perSecond >= pair.recentPerSecond() / 4;
    }

    /** Whether a caller's own work is measured, so that its symptom would tell what users lose. */
    boolean isMeasured(CallPair pair) {
        double logged = counted.ofCaller(pair).mapToDouble(this::usualPerSecond).sum();
        double observed = pairs.stream()
                .filter(other -> other.callee().equals(pair.caller())
                        && !other.caller().equals(pair.caller())
                        && other.hasStatuses())
                .mapToDouble(CallPair::usualPerSecond)
                .sum();
        double callsPerSecond = pair.usualPerSecond();
        return (logged > 0 && logged >= callsPerSecond / CALLS_PER_REQUEST_MAX)
                || observed >= Math.max(CallLimits.STEADY_PER_SECOND, callsPerSecond / CALLS_PER_REQUEST_MAX);
    }

    private double usualPerSecond(Requests requests) {
        double slotSeconds = config.step().toMillis() * SymptomLimits.STEPS_PER_SLOT / 1e3;
        return requests.getCountSlotsList().stream()
                        .mapToDouble(count -> count)
                        .average()
                        .orElse(0)
                / slotSeconds;
    }

    private boolean standsForUsers(CallPair pair) {
        if (pair.any(Calls::getFromOutside)) {
            return true;
        }
        // The failures of known callers may arrive as those of their host.
        List<CallPair> losers = pairs.stream()
                .filter(other -> other.equals(pair)
                        || (other.callee().equals(pair.callee())
                                && !other.any(Calls::getFromOutside)
                                && other.lostShare() >= CallLimits.STOPPED_SHARE / 2))
                .filter(other -> other.usualPerSecond() >= CallLimits.STEADY_PER_SECOND || other.any(Calls::getPolls))
                .filter(other -> !isMeasured(other))
                .toList();
        return pair.any(Calls::getToOutside) ? losers.stream().anyMatch(this::holdsUpOtherCalls) : !losers.isEmpty();
    }

    /** The effect of an outside server shows in what its caller no longer does. */
    private boolean holdsUpOtherCalls(CallPair pair) {
        return pairs.stream()
                .anyMatch(other -> other.caller().equals(pair.caller())
                        && !other.any(Calls::getToOutside)
                        && other.usualPerSecond() >= CallLimits.STEADY_PER_SECOND
                        && other.lostShare() >= CallLimits.STOPPED_SHARE);
    }

    /** Calls that all go to one of a server's replicas say nothing about the others. */
    private String calleeOf(CallPair pair) {
        Set<String> own = pair.calleeNodes();
        boolean oneOfSeveral = own.size() == 1
                && !own.contains("")
                && pairs.stream()
                        .anyMatch(
                                other -> other.callee().equals(pair.callee()) && !own.containsAll(other.calleeNodes()));
        return pair.callee() + (oneOfSeveral ? " on " + own.iterator().next() : "");
    }

    private Symptom describe(CallPair pair, Calls worst, Symptom counts) {
        boolean errors = counts.rule() == ServiceRule.ERRORS;
        boolean entry = standsForUsers(pair);
        String calls = " calls from " + pair.caller() + " to " + calleeOf(pair);
        boolean ofOperation = errors
                && !worst.getLostOperation().isEmpty()
                && !worst.getProtocol().equals("dns")
                && worst.getLostOperationShare() > 2 * counts.share();
        // One failure may cost many calls, and the steps before it still succeed. So the missing successes may say
        // more.
        boolean ofPair =
                errors && counts.share() >= LOSS_SHARE_MIN && pair.lostShare() > Math.max(0.5, 2 * counts.share());
        // Calls that wait count in each window, and so make the share of failures too small.
        boolean understated = errors
                && pair.any(each -> each.getCounts().getSlow() > 0)
                && pair.lostShare() > Math.max(0.5, counts.share());
        String loss = ofOperation || ofPair || understated
                ? (ofPair || !ofOperation
                                ? percent(sinceOnset(pair.lostShare(), counts)) + " of"
                                : percent(sinceOnset(worst.getLostOperationShare(), counts)) + " of "
                                        + worst.getLostOperation())
                        + calls + " are lost"
                : !errors && worst.getHanging() > 0
                        ? unanswered(pair, calls)
                        : percent(counts.share()) + " of" + calls + (errors ? " fail" : slowly(pair));
        String detail = errors
                ? worst.getFailure().isEmpty() ? "" : ": it " + worst.getFailure()
                : worst.getHanging() > 0
                        ? worst.getSlowMillis() == 0 ? "" : ", also after " + time(worst.getSlowMillis())
                        : ": they take " + time(worst.getSlowMillis()) + ", usually " + time(worst.getUsualMillis());
        double lost = ofPair ? pair.lostShare() : errors ? worst.getLostOperationShare() : 0;
        boolean outside = pair.any(Calls::getToOutside);
        return new Symptom(
                counts.rule(),
                counts.service(),
                pair.callee(),
                loss + detail,
                AlertDetails.newBuilder()
                        .setCondition(loss + detail)
                        .setLostCalls(loss)
                        .build(),
                counts.onsetUnixMillis(),
                (counts.ripe() || isHeldUp(pair, errors))
                        && (entry || unixMillis - counts.onsetUnixMillis() >= WARNING_MILLIS / (outside ? 2 : 1)),
                counts.overLimit(),
                counts.share(),
                counts.certainShare(),
                new Loss(
                        Math.max(counts.loss().certain(), lost),
                        counts.loss().lasting(),
                        "",
                        0,
                        counts.loss().recedes()),
                entry,
                counts.process(),
                counts.parts().stream()
                        .map(part -> new Symptom.Part(
                                part.node(),
                                part.bad(),
                                part.bad() == 0 ? "its" + calls + " are well" : loss,
                                List.of()))
                        .toList());
    }

    /**
     * A client that is held up makes few calls, and so few bad ones. Its missing successes are the proof, which takes about 23 s. A job
     * that has ended lacks them too, so the window must still hold some seconds of them, and the client must have tried again.
     */
    private static boolean isHeldUp(CallPair pair, boolean errors) {
        double successes = pair.reports().stream()
                .map(Calls::getCounts)
                .mapToDouble(each -> (double) each.getCount() - each.getFailed() - each.getSlow())
                .sum();
        long badSteps = pair.reports().stream()
                .map(Calls::getCounts)
                .flatMap(each -> (errors ? each.getFailedStepsList() : each.getSlowStepsList()).stream())
                .filter(bad -> bad > 0)
                .count();
        return pair.usualPerSecond() >= CallLimits.STEADY_PER_SECOND
                && pair.lostShare() >= CallLimits.NEARLY_ALL
                && successes >= pair.usualPerSecond() * WORKED_SECONDS_MIN
                && badSteps > 1;
    }

    /** Takes out the successes from before the trouble, which a recent rate still holds. */
    private double sinceOnset(double lostShare, Symptom counts) {
        double troubledPart = 1 - Math.exp((counts.onsetUnixMillis() - unixMillis) / CallLimits.RECENT_MILLIS);
        return Math.min(1, lostShare / Math.max(TROUBLED_PART_MIN, troubledPart));
    }

    /** A call that a proxy gives up is slow too, which may be noticed first. */
    private static String slowly(CallPair pair) {
        double failed = pair.sum(calls -> calls.getCounts().getFailed());
        return 2 * failed > pair.sum(calls -> calls.getCounts().getSlow()) ? " fail or are slow" : " are slow";
    }

    /** A proxy in front of a server that hangs answers with an error once it has given up. */
    private static String unanswered(CallPair pair, String calls) {
        boolean errorReplies =
                pair.any(each -> each.getErrorReplies() && each.getCounts().getFailed() > 0);
        return (pair.any(Calls::getOthersAnswered) ? "some" + calls : calls.strip())
                + (errorReplies ? " fail or" : "")
                + CausePlan.NO_ANSWER;
    }

    private static String percent(double share) {
        return String.format(Locale.ROOT, share < 0.01 ? "%.1f%%" : "%.0f%%", 100 * share);
    }

    private static String time(double millis) {
        return millis >= 10_000
                ? Durations.format(Duration.ofSeconds(Math.round(millis / 1e3)))
                : millis >= 1_000
                        ? String.format(Locale.ROOT, "%.1f s", millis / 1e3)
                        : String.format(Locale.ROOT, millis >= 10 ? "%.0f ms" : "%.1f ms", Math.max(0.1, millis));
    }
}
