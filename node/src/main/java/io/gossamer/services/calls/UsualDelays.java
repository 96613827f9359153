package io.gossamer.services.calls;

import io.gossamer.proto.CallCounts;
import io.gossamer.proto.CallDurations;
import io.gossamer.services.calls.JudgedCalls.Delays;
import io.gossamer.topology.CallTotals;
import io.gossamer.topology.Latencies;
import java.util.function.DoubleUnaryOperator;

/** How long one pair's calls, waits and short connections usually take, and which take far longer. */
final class UsualDelays {
    /** A connection that usually lives longer is kept open for later calls, so its life says nothing. */
    private static final double SHORT_LIFE_MILLIS = 5_000;

    private static final double SHORT_LIVES_MIN = 8;

    /** A pair has long polls if this share of its calls usually takes this long. */
    private static final double LONG_POLLS_SHARE_MIN = 0.01;

    private static final double LONG_POLL_MILLIS = 5_000;

    /** Further long polls have displaced nothing while this share of the quicker calls goes on. */
    private static final double QUICK_SHARE_MIN = 0.8;

    private static final double RECENT_WINDOWS = 5;

    /** The thresholds for an operation with a given usual 95th percentile. */
    record Thresholds(DoubleUnaryOperator slowMillis, DoubleUnaryOperator stalledMillis) {}

    private final Latencies latency = new Latencies();
    private final Latencies lives = new Latencies();
    private final Latencies waits = new Latencies();
    private double windows;
    private double usualWithManyTurns;
    private double recentQuickPerWindow;
    private CallDurations lastWaits = CallDurations.getDefaultInstance();

    void learn(CallCounts counts, long millis) {
        double fading = Math.exp(-millis / CallLimits.MEMORY_MILLIS);
        windows = fading * windows + 1;
        for (Latencies usual : new Latencies[] {latency, lives, waits}) {
            usual.scale(fading);
        }
        usualWithManyTurns = fading * usualWithManyTurns + closedAfterManyTurns(counts);
        latency.add(counts.getLatency(), 1);
        lives.add(counts.getLives(), 1);
        waits.add(counts.getWaits(), 1);
    }

    void store(CallCounts.Builder usual) {
        usual.setLatency(latency.toProto()).setLives(lives.toProto()).setWaits(waits.toProto());
    }

    boolean hasTimedCalls() {
        return latency.count() >= 1;
    }

    /** Call it after {@link #learn} has been given what {@link #store} gave. */
    void setWindows(double count) {
        windows = count;
    }

    /**
     * @param opaque whether the turns may not be the calls, so that the lives of connections count too
     * @param lost whether successes are missing. Without that, what waits is taken for a long poll.
     * @param lasting whether they have been missing for so long that a single call which waits counts too
     */
    Delays judge(CallCounts counts, Thresholds thresholds, boolean opaque, boolean lost, boolean lasting) {
        if (latency.count() < 1) {
            return Delays.NONE;
        }
        double p95 = latency.quantileMillis(0.95);
        double slowMillis = thresholds.slowMillis().applyAsDouble(p95);
        double stalledMillis = thresholds.stalledMillis().applyAsDouble(p95);
        int polls = Math.max(released(counts.getWaits(), stalledMillis), longPolls(counts.getLatency(), stalledMillis));
        int stalled = Math.max(0, excess(counts.getLatency(), latency, stalledMillis) - polls);
        int slower = Math.max(0, excess(counts.getLatency(), latency, slowMillis) - polls);
        double millis = median(counts.getLatency(), Math.max(slower, stalled));
        double usualMillis = latency.quantileMillis(0.5);
        double lifeP95 = lives.quantileMillis(0.95);
        boolean ofConnections = false;
        if (opaque && lives.count() >= SHORT_LIVES_MIN && lifeP95 < SHORT_LIFE_MILLIS) {
            // A connection that was kept open for many calls ends when its server restarts. Its life is no call's
            // duration.
            int keptOpen = 2 * usualWithManyTurns < lives.count() ? closedAfterManyTurns(counts) : 0;
            int longLives = excess(
                            counts.getLives(),
                            lives,
                            2 * thresholds.stalledMillis().applyAsDouble(lifeP95))
                    - keptOpen
                    - usualWaitsMax(LONG_POLL_MILLIS);
            if (longLives > stalled) {
                ofConnections = true;
                stalled = longLives;
                millis = median(counts.getLives(), longLives);
                usualMillis = lives.quantileMillis(0.5);
            }
        }
        int waiting = excess(counts.getWaits(), waits, Math.max(CallLimits.WAIT_MILLIS_MIN, stalledMillis));
        int hanging = lost && (waiting > 1 || lasting) ? waiting : 0;
        int ended = (int) Math.max(stalled, Latencies.count(counts.getLatency()));
        return new Delays(
                ended + hanging,
                stalled + hanging,
                Math.max(slower, stalled) + waiting,
                hanging,
                waiting,
                waiting > 0 && 2 * counts.getUnacknowledged() > waiting,
                waiting >= Math.max(slower, stalled) ? median(counts.getWaits(), waiting) : millis,
                usualMillis,
                ofConnections);
    }

    private static int closedAfterManyTurns(CallCounts counts) {
        return counts.getClosedAfterTurnsCount() > CallTotals.TURNS_MAX
                ? counts.getClosedAfterTurns(CallTotals.TURNS_MAX)
                : 0;
    }

    /** Of a pair whose waits say nothing, unless it is cut off. Its successes count as timed, so that they can show a recovery. */
    static Delays ofConsumer(CallCounts counts, boolean cutOff) {
        int hanging = cutOff ? counts.getUnacknowledged() : 0;
        return new Delays(counts.getSucceeded() + hanging, hanging, hanging, hanging, hanging, cutOff, 0, 0, false);
    }

    /** How many calls are as long as a pair's usual long polls, and have not taken the place of quick ones. More open tabs are no slowness. */
    private int longPolls(CallDurations ended, double stalledMillis) {
        long quick = Latencies.count(ended) - Latencies.countOver(ended, stalledMillis);
        recentQuickPerWindow += (quick - recentQuickPerWindow) / RECENT_WINDOWS;
        double usualQuickPerWindow = (latency.count() - latency.countOver(stalledMillis)) / Math.max(1, windows);
        return latency.countOver(LONG_POLL_MILLIS) >= LONG_POLLS_SHARE_MIN * latency.count()
                        && recentQuickPerWindow >= QUICK_SHARE_MIN * usualQuickPerWindow
                ? (int) Latencies.countOver(ended, Math.max(LONG_POLL_MILLIS, stalledMillis))
                : 0;
    }

    /** How many of the usual waits have ended since the last window. A server that restarts answers all its quiet WebSockets at once. */
    private int released(CallDurations present, double thresholdMillis) {
        long fewer = Latencies.countOver(lastWaits, thresholdMillis) - Latencies.countOver(present, thresholdMillis);
        lastWaits = present;
        return (int) Math.max(0, Math.min(fewer, usualWaitsMax(thresholdMillis)));
    }

    /** Twice the calls that usually have waited this long. So many may end at once, and their connections with them. */
    private int usualWaitsMax(double thresholdMillis) {
        return (int) (2 * waits.countOver(thresholdMillis) / Math.max(1, windows));
    }

    /** Beyond chance, and beyond twice their usual number in a window, or their usual share if the traffic has grown. */
    private int excess(CallDurations durations, Latencies usual, double thresholdMillis) {
        long count = Latencies.countOver(durations, thresholdMillis);
        if (count == 0) {
            return 0;
        }
        double over = usual.countOver(thresholdMillis);
        double others = Latencies.count(durations) - count;
        double expected = Math.max(over / Math.max(1, windows), over * others / Math.max(1, usual.count()));
        return (int) Math.max(0, count - (long) (expected + Math.max(expected, 3 * Math.sqrt(expected))));
    }

    /** Of the longest. */
    private static double median(CallDurations durations, int longest) {
        return longest == 0
                ? 0
                : Latencies.of(durations).quantileMillis(1 - longest / 2.0 / Latencies.count(durations));
    }
}
