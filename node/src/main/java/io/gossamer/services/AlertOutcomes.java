package io.gossamer.services;

import com.google.protobuf.util.Timestamps;
import io.gossamer.alerting.paging.Paging;
import io.gossamer.control.ControlView;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.ExplainPagingReply;
import io.gossamer.proto.NotificationRecord;
import io.gossamer.proto.PagingDecision;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says what became of a service's alerts: who was sent them, or what kept them back. */
final class AlertOutcomes {
    private static final int ALERTS_MAX = 10;

    private AlertOutcomes() {}

    /** Its latest alerts, and those that they were grouped under. */
    static List<ExplainPagingReply.Outcome> of(String service, ControlView view) {
        List<AlertRecord> all = Stream.concat(view.open().values().stream(), view.resolved().stream())
                .sorted(Comparator.comparingLong(alert -> -alert.getPendingAt().getStateNanos()))
                .toList();
        Set<String> ids = all.stream()
                .filter(alert -> service.equals(alert.getLabelsMap().get("service")))
                .limit(ALERTS_MAX)
                .flatMap(alert -> Stream.of(alert.getId(), alert.getCauseId()))
                .collect(Collectors.toSet());
        return all.stream()
                .filter(alert -> ids.contains(alert.getId()))
                .map(alert -> ExplainPagingReply.Outcome.newBuilder()
                        .setAlertId(alert.getId())
                        .setRule(alert.getRule())
                        .setSummary(alert.getSummary())
                        .setPendingAt(Timestamps.fromMillis(alert.getPendingAt().getWallUnixMillis()))
                        .setResolved(alert.hasResolvedAt())
                        .addAllReasons(reasons(alert))
                        .build())
                .toList();
    }

    static List<String> reasons(AlertRecord alert) {
        List<String> reasons = new ArrayList<>();
        if (!alert.hasFiringAt()) {
            reasons.add("It is pending, because it has not lasted long enough.");
        }
        if (!alert.getSilencedBy().isEmpty()) {
            reasons.add("It " + (alert.hasResolvedAt() ? "was" : "is") + " silenced by " + alert.getSilencedBy() + ".");
        }
        if (!alert.getInhibitedBy().isEmpty()) {
            reasons.add("It is inhibited by " + alert.getInhibitedBy() + ".");
        }
        alert.getDecisionsList().forEach(decision -> reasons.add(decision(decision, alert.hasResolvedAt())));
        alert.getNotificationsList().stream()
                .filter(message -> message.getTransition().equals("firing")
                        && !message.getReceiver().equals("log"))
                .map(AlertOutcomes::delivery)
                .distinct()
                .forEach(reasons::add);
        if (reasons.isEmpty()) {
            reasons.add(
                    !alert.getCauseId().isEmpty()
                            ? "It is grouped under " + alert.getCauseId() + ", and was not sent itself."
                            : alert.hasResolvedAt() || Paging.isRecovering(alert)
                                    ? "It was not sent: it was muted while it lasted, it ended too soon, or no route leads to a receiver."
                                    : "It was only logged, because no route leads to a receiver.");
        }
        return reasons;
    }

    private static String decision(PagingDecision decision, boolean ended) {
        String receiver = decision.getReceiver();
        return switch (decision.getOutcome()) {
            case COVERED -> "It is covered by " + decision.getReason() + ", which was delivered to " + receiver + ".";
            case HELD ->
                ended
                        ? "It ended while its message to " + receiver + " waited for " + decision.getReason() + "."
                        : "Its message to " + receiver + " waits for " + decision.getReason() + ", at most until "
                                + Instant.ofEpochSecond(decision.getUntil().getWallUnixMillis() / 1_000) + ".";
            default -> "Its route to " + receiver + (ended ? " was" : " is") + " in a mute time.";
        };
    }

    private static String delivery(NotificationRecord message) {
        String receiver = message.getReceiver();
        String error = message.getError().isEmpty() ? "." : ": " + message.getError() + ".";
        return switch (message.getState()) {
            case NOTIFICATION_SENT -> "It was sent to " + receiver + ".";
            case NOTIFICATION_FAILED -> "It could not be sent to " + receiver + error;
            case NOTIFICATION_SUPPRESSED -> "It ended before it was sent to " + receiver + ".";
            default -> "It waits to be sent to " + receiver + error;
        };
    }
}
