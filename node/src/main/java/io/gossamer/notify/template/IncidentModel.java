package io.gossamer.notify.template;

import io.gossamer.detect.FirstStep;
import io.gossamer.proto.AlertNotification;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.text.Quotation;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The template variables that state an explained incident without saying anything twice. Other alerts get them from their own fields. */
final class IncidentModel {
    static final List<String> NAMES =
            List.of("headline", "description", "affected", "changes", "findings", "traces", "id", "url");

    private static final int HEADLINE_LENGTH_MAX = 140;
    private static final int LISTED_MAX = 3;
    private static final int AFFECTED_MAX = 8;
    /** Where a headline may cut a sentence short. */
    private static final Pattern CLAUSE_END = Pattern.compile("[:;] ");

    private IncidentModel() {}

    /** Only a {@code root_cause} alert from a leader of release 0.4 or later has a headline. */
    static boolean isIncident(AlertNotification alert) {
        return !alert.getCause().getHeadline().isEmpty();
    }

    /** Whether the alert is about a host, a program or a link, and is known to cost users something. */
    private static boolean leadsIncident(AlertNotification alert) {
        return !isIncident(alert) && !alert.getCause().getLoss().isEmpty();
    }

    /** A first message is titled by its own trouble. */
    static boolean announcesFailures(AlertNotification alert) {
        return alert.getLateFailuresCount() > 0 && alert.getSequence() != 1;
    }

    static boolean hasHeadline(AlertNotification alert) {
        return isIncident(alert) || leadsIncident(alert) || announcesFailures(alert);
    }

    static String headline(AlertNotification alert) {
        if (announcesFailures(alert)) {
            return "Also: " + alert.getLateFailures(0)
                    + (alert.getLateFailuresCount() > 1 ? ", among other failures" : "");
        }
        if (leadsIncident(alert)) {

            return Quotation.cut(
                    alert.getCause().getLoss() + ": " + CLAUSE_END.split(condition(alert), 2)[0], HEADLINE_LENGTH_MAX);
        }
        return isIncident(alert) ? alert.getCause().getHeadline() : alert.getRule() + ": " + alert.getSubject();
    }

    /** The step for the cause has been sent already, and may not concern a failure that is announced later. */
    static String firstStep(AlertNotification alert) {
        return announcesFailures(alert)
                ? "Open the incident, and check whether this failure has the same cause."
                : FirstStep.of(alert.getRule(), alert.getSubject(), alert.getCause());
    }

    /** When the trouble began, in RFC 3339. An incident knows that better than the time at which it fired. */
    static String onset(AlertNotification alert) {
        return isIncident(alert) && alert.getCause().hasOnset()
                ? Instant.ofEpochSecond(alert.getCause().getOnset().getSeconds())
                        .toString()
                : alert.getStartsAt();
    }

    static Map<String, Object> variables(AlertNotification alert, String webUrl, int evidenceMax) {
        CauseSuspect cause = alert.getCause();
        boolean incident = isIncident(alert);
        List<String> findings = incident
                ? cause.getEvidenceList().stream()
                        .map(evidence -> withoutRepeatedError(evidence, cause.getDescription()))
                        .filter(text -> !text.equals(cause.getDescription() + "."))
                        .toList()
                : alert.getEvidenceList();
        return Map.of(
                "headline",
                headline(alert),
                "description",
                description(alert),
                "affected",
                hasHeadline(alert) ? affected(cause) : "",
                "changes",
                cause.getChangesList().stream()
                        .limit(Math.min(LISTED_MAX, evidenceMax))
                        .map(change -> change.getSummary() + " at "
                                + MessageModel.CLOCK.format(
                                        Instant.ofEpochSecond(change.getAt().getSeconds())))
                        .toList(),
                "findings",
                findings.stream().distinct().limit(evidenceMax).toList(),
                "traces",
                cause.getExampleTracesList().stream()
                        .limit(Math.min(LISTED_MAX, evidenceMax))
                        .map(id -> Map.of(
                                "id",
                                id.substring(0, Math.min(8, id.length())),
                                "url",
                                webUrl + "/#/trace/" + MessageTemplate.percentEncode(id)))
                        .toList());
    }

    private static String description(AlertNotification alert) {
        if (alert.getLateFailuresCount() > 0) {
            return alert.getSummary();
        }
        CauseSuspect cause = alert.getCause();
        if (isIncident(alert)) {
            return cause.getHeadline().endsWith(cause.getDescription()) ? "" : cause.getDescription() + ".";
        }
        return leadsIncident(alert) ? condition(alert) + "." : alert.getSummary();
    }

    private static String affected(CauseSuspect cause) {
        int count = cause.getAffectedServicesCount();
        return String.join(", ", cause.getAffectedServicesList().subList(0, Math.min(AFFECTED_MAX, count)))
                + (count > AFFECTED_MAX ? " and " + (count - AFFECTED_MAX) + " more" : "");
    }

    static String withoutRepeatedError(CauseSuspect.Evidence evidence, String description) {
        return !evidence.getBrief().isEmpty() && description.contains(evidence.getQuotation())
                ? evidence.getBrief()
                : evidence.getText();
    }

    private static String condition(AlertNotification alert) {
        return (alert.hasCondition() ? alert.getCondition() : alert.getSummary()).replaceFirst("\\.$", "");
    }
}
