package io.gossamer.cli.demo;

import io.gossamer.proto.AlertNotification;
import io.gossamer.proto.DiagnosisGrpc;
import io.gossamer.proto.GetIncidentRequest;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Locks a table in the sample shop's database, and shows the one notification that names it. */
@NullMarked
record CauseDemo(
        URI shop, DemoMesh mesh, DemoNode reader, WebhookReceiver webhook, Narrator narrator, DemoReport report) {
    static final String ERROR = "Lock wait timeout exceeded";

    private static final String STEP = "service fault named";
    private static final double STEP_SECONDS_MAX = 90;

    /** The analysis does not take the last half minute before an alert for healthy. */
    private static final double BASELINE_SECONDS = 38;

    /** The callers fail at the same time, so a second notification would come within this time. */
    private static final double WATCH_SECONDS = 5;

    /** Returns the id of the incident. */
    String run(Consumer<Boolean> setLocked) throws StepFailure {
        narrator.act("sending healthy requests for " + Math.round(BASELINE_SECONDS) + " s, as a baseline");
        sendFor(BASELINE_SECONDS);
        double began = narrator.seconds();
        setLocked.accept(true);
        narrator.act("locked a table in the database of payments, which sends no spans; the daemons are not told");
        AlertNotification page = mesh.until(STEP, seen -> {
            send();
            seen.is("notifications: "
                    + pages(began).stream().map(AlertNotification::getSummary).toList());
            return pages(began).stream()
                    .filter(each -> each.getSummary().contains(ERROR))
                    .findFirst();
        });
        report.step(STEP, narrator.seconds() - began, STEP_SECONDS_MAX);
        narrator.seen("the webhook is told the cause:");
        narrator.block("\n  " + page.getSummary() + "\n"
                + page.getEvidenceList().stream()
                        .map(line -> "    " + line + "\n")
                        .collect(Collectors.joining())
                + "\n");
        sendFor(WATCH_SECONDS);
        int linked = mesh.until(
                STEP,
                seen -> Optional.of(reader.client()
                                .call(
                                        DiagnosisGrpc.getGetIncidentMethod(),
                                        GetIncidentRequest.newBuilder()
                                                .setId(page.getAlertId())
                                                .build())
                                .getAlertsCount()
                        - 1));
        List<AlertNotification> all = pages(began);
        int sent = all.size();
        setLocked.accept(false);
        narrator.seen(sent + (sent == 1 ? " notification" : " notifications") + " for " + linked
                + " service alerts; released the lock");
        all.stream()
                .filter(each -> !each.equals(page))
                .forEach(each -> narrator.warn("also sent, as " + each.getSeverity() + ": " + each.getSummary()));
        report.put("cause", page.getSummary());
        report.put("causeNotifications", sent);
        report.put("causeLinkedAlerts", linked);
        return page.getAlertId();
    }

    private List<AlertNotification> pages(double sinceSeconds) {
        return webhook.arrivals().stream()
                .filter(arrival -> arrival.seconds() >= sinceSeconds)
                .map(WebhookReceiver.Arrival::notification)
                .filter(each -> each.getStatus().equals("firing") && each.containsLabels("service"))
                .toList();
    }

    private void sendFor(double seconds) throws StepFailure {
        double end = narrator.seconds() + seconds;
        while (narrator.seconds() < end) {
            send();
        }
    }

    /** No step depends on any one request, so one that times out on a busy machine is only noted. */
    private void send() throws StepFailure {
        try {
            SampleService.requestPaced(shop);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new StepFailure(STEP, "interrupted");
        } catch (IOException failed) {
            narrator.warn("a sample request failed: " + failed.getMessage());
        }
    }
}
