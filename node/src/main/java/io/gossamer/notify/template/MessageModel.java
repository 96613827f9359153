package io.gossamer.notify.template;

import io.gossamer.notify.Message;
import io.gossamer.proto.AlertNotification;
import io.gossamer.text.Durations;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The variables that a template sees. Those of the most urgent alert are also available at the top level. */
public final class MessageModel {
    private static final List<String> OWN_NAMES = List.of(
            "alertId",
            "rule",
            "severity",
            "subject",
            "summary",
            "labels",
            "evidence",
            "status",
            "state",
            "firing",
            "resolved",
            "lapsed",
            "startsAt",
            "endsAt",
            "since",
            "sinceTime",
            "until",
            "onset",
            "ended",
            "lasted",
            "escalatedFrom",
            "firstStep",
            "resolveReason",
            "link",
            "alerts",
            "title",
            "heading",
            "count",
            "grouped",
            "more",
            "totals",
            "stillFiring",
            "cluster",
            "sender",
            "idempotencyKey",
            "text",
            "to",
            "from",
            "unicode");

    static final List<String> NAMES = Stream.of(OWN_NAMES, IncidentModel.NAMES, PageModel.NAMES)
            .flatMap(List::stream)
            .toList();

    static final DateTimeFormatter CLOCK =
            DateTimeFormatter.ofPattern("HH:mm:ss 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private static final int NAMED_MAX = 3;
    private static final DateTimeFormatter DATE_TIME = DateTimeFormatter.ofPattern(
                    "yyyy-MM-dd HH:mm:ss 'UTC'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("HH:mm'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final Message message;
    private final List<AlertNotification> alerts;
    private final String webUrl;

    /** {@code message} has at least one changed alert; {@code webUrl} has no trailing slash. */
    public MessageModel(Message message, String webUrl) {
        this.message = message;
        this.alerts = message.changed();
        this.webUrl = webUrl;
    }

    public int size() {
        return alerts.size();
    }

    public AlertNotification mostUrgent() {
        return alerts.get(0);
    }

    /** The title of the default message, such as {@code [FIRING] db1 is unreachable}. */
    public String heading() {
        return (size() == 1 && mostUrgent().getUpdate() ? "[UPDATE] " : tag())
                + new PageModel(mostUrgent()).statement()
                + others();
    }

    private String others() {
        return size() > 1 ? " (and " + (size() - 1) + " more)" : "";
    }

    /** For example {@code [FIRING:2] node_unreachable: db1, db2}. Incidents are named by their headlines. */
    public String title() {
        return tag()
                + (alerts.stream().allMatch(IncidentModel::hasHeadline)
                        ? IncidentModel.headline(mostUrgent()) + others()
                        : some(alerts, AlertNotification::getRule) + ": "
                                + some(alerts, AlertNotification::getSubject));
    }

    private String tag() {
        long firing = alerts.stream().filter(Message::isFiring).count();
        long lapsed = alerts.stream().filter(AlertNotification::getLapsed).count();
        long resolved = size() - firing - lapsed;
        String counts = (firing > 0 ? " FIRING:" + firing : "")
                + (resolved > 0 ? " RESOLVED:" + resolved : "")
                + (lapsed > 0 ? " NOT RECOVERED:" + lapsed : "");
        String single = lapsed > 0 ? "NOT RECOVERED" : state(mostUrgent());
        String state = size() == 1 ? single : (message.kind() == Message.Kind.SUMMARY ? "SUMMARY" : "") + counts;
        return "[" + state.strip() + "] ";
    }

    public String link() {
        return size() > 0 && message.kind() != Message.Kind.TEST
                ? link(webUrl, mostUrgent().getAlertId())
                : webUrl + "/#/incidents";
    }

    /** An incident's impact and cause in a few words, or else the alert's rule and subject. */
    public static String headline(AlertNotification alert) {
        return IncidentModel.headline(alert);
    }

    /** The address of the incident page that shows an alert. */
    public static String link(String webUrl, String alertId) {
        return webUrl + "/#/incident/" + alertId;
    }

    public Map<String, Object> variables() {
        return variables(Integer.MAX_VALUE, Integer.MAX_VALUE);
    }

    Map<String, Object> variables(int alertsMax, int evidenceMax) {
        Map<String, Object> variables = of(mostUrgent(), evidenceMax);
        variables.put(
                "alerts",
                alerts.stream()
                        .limit(alertsMax)
                        .map(alert -> of(alert, evidenceMax))
                        .toList());
        variables.put("title", title());
        variables.put("heading", heading());
        variables.put("link", link());
        variables.put("count", size());
        variables.put("grouped", size() > 1);
        variables.put("more", Math.max(0, size() - alertsMax));
        variables.put("totals", totals());
        variables.put("stillFiring", some(message.unchanged(), AlertNotification::getSubject));
        variables.put("cluster", message.sender().cluster());
        variables.put("sender", message.sender().nodeName());
        variables.put("idempotencyKey", message.key());
        return variables;
    }

    private Map<String, Object> of(AlertNotification alert, int evidenceMax) {
        Map<String, Object> variables = new HashMap<>(IncidentModel.variables(alert, webUrl, evidenceMax));
        variables.putAll(new PageModel(alert).variables(evidenceMax));
        variables.put("alertId", alert.getAlertId());
        variables.put("rule", alert.getRule());
        variables.put("severity", alert.getSeverity());
        variables.put("subject", alert.getSubject());
        variables.put("summary", alert.getSummary());
        variables.put("labels", alert.getLabelsMap());
        variables.put(
                "evidence",
                alert.getEvidenceList().stream().distinct().limit(evidenceMax).toList());
        variables.put("status", alert.getStatus());
        variables.put("state", state(alert));
        variables.put("firing", Message.isFiring(alert));
        variables.put("resolved", !Message.isFiring(alert));
        variables.put("lapsed", alert.getLapsed());
        variables.put("startsAt", alert.getStartsAt());
        variables.put("endsAt", alert.getEndsAt());
        variables.put("since", format(DATE_TIME, alert.getStartsAt()));
        variables.put("sinceTime", format(TIME, alert.getStartsAt()));
        variables.put("until", format(DATE_TIME, alert.getEndsAt()));
        variables.put("onset", format(DATE_TIME, IncidentModel.onset(alert)));
        variables.put("ended", format(DATE_TIME, ended(alert)));
        variables.put("lasted", lasted(alert));
        variables.put("escalatedFrom", String.join(", ", alert.getEscalatedFromList()));
        variables.put(
                "firstStep",
                Message.isFiring(alert) && message.kind() != Message.Kind.TEST ? IncidentModel.firstStep(alert) : "");
        variables.put("resolveReason", alert.getResolveReason());
        variables.put("link", link(webUrl, alert.getAlertId()));
        return variables;
    }

    private static String ended(AlertNotification alert) {
        return alert.hasRecoveredAt() ? alert.getRecoveredAt() : alert.getEndsAt();
    }

    /** Empty unless the alert has ended. Its two times may come from different clocks. */
    private static String lasted(AlertNotification alert) {
        if (alert.getEndsAt().isEmpty() || alert.getStartsAt().isEmpty()) {
            return "";
        }
        Duration lasted = Duration.between(Instant.parse(IncidentModel.onset(alert)), Instant.parse(ended(alert)));
        return Durations.format(
                lasted.isNegative()
                        ? Duration.ZERO
                        : lasted.truncatedTo(lasted.toMinutes() < 10 ? ChronoUnit.SECONDS : ChronoUnit.MINUTES));
    }

    private String state(AlertNotification alert) {
        return message.kind() == Message.Kind.TEST ? "TEST" : alert.getStatus().toUpperCase(Locale.ROOT);
    }

    private String totals() {
        Map<String, Integer> counts = new LinkedHashMap<>();
        alerts.forEach(alert -> counts.merge(alert.getRule() + " " + alert.getStatus(), 1, Integer::sum));
        return counts.entrySet().stream()
                .map(count -> count.getValue() + " " + count.getKey())
                .collect(Collectors.joining(", "));
    }

    private static String some(List<AlertNotification> alerts, Function<AlertNotification, String> field) {
        List<String> values = alerts.stream().map(field).distinct().toList();
        String named = values.stream().limit(NAMED_MAX).collect(Collectors.joining(", "));
        return values.size() > NAMED_MAX ? named + " and " + (values.size() - NAMED_MAX) + " more" : named;
    }

    private static String format(DateTimeFormatter format, String instant) {
        return instant.isEmpty() ? "" : format.format(Instant.parse(instant));
    }
}
