package io.gossamer.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.google.protobuf.util.Timestamps;
import io.gossamer.bench.blame.ServiceLab;
import io.gossamer.lab.Lab;
import io.gossamer.proto.Alert;
import io.gossamer.proto.AlertState;
import io.gossamer.proto.AlertsRequest;
import io.gossamer.proto.CallAttribution;
import io.gossamer.proto.GetTraceReply;
import io.gossamer.proto.MeshGrpc;
import io.gossamer.proto.SearchTracesRequest;
import io.gossamer.proto.TraceClock;
import io.gossamer.proto.TraceQueryGrpc;
import io.gossamer.proto.TraceSpan;
import io.gossamer.proto.TraceSummary;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Instrumented services in the lab, with short probe windows. {@code bench blame} measures the same faults with default settings. */
@Tag("extended")
final class BlameIT {
    private ServiceLab lab;

    @Test
    void networkFaultsAreBlamedAndInhibitServiceAlertsAndApplicationFaultsAreNot(@TempDir Path directory)
            throws Exception {
        Needs.that(Lab.obstacle().isEmpty(), "the lab can run");
        Needs.that(SteppableClock.in(directory).isPresent(), "there is a C compiler");
        Map<String, String> settings = Map.of(
                "probe.window",
                "1s",
                "probe.period",
                "100ms",
                "tracing.alerts.interval",
                "2s",
                "tracing.alerts.for",
                "1s",
                "tracing.alerts.requests_min",
                "5",
                "tracing.alerts.latency",
                "140ms");
        try (ServiceLab started = new ServiceLab(ClusterTest.launcher(), 1, settings)) {
            lab = started;
            lab.start();
            sleepIsTheApplication();
            delayIsTheLink();
            errorsAlertEvenDuringALinkAlert();
            lossIsTheLink();
        }
    }

    private void sleepIsTheApplication() throws Exception {
        List<GetTraceReply> traces =
                lab.send("back=sleep", 2).stream().map(lab::trace).toList();
        assertThat(traces)
                .anyMatch(trace -> callTo("n3", trace).getCause().equals("server"))
                .noneMatch(trace -> callTo("n3", trace).getVerdict().equals("network"));
        TraceClock clock = traces.get(0).getClocks(2);
        assertThat(clock.getNode()).isEqualTo("n3");
        assertThat(clock.getErrorBoundSeconds()).isLessThan(0.1);
        assertThat(clock.getOffsetSeconds()).isCloseTo(0.5, within(clock.getErrorBoundSeconds()));
        TraceSpan root = traces.get(0).getSpans(0);
        TraceSpan back = traces.get(0).getSpansList().stream()
                .filter(span -> span.getService().equals("back"))
                .findFirst()
                .orElseThrow();
        assertThat(back.getOffsetSeconds() + back.getDurationSeconds())
                .isLessThan(root.getOffsetSeconds() + root.getDurationSeconds() + clock.getErrorBoundSeconds());
        assertThat(Timestamps.toMillis(back.getStart()) - Timestamps.toMillis(root.getStart()))
                .as("recorded times are kept")
                .isGreaterThanOrEqualTo(500);
    }

    private void delayIsTheLink() throws Exception {
        lab.order("delay n2->n3 150ms");
        Alert service = awaitAlert(
                "healthy",
                alert -> alert.getRule().equals("service_latency")
                        && alert.getSubject().equals("front")
                        && !alert.getCauseId().isEmpty()
                        && "n2,n3".equals(alert.getLabelsMap().get("cause_link")));
        Alert link = awaitAlert(
                "healthy",
                alert -> alert.getSummary().contains("affects back, middle")
                        && List.of(alert.getId(), alert.getCauseId()).contains(presentCauseOf(service)));
        assertThat(link.getEvidence(0).getStatement()).containsPattern("example traces: [0-9a-f]{32}");
        assertThat(search("n3,n2")).anySatisfy(call -> {
            assertThat(List.of(call.getCause(), call.getFrom(), call.getTo(), call.getDirection()))
                    .containsExactly("delay", "n2", "n3", "forward");
            assertThat(call.getNetworkSeconds()).isCloseTo(0.15, within(0.05));
        });
    }

    /** The alert that speaks for an incident may change when its culprit's own alert fires. */
    private String presentCauseOf(Alert service) {
        return lab
                .client()
                .call(MeshGrpc.getAlertsMethod(), AlertsRequest.getDefaultInstance())
                .getAlertsList()
                .stream()
                .filter(alert -> alert.getId().equals(service.getId()))
                .map(Alert::getCauseId)
                .filter(id -> !id.isEmpty())
                .findFirst()
                .orElse("none");
    }

    private void errorsAlertEvenDuringALinkAlert() throws Exception {
        Alert errors = awaitAlert(
                "front=fail",
                alert -> alert.getRule().equals("service_errors") && alert.getState() == AlertState.FIRING);
        assertThat(errors.getSubject()).isEqualTo("front");
        assertThat(errors.getInhibited()).isFalse();
        assertThat(errors.getEvidence(0).getStatement()).containsPattern("example traces: [0-9a-f]{32}");
        // The webhook gets the alert itself or, if the analysis was sure in time, its cause.
        Await.until(
                "the webhook",
                120,
                () -> !lab.send("front=fail", 0).isEmpty()
                        && lab.notifications().stream()
                                .anyMatch(told -> told.rule().equals("service_errors")
                                        || (told.rule().equals("root_cause")
                                                && told.subject().equals("front"))));
        lab.order("heal n2->n3");
    }

    private void lossIsTheLink() throws Exception {
        lab.order("loss n1->n2 15%");
        Await.until(
                "a call slowed by loss",
                120,
                () -> !lab.send("healthy", 2).isEmpty()
                        && search("n1,n2").stream()
                                .anyMatch(call -> call.getCause().equals("loss")));
    }

    private List<CallAttribution> search(String link) {
        return lab
                .client()
                .call(
                        TraceQueryGrpc.getSearchTracesMethod(),
                        SearchTracesRequest.newBuilder()
                                .setVerdict("network")
                                .setLink(link)
                                .setLimit(100)
                                .build())
                .getTracesList()
                .stream()
                .map(TraceSummary::getNetworkCall)
                .toList();
    }

    private Alert awaitAlert(String query, Predicate<Alert> wanted) throws Exception {
        List<Alert> alerts = List.of();
        for (int second = 0; second < 150 && alerts.stream().noneMatch(wanted); second++) {
            lab.send(query, 1);
            alerts = lab.client()
                    .call(MeshGrpc.getAlertsMethod(), AlertsRequest.getDefaultInstance())
                    .getAlertsList();
        }
        assertThat(alerts).anyMatch(wanted);
        return alerts.stream().filter(wanted).findFirst().orElseThrow();
    }

    private static CallAttribution callTo(String node, GetTraceReply trace) {
        return trace.getSpansList().stream()
                .map(TraceSpan::getCall)
                .filter(call -> call.getTo().equals(node))
                .findFirst()
                .orElseThrow();
    }
}
