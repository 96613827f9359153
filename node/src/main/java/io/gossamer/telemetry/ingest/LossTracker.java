package io.gossamer.telemetry.ingest;

import io.gossamer.text.Escape;
import io.gossamer.time.Clock;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Tells a lasting loss of telemetry from a burst, a single bad request or a few bad records. Thread-safe. */
final class LossTracker {

    private static final long LASTING_NANOS = Duration.ofMinutes(1).toNanos();
    /** SDKs export metrics once a minute. */
    private static final long GAP_NANOS_MAX = Duration.ofSeconds(90).toNanos();

    private static final double SHARE_MIN = 0.1;
    private static final int STREAMS_MAX = 1_000;
    private static final String OVERLOAD = "overload";

    /** Losses of one kind without a long gap. The counts decay, so that their ratio is that of about the last minute. */
    private static final class Streak {
        private final long firstNanos;
        private long lastLossNanos;
        private long countedNanos;
        private double lost;
        private double kept;
        private String description = "";

        Streak(long nowNanos) {
            firstNanos = nowNanos;
            countedNanos = nowNanos;
        }

        void count(long moreLost, long moreKept, long nowNanos) {
            double decay = Math.exp((double) (countedNanos - nowNanos) / LASTING_NANOS);
            lost = lost * decay + moreLost;
            kept = kept * decay + moreKept;
            countedNanos = nowNanos;
        }

        boolean isLasting() {
            return lastLossNanos - firstNanos >= LASTING_NANOS && lost >= SHARE_MIN * (lost + kept);
        }
    }

    private final Clock clock;
    private final Map<String, Streak> streaks = new HashMap<>();

    LossTracker(Clock clock) {
        this.clock = clock;
    }

    /** Senders retry when the node is overloaded, so those refusals are weighed against the accepted requests. */
    synchronized void refused(Refusal refusal) {
        lose(
                refusal.reason == Refusal.Reason.OVERLOADED ? OVERLOAD : refusal.reason.label(),
                1,
                "requests are refused (" + refusal.reason.label() + "): " + refusal.getMessage());
    }

    synchronized void received(Signal signal, BatchOutcome outcome) {
        outcome.services.forEach((service, counts) -> {
            String stream = signal.label() + " of " + Escape.truncate(service, 60);
            Map<String, Long> losses = counts.losses();
            if (!losses.isEmpty()) {
                lose(
                        stream,
                        losses.values().stream().mapToLong(Long::longValue).sum(),
                        stream + " are rejected (" + String.join(", ", losses.keySet()) + ")");
            }
            keep(stream, counts.stored);
        });
        keep(OVERLOAD, 1);
    }

    /** The lasting loss that began first, unless storage fails, which hits every sender. */
    synchronized Optional<String> lasting() {
        long now = clock.monotonicNanos();
        streaks.values().removeIf(streak -> now - streak.lastLossNanos > GAP_NANOS_MAX);
        Streak storage = streaks.get(Refusal.Reason.STORAGE.label());
        return streaks.values().stream()
                .filter(Streak::isLasting)
                .min(Comparator.comparing((Streak streak) -> !streak.equals(storage))
                        .thenComparingLong(streak -> streak.firstNanos - now))
                .map(streak -> Escape.line(streak.description));
    }

    private void lose(String stream, long count, String description) {
        long now = clock.monotonicNanos();
        Streak streak = streaks.get(stream);
        if (streak == null && streaks.size() >= STREAMS_MAX) {
            return;
        }
        if (streak == null || now - streak.lastLossNanos > GAP_NANOS_MAX) {
            streak = new Streak(now);
            streaks.put(stream, streak);
        }
        streak.count(count, 0, now);
        streak.lastLossNanos = now;
        streak.description = description;
    }

    private void keep(String stream, long count) {
        Streak streak = streaks.get(stream);
        if (streak != null) {
            streak.count(0, count, clock.monotonicNanos());
        }
    }
}
