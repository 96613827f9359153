package io.gossamer.alerting.state;

import io.gossamer.alerting.paging.Outcome;
import io.gossamer.alerting.paging.Paging;
import io.gossamer.alerting.route.Route;
import io.gossamer.alerting.route.Routing;
import io.gossamer.control.ControlView;
import io.gossamer.notify.AlertLabels;
import io.gossamer.notify.Digest;
import io.gossamer.proto.AlertPhase;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.AlertRecordOrBuilder;
import io.gossamer.proto.NotificationRecord;
import io.gossamer.proto.NotificationState;
import io.gossamer.proto.StateMoment;
import io.gossamer.text.Severities;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Queues firing notifications for routed receivers: first messages, repeats and escalations. Used by one thread. */
final class RoutedOutbox {
    private final Routing routing;

    /** By receiver and group: when the last message was settled. A whole group repeats at once. */
    private final Map<String, Long> lastDoneNanos = new HashMap<>();

    private final Set<String> failing = new HashSet<>();
    private final Set<String> failingForLong = new HashSet<>();

    /** By receiver: when it was last edited while its {@code receiver_failing} alert fired. */
    private final Map<String, Long> repairedNanos = new HashMap<>();

    RoutedOutbox(Routing routing) {
        this.routing = routing;
    }

    /** Called once before the alerts of an evaluation. */
    void prepare(ControlView view) {
        lastDoneNanos.clear();
        failing.clear();
        failingForLong.clear();
        repairedNanos.clear();
        for (AlertRecord alert : view.resolved()) {
            if (alert.getRule().equals(Routing.RECEIVER_FAILING)
                    && alert.getResolveReason().equals(Routing.SETTINGS_CHANGED)) {
                repairedNanos.merge(alert.getSubject(), alert.getResolvedAt().getStateNanos(), Math::max);
            }
        }
        for (AlertRecord alert : view.open().values()) {
            if (alert.getRule().equals(Routing.RECEIVER_FAILING)) {
                failing.add(alert.getLabelsOrDefault("receiver", ""));
                if (alert.getPhase() == AlertPhase.PHASE_FIRING) {
                    failingForLong.add(alert.getLabelsOrDefault("receiver", ""));
                }
            }
            for (NotificationRecord record : alert.getNotificationsList()) {
                if (!record.getGroup().isEmpty() && record.hasDoneAt()) {
                    lastDoneNanos.merge(
                            record.getReceiver() + record.getGroup(),
                            record.getDoneAt().getStateNanos(),
                            Math::max);
                }
            }
        }
    }

    /** The receivers whose {@code receiver_failing} alert fires. */
    Set<String> failingForLong() {
        return failingForLong;
    }

    /** See {@link Outbox#receiversOf}. */
    Map<String, Boolean> receiversOf(AlertRecord alert, StateMoment now) {
        Map<String, Boolean> found = new LinkedHashMap<>();
        routes(alert).stream()
                .filter(route -> routing.receivers().contains(route.receiver()))
                .forEach(route ->
                        found.merge(route.receiver(), !route.isMuted(now.getWallUnixMillis()), Boolean::logicalOr));
        return found;
    }

    /** See {@link Outbox#escalations}. */
    List<String> escalations(AlertRecord alert, Map<String, Outcome> outcomes, StateMoment now) {
        List<String> due = new ArrayList<>();
        for (Route route : routes(alert)) {
            Outcome outcome = outcomes.get(route.receiver());
            boolean applies = outcome instanceof Outcome.Covered covered
                    ? !escalatesInstead(covered.by(), route)
                    : firstMessage(alert, route).isPresent();
            route.escalations().stream()
                    .filter(step ->
                            applies && !route.isMuted(now.getWallUnixMillis()) && isDue(alert, route, step, now))
                    .map(Route.Escalation::receiver)
                    .filter(routing.receivers()::contains)
                    .forEach(due::add);
        }
        return due;
    }

    /** Whether the covering alert makes a route's escalations unnecessary: someone has it in hand, it is over, or it escalates the same way. */
    private static boolean escalatesInstead(AlertRecord cover, Route route) {
        return cover.hasAcknowledged()
                || cover.hasResolvedAt()
                || (!Paging.isMuted(cover)
                        && cover.getNotificationsList().stream()
                                .anyMatch(record -> record.getRoute().equals(route.id())));
    }

    private boolean isDue(AlertRecordOrBuilder alert, Route route, Route.Escalation step, StateMoment now) {
        StateMoment since =
                firstMessage(alert, route).map(NotificationRecord::getQueuedAt).orElse(alert.getFiringAt());
        return !alert.hasAcknowledged()
                && now.getStateNanos() - since.getStateNanos() >= step.after().toNanos();
    }

    /** The first one at the present severity, so that the route's receiver has its time again after a rise. */
    private Optional<NotificationRecord> firstMessage(AlertRecordOrBuilder alert, Route route) {
        String receiver = routing.names().recordedAs(alert, route.receiver());
        return alert.getNotificationsList().stream()
                .filter(record -> record.getReceiver().equals(receiver)
                        && (record.getSeverity().isEmpty()
                                || Severities.isAtLeast(record.getSeverity(), alert.getSeverity())))
                .findFirst();
    }

    void queueFiring(AlertRecord.Builder alert, Predicate<String> send, StateMoment now) {
        if (routing.receivers().isEmpty()) {
            return;
        }
        for (Route route : routes(alert)) {
            if (route.isMuted(now.getWallUnixMillis())) {
                continue;
            }
            if (send.test(route.receiver()) && routing.receivers().contains(route.receiver())) {
                queue(alert, route, route.receiver(), List.of(), now);
            }
            List<String> earlier = new ArrayList<>(List.of(route.receiver()));
            for (Route.Escalation step : route.escalations()) {
                if (send.test(step.receiver())
                        && routing.receivers().contains(step.receiver())
                        && isDue(alert, route, step, now)) {
                    queue(alert, route, step.receiver(), earlier, now);
                    earlier.add(step.receiver());
                }
            }
        }
    }

    private List<Route> routes(AlertRecordOrBuilder alert) {
        if (!alert.getRule().equals(Routing.RECEIVER_FAILING)) {
            return routing.match(AlertLabels.of(alert));
        }
        failing.add(alert.getLabelsOrDefault("receiver", ""));
        return routing.matchAvoiding(AlertLabels.of(alert), failing);
    }

    /** An alert stays in its first group, so two routes to one receiver produce one message. */
    private void queue(
            AlertRecord.Builder alert, Route route, String receiver, List<String> escalatedFrom, StateMoment now) {

        NotificationRecord last = Outbox.last(alert, routing.names().recordedAs(alert, receiver), Outbox.FIRING);
        if (last == null) {
            alert.addNotifications(Outbox.queued(receiver, Outbox.FIRING, 1, now).toBuilder()
                    .setDestination(routing.names().destination(receiver))
                    .addAllEscalatedFrom(escalatedFrom)
                    .setRoute(route.id())
                    .setGroup(Digest.of(route.id() + routing.groupLabels(route, receiver, AlertLabels.of(alert)))));
        } else if (isRepaired(receiver, last)) {
            alert.addNotifications(Outbox.following(last, Outbox.FIRING, last.getSequence() + 1, now)
                    .setDestination(routing.names().destination(receiver))
                    .setRoute(route.id()));
        } else if (isRepeatDue(alert, route, receiver, last, now) || Outbox.hasGrown(alert, last, now)) {
            alert.addNotifications(Outbox.following(last, Outbox.FIRING, last.getSequence() + 1, now)
                    .setRoute(route.id()));
        }
    }

    /** Whether a message was given up, and the receiver has since been given another address or was edited because it failed. */
    private boolean isRepaired(String receiver, NotificationRecord last) {
        return last.getState() == NotificationState.NOTIFICATION_FAILED
                && (!last.getDestination().equals(routing.names().destination(receiver))
                        || repairedNanos.getOrDefault(receiver, Long.MIN_VALUE)
                                > last.getDoneAt().getStateNanos());
    }

    private boolean isRepeatDue(
            AlertRecord.Builder alert, Route route, String receiver, NotificationRecord last, StateMoment now) {
        Duration interval = route.grouping().repeatInterval();
        long since = last.getDoneAt().getStateNanos();
        if (last.getState() == NotificationState.NOTIFICATION_SENT) {
            since = lastDoneNanos.getOrDefault(last.getReceiver() + last.getGroup(), since);
        }
        return !interval.isZero()
                && !alert.hasAcknowledged()
                && (routing.repeats(receiver) || last.getState() != NotificationState.NOTIFICATION_SENT)
                && last.getState() != NotificationState.NOTIFICATION_QUEUED
                && now.getStateNanos() - since >= interval.toNanos();
    }
}
