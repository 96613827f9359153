package io.gossamer.services.calls;

import io.gossamer.proto.CallCounts;
import io.gossamer.proto.ServiceHealthReport.Messages;
import io.gossamer.proto.ServiceHealthReport.Rates;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/** The messages that one client gives to its broker and gets from it, lately and usually. */
final class MessageRates {
    /** A consumer is steady if it has had a message in the last half minute for this share of the time. One that works in batches is not. */
    private static final double STEADY_SHARE_MIN = 0.8;

    /** Windows are learned this late, so that the beginning of a backlog is not. */
    private static final long LAG_MILLIS = 40_000;

    private record Window(double in, double out, boolean steady, long millis) {}

    private final Deque<Window> unlearned = new ArrayDeque<>(0);
    private double learnedMillis;
    private double usualIn;
    private double usualOut;
    private double recentIn;
    private double recentOut;
    private double steadyShare;
    private long sinceOutMillis = CallLimits.TOGETHER_MILLIS;

    void restore(CallCounts usual, long millis) {
        if (usual.getMessagesIn() + usual.getMessagesOut() > 0) {
            learnedMillis = millis;
            usualIn = 1e3 * usual.getMessagesIn() / millis;
            usualOut = 1e3 * usual.getMessagesOut() / millis;
            recentIn = usualIn;
            recentOut = usualOut;
            steadyShare = usualOut > 0 ? 1 : 0;
            sinceOutMillis = 0;
        }
    }

    void store(CallCounts.Builder usual, double seconds) {
        usual.setMessagesIn((int) Math.min(Integer.MAX_VALUE, usualIn * seconds))
                .setMessagesOut((int) Math.min(Integer.MAX_VALUE, steadyOut() * seconds));
    }

    private double steadyOut() {
        return steadyShare >= STEADY_SHARE_MIN ? usualOut : 0;
    }

    /** @param learns false while the broker has a backlog, which must not become usual */
    void add(CallCounts counts, long millis, boolean learns) {
        boolean unread = !Brokers.speak(counts.getProtocol()) && counts.getSentBytes() + counts.getReceivedBytes() > 0;
        if (unread || (isUnused() && counts.getMessagesIn() + counts.getMessagesOut() == 0)) {
            return;
        }
        double in = 1e3 * counts.getMessagesIn() / millis;
        double out = 1e3 * counts.getMessagesOut() / millis;
        double recentWeight = 1 - Math.exp(-millis / CallLimits.RECENT_MILLIS);
        recentIn += (in - recentIn) * recentWeight;
        recentOut += (out - recentOut) * recentWeight;
        sinceOutMillis = out > 0 ? 0 : sinceOutMillis + millis;
        unlearned.add(new Window(in, out, sinceOutMillis < CallLimits.TOGETHER_MILLIS, millis));
        while (unlearned.size() > Math.max(1, LAG_MILLIS / millis)) {
            Window oldest = unlearned.remove();
            if (learns) {
                learn(oldest);
            }
        }
    }

    private void learn(Window window) {
        learnedMillis = Math.min(CallLimits.MEMORY_MILLIS, learnedMillis + window.millis());
        double weight = window.millis() / learnedMillis;
        usualIn += (window.in() - usualIn) * weight;
        usualOut += (window.out() - usualOut) * weight;
        steadyShare += ((window.steady() ? 1 : 0) - steadyShare) * weight;
    }

    private boolean isUnused() {
        return learnedMillis == 0 && unlearned.isEmpty();
    }

    /** Empty if it has never had a message. A new client has no usual rates yet. */
    Optional<Messages> describe() {
        boolean known = learnedMillis >= CallLimits.STANDING_MILLIS;
        return isUnused()
                ? Optional.empty()
                : Optional.of(Messages.newBuilder()
                        .setIn(rates(known ? usualIn : 0, recentIn))
                        .setOut(rates(known ? steadyOut() : 0, recentOut))
                        .build());
    }

    private static Rates.Builder rates(double usual, double recent) {
        return Rates.newBuilder().setUsualPerSecond((float) usual).setRecentPerSecond((float) recent);
    }
}
