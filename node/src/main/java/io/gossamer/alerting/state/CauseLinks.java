package io.gossamer.alerting.state;

import io.gossamer.alerting.rule.CausePlan;
import io.gossamer.alerting.rule.QueryAlerts;
import io.gossamer.control.ControlLimits;
import io.gossamer.control.ControlView;
import io.gossamer.control.Quotations;
import io.gossamer.proto.AlertPhase;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.proto.LateFailure;
import io.gossamer.proto.NotificationRecord;
import io.gossamer.proto.NotificationState;
import io.gossamer.proto.StateMoment;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Links alerts to their causes, and withholds an alert's first notification from a receiver that has been sent its cause. A withheld
 * notification is decided again at every evaluation, so it goes out as soon as the reason for withholding it ends.
 */
@NullMarked
final class CauseLinks {
    /** Trouble that starts this long after its cause was sent is news. */
    static final long SAME_INCIDENT_NANOS = Duration.ofMinutes(3).toNanos();

    /** Service alerts look back over a window, so they outlast a link or host that has recovered. */
    static final long OUTLAST_NANOS = Duration.ofMinutes(2).toNanos();

    /** A flapping alert stays open while it is clear. Trouble that returns after this long is not that of its former cause. */
    private static final long RECOVERED_NANOS = Duration.ofMinutes(1).toNanos();

    /** Most rules look back over five minutes. */
    static final long RULE_OUTLAST_NANOS = Duration.ofMinutes(6).toNanos();

    /** The critical burn rates of an objective fall within half an hour of a repair. */
    static final long OBJECTIVE_OUTLAST_NANOS = Duration.ofMinutes(35).toNanos();

    /** How long a cause's notification may wait in its group, or be retried, and still stand for other alerts. */
    static final long QUEUED_NANOS_MAX = Duration.ofMinutes(2).toNanos();

    /** Leaves room in the alert's record, which would be refused whole if it grew too large. */
    private static final int DIAGNOSIS_BYTES_MAX = ControlLimits.SHIPPED.recordBytesMax() / 3;

    /** The receiver that records every alert. */
    private static final String LOG = "log";

    private final CausePlan plan;

    CauseLinks(CausePlan plan) {
        this.plan = plan;
    }

    /** Gives the alert the severity of its incident, if it has one of its own. A rise is sent again. */
    void setSeverity(AlertRecord.Builder alert, String ofRule, StateMoment now) {
        String before = alert.getSeverity();
        String own = plan.severities().get(CausePlan.trouble(alert.getRule(), alert.getKey()));
        alert.setSeverity(own == null ? ofRule : own);
        if (own != null && rank(own) > rank(before) && wasSent(alert)) {
            // The message must state the loss that caused the rise.
            alert.setGrownAt(now).clearDescribedAt();
        }
    }

    /** A notification that is still waiting in its group will carry the latest text anyway. */
    private static boolean wasSent(AlertRecord.Builder alert) {
        return alert.getNotificationsList().stream()
                .anyMatch(record -> !record.getReceiver().equals(LOG)
                        && record.getState() != NotificationState.NOTIFICATION_QUEUED);
    }

    /** Records the alert's cause, or its diagnosis if it is one. A link stays while the analysis is silent. */
    void link(ControlView view, AlertRecord.Builder alert, StateMoment now) {
        boolean settled = alert.hasClearSince() || alert.getPhase() == AlertPhase.PHASE_RESOLVED;
        AlertRecord before = view.open().getOrDefault(alert.getId(), AlertRecord.getDefaultInstance());
        String inhibitedBefore = before.getInhibitedBy();
        boolean anew = before.hasClearSince()
                && before.getFlapping()
                && now.getStateNanos() - before.getClearSince().getStateNanos() >= RECOVERED_NANOS;
        // A link that only mirrors an inhibition ends with it, so that it withholds nothing.
        String kept = !settled && alert.getCauseId().equals(inhibitedBefore) ? "" : alert.getCauseId();
        String causeId = plan.causes()
                .getOrDefault(
                        alert.getId(),
                        plan.causes().getOrDefault(CausePlan.trouble(alert.getRule(), alert.getKey()), kept));
        alert.setCauseId(find(view, causeId)
                .filter(cause -> settled || !(isOver(cause, alert, now) || (anew && cause.hasResolvedAt())))
                .or(() -> find(view, alert.getInhibitedBy()))
                .map(AlertRecord::getId)
                .orElse(""));
        LateFailureUpdates.add(alert, lateFailures(alert.getId()), now);
        CauseSuspect diagnosis = plan.diagnoses()
                .getOrDefault(alert.getId(), plan.diagnoses().get(CausePlan.trouble(alert.getRule(), alert.getKey())));
        if (diagnosis != null && diagnosis.getSerializedSize() > DIAGNOSIS_BYTES_MAX) {
            diagnosis = diagnosis.toBuilder().clearReasoning().build();
        }
        if (diagnosis != null && diagnosis.getSerializedSize() <= DIAGNOSIS_BYTES_MAX) {
            record(alert, diagnosis, now);
        }
    }

    private List<LateFailure> lateFailures(String leadId) {
        return plan.lateFailures().getOrDefault(leadId, List.of());
    }

    private static void record(AlertRecord.Builder alert, CauseSuspect diagnosis, StateMoment now) {
        CauseSuspect before = alert.getCause();
        boolean changed = !before.getSubject().equals(diagnosis.getSubject())
                || !before.getIdentity().equals(diagnosis.getIdentity())
                || !before.getMechanism().equals(diagnosis.getMechanism())
                || (diagnosis.getSymptom().equals("errors")
                        && !before.getSymptom().equals("errors"));
        if (changed
                && alert.hasCause()
                && alert.getRule().equals(CausePlan.RULE)
                && !Quotations.isSame(alert.getSummary(), ControlLimits.shortened(diagnosis.getSummary()))) {
            // The text follows at the next evaluation, and the update must not go out before it.
            alert.clearDescribedAt();
            return;
        }
        // When one victim recovers before the others, an unclear incident is renamed, but has nothing new to say.
        boolean stillUnclear = before.getKind().equals("unknown")
                && diagnosis.getKind().equals("unknown")
                && before.getSymptom().equals(diagnosis.getSymptom());
        if (changed
                && !stillUnclear
                && (alert.getRule().equals(CausePlan.RULE)
                        ? alert.hasCause()
                        : !diagnosis.getHeadline().isEmpty())
                && wasSent(alert)) {
            // The outbox sends an alert again when it has grown.
            alert.setGrownAt(now);
        }
        if (changed || alert.getDescribedAt().equals(now)) {
            alert.setCause(diagnosis);
        }
    }

    private static boolean isOver(AlertRecord cause, AlertRecord.Builder alert, StateMoment now) {
        long outlast = cause.getRule().equals(CausePlan.RULE) ? 0 : OUTLAST_NANOS;
        if (QueryAlerts.owns(alert.getKey())) {
            outlast = alert.getRule().equals(CausePlan.OBJECTIVE_RULE) ? OBJECTIVE_OUTLAST_NANOS : RULE_OUTLAST_NANOS;
        }
        return cause.hasResolvedAt()
                && now.getStateNanos() - cause.getResolvedAt().getStateNanos() >= outlast;
    }

    /** Takes back those of the alert's notifications from index {@code added} on that its cause makes unnecessary, or may soon. */
    void withhold(ControlView view, AlertRecord.Builder alert, int added, StateMoment now) {
        if (added == alert.getNotificationsCount() || !plan.active()) {
            return;
        }
        Optional<AlertRecord> cause = find(view, alert.getCauseId());
        // An incident is itself withheld from the receivers of an alert that paged before it.
        Optional<AlertRecord> earlier = cause.filter(
                        incident -> incident.getRule().equals(CausePlan.RULE)
                                && !incident.getCauseId().equals(incident.getInhibitedBy()))
                .flatMap(incident -> find(view, incident.getCauseId()));
        // A service alert that has just outlasted its cause is about to get an incident of its own.
        boolean orphaned = cause.isEmpty()
                && alert.getRule().startsWith("service_")
                && plan.causes().containsKey(alert.getId())
                && !view.open()
                        .getOrDefault(alert.getId(), AlertRecord.getDefaultInstance())
                        .getCauseId()
                        .isEmpty();
        boolean waits = orphaned || plan.held().contains(CausePlan.trouble(alert.getRule(), alert.getKey()));
        Set<String> coveredRoutes = new HashSet<>();
        for (int i = added; i < alert.getNotificationsCount(); i++) {
            NotificationRecord record = alert.getNotifications(i);
            if (record.getSequence() > 1 || record.getReceiver().equals(LOG)) {
                continue;
            }
            Optional<AlertRecord> cover = Stream.concat(cause.stream(), earlier.stream())
                    .filter(each -> covers(each, alert, record.getReceiver(), now))
                    .filter(each -> LateFailureUpdates.canAnnounce(each)
                            || !LateFailureUpdates.contains(lateFailures(each.getId()), alert.getId()))
                    .findFirst();
            boolean covered = cover.isPresent();
            if (covered && !record.getRoute().isEmpty() && escalatesInstead(cover.get(), record.getRoute())) {
                // The later records of this route are its escalations.
                coveredRoutes.add(record.getRoute());
            }
            if (waits || covered || coveredRoutes.contains(record.getRoute())) {
                alert.removeNotifications(i--);
            }
        }
    }

    /** Whether the cause makes a route's escalations unnecessary: someone has it in hand, it is over, or it escalates the same way. */
    private static boolean escalatesInstead(AlertRecord cause, String route) {
        return cause.hasAcknowledged()
                || cause.hasResolvedAt()
                || (cause.getSilencedBy().isEmpty()
                        && cause.getInhibitedBy().isEmpty()
                        && cause.getNotificationsList().stream()
                                .anyMatch(record -> record.getRoute().equals(route)));
    }

    static boolean covers(AlertRecord cause, AlertRecord.Builder alert, String receiver, StateMoment now) {
        if (rank(cause.getSeverity()) < rank(alert.getSeverity())) {
            return false;
        }
        for (NotificationRecord record : cause.getNotificationsList()) {
            long queuedNanos = record.getQueuedAt().getStateNanos();
            boolean arrives = record.getState() == NotificationState.NOTIFICATION_SENT
                    || (record.getState() == NotificationState.NOTIFICATION_QUEUED
                            && cause.getSilencedBy().isEmpty()
                            && cause.getInhibitedBy().isEmpty()
                            && now.getStateNanos() - queuedNanos < QUEUED_NANOS_MAX);
            if (arrives
                    && record.getReceiver().equals(receiver)
                    && record.getTransition().equals(Outbox.FIRING)
                    && (isUnanswered(cause, alert)
                            || alert.getPendingAt().getStateNanos() - queuedNanos < SAME_INCIDENT_NANOS)) {
                return true;
            }
        }
        return false;
    }

    /** Whoever has yet to take an incident in hand gains nothing from another page about it, nor from a rule that lags behind its end. */
    private static boolean isUnanswered(AlertRecord cause, AlertRecord.Builder alert) {
        if (!cause.getRule().equals(CausePlan.RULE)) {
            // A quiet service takes many minutes to show that it suffers from a lost host or program.
            return !cause.hasAcknowledged()
                    && (alert.getRule().equals("error_flood")
                            || (cause.hasCause() && alert.getRule().startsWith("service_")));
        }
        return cause.hasResolvedAt() ? QueryAlerts.owns(alert.getKey()) : !cause.hasAcknowledged();
    }

    private static int rank(String severity) {
        return List.of("info", "warning", "critical").indexOf(severity);
    }

    private static Optional<AlertRecord> find(ControlView view, String id) {
        return id.isEmpty()
                ? Optional.empty()
                : Optional.ofNullable(view.open().get(id)).or(() -> view.resolved().stream()
                        .filter(alert -> alert.getId().equals(id))
                        .findFirst());
    }
}
