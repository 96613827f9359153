package io.gossamer.alerting.state;

import io.gossamer.alerting.paging.Announcements;
import io.gossamer.alerting.paging.Outcome;
import io.gossamer.alerting.paging.Paging;
import io.gossamer.alerting.route.Routing;
import io.gossamer.control.ControlView;
import io.gossamer.notify.LogNotifier;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.NotificationRecord;
import io.gossamer.proto.NotificationState;
import io.gossamer.proto.StateMoment;
import io.gossamer.text.Severities;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Predicate;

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

    /** A message that has waited for longer, as under a rate limit, no longer counts as about to arrive. */
    private static final long QUEUED_NANOS_MAX = Duration.ofMinutes(2).toNanos();

    static final String FIRING = Paging.FIRING;
    static final String RESOLVED = "resolved";

    private final List<Receiver> receivers;
    private final Duration repeatAfter;
    private final boolean tellsFiring;
    private final Routing routing;
    private final RoutedOutbox routed;
    private final RuleInhibition inhibition;
    private final Backlog backlog = new Backlog();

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
    void prepare(ControlView view, int outboxMax) {
        backlog.prepare(view, outboxMax, receivers());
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
                    && now.getStateNanos() - record.getQueuedAt().getStateNanos() >= QUEUED_NANOS_MAX;
            if (held || record.getState() == NotificationState.NOTIFICATION_FAILED) {
                able.remove(record.getReceiver());
            }
            queued |= record.getState() == NotificationState.NOTIFICATION_QUEUED;
        }
        able.removeAll(routed.failingForLong());
        return alert.getSilencedBy().isEmpty()
                && (queued || !alert.hasClearSince())
                && receiversOf(alert, now).entrySet().stream()
                        .anyMatch(each -> each.getValue() && able.contains(each.getKey()));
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

    /** Where an alert's routes lead, without escalations. A receiver has false while all its routes are in a mute time. */
    Map<String, Boolean> receiversOf(AlertRecord alert, StateMoment now) {
        Map<String, Boolean> found = routed.receiversOf(alert, now);
        receivers.stream()
                .map(Receiver::name)
                .filter(name -> !(alert.getRule().equals(Routing.RECEIVER_FAILING)
                        && name.equals(alert.getLabelsOrDefault("receiver", ""))))
                .forEach(name -> found.put(name, true));
        return found;
    }

    /** The receivers of the escalations that are due, given the outcomes for the routes' own receivers. */
    List<String> escalations(AlertRecord alert, Map<String, Outcome> outcomes, StateMoment now) {
        return routed.escalations(alert, outcomes, now);
    }

    /** The alert's firing records for a receiver, oldest first. Those from before 0.7 get the alert's severity. */
    List<NotificationRecord> messages(AlertRecord alert, String receiver) {
        if (alert.getNotificationsCount() == 0) {
            return List.of();
        }
        String recorded = routing.names().recordedAs(alert, receiver);
        return alert.getNotificationsList().stream()
                .filter(record -> record.getReceiver().equals(recorded)
                        && record.getTransition().equals(FIRING))
                .map(record -> record.getSeverity().isEmpty()
                        ? record.toBuilder().setSeverity(alert.getSeverity()).build()
                        : record)
                .toList();
    }

    /** Queues first messages, repeats and updates for the receivers to which the alert is to be sent. */
    void oweFiring(AlertRecord.Builder alert, Predicate<String> decided, StateMoment now) {
        if (!tellsFiring) {
            return;
        }
        Predicate<String> send = decided.and(receiver -> backlog.admits(alert, receiver));
        int earlier = alert.getNotificationsCount();
        routed.queueFiring(alert, send, now);
        for (Receiver receiver : receivers) {
            if (!send.test(receiver.name())) {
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
        for (int i = earlier; i < alert.getNotificationsCount(); i++) {
            alert.getNotificationsBuilder(i).setSeverity(alert.getSeverity());
            backlog.add(alert.getNotifications(i).getReceiver());
        }
    }

    /** Also after one that failed: the receiver may be back, and it has not been told yet. */
    private boolean isRepeatDue(AlertRecord.Builder alert, NotificationRecord last, StateMoment now) {
        return !repeatAfter.isZero()
                && !alert.hasAcknowledged()
                && last.getState() != NotificationState.NOTIFICATION_QUEUED
                && now.getStateNanos() - last.getDoneAt().getStateNanos() >= repeatAfter.toNanos();
    }

    /**
     * The nodes that it speaks for are muted: nobody else would tell of them. After many messages the next one waits longer, for a host that
     * comes and goes. A new victim does not wait longer, and a rise of the severity does not wait at all.
     */
    static boolean hasGrown(AlertRecord.Builder alert, NotificationRecord last, StateMoment now) {
        if (last.getState() == NotificationState.NOTIFICATION_QUEUED) {
            return false;
        }
        long sinceNanos = now.getStateNanos() - last.getQueuedAt().getStateNanos();
        long gap = Math.min(GROWTH_NANOS_MAX, GROWTH_NANOS << Math.min(GROWTH_SHIFT_MAX, last.getSequence() - 1));
        return (!last.getSeverity().isEmpty() && !Severities.isAtLeast(last.getSeverity(), alert.getSeverity()))
                || (sinceNanos >= GROWTH_NANOS && Announcements.hasNewsAfter(alert, last))
                || (sinceNanos >= gap
                        && alert.getGrownAt().getStateNanos()
                                > last.getQueuedAt().getStateNanos());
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
