package io.gossamer.alerting.dispatch;

import io.gossamer.alerting.paging.Announcements;
import io.gossamer.alerting.rule.CausePlan;
import io.gossamer.control.AlertTexts;
import io.gossamer.control.Quotations;
import io.gossamer.detect.Lapses;
import io.gossamer.notify.PersonalData;
import io.gossamer.proto.AlertNotification;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.proto.EvidenceRecord;
import io.gossamer.proto.NotificationRecord;
import io.gossamer.proto.StateMoment;
import io.gossamer.text.Escape;
import java.time.Instant;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullUnmarked;

/** An alert as a receiver is told of it. */
@NullUnmarked
final class Notifications {
    static final int VERSION = 1;

    private static final int SERVICES_NAMED_MAX = 4;

    private Notifications() {}

    static AlertNotification of(AlertRecord alert, NotificationRecord record, String cluster, String sender) {
        boolean resolved = record.getTransition().equals("resolved");
        StateMoment start = alert.hasFiringAt() ? alert.getFiringAt() : alert.getPendingAt();
        AlertNotification.Builder notification = AlertNotification.newBuilder()
                .setVersion(VERSION)
                .setIdempotencyKey(key(alert, record))
                .setStatus(record.getTransition())
                .setCluster(cluster)
                .setAlertId(alert.getId())
                .setRule(alert.getRule())
                .setSeverity(alert.getSeverity())
                .setSubject(alert.getSubject())
                .setSummary(summary(alert))
                .putAllLabels(alert.getLabelsMap())
                .putAllAnnotations(alert.getDetails().getAnnotationsMap())
                .setStartsAt(instant(start))
                .setPendingSeconds((start.getStateNanos() - alert.getPendingAt().getStateNanos()) / 1e9)
                .setScope(alert.getLocal() ? "local" : "mesh")
                .setSender(sender)
                .setSequence(record.getSequence());
        if (resolved) {
            notification
                    .setEndsAt(instant(alert.getResolvedAt()))
                    .setResolveReason(alert.getResolveReason())
                    .setLapsed(alert.getLapsed());
            if (alert.hasClearSince()
                    && !alert.getLapsed()
                    && alert.getClearSince().getStateNanos()
                            < alert.getResolvedAt().getStateNanos()) {
                notification.setRecoveredAt(instant(alert.getClearSince()));
            }
        }
        if (Announcements.isUpdate(alert, record)) {
            notification.setUpdate(true);
        }
        List<String> late = Announcements.news(alert, record);
        if (!late.isEmpty()) {
            String victims = String.join("; ", late);
            String loss = alert.getCause().getLoss();
            String rest = late.contains(loss) ? summary(alert).replace("; " + loss, "") : summary(alert);
            notification
                    .addAllLateFailures(late)
                    .setCondition(summary(alert))
                    .setSummary(
                            record.getSequence() == 1
                                    ? rest.replaceFirst("\\.$", "") + "; " + victims
                                    : (Announcements.isFresh(alert, record) ? "Now " : "Also, ") + victims + ". "
                                            + rest);
        }
        if (!resolved
                && alert.hasUnjudgedSince()
                && record.getQueuedAt().getStateNanos()
                                - alert.getUnjudgedSince().getStateNanos()
                        >= Lapses.UNCONFIRMED_NANOS) {
            notification.setSummary(notification.getSummary().replaceFirst("\\.$", "") + "; last seen at "
                    + Instant.ofEpochSecond(alert.getUnjudgedSince().getWallUnixMillis() / 1_000)
                    + ", and no recovery has been measured since");
        }
        if (!alert.hasAcknowledged()) {
            notification.addAllEscalatedFrom(record.getEscalatedFromList());
        }
        if (alert.hasCause()) {
            notification
                    .setCause(alert.getCause())
                    .setCondition(
                            alert.getDetails().getNamesAffected()
                                    ? alert.getDetails().getCondition()
                                    : withLastMinutes(alert));
        }
        for (EvidenceRecord evidence : alert.getEvidenceList()) {
            notification.addEvidence((evidence.getClears() ? "against: " : "") + evidence.getStatement());
        }

        return AlertTexts.rewrite(notification.build(), masker(alert));
    }

    /** The author of a rule has chosen its annotations, which may name whom to contact. A sentence keeps the one that it begins with. */
    private static UnaryOperator<String> masker(AlertRecord alert) {
        List<String> authored = alert.getDetails().getAnnotationsMap().entrySet().stream()
                .flatMap(each -> Stream.concat(
                        each.getValue().lines(),
                        Stream.of(each.getKey() + ": " + each.getValue().replace('\n', ' '))))
                .map(line -> Escape.line(line.strip()).replaceFirst("\\.$", ""))
                .toList();
        UnaryOperator<String> quotations = Quotations.rewriter(alert, PersonalData::maskQuotation);
        return text -> {
            int kept = authored.stream()
                    .filter(text::startsWith)
                    .mapToInt(String::length)
                    .max()
                    .orElse(0);
            return text.substring(0, kept) + PersonalData.mask(quotations.apply(text.substring(kept)));
        };
    }

    /** An alert about a host, a program or a link that leads an incident also says which services suffer, and what users lose. */
    private static String summary(AlertRecord alert) {
        CauseSuspect cause = alert.getCause();
        String summary = withLastMinutes(alert);
        if (alert.getRule().equals(CausePlan.RULE)
                || cause.getAffectedServicesCount() + cause.getLoss().length() == 0) {
            return summary;
        }
        if (!cause.getHeadline().isEmpty()) {
            return summary.replaceFirst("\\.$", "") + "; cause: " + cause.getDescription();
        }
        // A host's alert does not say what has become of the program.
        if (alert.getRule().startsWith("host_")
                && cause.getMechanism().equals("stopped")
                && !alert.containsLabels("program")) {
            summary = summary.replaceFirst("\\.$", "") + "; " + cause.getDescription();
        }
        String named = cause.getAffectedServicesList().stream()
                .limit(SERVICES_NAMED_MAX)
                .map(service -> Escape.truncate(service, 64))
                .collect(Collectors.joining(", "));
        boolean namedInLoss = cause.getAffectedServicesCount() == 1 && named.equals(cause.getLossSubject());
        return summary.replaceFirst("\\.$", "")
                + (named.isEmpty() || namedInLoss || alert.getDetails().getNamesAffected() ? "" : "; affects " + named)
                + (cause.getAffectedServicesCount() > SERVICES_NAMED_MAX
                                && !alert.getDetails().getNamesAffected()
                        ? " and others"
                        : "")
                + (cause.getLoss().isEmpty() ? "" : "; " + cause.getLoss());
    }

    /** They come right after "db-1 is unreachable", because a short message loses its end. The stored summary has no room for them. */
    private static String withLastMinutes(AlertRecord alert) {
        String lastMinutes = alert.getDetails().getLastMinutes();
        String[] parts = alert.getSummary().split(": ", 2);
        return lastMinutes.isEmpty()
                ? alert.getSummary()
                : parts[0] + ": " + lastMinutes + (parts.length > 1 ? "; " + parts[1] : "");
    }

    /** The same on whichever node sends it. */
    static String key(AlertRecord alert, NotificationRecord record) {
        String repeat = record.getSequence() > 1 ? "-" + record.getSequence() : "";
        return alert.getId() + "-" + record.getTransition() + repeat;
    }

    private static String instant(StateMoment moment) {
        return Instant.ofEpochMilli(moment.getWallUnixMillis()).toString();
    }
}
