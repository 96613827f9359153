package io.gossamer.alerting.dispatch;

import io.gossamer.alerting.route.Routing;
import io.gossamer.notify.Digest;
import io.gossamer.notify.Message;
import io.gossamer.notify.MultiRecipientNotifier;
import io.gossamer.notify.Notifier.Delivery;
import io.gossamer.proto.NotificationRecord;
import io.gossamer.proto.NotificationState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Retries single recipients of one receiver, so that none waits for another.
 *
 * <p>A message that reaches only some recipients is settled, and its records list the others as pending. A recipient that is pending
 * anywhere is left out of new messages and becomes pending on those too, which keeps its messages in order. Its own queue sends it the
 * current state of each such alert, until it has caught up. Used by the dispatcher's thread.
 */
final class RecipientQueues {

    private static final class Lane {
        private Retry retry = Retry.NONE;
        private @Nullable Attempt inFlight;
        /** The records that the attempt in flight makes up for. */
        private List<Duty> covered = List.of();

        private final Map<String, Integer> failuresByGroup = new HashMap<>();
    }

    private final String receiver;
    private final Dispatcher.Environment environment;
    private final OutcomeWriter writer;
    private final Map<String, Lane> lanes = new HashMap<>();
    /** By recipient: its last result, if that was a failure. */
    private final Map<String, Delivery> failures = new TreeMap<>();

    RecipientQueues(String receiver, Dispatcher.Environment environment, OutcomeWriter writer) {
        this.receiver = receiver;
        this.environment = environment;
        this.writer = writer;
    }

    /** What records store instead of an address. */
    static int id(String recipient) {
        return Integer.parseUnsignedInt(Digest.of(recipient).substring(0, 8), 16);
    }

    void retryNow() {
        lanes.values().forEach(lane -> lane.retry = Retry.NONE);
    }

    /** Those that a new message may go to. */
    List<String> upToDate(List<String> recipients, List<OutboxEntry> entries) {
        Set<Integer> pending = pending(entries);
        return recipients.stream()
                .filter(recipient -> !pending.contains(id(recipient)) && lane(recipient).inFlight == null)
                .toList();
    }

    private Lane lane(String recipient) {
        return lanes.computeIfAbsent(recipient, first -> new Lane());
    }

    private static Set<Integer> pending(List<OutboxEntry> entries) {
        return entries.stream()
                .flatMap(RecipientQueues::records)
                .flatMap(record -> record.getPendingList().stream())
                .collect(Collectors.toSet());
    }

    private static Stream<NotificationRecord> records(OutboxEntry entry) {
        return entry.alert().getNotificationsList().stream()
                .filter(record -> record.getReceiver().equals(entry.firing().getReceiver()));
    }

    /** Takes over the recipients that a message has not reached, and returns their ids. */
    List<Integer> takeOver(Attempt attempt, List<String> recipients, Dispatcher.Moment now) {
        List<Integer> pending = new ArrayList<>();
        boolean anyDelivered = false;
        failures.keySet().retainAll(recipients);
        for (String recipient : recipients) {
            CompletableFuture<Delivery> result = attempt.results.get(recipient);
            if (result == null) {
                pending.add(id(recipient));
            } else if (!result.isDone()) {
                lane(recipient).inFlight = attempt.to(recipient);
                lane(recipient).covered = attempt.batch.duties();
                pending.add(id(recipient));
            } else if (note(recipient, result.join(), now)) {
                pending.add(id(recipient));
            } else {
                anyDelivered |= result.join() instanceof Delivery.Delivered;
            }
        }
        if (!attempt.results.isEmpty()) {
            report(anyDelivered);
        }
        return pending;
    }

    /** Returns whether the recipient is to be tried again. */
    private boolean note(String recipient, Delivery delivery, Dispatcher.Moment now) {
        Lane lane = lane(recipient);
        failures.compute(recipient, (key, before) -> delivery instanceof Delivery.Delivered ? null : delivery);
        lane.retry = delivery instanceof Delivery.Failed failed
                ? lane.retry.after(failed, now.localNanos(), environment.random())
                : Retry.NONE;
        return delivery instanceof Delivery.Failed;
    }

    /** A receiver counts as failing while any of its recipients does. */
    private void report(boolean anyDelivered) {
        if (anyDelivered && !failures.isEmpty()) {
            environment.partlySent().accept(receiver);
        }
        environment.results().accept(receiver, summary());
    }

    void forgetFailures() {
        failures.clear();
    }

    Delivery summary() {
        return MultiRecipientNotifier.summary(failures);
    }

    void finishAttempts(Dispatcher.Moment now) {
        lanes.forEach((recipient, lane) -> {
            Attempt attempt = lane.inFlight;
            if (attempt != null && attempt.isDone(now.localNanos())) {
                lane.inFlight = null;
                Delivery delivery = attempt.result(recipient);
                boolean retry = note(recipient, delivery, now)
                        && (lane.retry.failures() < Retry.ATTEMPTS_MIN
                                || !attempt.batch.duties().stream().allMatch(duty -> duty.isTooOld(now)));
                attempt.batch
                        .groups()
                        .forEach(group -> lane.failuresByGroup.compute(
                                group,
                                (key, before) -> retry ? Integer.valueOf(before == null ? 1 : before + 1) : null));
                if (!retry) {
                    lane.covered.forEach(duty -> release(duty, id(recipient), delivery.cause(), now));
                }
                report(delivery instanceof Delivery.Delivered);
            }
        });
    }

    private void release(Duty duty, int recipient, String error, Dispatcher.Moment now) {
        writer.write(
                duty,
                duty.outcome(NotificationState.NOTIFICATION_SENT, 0, error).toBuilder()
                        .setNoLongerPending(recipient)
                        .build(),
                now);
    }

    /** {@code own} are the entries that this node is responsible for. */
    void advance(
            Dispatcher.Channel channel,
            List<OutboxEntry> own,
            List<OutboxEntry> all,
            Routing routing,
            Dispatcher.Moment now) {
        Set<Integer> pending = pending(own);
        if (pending.isEmpty()) {
            return;
        }
        for (String recipient : channel.notifier() instanceof MultiRecipientNotifier several
                ? several.recipients()
                : List.<String>of()) {
            Lane lane = lane(recipient);
            if (pending.remove(id(recipient)) && lane.inFlight == null && lane.retry.isDue(now.localNanos())) {
                catchUp(channel, recipient, own, all, routing, now);
            }
        }
        // The rest have been removed from the receiver.
        pending.forEach(id -> own.forEach(entry -> owed(entry, id).forEach(duty -> release(duty, id, "", now))));
    }

    private static List<Duty> owed(OutboxEntry entry, int recipient) {
        return records(entry)
                .filter(record -> record.getPendingList().contains(recipient))
                .map(record -> new Duty(entry.alert(), record))
                .toList();
    }

    private void catchUp(
            Dispatcher.Channel channel,
            String recipient,
            List<OutboxEntry> own,
            List<OutboxEntry> all,
            Routing routing,
            Dispatcher.Moment now) {
        int id = id(recipient);
        Map<String, List<OutboxEntry>> due = new LinkedHashMap<>();
        for (OutboxEntry entry : own) {
            List<Duty> owed = owed(entry, id);
            if (owed.isEmpty()
                    || OutboxEntry.isQueued(entry.resolved())
                    || routing.route(entry.firing().getRoute(), receiver).isMuted(now.unixMillis())) {
                continue;
            }
            NotificationRecord newest = owed.get(owed.size() - 1).record();
            if (entry.hasEnded() && !newest.equals(entry.resolved())) {
                owed.forEach(duty -> release(duty, id, "", now));
            } else if (entry.hasEnded() || !entry.isMuted()) {
                due.computeIfAbsent(entry.groupKey(), first -> new ArrayList<>())
                        .add(
                                entry.hasEnded()
                                        ? entry
                                        : new OutboxEntry(entry.alert(), newest, null, true, entry.lastSentNanos()));
            }
        }
        Lane lane = lane(recipient);
        lane.failuresByGroup.keySet().retainAll(due.keySet());
        List<GroupPlan> plans = due.entrySet().stream()
                .map(group -> new GroupPlan(
                        group.getKey(),
                        all.stream()
                                .filter(entry -> entry.groupKey().equals(group.getKey()))
                                .toList(),
                        group.getValue(),
                        List.of()))
                .sorted(Comparator.comparingInt((GroupPlan plan) -> lane.failuresByGroup.getOrDefault(plan.key(), 0))
                        .thenComparing(plan -> !plan.isCritical()))
                .limit(channel.rateLimit().isPresent() ? Long.MAX_VALUE : 1)
                .toList();
        if (!plans.isEmpty()) {
            Batch batch = Batch.of(
                    plans, plans.size() > 1 ? Message.Kind.SUMMARY : Message.Kind.CHANGE, all, environment.sender());
            lane.covered = plans.stream()
                    .flatMap(plan -> plan.due().stream())
                    .flatMap(entry -> owed(entry, id).stream())
                    .toList();
            lane.inFlight = Attempt.start(
                    channel.notifier(), batch, List.of(recipient), now.localNanos(), environment.wakeUp());
        }
    }
}
