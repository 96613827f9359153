package io.gossamer.alerting.state;

import io.gossamer.alerting.route.Routing;
import io.gossamer.control.ControlView;
import io.gossamer.notify.LogNotifier;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.NotificationRecord;
import io.gossamer.proto.NotificationState;
import io.gossamer.proto.StateMoment;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Decides which notifications an alert owes: one of firing to each receiver, repeats while nobody has acknowledged it, another one
 * when it speaks for more nodes than it said, and one of resolved to each that was told of firing. They are queued inside the alert's own record, so that decision and duty are one
 * entry of the log.
 */
final class Outbox {
    /** What was lost together is told together; what is lost after so long is news. */
    static final long GROWTH_NANOS = Duration.ofSeconds(30).toNanos();

    private static final long GROWTH_NANOS_MAX = Duration.ofMinutes(10).toNanos();
    private static final int GROWTH_SHIFT_MAX = 10;

    static final String FIRING = "firing";
    static final String RESOLVED = "resolved";

    private final List<Receiver> receivers;
    private final Duration repeatAfter;
    private final boolean tellsFiring;
    private final Routing routing;
    private final RoutedOutbox routed;
    private final RuleInhibition inhibition;

    private Outbox(List<Receiver> receivers, Duration repeatAfter, Routing routing, boolean tellsFiring) {
        this.routing = routing;
        this.routed = new RoutedOutbox(routing);
        this.inhibition = new RuleInhibition(routing.inhibitRules());
        this.receivers = List.copyOf(receivers);
        this.repeatAfter = repeatAfter;
        this.tellsFiring = tellsFiring;
    }

    /** {@code receivers} get every alert at once; those of {@code routing} get what their routes select. {@code repeatAfter} zero: never. */
    Outbox(List<Receiver> receivers, Duration repeatAfter, Routing routing) {
        this(receivers, repeatAfter, routing, true);
    }

    /** Called once before the alerts of an evaluation. */
    void prepare(ControlView view) {
        routed.prepare(view);
    }

    /** Called after {@link #prepare} and before {@link #inhibitedBy}, with the inhibitors under the built-in rules. */
    void prepareInhibition(ControlView view, BiFunction<String, String, String> builtIn, StateMoment now) {
        inhibition.prepare(view, builtIn, alert -> notifies(alert, now));
    }

    /** Whether a receiver other than the log has been sent the alert, or is going to be. Without such receivers, the log counts. */
    private boolean notifies(AlertRecord alert, StateMoment now) {
        Set<String> able = new HashSet<>(routing.receivers());
        receivers.forEach(receiver -> able.add(receiver.name()));
        able.remove(LogNotifier.NAME);
        if (able.isEmpty()) {
            return true;
        }
        boolean queued = false;
        for (NotificationRecord record : alert.getNotificationsList()) {
            if (record.getReceiver().equals(LogNotifier.NAME)) {
                continue;
            }
            if (record.getState() == NotificationState.NOTIFICATION_SENT
                    || !record.getThread().isEmpty()) {
                return true;
            }
            // A rate limit can hold a message for hours.
            boolean held = record.getState() == NotificationState.NOTIFICATION_QUEUED
                    && now.getStateNanos() - record.getQueuedAt().getStateNanos() >= CauseLinks.QUEUED_NANOS_MAX;
            if (held || record.getState() == NotificationState.NOTIFICATION_FAILED) {
                able.remove(record.getReceiver());
            }
            queued |= record.getState() == NotificationState.NOTIFICATION_QUEUED;
        }
        able.removeAll(routed.failingForLong());
        return alert.getSilencedBy().isEmpty()
                && (queued || !alert.hasClearSince())
                && Stream.concat(receivers.stream().map(Receiver::name), routed.receiversOf(alert, now))
                        .anyMatch(able::contains);
    }

    /** The id of the alert that inhibits this one by a rule of the user, or "". */
    String inhibitedBy(AlertRecord alert) {
        return inhibition.inhibitedBy(alert);
    }

    /** One that begins no conversation and ends those that were begun. */
    Outbox withoutFiring() {
        return new Outbox(receivers, repeatAfter, routing, false);
    }

    int receivers() {
        return receivers.size() + routing.receivers().size();
    }

    /** What is owed while it fires and is not muted. */
    void oweFiring(AlertRecord.Builder alert, StateMoment now) {
        if (!tellsFiring) {
            return;
        }
        routed.queueFiring(alert, now);
        for (Receiver receiver : receivers) {
            if (alert.getRule().equals(Routing.RECEIVER_FAILING)
                    && receiver.name().equals(alert.getLabelsOrDefault("receiver", ""))) {
                continue;
            }
            NotificationRecord last = last(alert, routing.names().recordedAs(alert, receiver.name()), FIRING);
            if (last == null) {
                alert.addNotifications(queued(receiver.name(), FIRING, 1, now).toBuilder()
                        .setDestination(routing.names().destination(receiver.name())));
            } else if (isRepeatDue(alert, last, now) || hasGrown(alert, last, now)) {
                alert.addNotifications(following(last, FIRING, last.getSequence() + 1, now));
            }
        }
    }

    /** Also after one that failed: the receiver may be back, and it has not been told yet. */
    private boolean isRepeatDue(AlertRecord.Builder alert, NotificationRecord last, StateMoment now) {
        return !repeatAfter.isZero()
                && routed.reminders.follow(alert, last)
                && last.getState() != NotificationState.NOTIFICATION_QUEUED
                && now.getStateNanos() - last.getDoneAt().getStateNanos() >= repeatAfter.toNanos();
    }

    /**
     * The nodes that it speaks for are muted: nobody else would tell of them. After many messages the next one waits longer, for a host that
     * comes and goes.
     */
    static boolean hasGrown(AlertRecord.Builder alert, NotificationRecord last, StateMoment now) {
        if (LateFailureUpdates.isDue(alert, last, now)) {
            return true;
        }
        long gap = Math.min(GROWTH_NANOS_MAX, GROWTH_NANOS << Math.min(GROWTH_SHIFT_MAX, last.getSequence() - 1));
        return alert.getGrownAt().getStateNanos() > last.getQueuedAt().getStateNanos()
                && last.getState() != NotificationState.NOTIFICATION_QUEUED
                && now.getStateNanos() - last.getQueuedAt().getStateNanos() >= gap;
    }

    /**
     * Whoever was told of firing, or is about to be, is told that it is over: also when it is silenced by now, and also a receiver that
     * this node does not know, which a former leader's configuration named. It waits for a leader that does.
     */
    void oweResolved(AlertRecord.Builder alert, StateMoment now) {
        TreeSet<String> told = new TreeSet<>();
        alert.getNotificationsList().stream()
                .filter(record -> record.getTransition().equals(FIRING))
                .forEach(record -> told.add(record.getReceiver()));
        receivers.stream()
                .filter(receiver -> !receiver.sendResolved())
                .forEach(receiver -> told.remove(receiver.name()));
        for (String receiver : told) {
            if (last(alert, receiver, RESOLVED) == null && routing.sendsResolved(receiver)) {
                alert.addNotifications(following(last(alert, receiver, FIRING), RESOLVED, 1, now));
            }
        }
    }

    static NotificationRecord last(AlertRecord.Builder alert, String receiver, String transition) {
        for (int i = alert.getNotificationsCount() - 1; i >= 0; i--) {
            NotificationRecord record = alert.getNotifications(i);
            if (record.getReceiver().equals(receiver) && record.getTransition().equals(transition)) {
                return record;
            }
        }
        return null;
    }

    /** A further record in the route, group and thread of {@code earlier}. */
    static NotificationRecord.Builder following(
            NotificationRecord earlier, String transition, int sequence, StateMoment now) {
        return queued(earlier.getReceiver(), transition, sequence, now).toBuilder()
                .setRoute(earlier.getRoute())
                .setGroup(earlier.getGroup())
                .setDestination(earlier.getDestination())
                .setThread(earlier.getThread());
    }

    static NotificationRecord queued(String receiver, String transition, int sequence, StateMoment now) {
        return NotificationRecord.newBuilder()
                .setReceiver(receiver)
                .setTransition(transition)
                .setSequence(sequence)
                .setState(NotificationState.NOTIFICATION_QUEUED)
                .setQueuedAt(now)
                .build();
    }
}
