package io.gossamer.alerting.dispatch;

import io.gossamer.alerting.route.Routing;
import io.gossamer.alerting.state.FallbackBook;
import io.gossamer.control.ControlView;
import io.gossamer.notify.Notifier;
import io.gossamer.notify.Notifier.Delivery;
import io.gossamer.notify.NotifyDriver;
import io.gossamer.notify.RateLimit;
import io.gossamer.notify.receiver.InertNotifier;
import io.gossamer.proto.AlertNotification;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.NotificationOutcome;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Sends the outbox. Each record passes through four steps, three of them committed to Raft:
 *
 * <pre>
 * queued ──group timer──► claimed ──► sent to the receiver ──► settled
 * </pre>
 *
 * A new leader sends claimed records again, as the same message. An immediate channel skips the timer and the claim, because each of its
 * messages is one record. Receivers have independent queues, which survive a reload. Used by one thread.
 */
public final class Dispatcher {

    /** The previous leader's last outcomes may still be on their way into the log. */
    private static final long GRACE_NANOS = Duration.ofSeconds(2).toNanos();
    /** Time to find out whether another voter has a receiver that this leader lacks. */
    private static final long MISSING_GRACE_NANOS = Duration.ofSeconds(5).toNanos();

    private final Environment environment;
    private final Map<String, ReceiverQueue> queues = new HashMap<>();
    private final Map<String, Channel> channels = new LinkedHashMap<>();
    /** Receivers that have queued records but are not configured here, and since when. */
    private final Map<String, Long> missingSinceNanos = new HashMap<>();

    private final Set<String> reportedMissing = new HashSet<>();
    private Routing routing = Routing.NONE;
    private OptionalLong term = OptionalLong.empty();
    private long termStartNanos;

    /**
     * The dispatcher's collaborators.
     *
     * @param results is given the result of every attempt
     * @param partlySent is given a receiver whose attempt counts as failed although it reached some recipients
     * @param wakeUp requests a tick; called from any thread
     */
    public record Environment(
            NotifyDriver.Sender sender,
            Consumer<List<NotificationOutcome>> propose,
            BiConsumer<String, Delivery> results,
            Consumer<String> partlySent,
            Runnable wakeUp,
            RandomGenerator random) {}

    /**
     * A receiver and its limit.
     *
     * @param immediate it gets each transition of each alert at once, as the log and {@code alerting.webhooks} do
     */
    public record Channel(Notifier notifier, Optional<RateLimit> rateLimit, boolean immediate) {

        public Channel(Notifier notifier, Optional<RateLimit> rateLimit) {
            this(notifier, rateLimit, false);
        }

        public static Channel unrouted(Notifier notifier) {
            return new Channel(notifier, Optional.empty(), true);
        }
    }

    /**
     * What the other voters mean for delivery.
     *
     * @param deputyFor receivers that the leader lacks and this node delivers to
     * @param servedByOthers receivers that another voter delivers to if this node lacks them
     */
    public record Voters(Set<String> deputyFor, Set<String> servedByOthers) {}

    /**
     * The state and the time at one tick.
     *
     * @param leaderTerm present while this node leads
     */
    public record Moment(
            ControlView view,
            FallbackBook fallback,
            OptionalLong leaderTerm,
            Voters voters,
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

    /** Takes one channel for each receiver of the routing, and the immediate ones. */
    public void configure(Routing nextRouting, List<Channel> nextChannels) {
        routing = nextRouting;
        channels.clear();
        nextChannels.forEach(channel -> channels.put(channel.notifier().name(), channel));
        queues.keySet().retainAll(channels.keySet());
        queues.values().forEach(ReceiverQueue::retryNow);
        missingSinceNanos.clear();
    }

    /** Called every second, after each commit, and on a wake-up. Returns whether a timer shorter than a second may be running. */
    public boolean tick(Moment now) {
        if (!now.leaderTerm().equals(term)) {
            term = now.leaderTerm();
            termStartNanos = now.localNanos();
        }
        boolean leader = term.isPresent() && now.localNanos() - termStartNanos >= GRACE_NANOS;
        channels.forEach((name, channel) -> queue(name)
                .tick(channel, routing, now, leader || now.voters().deputyFor().contains(name)));
        tickMissing(now, leader);
        return (term.isPresent() && !leader)
                || queues.values().stream().anyMatch(queue -> queue.isDueSoon(now.localNanos()));
    }

    private ReceiverQueue queue(String name) {
        return queues.computeIfAbsent(name, first -> new ReceiverQueue(name, environment, this::report));
    }

    /** Their records stay queued until they are too old, because the next leader may have the receiver. */
    private void tickMissing(Moment now, boolean leader) {
        Set<String> missing = new HashSet<>();
        alerts(leader ? now.view() : ControlView.EMPTY, now.fallback())
                .forEach(alert -> alert.getNotificationsList().stream()
                        .filter(record -> OutboxEntry.isQueued(record) && !channels.containsKey(record.getReceiver()))
                        .forEach(record -> missing.add(routing.names().owner(alert, record))));
        missing.removeAll(channels.keySet());
        missingSinceNanos.keySet().retainAll(missing);
        reportedMissing.retainAll(missing);
        queues.keySet().removeIf(name -> !channels.containsKey(name) && !missing.contains(name));
        for (String name : missing) {
            long since = missingSinceNanos.computeIfAbsent(name, first -> now.localNanos());
            if (now.localNanos() - since >= MISSING_GRACE_NANOS
                    && !now.voters().servedByOthers().contains(name)) {
                Delivery unknown = Delivery.failed("receiver '" + name + "' is not configured on "
                        + environment.sender().nodeName());
                queue(name).tick(Channel.unrouted(new InertNotifier(name, unknown)), routing, now, leader);
            }
        }
    }

    /** One report about a missing receiver is enough. */
    private void report(String receiver, Delivery delivery) {
        if (channels.containsKey(receiver) || reportedMissing.add(receiver)) {
            environment.results().accept(receiver, delivery);
        }
    }

    /** Whether records wait for a receiver that this node lacks. */
    public boolean lacksReceivers() {
        return !missingSinceNanos.isEmpty();
    }

    static Stream<AlertRecord> alerts(ControlView view, FallbackBook fallback) {
        return Stream.of(view.resolved(), view.open().values(), fallback.alerts())
                .flatMap(Collection::stream);
    }

    /** The alerts that a receiver believes to be firing. Thread-safe. */
    public List<AlertNotification> active(String receiver, Routing current, ControlView view, FallbackBook fallback) {
        return Batch.active(OutboxEntry.all(alerts(view, fallback), receiver, current.names()), environment.sender());
    }
}
