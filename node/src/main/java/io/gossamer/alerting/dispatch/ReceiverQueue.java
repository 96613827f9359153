package io.gossamer.alerting.dispatch;

import io.gossamer.alerting.route.Routing;
import io.gossamer.control.ControlView;
import io.gossamer.control.PendingRecipients;
import io.gossamer.notify.Message;
import io.gossamer.notify.MultiRecipientNotifier;
import io.gossamer.notify.Notifier;
import io.gossamer.notify.Notifier.Delivery;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.NotificationOutcome;
import io.gossamer.proto.NotificationRecord;
import io.gossamer.proto.NotificationState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Delivers to one receiver. Used by the dispatcher's thread.
 *
 * <p>A routed receiver gets one message at a time. The next replicated message waits until the last outcome is committed, which is why a
 * crash repeats at most one. An immediate one gets several at a time, each with its own back-off. Alerts decided without a quorum never
 * wait for Raft.
 */
final class ReceiverQueue {

    private static final int IMMEDIATE_IN_FLIGHT_MAX = 32;
    private static final long SOON_NANOS = Duration.ofSeconds(1).toNanos();

    private static final long RESTATED_NANOS = Duration.ofDays(1).toNanos();
    /** Each may take a connection, and new alerts wait meanwhile. */
    private static final int RESTATED_MAX = 100;

    private final String name;
    private final Dispatcher.Environment environment;
    private final BiConsumer<String, Delivery> results;
    private final OutcomeWriter writer;
    private final RecipientQueues recipients;
    private final RateWindow window = new RateWindow();
    /** By group, which for an immediate channel is the alert. */
    private final Map<String, Attempt> inFlight = new LinkedHashMap<>();

    private final Map<String, Retry> retries = new HashMap<>();

    /** By group, the most alerts in one message while a rejected one is being taken apart. */
    private final Map<String, Integer> sizesMax = new HashMap<>();

    private Retry backoff = Retry.NONE;
    private OptionalLong refreshedNanos = OptionalLong.empty();
    private boolean throttled;

    ReceiverQueue(String name, Dispatcher.Environment environment, BiConsumer<String, Delivery> results) {
        this.name = name;
        this.environment = environment;
        this.results = results;
        this.writer = new OutcomeWriter(environment.propose());
        this.recipients = new RecipientQueues(name, environment, writer);
    }

    /** After a reload, which may have fixed the cause of a failure. */
    void retryNow() {
        backoff = Retry.NONE;
        retries.replaceAll(
                (group, retry) -> new Retry(retry.failures(), retry.dueNanos() - PendingRecipients.GIVE_UP_NANOS));
        recipients.retryNow();
    }

    boolean isDueSoon(long nowNanos) {
        return retries.values().stream()
                .anyMatch(retry -> !retry.isDue(nowNanos) && retry.isDue(nowNanos + SOON_NANOS));
    }

    /** {@code responsible} for the replicated alerts; every node is for those that it decided without a quorum. */
    void tick(Dispatcher.Channel channel, Routing routing, Dispatcher.Moment now, boolean responsible) {
        writer.confirm(now.view(), responsible);
        for (Attempt attempt : List.copyOf(inFlight.values())) {
            if (attempt.isDone(now.localNanos()) || attempt.hasStragglers(now.localNanos())) {
                finish(channel, attempt, now);
            }
        }
        recipients.finishAttempts(now);
        if (channel.immediate()) {
            sendEach(channel, routing, now, responsible);
        } else if (responsible || !now.fallback().alerts().isEmpty()) {
            boolean replicated = responsible && writer.isIdle();
            List<OutboxEntry> all =
                    OutboxEntry.all(Dispatcher.alerts(now.view(), now.fallback()), name, routing.names());
            List<OutboxEntry> own = all.stream()
                    .filter(entry -> replicated || entry.alert().getLocal())
                    .toList();
            recipients.advance(channel, own, all, routing, now);
            if (inFlight.isEmpty() && backoff.isDue(now.localNanos())) {
                advance(channel, routing, own, all, now);
            }
        }
        writer.flush(now.localNanos());
    }

    private Retry retryOf(String group) {
        return retries.getOrDefault(group, Retry.NONE);
    }

    /** A leader that lacks the receiver, or knows it by another name, queues resolutions whether it wants them or not. */
    private boolean declines(Dispatcher.Channel channel, OutboxEntry entry, Dispatcher.Moment now) {
        NotificationRecord resolved = entry.resolved();
        if (resolved == null
                || !OutboxEntry.isQueued(resolved)
                || channel.notifier().sendsResolved()) {
            return false;
        }
        List<NotificationRecord> unwanted = channel.immediate() ? List.of(resolved) : List.of(entry.firing(), resolved);
        unwanted.stream()
                .filter(OutboxEntry::isQueued)
                .map(record -> new Duty(entry.alert(), record))
                .filter(duty -> !writer.isSettling(duty))
                .forEach(duty ->
                        writer.write(duty, duty.outcome(NotificationState.NOTIFICATION_SUPPRESSED, 0, ""), now));
        return true;
    }

    /** Every transition is sent, in order. If the firing was given up, so is the resolution. */
    private void sendEach(Dispatcher.Channel channel, Routing routing, Dispatcher.Moment now, boolean responsible) {
        Stream<AlertRecord> alerts = Dispatcher.alerts(responsible ? now.view() : ControlView.EMPTY, now.fallback())
                .filter(alert -> alert.getNotificationsList().stream().anyMatch(OutboxEntry::isQueued));
        Set<String> waiting = new HashSet<>();
        for (OutboxEntry entry : OutboxEntry.all(alerts, name, routing.names())) {
            Duty duty = entry.duty();
            String id = entry.alert().getId();
            if (!OutboxEntry.isQueued(duty.record()) || writer.isSettling(duty) || declines(channel, entry, now)) {
                continue;
            }
            waiting.add(id);
            if (inFlight.containsKey(id) || !retryOf(id).isDue(now.localNanos())) {
                continue;
            }
            if (entry.firing().getState() == NotificationState.NOTIFICATION_FAILED && !entry.reported()) {
                giveUp(duty, "its firing notification was never delivered", now);
            } else if (!entry.alert().getLocal() && duty.isTooOld(now)) {
                giveUp(duty, "gave up: " + duty.record().getError(), now);
            } else if (inFlight.size() < IMMEDIATE_IN_FLIGHT_MAX) {
                retries.putIfAbsent(id, new Retry(duty.record().getAttempts(), now.localNanos()));
                Attempt attempt = start(
                        channel.notifier(), Batch.single(entry, environment.sender()), List.of(Attempt.WHOLE), now);
                if (attempt.isDone(now.localNanos())) {
                    finish(channel, attempt, now);
                }
            }
        }
        retries.keySet().retainAll(waiting);
    }

    private void giveUp(Duty duty, String error, Dispatcher.Moment now) {
        writer.write(
                duty,
                duty.outcome(
                        NotificationState.NOTIFICATION_FAILED, duty.record().getAttempts(), error),
                now);
    }

    private void advance(
            Dispatcher.Channel channel,
            Routing routing,
            List<OutboxEntry> own,
            List<OutboxEntry> all,
            Dispatcher.Moment now) {
        List<GroupPlan> due = plan(
                own.stream().filter(entry -> !declines(channel, entry, now)).toList(), routing, now);
        int budget = channel.rateLimit()
                .map(limit -> window.remaining(limit, all, now.stateNanos(), now.localNanos()))
                .orElse(Integer.MAX_VALUE);
        if (due.isEmpty() || budget <= 0) {
            throttled |= !due.isEmpty();
            refresh(channel.notifier(), own, all, now);
            return;
        }
        List<GroupPlan> ready = claim(due, now);
        if (!ready.isEmpty()) {
            boolean summary = throttled || ready.size() > budget;
            send(
                    channel.notifier(),
                    Batch.of(
                            summary ? ready : ready.subList(0, 1),
                            summary ? Message.Kind.SUMMARY : Message.Kind.CHANGE,
                            all,
                            environment.sender()),
                    own,
                    now);
        }
    }

    /** Groups that failed go last, so that one undeliverable message does not block the others. */
    private List<GroupPlan> plan(List<OutboxEntry> entries, Routing routing, Dispatcher.Moment now) {
        List<GroupPlan> due = new ArrayList<>();
        entries.stream()
                .collect(Collectors.groupingBy(OutboxEntry::groupKey, LinkedHashMap::new, Collectors.toList()))
                .forEach((key, members) -> {
                    OutboxEntry newest = Collections.max(
                            members,
                            Comparator.comparingLong(
                                    entry -> entry.firing().getQueuedAt().getStateNanos()));
                    GroupPlan plan = GroupPlan.of(
                            key,
                            members,
                            routing.route(newest.firing().getRoute(), name),
                            now.nanosFor(newest.alert()),
                            now.unixMillis());
                    plan.obsolete()
                            .forEach(entry -> writer.write(
                                    entry.duty(),
                                    entry.duty().outcome(NotificationState.NOTIFICATION_SUPPRESSED, 0, ""),
                                    now));
                    if (!plan.due().isEmpty()) {
                        due.add(plan.limitedTo(sizesMax.getOrDefault(key, Integer.MAX_VALUE)));
                    }
                });
        sizesMax.keySet()
                .retainAll(entries.stream()
                        .filter(entry -> OutboxEntry.isQueued(entry.next()) && entry.isClaimed())
                        .map(OutboxEntry::groupKey)
                        .collect(Collectors.toSet()));
        due.sort(Comparator.comparingInt((GroupPlan plan) -> retryOf(plan.key()).failures())
                .thenComparing(plan -> !plan.isCritical()));
        return due;
    }

    /** Commits each batch's content before it is sent, and returns the groups that may be sent now. */
    private List<GroupPlan> claim(List<GroupPlan> due, Dispatcher.Moment now) {
        due.stream()
                .flatMap(plan -> plan.due().stream())
                .filter(entry -> !entry.isClaimed())
                .forEach(entry -> writer.write(
                        entry.duty(), entry.duty().outcome(NotificationState.NOTIFICATION_QUEUED, 1, ""), now));
        return writer.isIdle() ? due : due.stream().filter(GroupPlan::isLocal).toList();
    }

    private void refresh(Notifier notifier, List<OutboxEntry> own, List<OutboxEntry> all, Dispatcher.Moment now) {
        boolean due = notifier.refreshInterval()
                .filter(interval ->
                        refreshedNanos.isEmpty() || now.localNanos() - refreshedNanos.getAsLong() >= interval.toNanos())
                .isPresent();
        List<OutboxEntry> ended = due && notifier.restatesResolutions() ? recentlyEnded(own, now) : List.of();
        if (due && (!ended.isEmpty() || own.stream().anyMatch(OutboxEntry::isStated))) {
            refreshedNanos = OptionalLong.of(now.localNanos());
            send(notifier, Batch.refresh(own, ended, all, environment.sender()), own, now);
        }
    }

    /** None without a quorum: another node may be reporting that to the same service. */
    private static List<OutboxEntry> recentlyEnded(List<OutboxEntry> own, Dispatcher.Moment now) {
        if (now.fallback().alerts().stream().anyMatch(alert -> !alert.hasResolvedAt())) {
            return List.of();
        }
        ToLongFunction<OutboxEntry> ageNanos = entry ->
                now.nanosFor(entry.alert()) - entry.alert().getResolvedAt().getStateNanos();
        return own.stream()
                .filter(OutboxEntry::isResolutionAttempted)
                .filter(entry -> ageNanos.applyAsLong(entry) < RESTATED_NANOS)
                .sorted(Comparator.comparingLong(ageNanos))
                .limit(RESTATED_MAX)
                .toList();
    }

    private void send(Notifier notifier, Batch batch, List<OutboxEntry> own, Dispatcher.Moment now) {
        if (batch.message().active().size()
                <= batch.duties().stream()
                        .filter(duty -> duty.record().getTransition().equals("firing"))
                        .count()) {
            refreshedNanos = OptionalLong.of(now.localNanos()); // this message covers everything that fires
        }

        List<String> to = notifier instanceof MultiRecipientNotifier several
                        && several.recipients().size() > 1
                ? recipients.upToDate(several.recipients(), own)
                : List.of(Attempt.WHOLE);
        if (start(notifier, batch, to, now).results.isEmpty()) {
            environment.wakeUp().run();
        }
    }

    private Attempt start(Notifier notifier, Batch batch, List<String> to, Dispatcher.Moment now) {
        Attempt attempt = Attempt.start(notifier, batch, to, now.localNanos(), environment.wakeUp());
        inFlight.put(batch.groups().get(0), attempt);
        return attempt;
    }

    private void finish(Dispatcher.Channel channel, Attempt attempt, Dispatcher.Moment now) {
        inFlight.values().remove(attempt);
        if (attempt.results.containsKey(Attempt.WHOLE)) {
            recipients.forgetFailures();
            Delivery delivery = attempt.result(Attempt.WHOLE);
            // A reload closes the former notifier, which fails its requests in flight.
            if (attempt.notifier.equals(channel.notifier()) || !(delivery instanceof Delivery.Failed)) {
                results.accept(name, delivery);
            }
            if (!(delivery instanceof Delivery.Refused && halve(channel, attempt.batch))) {
                settle(channel, attempt.batch, delivery, List.of(), now);
            }
            return;
        }
        List<String> all = ((MultiRecipientNotifier) attempt.notifier).recipients();
        boolean outage = attempt.results.size() == all.size()
                && attempt.results.values().stream()
                        .allMatch(result -> result.isDone() && result.join() instanceof Delivery.Failed);
        boolean reachedAny = attempt.results.keySet().stream()
                .anyMatch(recipient -> attempt.result(recipient) instanceof Delivery.Delivered);
        List<Integer> pending = recipients.takeOver(attempt, all, now);
        if (outage) {
            settle(channel, attempt.batch, recipients.summary(), List.of(), now);
        } else {
            settle(
                    channel,
                    attempt.batch,
                    reachedAny || !pending.isEmpty()
                            ? new Delivery.Delivered()
                            : new Delivery.Refused(recipients.summary().cause()),
                    pending,
                    now);
        }
    }

    /**
     * A message may be rejected for one of its alerts, so it is sent again in halves. Receivers that hold a state get all alerts again with
     * the next refresh. Returns false if the message is not taken apart.
     */
    private boolean halve(Dispatcher.Channel channel, Batch batch) {
        int size = batch.message().changed().size();
        if (size < 2
                || batch.groups().size() > 1
                || channel.notifier().refreshInterval().isPresent()) {
            return false;
        }
        sizesMax.put(batch.groups().get(0), (size + 1) / 2);
        return true;
    }

    private void settle(
            Dispatcher.Channel channel, Batch batch, Delivery delivery, List<Integer> pending, Dispatcher.Moment now) {
        Retry before = retryOf(batch.groups().get(0));
        int attempts = before.failures() + 1;
        batch.groups().forEach(retries::remove);
        boolean retry = false;
        if (delivery instanceof Delivery.Failed failed) {
            retry = channel.immediate()
                    || attempts < Retry.ATTEMPTS_MIN
                    || !batch.duties().stream().allMatch(duty -> duty.isTooOld(now));
            backoff = (channel.immediate() ? before : backoff).after(failed, now.localNanos(), environment.random());
            if (retry) {
                batch.groups().forEach(group -> retries.put(group, new Retry(attempts, backoff.dueNanos())));
            }
        } else {
            backoff = Retry.NONE;
            throttled &= batch.duties().isEmpty();
        }
        boolean failedBefore = batch.duties().stream()
                .noneMatch(duty -> duty.record().getError().isEmpty());
        if (retry && failedBefore && Integer.bitCount(attempts) > 1) {
            return; // only the 1st, 2nd, 4th, ... failure goes into the Raft log
        }
        boolean sent = delivery instanceof Delivery.Delivered;
        NotificationState unsent =
                retry ? NotificationState.NOTIFICATION_QUEUED : NotificationState.NOTIFICATION_FAILED;
        String error = sent ? recipients.summary().cause() : delivery.cause();
        for (Duty duty : batch.duties()) {
            NotificationOutcome.Builder outcome =
                    duty.outcome(sent ? NotificationState.NOTIFICATION_SENT : unsent, attempts, error).toBuilder()
                            .addAllPending(pending);
            if (sent && !channel.immediate() && duty.record().getThread().isEmpty()) {

                outcome.setThread(batch.message().key());
            }
            writer.write(duty, outcome.build(), now);
        }
    }
}
