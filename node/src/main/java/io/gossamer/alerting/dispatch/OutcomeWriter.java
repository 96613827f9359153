package io.gossamer.alerting.dispatch;

import io.gossamer.control.ControlView;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.NotificationOutcome;
import io.gossamer.proto.NotificationRecord;
import io.gossamer.proto.NotificationState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Proposes one receiver's outcomes until the replicated state shows them. Used by the dispatcher's thread. */
final class OutcomeWriter {

    private static final long RETRY_NANOS = Duration.ofSeconds(2).toNanos();

    private record Key(String alertId, String receiver, String transition, int sequence, Optional<Integer> recipient) {

        static Key of(NotificationOutcome outcome) {
            return new Key(
                    outcome.getAlertId(),
                    outcome.getReceiver(),
                    outcome.getTransition(),
                    outcome.getSequence(),
                    outcome.hasNoLongerPending() ? Optional.of(outcome.getNoLongerPending()) : Optional.empty());
        }
    }

    private final Consumer<List<NotificationOutcome>> propose;
    private final Map<Key, NotificationOutcome> unconfirmed = new LinkedHashMap<>();
    private final Map<Key, Long> proposedNanos = new HashMap<>();

    OutcomeWriter(Consumer<List<NotificationOutcome>> propose) {
        this.propose = propose;
    }

    /** The outcome of an alert that was decided without a quorum takes effect at once. */
    void write(Duty duty, NotificationOutcome outcome, Dispatcher.Moment now) {
        if (duty.alert().getLocal()) {
            now.fallback().settle(outcome);
        } else {
            unconfirmed.put(Key.of(outcome), outcome);
            proposedNanos.remove(Key.of(outcome));
        }
    }

    /** Whether this record is settled, although the state does not show it yet. */
    boolean isSettling(Duty duty) {
        NotificationOutcome outcome = unconfirmed.get(Key.of(duty.outcome(NotificationState.NOTIFICATION_SENT, 0, "")));
        return outcome != null && isFinal(outcome);
    }

    /** A former leader abandons its claims, but still reports what it has sent. */
    void confirm(ControlView view, boolean responsible) {
        if (isIdle()) {
            return;
        }
        Map<String, AlertRecord> resolved = new HashMap<>();
        view.resolved().forEach(alert -> resolved.put(alert.getId(), alert));
        unconfirmed
                .values()
                .removeIf(outcome -> (!responsible && !isFinal(outcome))
                        || view
                                .open()
                                .getOrDefault(
                                        outcome.getAlertId(),
                                        resolved.getOrDefault(outcome.getAlertId(), AlertRecord.getDefaultInstance()))
                                .getNotificationsList()
                                .stream()
                                .noneMatch(record -> lacks(record, outcome)));
        proposedNanos.keySet().retainAll(unconfirmed.keySet());
    }

    private static boolean isFinal(NotificationOutcome outcome) {
        return outcome.getState() != NotificationState.NOTIFICATION_QUEUED;
    }

    private static boolean lacks(NotificationRecord record, NotificationOutcome outcome) {
        if (!record.getReceiver().equals(outcome.getReceiver())
                || !record.getTransition().equals(outcome.getTransition())
                || record.getSequence() != outcome.getSequence()) {
            return false;
        }
        if (!OutboxEntry.isQueued(record)) {
            return outcome.hasNoLongerPending() && record.getPendingList().contains(outcome.getNoLongerPending());
        }
        return isFinal(outcome)
                || record.getAttempts() < outcome.getAttempts()
                || (record.getError().isEmpty() && !outcome.getError().isEmpty());
    }

    void flush(long nowNanos) {
        List<NotificationOutcome> due = new ArrayList<>();
        unconfirmed.forEach((key, outcome) -> {
            Long proposed = proposedNanos.get(key);
            if (proposed == null || nowNanos - proposed >= RETRY_NANOS) {
                proposedNanos.put(key, nowNanos);
                due.add(outcome);
            }
        });
        if (!due.isEmpty()) {
            propose.accept(due);
        }
    }

    boolean isIdle() {
        return unconfirmed.isEmpty();
    }
}
