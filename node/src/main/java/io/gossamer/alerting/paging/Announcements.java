package io.gossamer.alerting.paging;

import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.AlertRecordOrBuilder;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.proto.LateFailure;
import io.gossamer.proto.NotificationRecord;
import io.gossamer.proto.NotificationState;
import io.gossamer.text.Escape;
import io.gossamer.text.Severities;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Keeps in an alert's record which victims its messages name. One that is added after the first message calls for an update. */
public final class Announcements {
    private static final int TEXT_LENGTH_MAX = 120;

    private Announcements() {}

    static Optional<LateFailure> find(AlertRecordOrBuilder speaker, String victim) {
        return speaker.getLateFailuresList().stream()
                .filter(entry -> entry.getVictim().equals(victim))
                .findFirst();
    }

    /** Whether it still sends updates, and has room. */
    static boolean canAdd(AlertRecordOrBuilder speaker) {
        return Paging.isDue(speaker)
                && speaker.getLateFailuresList().stream()
                                .mapToInt(LateFailure::getSerializedSize)
                                .sum()
                        < PagingLimits.VICTIMS_BYTES_MAX;
    }

    /** Notes the services that an alert's own text names, for as long as no receiver can have got an earlier text. */
    public static void noteOwnVictims(AlertRecord.Builder speaker) {
        if (speaker.hasCause() && isUnsent(speaker)) {
            CauseSuspect cause = speaker.getCause();
            Stream.concat(Stream.of(cause.getService()), cause.getAffectedServicesList().stream())
                    .filter(name -> !name.isEmpty()
                            && canAdd(speaker)
                            && find(speaker, name).isEmpty())
                    .forEach(name -> speaker.addLateFailuresBuilder().setVictim(name));
            speaker.getLateFailuresBuilderList().stream()
                    .filter(entry -> cause.getAffectedServicesList().contains(entry.getVictim()))
                    .forEach(LateFailure.Builder::clearText);
        }
    }

    /** Has the speaker's next message name the victim of another alert. */
    public static void add(AlertRecord.Builder speaker, String alertId, Victim victim, long nowNanos) {
        if (canAdd(speaker) && find(speaker, victim.name()).isEmpty()) {
            speaker.addLateFailuresBuilder()
                    .setAlertId(alertId)
                    .setVictim(victim.name())
                    .setText(Escape.truncate(victim.text(), TEXT_LENGTH_MAX))
                    .setAddedStateNanos(isUnsent(speaker) ? 0 : nowNanos);
        }
    }

    /** A rise of the severity repeats what was announced, and must not understate it. */
    public static void refresh(AlertRecord.Builder speaker, Victim victim) {
        speaker.getLateFailuresBuilderList().stream()
                .filter(entry -> entry.getVictim().equals(victim.name())
                        && !entry.getText().isEmpty())
                .forEach(entry -> entry.setText(Escape.truncate(victim.text(), TEXT_LENGTH_MAX)));
    }

    /** A receiver without a route has no group wait, so its message may be on its way as soon as it is queued. */
    private static boolean isUnsent(AlertRecordOrBuilder speaker) {
        return speaker.getNotificationsList().stream()
                .allMatch(record -> record.getReceiver().equals(Paging.LOG) || Paging.isWaitingInGroup(record));
    }

    /** Whether a victim came too late for this message. */
    public static boolean hasNewsAfter(AlertRecordOrBuilder speaker, NotificationRecord last) {
        return speaker.getLateFailuresList().stream()
                .anyMatch(
                        entry -> entry.getAddedStateNanos() > last.getQueuedAt().getStateNanos());
    }

    /** What a message has to announce: all that its receiver has not been sent at this severity. */
    public static List<String> news(AlertRecord speaker, NotificationRecord message) {
        long toldNanos = speaker.getNotificationsList().stream()
                .filter(each -> each.getReceiver().equals(message.getReceiver())
                        && each.getSequence() < message.getSequence()
                        && each.getState() == NotificationState.NOTIFICATION_SENT
                        && Severities.isAtLeast(each.getSeverity(), message.getSeverity()))
                .mapToLong(each -> each.getQueuedAt().getStateNanos())
                .max()
                .orElse(-1);
        return speaker.getLateFailuresList().stream()
                .filter(entry -> message.getTransition().equals(Paging.FIRING)
                        && entry.getAddedStateNanos() > toldNanos
                        && !entry.getText().isEmpty())
                .map(LateFailure::getText)
                .toList();
    }
}
