package io.gossamer.history.timeline;

import com.google.protobuf.util.Timestamps;
import io.gossamer.alerting.route.Routing;
import io.gossamer.alerting.rule.CausePlan;
import io.gossamer.alerting.rule.DetectorRegistry;
import io.gossamer.core.time.TimeRange;
import io.gossamer.notify.LogNotifier;
import io.gossamer.proto.Alert;
import io.gossamer.proto.AlertReview;
import io.gossamer.proto.PastIncident;
import io.gossamer.proto.PastIncidentsReply;
import io.gossamer.proto.Unreached;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Counts the pages of a period by service and rule. An incident is one page, under the service and rule of its first service alert, or else of its first alert. */
public final class PageReview {
    private static final int ROWS_MAX = 200;
    private static final int ALERTS_MAX = 50_000;

    private final TimeRange range;
    private final List<PastIncident> alerts = new ArrayList<>();
    private final Map<String, Unreached> unreached = new TreeMap<>();
    private boolean truncated;

    PageReview(TimeRange range) {
        this.range = range;
    }

    /** Asks all nodes. Blocks. */
    public static AlertReview of(MeshTimeline timeline, TimeRange range) {
        PageReview review = new PageReview(range);
        timeline.forEachIncidentPage(range, review::add);
        return review.build();
    }

    /** An archived alert as lists show it: without its details, but with what a review needs of them. */
    static PastIncident listed(PastIncident incident) {
        PastIncident.Builder listed = incident.toBuilder().clearAlert().clearCause();
        if (incident.hasAlert()) {
            Alert alert = incident.getAlert();
            listed.setSetting(setting(alert.getRule(), alert.getLabelsMap()))
                    .setNotified(alert.getNotificationsList().stream()
                            .anyMatch(each -> !each.getReceiver().equals(LogNotifier.NAME) && each.hasSentAt()));
            Stream.of(alert.getPendingAt(), incident.getCause().getOnset())
                    .filter(time -> time.getSeconds() > 0)
                    .min(Timestamps.comparator())
                    .ifPresent(listed::setOnset);
            if (alert.containsLabels("service")) {
                String scope = Stream.of("environment", "namespace")
                        .filter(alert::containsLabels)
                        .map(alert::getLabelsOrThrow)
                        .collect(Collectors.joining(", "));
                listed.setService(alert.getLabelsOrThrow("service") + (scope.isEmpty() ? "" : " (" + scope + ")"));
            }
        }
        return listed.build();
    }

    private static String setting(String rule, Map<String, String> labels) {
        if (labels.containsKey("rule_group")) {
            return labels.containsKey("objective")
                    ? "objective " + labels.get("objective")
                    : "rule group " + labels.get("rule_group");
        }
        String service =
                labels.containsKey("service") ? "tracing.alerts.services." + labels.get("service") : "tracing.alerts";
        return switch (rule) {
            case "service_errors" -> service + ".error_ratio";
            case "service_latency" -> service + ".latency, slow_ratio";
            case "service_absent" -> "tracing.alerts.for";
            case CausePlan.RULE -> "tracing.alerts";
            case Routing.RECEIVER_FAILING -> "alerting.receivers";
            default ->
                "alerting".equals(labels.get(DetectorRegistry.SOURCE_LABEL))
                        ? "alerting.thresholds"
                        : "alerting.rules." + rule;
        };
    }

    void add(PastIncidentsReply page) {
        page.getUnreachedList().forEach(each -> unreached.put(each.getNode().getName(), each));
        for (PastIncident alert : page.getIncidentsList()) {
            truncated = alerts.size() == ALERTS_MAX;
            if (!truncated) {
                alerts.add(alert.toBuilder().clearSummary().clearHeadline().build());
            }
        }
    }

    AlertReview build() {
        Map<String, PastIncident> firstByCause = new HashMap<>();
        alerts.sort(Comparator.comparing(PastIncident::getFiringAt, Timestamps.comparator())
                .thenComparing(PastIncident::getRule)
                .thenComparing(PastIncident::getSubject));
        alerts.stream()
                .sorted(Comparator.comparing(PastIncident::getSilenced)
                        .thenComparing(alert -> !alert.getRule().startsWith("service_"))
                        .thenComparing(alert -> alert.getRule().equals("error_flood")))
                .forEachOrdered(alert -> firstByCause.putIfAbsent(alert.getCauseId(), alert));
        boolean delivered = alerts.stream().anyMatch(PastIncident::getNotified);
        Map<AlertReview.Row, List<PastIncident>> groups = new HashMap<>();
        for (PastIncident alert : alerts) {
            boolean paged = delivered && alert.hasNotified()
                    ? alert.getNotified()
                    : !alert.getInhibited()
                            && !alert.getSilenced()
                            && alert.getCauseId().isEmpty();
            if (paged && Timestamps.toMillis(alert.getFiringAt()) >= range.startMillis()) {
                PastIncident first = alert.getRule().equals(CausePlan.RULE)
                        ? firstByCause.getOrDefault(alert.getId(), alert)
                        : alert;
                groups.computeIfAbsent(heading(first), unseen -> new ArrayList<>())
                        .add(alert);
            }
        }
        AlertReview.Builder review = AlertReview.newBuilder()
                .setPages(groups.values().stream().mapToInt(List::size).sum())
                .addAllUnreached(unreached.values());
        groups.entrySet().stream()
                .map(group -> row(group.getKey(), group.getValue()))
                .sorted(Comparator.comparingInt(AlertReview.Row::getPages)
                        .reversed()
                        .thenComparing(AlertReview.Row::getSubject)
                        .thenComparing(AlertReview.Row::getRule))
                .limit(ROWS_MAX)
                .forEachOrdered(review::addRows);
        if (!delivered && !groups.isEmpty()) {
            review.addNotes("No delivery to a receiver is recorded, so these are the alerts that would have paged.");
        }
        if (groups.size() > ROWS_MAX) {
            review.addNotes("Only the first " + ROWS_MAX + " of " + groups.size() + " rows are listed.");
        }
        if (truncated) {
            review.addNotes("Only the newest " + ALERTS_MAX + " alerts were read. Choose a shorter range.");
        }
        return review.build();
    }

    private static AlertReview.Row heading(PastIncident alert) {
        return AlertReview.Row.newBuilder()
                .setSubject(alert.hasService() ? alert.getService() : alert.getSubject())
                .setRule(alert.getRule())
                .setSetting(alert.hasSetting() ? alert.getSetting() : setting(alert.getRule(), Map.of()))
                .build();
    }

    private AlertReview.Row row(AlertReview.Row heading, List<PastIncident> pages) {
        double[] seconds = pages.stream().mapToDouble(this::seconds).sorted().toArray();
        return heading.toBuilder()
                .setPages(pages.size())
                .setCritical((int) pages.stream()
                        .filter(page -> page.getSeverity().equals("critical"))
                        .count())
                .setUnacknowledged((int) pages.stream()
                        .filter(page ->
                                page.hasResolvedAt() && page.getAcknowledgedBy().isEmpty())
                        .count())
                .setMedianSeconds((seconds[(seconds.length - 1) / 2] + seconds[seconds.length / 2]) / 2)
                .setTotalSeconds(Arrays.stream(seconds).sum())
                .build();
    }

    private double seconds(PastIncident page) {
        long end = page.hasResolvedAt() ? Timestamps.toMillis(page.getResolvedAt()) : range.endMillis();
        return Math.max(0, end - Timestamps.toMillis(page.getFiringAt())) / 1e3;
    }
}
