package io.gossamer.alerting.paging;

import io.gossamer.proto.AlertPhase;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.AlertRecordOrBuilder;
import io.gossamer.proto.LateFailure;
import io.gossamer.proto.NotificationRecord;
import io.gossamer.proto.NotificationState;
import io.gossamer.proto.PagingDecision;
import io.gossamer.text.Severities;
import java.util.List;
import java.util.Optional;

/**
 * Decides, for one alert and one receiver, whether it is sent. A second page is a nuisance and a lost one ends the user's trust, so
 * another alert stands in only on what it has delivered, and every hold ends at one deadline. Pacing, retries and reminders belong to
 * delivery.
 */
public final class Paging {
    public static final String FIRING = "firing";

    /** The receiver that records every alert that is not muted. */
    public static final String LOG = "log";

    /** What the decision needs to know besides the alerts' records. */
    public interface Context {
        /** What is under way that may explain the alert. */
        Optional<Relation.Awaits> awaited(AlertRecord alert);

        /** Who must be named even by an alert that explains this one. */
        Optional<Victim> victim(AlertRecord alert);

        /** See {@link PagingLimits#isCurrent}. */
        boolean isCurrent(AlertRecord cause, AlertRecord alert);

        /** Whether a route leads from the alert to the receiver, and is not in a mute time. */
        boolean isRouted(AlertRecord alert, String receiver);

        /** The alert's firing notifications to the receiver, oldest first. */
        List<NotificationRecord> messages(AlertRecord alert, String receiver);

        /** When a hold of the alert for this receiver ends. */
        long deadlineNanos(AlertRecord alert, String receiver);
    }

    private final RelatedAlerts related;
    private final Context context;
    private final long nowNanos;

    public Paging(RelatedAlerts related, Context context, long nowNanos) {
        this.related = related;
        this.context = context;
        this.nowNanos = nowNanos;
    }

    /** Whether an alert fires, is not recovering and is not muted. */
    public static boolean isDue(AlertRecordOrBuilder alert) {
        return alert.getPhase() == AlertPhase.PHASE_FIRING && !isRecovering(alert) && !isMuted(alert);
    }

    /** Whether its trouble is measured to be over, though it may still fire. */
    public static boolean isRecovering(AlertRecordOrBuilder alert) {
        return alert.hasClearSince() || alert.getEpisode().hasHealthyNanos();
    }

    public static boolean isMuted(AlertRecordOrBuilder alert) {
        return !alert.getSilencedBy().isEmpty() || !alert.getInhibitedBy().isEmpty();
    }

    /** Whether a message has not been written yet, so that it will have the alert's latest text and severity. */
    public static boolean isWaitingInGroup(NotificationRecord record) {
        return record.getState() == NotificationState.NOTIFICATION_QUEUED
                && record.getAttempts() == 0
                && !record.getRoute().isEmpty();
    }

    /** The outcome for a firing alert and a receiver that one of its routes or escalations leads to. */
    public Outcome decide(AlertRecord alert, String receiver) {
        if (isMuted(alert) || !context.isRouted(alert, receiver)) {
            return new Outcome.Muted();
        }
        if (receiver.equals(LOG) || !asSevere(alert, alert, receiver).isEmpty()) {
            return new Outcome.Send();
        }
        List<AlertRecord> incident = related.incidentOf(alert);
        for (AlertRecord other : incident) {
            if (mayStandFor(other, alert, receiver) && hasDelivered(other, alert, receiver)) {
                return new Outcome.Covered(other);
            }
        }
        long deadline = context.deadlineNanos(alert, receiver);
        if (nowNanos >= deadline) {
            return new Outcome.Send();
        }
        // An alert that has gone out has waited already, and its escalation must not wait for the same again.
        boolean paged = alert.getNotificationsList().stream()
                .anyMatch(message -> !message.getReceiver().equals(LOG)
                        && Severities.isAtLeast(message.getSeverity(), alert.getSeverity()));
        Optional<Relation.Awaits> awaited = context.awaited(alert).filter(awaits -> awaits.afterPage() == paged);
        if (awaited.isPresent()) {
            return new Outcome.Held(deadline, awaited.get().what(), Optional.empty());
        }
        boolean ahead = true;
        Optional<Outcome> forUnsent = Optional.empty();
        for (AlertRecord other : incident) {
            ahead &= !other.getId().equals(alert.getId());
            if (mayStandFor(other, alert, receiver) && isOver(other, alert, receiver)) {
                return new Outcome.Held(deadline, "its end, because " + other.getId() + " has ended", Optional.empty());
            }
            if (mayStandFor(other, alert, receiver) && isAboutToDeliver(other, alert, receiver, ahead)) {
                Outcome held = new Outcome.Held(
                        deadline,
                        "the delivery of " + other.getId(),
                        toBeNamed(other, alert).map(victim -> new Outcome.Speaker(other.getId(), victim)));
                if (related.explains(other, alert)
                        || !asSevere(other, alert, receiver).isEmpty()) {
                    return held;
                }
                // It may be waiting itself, and a chain of waits would take one update for each link.
                forUnsent = forUnsent.or(() -> Optional.of(held));
            }
        }
        return forUnsent.orElseGet(Outcome.Send::new);
    }

    /** Only an alert that has been given its cause says as much as an incident does. */
    private boolean mayStandFor(AlertRecord other, AlertRecord alert, String receiver) {
        return !other.getId().equals(alert.getId())
                && (related.explains(other, alert) || !alert.getRule().equals(PagingLimits.INCIDENT_RULE))
                && context.isCurrent(other, alert)
                && !isNews(alert, other, receiver);
    }

    /** Whether the receiver has got {@code other} at the alert's severity or above, in a message that names the alert's victim. */
    private boolean hasDelivered(AlertRecord other, AlertRecord alert, String receiver) {
        long namedNanos = toBeNamed(other, alert)
                .map(victim -> Announcements.find(other, alert.getId(), victim)
                        .map(LateFailure::getAddedStateNanos)
                        .orElse(Long.MAX_VALUE))
                .orElse(0L);
        return asSevere(other, alert, receiver).stream()
                .anyMatch(message -> message.getState() == NotificationState.NOTIFICATION_SENT
                        && message.getQueuedAt().getStateNanos() >= namedNanos);
    }

    /**
     * Whether an alert that was sent has ended before it could name this one's victim, which should then recover too. Either their cause has
     * ended as well, or this one was already waiting for it.
     */
    private boolean isOver(AlertRecord other, AlertRecord alert, String receiver) {
        return hasEnded(other)
                && (related.incidentOf(alert).stream()
                                .anyMatch(cause -> hasEnded(cause)
                                        && related.explains(cause, alert)
                                        && !cause.getId().equals(alert.getId())
                                        && context.isCurrent(cause, alert))
                        || alert.getDecisionsList().stream()
                                .anyMatch(decision -> decision.getReceiver().equals(receiver)
                                        && decision.getOutcome() == PagingDecision.Outcome.HELD
                                        && decision.getReason().contains(other.getId())))
                && asSevere(other, alert, receiver).stream()
                        .anyMatch(message -> message.getState() != NotificationState.NOTIFICATION_FAILED);
    }

    private static boolean hasEnded(AlertRecord alert) {
        return isRecovering(alert) || alert.hasResolvedAt();
    }

    /** @param ahead whether {@code other} comes first in their incident, so that two alerts never wait for each other */
    private boolean isAboutToDeliver(AlertRecord other, AlertRecord alert, String receiver, boolean ahead) {
        List<NotificationRecord> messages = asSevere(other, alert, receiver);
        boolean onItsWay = messages.isEmpty()
                ? ahead
                        && (other.hasFiringAt() || related.explains(other, alert))
                        && other.getDecisionsList().stream()
                                .noneMatch(decision -> decision.getReceiver().equals(receiver)
                                        && decision.getOutcome() == PagingDecision.Outcome.COVERED)
                : messages.get(messages.size() - 1).getState() != NotificationState.NOTIFICATION_FAILED;
        return onItsWay
                && !hasEnded(other)
                && !isMuted(other)
                && Severities.isAtLeast(other.getSeverity(), alert.getSeverity())
                && context.isRouted(other, receiver)
                && (!other.hasFiringAt()
                        || Announcements.canAdd(other)
                        || toBeNamed(other, alert).stream()
                                .allMatch(victim -> Announcements.find(other, alert.getId(), victim)
                                        .isPresent()));
    }

    /**
     * An update wakes nobody, so trouble that begins well after a page needs one of its own. The exception is a mere effect of an
     * alert that nobody has acknowledged yet.
     */
    private boolean isNews(AlertRecord alert, AlertRecord other, String receiver) {
        Victim victim = context.victim(alert).orElseGet(() -> Victim.of(alert));
        List<NotificationRecord> messages = asSevere(other, alert, receiver);
        boolean late = !messages.isEmpty()
                && victim.onsetNanos() - messages.get(0).getQueuedAt().getStateNanos()
                        >= PagingLimits.SAME_OUTAGE_NANOS;
        boolean acknowledgedBefore =
                other.hasAcknowledged() && other.getAcknowledged().getAt().getStateNanos() < victim.onsetNanos();
        // An outage that has left its incident needs a page, also if the alert of its new one is muted, or was sent for
        // an earlier fault.
        boolean moved = !messages.isEmpty()
                && !alert.getEpisode().getLeft().isEmpty()
                && alert.getEpisode().getIncident().getOpenedNanos()
                                - messages.get(0).getQueuedAt().getStateNanos()
                        > (related.explains(other, alert) ? PagingLimits.SITES_TOGETHER_NANOS : 0);
        return (moved && victim.usersAffected())
                || (late && (victim.usersAffected() || acknowledgedBefore || !related.explains(other, alert)));
    }

    /** An alert that does not explain the other has to repeat what that says. */
    private Optional<Victim> toBeNamed(AlertRecord other, AlertRecord alert) {
        return context.victim(alert)
                .or(() -> related.explains(other, alert) ? Optional.empty() : Optional.of(Victim.of(alert)));
    }

    /** The messages of {@code sender} to the receiver that are at least as severe as the alert. */
    private List<NotificationRecord> asSevere(AlertRecord sender, AlertRecord alert, String receiver) {
        return context.messages(sender, receiver).stream()
                .filter(message -> Severities.isAtLeast(message.getSeverity(), alert.getSeverity()))
                .toList();
    }
}
