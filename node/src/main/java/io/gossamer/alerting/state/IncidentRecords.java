package io.gossamer.alerting.state;

import io.gossamer.alerting.paging.Paging;
import io.gossamer.alerting.paging.PagingLimits;
import io.gossamer.alerting.paging.Relation;
import io.gossamer.alerting.rule.CausePlan;
import io.gossamer.alerting.rule.QueryAlerts;
import io.gossamer.control.ControlLimits;
import io.gossamer.control.ControlView;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.AlertRecordOrBuilder;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.proto.Episode;
import io.gossamer.proto.NotificationState;
import io.gossamer.proto.StateMoment;
import io.gossamer.text.Severities;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Writes what the incidents say into the alerts' records: severity, cause and diagnosis. */
@NullMarked
record IncidentRecords(CausePlan plan, ControlView view, StateMoment now) {
    /** A flapping alert stays open while it is clear. Trouble that returns after this long is not that of its former cause. */
    private static final long RECOVERED_NANOS = Duration.ofMinutes(1).toNanos();

    /** A first message waits in its group for about this long at most, by default. */
    private static final long UNWRITTEN_NANOS = Duration.ofSeconds(10).toNanos();

    /** Leaves room in the alert's record, which would be refused whole if it grew too large. */
    private static final int DIAGNOSIS_BYTES_MAX = ControlLimits.SHIPPED.recordBytesMax() / 3;

    /** Gives the alert its incident's severity if it leads one. That never falls, and a rise ends an acknowledgement. */
    void setSeverity(AlertRecord.Builder alert, String own) {
        String before = alert.getSeverity();
        // Records from before 0.7 have no severity of their own.
        alert.getNotificationsBuilderList().stream()
                .filter(record -> record.getSeverity().isEmpty())
                .forEach(record -> record.setSeverity(before));
        boolean leads = alert.hasCause() || alert.getLateFailuresCount() > 0;
        alert.setSeverity(
                plan.severities().getOrDefault(CausePlan.trouble(alert), leads ? Severities.max(own, before) : own));
        if (alert.hasFiringAt() && !Severities.isAtLeast(before, alert.getSeverity())) {
            // The message must state the loss that caused the rise.
            alert.clearAcknowledged().clearDescribedAt();
            alert.getNotificationsBuilderList().stream()
                    .filter(record -> Paging.isWaitingInGroup(record.build()))
                    .forEach(record -> record.setSeverity(alert.getSeverity()));
        }
    }

    /** An episode that nothing tracks any more must not keep its alert from being sent. */
    AlertRecord.Builder withEpisode(AlertRecord alert) {
        Episode episode = plan.episodes().get(CausePlan.trouble(alert));
        AlertRecord.Builder after = alert.toBuilder();
        if (episode != null
                && (episode.getNoticedUnixMillis() != alert.getEpisode().getNoticedUnixMillis()
                        || !episode.getLeft().equals(alert.getEpisode().getLeft()))) {
            after.clearDecisions(); // with the deadline of their holds
        }
        return episode != null ? after.setEpisode(episode) : plan.equals(CausePlan.NONE) ? after.clearEpisode() : after;
    }

    /** Whether an incident's text must follow its diagnosis at once, because a message is about to be written. */
    boolean needsNewText(AlertRecord alert) {
        return alert.getRule().equals(CausePlan.RULE)
                && (isRediagnosed(withEpisode(alert), alert) || isUnwritten(alert));
    }

    private static boolean isRediagnosed(AlertRecordOrBuilder after, AlertRecord before) {
        return after.getEpisode().getIncident().getDiagnosedNanos()
                != before.getEpisode().getIncident().getDiagnosedNanos();
    }

    private boolean isUnwritten(AlertRecordOrBuilder alert) {
        return !wasSent(alert) && now.getStateNanos() - alert.getFiringAt().getStateNanos() < UNWRITTEN_NANOS;
    }

    /**
     * Records the alert's first cause, and returns the ids of all. The recorded one stays while the incidents name no other, as after a
     * change of leader.
     */
    List<String> link(AlertRecord.Builder alert, AlertRecord before, List<Relation> relations) {
        List<String> stated = relations.stream()
                .flatMap(each ->
                        each instanceof Relation.ExplainedBy cause ? Stream.of(cause.alertId()) : Stream.empty())
                .toList();
        boolean settled = alert.hasClearSince()
                || alert.hasResolvedAt()
                || alert.getEpisode().hasHealthyNanos();
        boolean planned = plan.relations().getOrDefault(CausePlan.trouble(alert), List.of()).stream()
                .anyMatch(Relation.ExplainedBy.class::isInstance);
        boolean moved = before.getEpisode().hasIncident()
                && alert.hasEpisode()
                && !alert.getEpisode()
                        .getIncident()
                        .getKey()
                        .equals(before.getEpisode().getIncident().getKey());
        // A link that only mirrors an inhibition ends with it.
        boolean keeps = !planned && !moved && (settled || !before.getCauseId().equals(before.getInhibitedBy()));
        boolean anew = before.hasClearSince()
                && before.getFlapping()
                && now.getStateNanos() - before.getClearSince().getStateNanos() >= RECOVERED_NANOS;
        List<String> causes = Stream.concat(keeps ? Stream.of(before.getCauseId()) : Stream.empty(), stated.stream())
                .distinct()
                .flatMap(id -> find(id).stream())
                .filter(cause -> settled || (isCurrent(cause, before) && !(anew && cause.hasResolvedAt())))
                .map(AlertRecord::getId)
                .toList();
        alert.setCauseId(causes.stream()
                .findFirst()
                .or(() -> find(alert.getInhibitedBy()).map(AlertRecord::getId))
                .orElse(""));
        return causes;
    }

    boolean isCurrent(AlertRecord cause, AlertRecord alert) {
        return PagingLimits.isCurrent(cause, alert, QueryAlerts.owns(alert.getKey()), now.getStateNanos());
    }

    private Optional<AlertRecord> find(String id) {
        return id.isEmpty() ? Optional.empty() : view.alert(id);
    }

    /** Records the diagnosis of an alert that leads an incident. A better one is sent as an update. */
    void diagnose(AlertRecord.Builder alert, AlertRecord before) {
        CauseSuspect diagnosis = plan.diagnoses().get(CausePlan.trouble(alert));
        if (diagnosis != null && diagnosis.getSerializedSize() > DIAGNOSIS_BYTES_MAX) {
            diagnosis = diagnosis.toBuilder().clearReasoning().build();
        }
        if (diagnosis != null && diagnosis.getSerializedSize() > DIAGNOSIS_BYTES_MAX) {
            diagnosis = diagnosis.toBuilder()
                    .setPage(diagnosis.getPage().toBuilder().clearLines().clearComponents())
                    .build();
        }
        if (diagnosis != null && diagnosis.getSerializedSize() <= DIAGNOSIS_BYTES_MAX) {
            record(alert, diagnosis, !before.hasCause() || isRediagnosed(alert, before));
        }
    }

    private void record(AlertRecord.Builder alert, CauseSuspect diagnosis, boolean changed) {
        // Only an incident's text gives the cause. The alert about a culprit has said it from the start.
        boolean advised =
                diagnosis.getPage().hasOpinion() && !alert.getCause().getPage().hasOpinion();
        boolean news = (changed && !diagnosis.getHeadline().isEmpty())
                || (advised && diagnosis.getPage().getOpinion().getDisagrees());
        if (news && wasSent(alert)) {
            // The outbox sends an alert again when it has grown.
            alert.setGrownAt(now);
        }
        if (changed || advised || alert.getDescribedAt().equals(now)) {
            alert.setCause(diagnosis);
        } else if (hasStaleLoss(alert, diagnosis)) {
            alert.setCause(diagnosis).setDescribedAt(now);
        }
    }

    /** The text of a program's or a host's alert may never change, but its messages also state what users lose. */
    private boolean hasStaleLoss(AlertRecord.Builder alert, CauseSuspect diagnosis) {
        return !alert.getRule().equals(CausePlan.RULE)
                && !alert.hasClearSince()
                && !diagnosis.getLoss().isEmpty()
                && !diagnosis.getLoss().equals(alert.getCause().getLoss())
                && (isUnwritten(alert) || AlertBook.isDescriptionOld(alert, now));
    }

    /** A notification that is still waiting in its group will carry the latest text anyway. */
    private static boolean wasSent(AlertRecordOrBuilder alert) {
        return alert.getNotificationsList().stream()
                .anyMatch(record -> !record.getReceiver().equals(Paging.LOG)
                        && record.getState() != NotificationState.NOTIFICATION_QUEUED);
    }
}
