package io.gossamer.alerting.dispatch;

import io.gossamer.notify.Notifier.Delivery;
import io.gossamer.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.NullUnmarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes this node's delivery results visible: in the log, as events and as a state per receiver. Thread-safe. */
@NullUnmarked
public final class DeliveryHealth {
    private static final Logger LOG = LoggerFactory.getLogger(DeliveryHealth.class);
    private static final long REPORT_INTERVAL_NANOS = Duration.ofMinutes(1).toNanos();

    private final Clock clock;
    private final Listener listener;
    private final Map<String, String> errors = new TreeMap<>();
    private final Map<String, Totals> totals = new HashMap<>();
    private final Map<String, Long> reportedNanos = new HashMap<>();

    /** Receives the events {@code notification.failed} and {@code notification.recovered}. */
    public interface Listener {
        void onEvent(String kind, String receiver, String text);
    }

    /** Since this node started. */
    public record Totals(long sent, long failed, long lastSentUnixMillis) {}

    public DeliveryHealth(Clock clock, Listener listener) {
        this.clock = clock;
        this.listener = listener;
    }

    /** A receiver that keeps failing is reported once a minute. */
    public synchronized void record(String receiver, Delivery delivery) {
        String error = delivery.cause();
        String previous = errors.put(receiver, error);
        if (error.isEmpty()) {
            countSent(receiver);
            reportedNanos.remove(receiver);
            if (previous != null && !previous.isEmpty()) {
                String text = "Delivery to receiver " + receiver + " works again";
                LOG.info(text);
                listener.onEvent("notification.recovered", receiver, text);
            }
            return;
        }
        countFailed(receiver);
        Long reported = reportedNanos.get(receiver);
        if (reported == null || clock.monotonicNanos() - reported >= REPORT_INTERVAL_NANOS) {
            reportedNanos.put(receiver, clock.monotonicNanos());
            String text = describe(receiver, error)
                    + (delivery instanceof Delivery.Refused ? "; not retrying" : "; retrying");
            LOG.warn(text);
            listener.onEvent("notification.failed", receiver, text);
        }
    }

    /** Counts a message that reached some recipients, without changing the receiver's state. */
    public synchronized void countSent(String receiver) {
        Totals before = totals(receiver);
        totals.put(receiver, new Totals(before.sent() + 1, before.failed(), clock.wallMillis()));
    }

    /** Counts a failure, without changing the receiver's state. */
    public synchronized void countFailed(String receiver) {
        Totals before = totals(receiver);
        totals.put(receiver, new Totals(before.sent(), before.failed() + 1, before.lastSentUnixMillis()));
    }

    public static String describe(String receiver, String error) {
        return "Delivery to receiver " + receiver + " failed: " + error;
    }

    /** By receiver: the cause if the last attempt failed, "" if it succeeded. Receivers without a current result are absent. */
    public synchronized Map<String, String> errors() {
        return new TreeMap<>(errors);
    }

    public synchronized Totals totals(String receiver) {
        return totals.getOrDefault(receiver, new Totals(0, 0, 0));
    }

    /** Discards results that no longer apply, after a change of settings or of leader. */
    public synchronized void forget(Predicate<String> receivers) {
        errors.keySet().removeIf(receivers);
        reportedNanos.keySet().removeIf(receivers);
    }

    /** Notes that a receiver accepted a test message. */
    public synchronized void markWorking(String receiver) {
        errors.put(receiver, "");
        reportedNanos.remove(receiver);
    }
}
