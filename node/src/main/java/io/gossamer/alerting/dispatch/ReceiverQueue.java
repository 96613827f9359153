package io.gossamer.alerting.dispatch;

import io.gossamer.alerting.route.Routing;
import io.gossamer.alerting.state.FallbackBook;
import io.gossamer.control.ControlView;
import io.gossamer.notify.Message;
import io.gossamer.notify.Notifier;
import io.gossamer.notify.Notifier.Delivery;
import io.gossamer.proto.NotificationOutcome;
import io.gossamer.proto.NotificationState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Delivers to one receiver, one message at a time. The next replicated message waits until the last outcome is committed, which is why a
 * crash repeats at most one. Alerts decided without a quorum never wait for Raft. Used by the dispatcher's thread.
 */
final class ReceiverQueue {
    private static final long GIVE_UP_NANOS = Duration.ofHours(6).toNanos();

    /** A message that a mute time or rate limit held for hours still gets this many attempts. */
    private static final int ATTEMPTS_MIN = 20;

    /** Built-in receivers time out sooner; this limit is for plug-ins that never answer. */
    private static final long ANSWER_NANOS = Duration.ofMinutes(5).toNanos();

    private final String name;
    private final Dispatcher.Environment environment;
    private final OutcomeWriter writer;
    private final RateWindow window = new RateWindow();
    private final Map<String, Integer> failuresByGroup = new HashMap<>();
    private @Nullable Attempt inFlight;
    private int failures;
    private long retryNanos;
    private OptionalLong refreshedNanos = OptionalLong.empty();
    private boolean throttled;

    private record Attempt(Batch batch, CompletableFuture<Delivery> result, long startedNanos) {}

    ReceiverQueue(String name, Dispatcher.Environment environment) {
        this.name = name;
        this.environment = environment;
        this.writer = new OutcomeWriter(environment.propose());
    }

    /** After a reload, which may have fixed the cause of a failure. */
    void retryNow() {
        failures = 0;
    }

    void tick(Dispatcher.Channel channel, Routing routing, Dispatcher.Moment now, boolean leader) {
        writer.confirm(now.view(), leader);
        Attempt attempt = inFlight;
        if (attempt != null
                && (attempt.result().isDone() || now.localNanos() - attempt.startedNanos() > ANSWER_NANOS)) {
            inFlight = null;
            finish(attempt.batch(), attempt.result().getNow(Delivery.failed("no answer within 5 minutes")), now);
        }
        if (inFlight == null
                && (failures == 0 || now.localNanos() >= retryNanos)
                && (leader || !now.fallback().alerts().isEmpty())) {
            advance(channel, routing, now, leader && writer.isIdle());
        }
        writer.flush(now.localNanos());
    }

    static List<OutboxEntry> entries(String receiver, ControlView view, FallbackBook fallback) {
        return Stream.of(view.resolved(), view.open().values(), fallback.alerts())
                .flatMap(Collection::stream)
                .flatMap(alert -> OutboxEntry.of(alert, receiver).stream())
                .toList();
    }

    private void advance(Dispatcher.Channel channel, Routing routing, Dispatcher.Moment now, boolean replicated) {
        List<OutboxEntry> all = entries(name, now.view(), now.fallback());
        List<OutboxEntry> own = all.stream()
                .filter(entry -> replicated || entry.alert().getLocal())
                .toList();
        List<GroupPlan> due = plan(own, routing, now);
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
                    now);
        }
    }

    /** Groups that failed go last, so that one undeliverable message does not block the others. */
    private List<GroupPlan> plan(List<OutboxEntry> entries, Routing routing, Dispatcher.Moment now) {
        List<GroupPlan> due = new ArrayList<>();
        entries.stream()
                .collect(Collectors.groupingBy(OutboxEntry::groupKey, LinkedHashMap::new, Collectors.toList()))
                .forEach((key, members) -> {
                    OutboxEntry newest = Collections.max(members, Comparator.comparingLong(entry -> entry.firing()
                            .getQueuedAt()
                            .getStateNanos()));
                    GroupPlan plan = GroupPlan.of(
                            key,
                            members,
                            routing.route(newest.firing().getRoute(), name),
                            now.nanosFor(newest.alert()),
                            now.unixMillis());
                    plan.obsolete()
                            .forEach(entry -> write(
                                    entry.duty(),
                                    entry.duty().outcome(NotificationState.NOTIFICATION_SUPPRESSED, 0, ""),
                                    now));
                    if (!plan.due().isEmpty()) {
                        due.add(plan);
                    }
                });
        due.sort(Comparator.comparingInt((GroupPlan plan) -> failuresByGroup.getOrDefault(plan.key(), 0))
                .thenComparing(plan -> !plan.isCritical()));
        return due;
    }

    /** Commits each batch's content before it is sent, and returns the groups that may be sent now. */
    private List<GroupPlan> claim(List<GroupPlan> due, Dispatcher.Moment now) {
        due.stream()
                .flatMap(plan -> plan.due().stream())
                .filter(entry -> !entry.isClaimed())
                .forEach(entry ->
                        write(entry.duty(), entry.duty().outcome(NotificationState.NOTIFICATION_QUEUED, 1, ""), now));
        return writer.isIdle() ? due : due.stream().filter(GroupPlan::isLocal).toList();
    }

    private void refresh(Notifier notifier, List<OutboxEntry> own, List<OutboxEntry> all, Dispatcher.Moment now) {
        boolean due = notifier.refreshInterval()
                .filter(interval ->
                        refreshedNanos.isEmpty() || now.localNanos() - refreshedNanos.getAsLong() >= interval.toNanos())
                .isPresent();
        if (due && own.stream().anyMatch(OutboxEntry::isActive)) {
            refreshedNanos = OptionalLong.of(now.localNanos());
            send(notifier, Batch.refresh(own, all, environment.sender()), now);
        }
    }

    private void send(Notifier notifier, Batch batch, Dispatcher.Moment now) {
        if (batch.message().active().size()
                <= batch.duties().stream()
                        .filter(duty -> duty.record().getTransition().equals("firing"))
                        .count()) {
            refreshedNanos = OptionalLong.of(now.localNanos()); // this message covers everything that fires
        }
        CompletableFuture<Delivery> result = Delivery.guarded(() -> notifier.sendGroup(batch.message()));
        inFlight = new Attempt(batch, result, now.localNanos());
        var unused = result.thenRun(environment.wakeUp());
    }

    private void finish(Batch batch, Delivery delivery, Dispatcher.Moment now) {
        environment.results().accept(name, delivery);
        List<String> groups =
                batch.message().groups().stream().map(Message.Group::key).toList();
        int attempts = failuresByGroup.getOrDefault(groups.get(0), 0) + 1;
        boolean retry = delivery instanceof Delivery.Failed && (attempts < ATTEMPTS_MIN || !isTooOld(batch, now));
        groups.forEach(
                group -> failuresByGroup.compute(group, (key, before) -> retry ? Integer.valueOf(attempts) : null));
        if (delivery instanceof Delivery.Failed failed) {
            long requested = failed.after().map(Duration::toNanos).orElse(0L);
            retryNanos = now.localNanos()
                    + Math.max(requested, Backoff.SHIPPED.nanosAfter(++failures, environment.random()));
        } else {
            failures = 0;
            throttled &= batch.duties().isEmpty();
        }
        if (retry && Integer.bitCount(attempts) > 1) {
            return; // only the 1st, 2nd, 4th, ... failure goes into the Raft log
        }
        boolean sent = delivery instanceof Delivery.Delivered;
        NotificationState unsent =
                retry ? NotificationState.NOTIFICATION_QUEUED : NotificationState.NOTIFICATION_FAILED;
        for (Duty duty : batch.duties()) {
            NotificationOutcome.Builder outcome = duty
                    .outcome(sent ? NotificationState.NOTIFICATION_SENT : unsent, attempts, delivery.cause())
                    .toBuilder();
            if (sent && now.votersSupportRouting() && duty.record().getThread().isEmpty()) {
                outcome.setThread(batch.message().key());
            }
            write(duty, outcome.build(), now);
        }
    }

    private static boolean isTooOld(Batch batch, Dispatcher.Moment now) {
        return batch.duties().stream()
                .allMatch(duty ->
                        now.nanosFor(duty.alert()) - duty.record().getQueuedAt().getStateNanos() > GIVE_UP_NANOS);
    }

    private void write(Duty duty, NotificationOutcome outcome, Dispatcher.Moment now) {
        if (duty.alert().getLocal()) {
            now.fallback().settle(outcome);
        } else {
            writer.add(outcome);
        }
    }
}
