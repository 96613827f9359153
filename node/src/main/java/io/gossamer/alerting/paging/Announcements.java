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
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Keeps in an alert's record which victims its messages name. One that is added after the first message calls for an update. */
public final class Announcements {
    /** Of what is said about one victim. */
    public static final int TEXT_LENGTH_MAX = 120;

    private Announcements() {}

    /** The entry for a victim or for its alert. An alert that has been announced is not announced again in other words. */
    static Optional<LateFailure> find(AlertRecordOrBuilder speaker, String alertId, Victim victim) {
        return speaker.getLateFailuresList().stream()
                .filter(entry -> entry.getVictim().equals(victim.name())
                        || entry.getAlertId().equals(alertId))
                .findFirst();
    }

    private static Optional<LateFailure> find(AlertRecordOrBuilder speaker, String victim) {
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
        if (isUnsent(speaker) && (speaker.hasCause() || speaker.getLateFailuresCount() > 0)) {
            List<String> named = namedBy(speaker);
            List<LateFailure> kept = speaker.getLateFailuresList().stream()
                    .filter(entry -> !entry.getText().isEmpty() || named.contains(entry.getVictim()))
                    .toList();
            speaker.clearLateFailures().addAllLateFailures(kept);
            named.stream()
                    .filter(name -> canAdd(speaker) && find(speaker, name).isEmpty())
                    .forEach(name -> speaker.addLateFailuresBuilder().setVictim(name));
        }
    }

    /** Every message lists the affected services. Only one that describes the cause names the service of that. */
    private static List<String> namedBy(AlertRecordOrBuilder speaker) {
        CauseSuspect cause = speaker.getCause();
        return Stream.concat(
                        Stream.of(describesCause(speaker) ? cause.getService() : ""),
                        cause.getAffectedServicesList().stream())
                .filter(name -> !name.isEmpty())
                .toList();
    }

    public static boolean describesCause(AlertRecordOrBuilder speaker) {
        return speaker.getRule().equals(PagingLimits.INCIDENT_RULE)
                || !speaker.getCause().getHeadline().isEmpty();
    }

    /** Has the speaker's next message name the victim of another alert, even if the speaker's own text no longer does by then. */
    public static void add(AlertRecord.Builder speaker, String alertId, Victim victim, long nowNanos) {
        if (!canAdd(speaker)) {
            return;
        }
        if (find(speaker, alertId, victim).isEmpty()) {
            speaker.addLateFailuresBuilder()
                    .setVictim(victim.name())
                    .setEarlier(!victim.usersAffected()
                            || messages(speaker)
                                    .anyMatch(sent -> sent.getQueuedAt().getStateNanos() > victim.onsetNanos()))
                    .setAddedStateNanos(isUnsent(speaker) ? 0 : nextMessageNanos(speaker, nowNanos));
        }
        speaker.getLateFailuresBuilderList().stream()
                .filter(entry -> entry.getVictim().equals(victim.name())
                        && entry.getText().isEmpty())
                .forEach(entry -> entry.setAlertId(alertId).setText(Escape.truncate(victim.text(), TEXT_LENGTH_MAX)));
    }

    /** A rise of the severity repeats what was announced, and must not understate it. */
    public static void refresh(AlertRecord.Builder speaker, Victim victim) {
        speaker.getLateFailuresBuilderList().stream()
                .filter(entry -> entry.getVictim().equals(victim.name())
                        && !entry.getText().isEmpty())
                .forEach(entry -> entry.setText(Escape.truncate(victim.text(), TEXT_LENGTH_MAX)));
    }

    /** A victim may recover before its update is written. If it fails again after that, it is announced again. */
    public static void noteRecoveries(AlertRecord.Builder speaker, Predicate<LateFailure> recovered, long nowNanos) {
        for (int i = 0; i < speaker.getLateFailuresCount(); i++) {
            LateFailure entry = speaker.getLateFailures(i);
            if (entry.getEnded() && !recovered.test(entry)) {
                speaker.getLateFailuresBuilder(i).clearEnded().setAddedStateNanos(nextMessageNanos(speaker, nowNanos));
            } else if (entry.getAddedStateNanos() > 0 && isUnwritten(entry, speaker) && recovered.test(entry)) {
                speaker.getLateFailuresBuilder(i).setEnded(true);
            }
        }
    }

    /** Whether no receiver can have got it yet. */
    private static boolean isUnwritten(LateFailure entry, AlertRecordOrBuilder speaker) {
        return messages(speaker)
                .allMatch(record -> Paging.isWaitingInGroup(record)
                        || record.getQueuedAt().getStateNanos() < entry.getAddedStateNanos());
    }

    private static Stream<NotificationRecord> messages(AlertRecordOrBuilder speaker) {
        return speaker.getNotificationsList().stream()
                .filter(record -> !record.getReceiver().equals(Paging.LOG));
    }

    /** A receiver without a route has no group wait, so its message may be on its way as soon as it is queued. */
    private static boolean isUnsent(AlertRecordOrBuilder speaker) {
        return messages(speaker).allMatch(Paging::isWaitingInGroup);
    }

    /** If an update waits in its group for every receiver, it will name a new victim too, and no further one is needed. */
    private static long nextMessageNanos(AlertRecordOrBuilder speaker, long nowNanos) {
        Map<Boolean, List<NotificationRecord>> byWaiting =
                messages(speaker).collect(Collectors.partitioningBy(Paging::isWaitingInGroup));
        List<NotificationRecord> waiting = byWaiting.getOrDefault(true, List.of());
        long queuedNanos = waiting.stream()
                .mapToLong(record -> record.getQueuedAt().getStateNanos())
                .min()
                .orElse(nowNanos);
        boolean forAll = byWaiting.getOrDefault(false, List.of()).stream()
                .allMatch(written -> written.getQueuedAt().getStateNanos() < queuedNanos
                        && waiting.stream().anyMatch(next -> next.getReceiver().equals(written.getReceiver())));
        return forAll ? queuedNanos : nowNanos;
    }

    /** Whether a victim came too late for this message. */
    public static boolean hasNewsAfter(AlertRecordOrBuilder speaker, NotificationRecord last) {
        return speaker.getLateFailuresList().stream()
                .anyMatch(
                        entry -> entry.getAddedStateNanos() > last.getQueuedAt().getStateNanos());
    }

    /** What a message has to announce: all that its receiver has not been sent at this severity. */
    public static List<String> news(AlertRecord speaker, NotificationRecord message) {
        return unsent(speaker, message)
                .map(entry -> entry.getText() + (entry.getEnded() ? " (this has ended)" : ""))
                .toList();
    }

    /** Whether all of a message's news began after the previous message, and goes on. */
    public static boolean isFresh(AlertRecord speaker, NotificationRecord message) {
        return unsent(speaker, message).noneMatch(entry -> entry.getEarlier() || entry.getEnded());
    }

    /** Whether a message has news for a receiver that has been paged at its severity. A reminder has none. */
    public static boolean isUpdate(AlertRecord speaker, NotificationRecord message) {
        long toldNanos = toldNanos(speaker, message);
        return toldNanos >= 0
                && message.getTransition().equals(Paging.FIRING)
                && Severities.isAtLeast(message.getSeverity(), speaker.getSeverity())
                && (speaker.getGrownAt().getStateNanos() > toldNanos
                        || unsent(speaker, message).findAny().isPresent());
    }

    /** When the receiver was last sent a message of this severity, or -1. */
    private static long toldNanos(AlertRecord speaker, NotificationRecord message) {
        return speaker.getNotificationsList().stream()
                .filter(each -> each.getReceiver().equals(message.getReceiver())
                        && each.getSequence() < message.getSequence()
                        && each.getState() == NotificationState.NOTIFICATION_SENT
                        && Severities.isAtLeast(each.getSeverity(), message.getSeverity()))
                .mapToLong(each -> each.getQueuedAt().getStateNanos())
                .max()
                .orElse(-1);
    }

    private static Stream<LateFailure> unsent(AlertRecord speaker, NotificationRecord message) {
        long toldNanos = toldNanos(speaker, message);
        return speaker.getLateFailuresList().stream()
                .filter(entry -> message.getTransition().equals(Paging.FIRING)
                        && entry.getAddedStateNanos() > toldNanos
                        && !entry.getText().isEmpty()
                        && (entry.getAddedStateNanos() > 0 || !namedBy(speaker).contains(entry.getVictim())));
    }
}
