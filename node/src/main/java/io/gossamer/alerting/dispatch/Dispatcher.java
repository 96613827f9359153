package io.gossamer.alerting.dispatch;

import io.gossamer.alerting.route.Routing;
import io.gossamer.alerting.state.FallbackBook;
import io.gossamer.control.ControlView;
import io.gossamer.notify.Notifier;
import io.gossamer.notify.Notifier.Delivery;
import io.gossamer.notify.NotifyDriver;
import io.gossamer.notify.RateLimit;
import io.gossamer.proto.AlertNotification;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.NotificationOutcome;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Sends the outbox of routed receivers. Each record passes through four steps, three of them committed to Raft:
 *
 * <pre>
 *  queued ──group timer──► claimed ──► sent to the receiver ──► settled
 * </pre>
 *
 * A new leader sends claimed records again, as the same message. Receivers have independent queues, which survive a reload. Used by one thread.
 */
public final class Dispatcher {
    /** The previous leader's last outcomes may still be on their way into the log. */
    private static final long GRACE_NANOS = Duration.ofSeconds(2).toNanos();

    private final Environment environment;
    private final Map<String, ReceiverQueue> queues = new HashMap<>();
    private List<Channel> channels = List.of();
    private Routing routing = Routing.NONE;
    private OptionalLong term = OptionalLong.empty();
    private long termStartNanos;

    /**
     * The dispatcher's collaborators.
     *
     * @param results is given the result of every attempt
     * @param wakeUp requests a tick; called from any thread
     */
    public record Environment(
            NotifyDriver.Sender sender,
            Consumer<List<NotificationOutcome>> propose,
            BiConsumer<String, Delivery> results,
            Runnable wakeUp,
            RandomGenerator random) {}

    /** A receiver and its limit. */
    public record Channel(Notifier notifier, Optional<RateLimit> rateLimit) {}

    /**
     * The state and the time at one tick.
     *
     * @param leaderTerm present while this node leads
     */
    public record Moment(
            ControlView view,
            FallbackBook fallback,
            OptionalLong leaderTerm,
            boolean votersSupportRouting,
            long stateNanos,
            long localNanos,
            long unixMillis) {
        long nanosFor(AlertRecord alert) {
            return alert.getLocal() ? localNanos : stateNanos;
        }
    }

    public Dispatcher(Environment environment) {
        this.environment = environment;
    }

    /** Takes one channel for each receiver of the routing. */
    public void configure(Routing nextRouting, List<Channel> nextChannels) {
        routing = nextRouting;
        channels = List.copyOf(nextChannels);
        queues.keySet().retainAll(routing.receivers());
        queues.values().forEach(ReceiverQueue::retryNow);
    }

    /** Called every second, after each commit, and on a wake-up. */
    public void tick(Moment now) {
        if (!now.leaderTerm().equals(term)) {
            term = now.leaderTerm();
            termStartNanos = now.localNanos();
        }
        boolean leader = term.isPresent() && now.localNanos() - termStartNanos >= GRACE_NANOS;
        for (Channel channel : channels) {
            queues.computeIfAbsent(channel.notifier().name(), name -> new ReceiverQueue(name, environment))
                    .tick(channel, routing, now, leader);
        }
    }

    /** The alerts that a receiver believes to be firing. Thread-safe. */
    public List<AlertNotification> active(String receiver, ControlView view, FallbackBook fallback) {
        return Batch.active(ReceiverQueue.entries(receiver, view, fallback), environment.sender());
    }
}
