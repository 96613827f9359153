package io.gossamer.alerting.dispatch;

import io.gossamer.control.ControlView;
import io.gossamer.proto.NotificationOutcome;
import io.gossamer.proto.NotificationState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;

/** Proposes one receiver's outcomes until the replicated state shows them. Used by the dispatcher's thread. */
final class OutcomeWriter {
    private static final long RETRY_NANOS = Duration.ofSeconds(2).toNanos();

    private final Consumer<List<NotificationOutcome>> propose;
    private final List<NotificationOutcome> unconfirmed = new ArrayList<>();
    private OptionalLong proposedNanos = OptionalLong.empty();

    OutcomeWriter(Consumer<List<NotificationOutcome>> propose) {
        this.propose = propose;
    }

    void add(NotificationOutcome outcome) {
        unconfirmed.add(outcome);
        proposedNanos = OptionalLong.empty();
    }

    /** A former leader abandons its claims, but still reports what it has sent. */
    void confirm(ControlView view, boolean leader) {
        unconfirmed.removeIf(outcome -> (!leader && !isFinal(outcome)) || !isMissing(view, outcome));
    }

    private static boolean isFinal(NotificationOutcome outcome) {
        return outcome.getState() != NotificationState.NOTIFICATION_QUEUED;
    }

    private static boolean isMissing(ControlView view, NotificationOutcome outcome) {
        return view.alert(outcome.getAlertId()).stream()
                .flatMap(alert -> alert.getNotificationsList().stream())
                .anyMatch(record -> OutboxEntry.isQueued(record)
                        && record.getReceiver().equals(outcome.getReceiver())
                        && record.getTransition().equals(outcome.getTransition())
                        && record.getSequence() == outcome.getSequence()
                        && (isFinal(outcome)
                                || record.getAttempts() < outcome.getAttempts()
                                || (record.getError().isEmpty()
                                        && !outcome.getError().isEmpty())));
    }

    void flush(long nowNanos) {
        if (!isIdle() && (proposedNanos.isEmpty() || nowNanos - proposedNanos.getAsLong() >= RETRY_NANOS)) {
            proposedNanos = OptionalLong.of(nowNanos);
            propose.accept(List.copyOf(unconfirmed));
        }
    }

    boolean isIdle() {
        return unconfirmed.isEmpty();
    }
}
