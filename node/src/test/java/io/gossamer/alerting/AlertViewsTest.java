package io.gossamer.alerting;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.gossamer.alerting.match.Matchers;
import io.gossamer.control.ControlLimits;
import io.gossamer.control.ControlView;
import io.gossamer.model.NodeId;
import io.gossamer.proto.AcknowledgeAlert;
import io.gossamer.proto.AlertPhase;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.AlertsReply;
import io.gossamer.proto.AlertsRequest;
import io.gossamer.proto.EvidenceRecord;
import io.gossamer.proto.NotificationRecord;
import io.gossamer.proto.NotificationState;
import io.gossamer.proto.StateMoment;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class AlertViewsTest {
    private static AlertRecord alert(String id, String rule, String node) {
        return AlertRecord.newBuilder()
                .setId(id)
                .setRule(rule)
                .putLabels("node", node)
                .build();
    }

    private static ControlView view(Map<String, AlertRecord> open, List<AlertRecord> resolved) {
        ControlView none = ControlView.EMPTY;
        return new ControlView(
                0,
                0,
                0,
                0,
                new TreeMap<>(open),
                resolved,
                none.silences(),
                none.drains(),
                none.departures(),
                none.rules(),
                none.receivers(),
                none.counts(),
                none.targets());
    }

    /** Of a link whose nodes have the longest names that there may be, found by both ends and told to one webhook. */
    private static AlertRecord ofALink(int number, AlertPhase phase) {
        String from = "a".repeat(63);
        String to = "b".repeat(63);
        StateMoment then = StateMoment.newBuilder()
                .setStateNanos(1)
                .setWallUnixMillis(1_700_000_000_123L)
                .build();
        EvidenceRecord evidence = EvidenceRecord.newBuilder()
                .setStatement("x".repeat(120))
                .setReporter(ByteString.copyFrom(new byte[16]))
                .setWallUnixMillis(1_700_000_000_123L)
                .build();
        NotificationRecord told = NotificationRecord.newBuilder()
                .setReceiver("webhook")
                .setTransition("firing")
                .setDoneAt(then)
                .setState(NotificationState.NOTIFICATION_SENT)
                .build();
        return AlertRecord.newBuilder()
                .setId(String.format("%016x", number))
                .setRule("link_down")
                .setSeverity("warning")
                .setPhase(phase)
                .setSubject(from + " → " + to)
                .setSummary("s".repeat(240))
                .putLabels("from", from)
                .putLabels("to", to)
                .setPendingAt(then)
                .setFiringAt(then)
                .setResolvedAt(then)
                .setResolveReason("recovered")
                .setAcknowledged(AcknowledgeAlert.newBuilder().setBy("me").setComment("c".repeat(1_000)))
                .addAllEvidence(List.of(evidence, evidence))
                .addAllNotifications(List.of(told, told))
                .build();
    }

    @Test
    void aFullBookInBriefIsOneJsonText() {
        Map<String, AlertRecord> open = new TreeMap<>();
        for (int i = 0; i < ControlLimits.SHIPPED.alertsMax(); i++) {
            AlertRecord alert = ofALink(i, AlertPhase.PHASE_FIRING);
            open.put(alert.getId(), alert);
        }
        List<AlertRecord> resolved = new ArrayList<>();
        for (int i = 0; i < ControlLimits.SHIPPED.resolvedMax(); i++) {
            resolved.add(ofALink(10_000 + i, AlertPhase.PHASE_RESOLVED));
        }
        AlertsRequest.Builder all = AlertsRequest.newBuilder().setIncludeResolved(true);
        AlertsReply brief = AlertViews.alerts(
                view(open, resolved), List.of(), all.setBrief(true).build(), NodeId::toString);
        assertThat(brief.getAlertsList())
                .hasSize(1_500)
                .allMatch(alert -> alert.getEvidenceCount() + alert.getNotificationsCount() == 0)
                .allMatch(alert -> alert.getAcknowledgedBy().equals("me"));
        assertThat(brief.getSerializedSize())
                .as("what the HTTP face makes JSON of")
                .isLessThan(1024 * 1024);
    }

    @Test
    void aNewSilenceIsToldHowManyOpenAlertsItIsAbout() {
        ControlView view = view(
                Map.of(
                        "a", alert("a", "node_unreachable", "db1"),
                        "b", alert("b", "link_down", "db2"),
                        "c", alert("c", "link_down", "web1")),
                List.of());
        assertThat(AlertViews.matching(view.open().values(), List.of(Matchers.parse(List.of("node=db*"))))
                        .size())
                .isEqualTo(2);
        assertThat(AlertViews.matching(
                                view.open().values(), List.of(Matchers.parse(List.of("rule=link_down", "node=db*"))))
                        .size())
                .isEqualTo(1);
        assertThat(AlertViews.matching(view.open().values(), List.of(Matchers.parse(List.of("rule=nonsense"))))
                        .size())
                .isZero();
    }

    private static AlertRecord open(String id, AlertPhase phase, String severity, long unixMillis) {
        return AlertRecord.newBuilder()
                .setId(id)
                .setPhase(phase)
                .setSeverity(severity)
                .setPendingAt(StateMoment.newBuilder().setWallUnixMillis(unixMillis))
                .build();
    }

    @Test
    void anOldCriticalAlertComesBeforeNewWarningsAndACauseBeforeItsSymptom() {
        List<AlertRecord> alerts = List.of(
                open("pending", AlertPhase.PHASE_PENDING, "critical", 6),
                open("silenced", AlertPhase.PHASE_FIRING, "critical", 5).toBuilder()
                        .setSilencedBy("s")
                        .build(),
                open("symptom", AlertPhase.PHASE_FIRING, "warning", 4).toBuilder()
                        .setCauseId("cause")
                        .build(),
                open("newer", AlertPhase.PHASE_FIRING, "warning", 3),
                open("cause", AlertPhase.PHASE_FIRING, "warning", 2),
                open("critical", AlertPhase.PHASE_FIRING, "critical", 1));

        assertThat(AlertViews.alerts(ControlView.EMPTY, alerts, AlertsRequest.getDefaultInstance(), node -> "")
                        .getAlertsList())
                .extracting(alert -> alert.getId())
                .containsExactly("critical", "newer", "cause", "symptom", "silenced", "pending");
    }
}
