package io.gossamer.services;

import io.gossamer.proto.AlertDetails;
import io.gossamer.proto.ServiceHealthReport.Calls;
import io.gossamer.proto.ServiceHealthReport.Silence;
import io.gossamer.services.calls.Brokers;
import io.gossamer.services.calls.CallJudge;
import io.gossamer.services.calls.CallLimits;
import io.gossamer.topology.ServiceId;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** Decides whether a caller whose steady calls have stopped is in trouble. It takes a sign of that, or work that still arrives for it. */
final class StoppedCalls {
    /** The other clients' usual rates still show how it was before for this long. */
    private static final long COMPARABLE_MILLIS = 180_000;

    /** In a server whose other clients make this many times its calls, the end of a consumer's work would not show. */
    private static final double OTHERS_FACTOR_MAX = 10;

    /** The rate of a replica that has long gone fades, but does not reach zero. */
    private static final double IDLE_PER_SECOND = 0.01;

    /** An older crash raises no new alert. */
    private static final long FRESH_CRASH_MILLIS = 3_600_000;

    private static final double STEADY_SHARE = 0.75;
    private static final double STARVED_SHARE = 0.5;

    private StoppedCalls() {}

    /** @param before whether the caller has been found absent already */
    static Assessment assess(CallPair pair, List<CallPair> all, boolean before, long unixMillis) {
        Assessment latest = assess(pair, decisiveStop(pair, before), all, before, unixMillis);
        // An outage does not end because a further replica stops.
        return latest instanceof Assessment.Recovering
                ? oldestWithReason(pair.reports())
                        .map(first -> assess(pair, first, all, before, unixMillis))
                        .orElse(latest)
                : latest;
    }

    private static Assessment assess(
            CallPair pair, Calls stopped, List<CallPair> all, boolean before, long unixMillis) {
        if (stopped.getStoppedMillis() == 0) {
            return pair.recentPerSecond() > pair.usualPerSecond() / 4 ? new Assessment.Healthy(0) : Assessment.UNKNOWN;
        }
        // The replicas on other nodes may have taken over.
        Optional<String> reason = pair.lostShare() < CallLimits.STOPPED_SHARE / 2
                ? Optional.empty()
                : Optional.of(stopped.getStopReason())
                        .filter(text -> !text.isEmpty())
                        .map(text -> "and " + text)
                        .or(() -> isStillFed(pair, stopped, all, before)
                                ? Optional.of("whose other clients go on")
                                : starvedBy(pair, stopped, all, before)
                                        .map(queue ->
                                                "and gets less work from " + queue + ", whose other clients go on"));
        if (reason.isEmpty() || stopped.getStoppedMillis() < CallLimits.RESTART_MILLIS / 2) {
            return before ? new Assessment.Recovering() : new Assessment.Healthy(0);
        }
        CallPair named = mostTelling(pair, all);
        String loss = (named.lostShare() > 0.97
                        ? "has stopped its usual calls to "
                        : "makes " + Math.round(100 * named.lostShare()) + "% fewer calls to ")
                + named.callee();
        String absence = loss + ", " + reason.get();
        return new Assessment.Troubled(new Symptom(
                ServiceRule.ABSENT,
                ServiceId.of(pair.caller()),
                pair.caller(),
                pair.caller() + " " + absence,
                AlertDetails.newBuilder()
                        .setAbsence(absence)
                        .setLostCalls(pair.caller() + " "
                                + (stopped.getStopReason().startsWith(CallJudge.RECONNECTS)
                                        ? stopped.getStopReason()
                                        : loss))
                        .build(),
                unixMillis - stopped.getStoppedMillis(),
                stopped.getStoppedMillis() >= CallLimits.RESTART_MILLIS,
                false,
                pair.lostShare(),
                true,
                Silence.Process.PROCESS_UNKNOWN,
                IntStream.range(0, pair.reports().size())
                        .mapToObj(i -> part(pair.nodes().get(i), pair.reports().get(i)))
                        .toList()));
    }

    /** Lookups stop with the calls that they serve, and those say more. */
    private static CallPair mostTelling(CallPair pair, List<CallPair> all) {
        return all.stream()
                .filter(other -> areLookups(pair)
                        && !areLookups(other)
                        && other.caller().equals(pair.caller())
                        && other.lostShare() >= CallLimits.STOPPED_SHARE)
                .max(Comparator.comparingDouble(CallPair::lostShare))
                .orElse(pair);
    }

    private static boolean areLookups(CallPair pair) {
        return pair.any(calls -> calls.getProtocol().equals("dns"));
    }

    /** A replica that stopped long before the others may have been retired or replaced, so its stop does not date the outage. */
    private static Calls decisiveStop(CallPair pair, boolean before) {
        long latestMillis = pair.reports().stream()
                .filter(calls -> calls.getStoppedMillis() > 0
                        || (!before && calls.getUsualPerSecond() >= CallLimits.STEADY_PER_SECOND))
                .mapToLong(Calls::getStoppedMillis)
                .min()
                .orElse(0);
        List<Calls> stops = pair.reports().stream()
                .filter(calls ->
                        calls.getStoppedMillis() > 0 && calls.getStoppedMillis() - latestMillis < COMPARABLE_MILLIS)
                .filter(calls -> before || !isOldCrash(calls))
                .toList();
        return oldestWithReason(stops)
                .or(() -> stops.stream().min(Comparator.comparingLong(Calls::getStoppedMillis)))
                .orElse(Calls.getDefaultInstance());
    }

    /** A node remembers a crash for a day, so that its alert goes on. It does not know whether the work has moved. */
    private static boolean isOldCrash(Calls stopped) {
        return stopped.getStopReason().endsWith(CallJudge.CRASHED) && stopped.getStoppedMillis() > FRESH_CRASH_MILLIS;
    }

    private static Optional<Calls> oldestWithReason(List<Calls> reports) {
        return reports.stream()
                .filter(calls -> !calls.getStopReason().isEmpty())
                .max(Comparator.comparingLong(Calls::getStoppedMillis));
    }

    private static Symptom.Part part(NodeRequests node, Calls calls) {
        return new Symptom.Part(
                node.node(),
                calls.getStoppedMillis() > 0 ? 1 : 0,
                String.format(
                        Locale.ROOT,
                        "%.1f calls per second, after %.1f",
                        calls.getRecentPerSecond(),
                        calls.getUsualPerSecond()),
                List.of());
    }

    /** The polls of a consumer that time out look like successes, so only the calls that its work causes may stop. */
    private static Optional<String> starvedBy(CallPair pair, Calls stopped, List<CallPair> all, boolean before) {
        // A replica that still gets work shows that the queue hands it out.
        if (pair.any(calls -> calls.getStoppedMillis() == 0 && calls.getRecentPerSecond() > IDLE_PER_SECOND)) {
            return Optional.empty();
        }
        return all.stream()
                .filter(queue -> queue.caller().equals(pair.caller())
                        && !queue.equals(pair)
                        && queue.any(calls -> calls.getPolls()
                                && (calls.getProtocol().isEmpty() || Brokers.speak(calls.getProtocol()))
                                && !calls.getToOutside())
                        && queue.usualPerSecond() >= CallLimits.STEADY_PER_SECOND
                        && queue.lostShare() >= (before ? 1 - STEADY_SHARE : STARVED_SHARE)
                        && othersGoOn(queue, stopped, all, before))
                .map(CallPair::callee)
                .findFirst();
    }

    private static boolean isStillFed(CallPair pair, Calls stopped, List<CallPair> all, boolean before) {
        return stopped.getPolls()
                && !stopped.getAwaitsWork()
                && !stopped.getToOutside()
                && othersGoOn(pair, stopped, all, before);
    }

    /** Had its work ended, some producer would now call less. Had another consumer taken over, that would call more. */
    private static boolean othersGoOn(CallPair pair, Calls stopped, List<CallPair> all, boolean before) {
        List<CallPair> others = all.stream()
                .filter(other -> other.callee().equals(pair.callee()) && !other.equals(pair))
                .toList();
        double missing = pair.usualPerSecond() - pair.recentPerSecond();
        List<CallPair> producers =
                others.stream().filter(other -> !other.any(Calls::getPolls)).toList();
        boolean comparable = DoubleStream.of(
                        producers.stream()
                                .mapToDouble(CallPair::recentPerSecond)
                                .sum(),
                        producers.stream()
                                .mapToDouble(CallPair::recentQueueWrites)
                                .sum())
                .anyMatch(rate -> rate >= missing / OTHERS_FACTOR_MAX && rate <= missing * OTHERS_FACTOR_MAX);
        return !keepsUp(pair, others)
                && others.stream().noneMatch(other -> hasTakenOver(other, stopped, missing))
                && (before
                        || (stopped.getStoppedMillis() < COMPARABLE_MILLIS
                                && comparable
                                && producers.stream().noneMatch(other -> hasFallen(other, missing))));
    }

    /** A consumer that has worked off a backlog gets fewer messages than before, but most of those that arrive. */
    private static boolean keepsUp(CallPair consumer, List<CallPair> others) {
        double out = consumer.sum(calls -> calls.getMessages().getOut().getRecentPerSecond());
        double in = others.stream()
                .mapToDouble(
                        other -> other.sum(calls -> calls.getMessages().getIn().getRecentPerSecond()))
                .sum();
        return in >= CallLimits.STEADY_PER_SECOND && out >= in / 2;
    }

    /** The rate of a busy client that is no consumer varies by more than a consumer's calls. */
    private static boolean hasTakenOver(CallPair other, Calls stopped, double missing) {
        double ordinary = other.any(Calls::getPolls) ? 0 : (1 - STEADY_SHARE) * other.usualPerSecond();
        return gained(other, stopped) >= Math.max(missing / 2, ordinary);
    }

    /** The calls a second that another client has made more since the stop. */
    private static double gained(CallPair other, Calls stopped) {
        long sinceMillis = stopped.getStoppedMillis() + CallLimits.RESTART_MILLIS;
        return other.sum(calls ->
                calls.getRecentPerSecond() - (calls.getRunningMillis() <= sinceMillis ? 0 : calls.getUsualPerSecond()));
    }

    private static boolean hasFallen(CallPair other, double missing) {
        double lostWrites = other.usualQueueWrites() - other.recentQueueWrites();
        return lostWrites >= Math.max(IDLE_PER_SECOND, (1 - STEADY_SHARE) * other.usualQueueWrites())
                && Math.max(lostWrites, other.usualPerSecond() - other.recentPerSecond())
                        >= missing / OTHERS_FACTOR_MAX;
    }
}
