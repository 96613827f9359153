package io.gossamer.services.calls;

import io.gossamer.proto.CallCounts;
import io.gossamer.topology.CallTotals;
import java.util.Optional;

/** How many seconds one pair's caller usually waits in each second. A few slow calls show here, though no percentile moves. */
final class UsualWaiting {
    /** It waits longer if that takes this many times the usual, both for each second and for each call. */
    private static final double FACTOR_MIN = 3;

    /** Less time than this in each second holds nobody up. */
    private static final double EXCESS_PER_SECOND_MIN = 0.1;

    /** One slow call is chance, so more than this many windows of the last half minute must have been beyond the usual. */
    private static final double WINDOWS_MIN = 2.5;

    private static final long ADOPTION_MILLIS = 3_600_000;

    private double learnedMillis;
    private double usualPerSecond;
    private double usualCallsPerSecond;
    private double recentPerSecond;
    private double recentCallsPerSecond;
    private double unusualWindows;
    private long longerMillis;

    /** What 0.7 has counted lacks this time, and is left out. */
    void learn(CallCounts counts, long millis) {
        boolean measured = counts.hasWaitedMicros() || (learnedMillis > 0 && calls(counts) == 0);
        if (measured && (longerMillis == 0 || longerMillis > ADOPTION_MILLIS)) {
            learnedMillis = Math.min(CallLimits.MEMORY_MILLIS, learnedMillis + millis);
            usualPerSecond += (counts.getWaitedMicros() / 1e3 - usualPerSecond * millis) / learnedMillis;
            usualCallsPerSecond += (1e3 * calls(counts) - usualCallsPerSecond * millis) / learnedMillis;
        }
    }

    void store(CallCounts.Builder usual, double seconds) {
        if (learnedMillis > 0) {
            usual.setWaitedMicros(Math.round(1e6 * usualPerSecond * seconds));
        }
    }

    private static long calls(CallCounts counts) {
        return counts.getSucceeded() + counts.getUnknown() + CallTotals.failed(counts);
    }

    /** Adds the present window. The result is empty unless the caller waits far longer than usual, and has done so in this window. */
    Optional<JudgedCalls.Waited> judge(CallCounts counts, long millis) {
        double perSecond = counts.getWaitedMicros() / 1e3 / millis;
        double weight = 1 - Math.exp(-millis / CallLimits.RECENT_MILLIS);
        recentPerSecond += (perSecond - recentPerSecond) * weight;
        recentCallsPerSecond += (1e3 * calls(counts) / millis - recentCallsPerSecond) * weight;
        boolean unusual = isLonger(perSecond);
        unusualWindows = unusualWindows * Math.exp(-(double) millis / CallLimits.TOGETHER_MILLIS) + (unusual ? 1 : 0);
        boolean longer = isLonger(recentPerSecond) && unusualWindows > WINDOWS_MIN;
        longerMillis = longer ? longerMillis + millis : 0;
        return longer && unusual
                ? Optional.of(new JudgedCalls.Waited(recentPerSecond, usualPerSecond))
                : Optional.empty();
    }

    private boolean isLonger(double perSecond) {
        return learnedMillis >= CallLimits.ESTABLISHED_MILLIS
                && perSecond >= usualPerSecond + EXCESS_PER_SECOND_MIN
                && perSecond >= FACTOR_MIN * usualPerSecond
                && perSecond * usualCallsPerSecond >= FACTOR_MIN * usualPerSecond * recentCallsPerSecond;
    }
}
