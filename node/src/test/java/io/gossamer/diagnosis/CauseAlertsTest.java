package io.gossamer.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.gossamer.alerting.rule.CausePlan;
import io.gossamer.control.Commands;
import io.gossamer.control.ControlLimits;
import io.gossamer.control.ControlState;
import io.gossamer.detect.Detection;
import io.gossamer.diagnosis.rank.Ranked;
import io.gossamer.model.NodeId;
import io.gossamer.model.Tally;
import io.gossamer.proto.AlertChange;
import io.gossamer.proto.AlertPhase;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.proto.StateStamp;
import io.gossamer.tracing.alerts.ServiceAlertConfig;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Which {@code root_cause} alerts and links follow from the findings and the open alerts. */
class CauseAlertsTest {
    private static final long SECOND = 1_000_000_000L;
    private static final ServiceAlertConfig CONFIG = new ServiceAlertConfig(
            true,
            Duration.ofSeconds(10),
            Duration.ofMinutes(1),
            "warning",
            20,
            new ServiceAlertConfig.Thresholds(0.05, 0.1, Duration.ZERO),
            Map.of());

    private final Map<String, AlertRecord.Builder> open = new TreeMap<>();

    private AlertRecord.Builder alert(String id, String rule, AlertPhase phase) {
        return open.computeIfAbsent(id, absent -> AlertRecord.newBuilder()
                .setId(id)
                .setKey(id)
                .setRule(rule)
                .setSubject(id)
                .setSeverity("warning")
                .setPhase(phase)
                .setRevision(1));
    }

    private AlertRecord.Builder slow(String service) {
        return alert(service, "service_latency", AlertPhase.PHASE_PENDING).putLabels("service", service);
    }

    private static Ranked cause(String subject, Map<String, Double> slowShares) {
        CauseSuspect.Builder suspect =
                CauseSuspect.newBuilder().setKind("service").setSubject(subject).setConfidence("high");
        if (subject.contains("↔")) {
            suspect.setKind("network").addAllNodes(List.of(subject.split(" ↔ ")));
        }
        return new Ranked(suspect.build(), slowShares, Map.of(), true, true);
    }

    private Findings twice(Ranked... causes) {
        return Findings.NONE.next(open.keySet(), List.of(causes), 0).next(open.keySet(), List.of(causes), 0);
    }

    private CauseAlerts evaluate(int second, Findings findings) {
        ControlState state = new ControlState(ControlLimits.SHIPPED, new Tally("control"));
        long index = 0;
        for (AlertRecord.Builder alert : open.values()) {
            // An alert has to be open before it can resolve.
            boolean resolved = alert.getPhase() == AlertPhase.PHASE_RESOLVED;
            AlertChange.Builder change = AlertChange.newBuilder().setAfter(alert);
            change.getAfterBuilder().setPhase(resolved ? AlertPhase.PHASE_FIRING : alert.getPhase());
            apply(state, ++index, change);
            if (resolved) {
                apply(
                        state,
                        ++index,
                        change.setExpectedRevision(1).setAfter(alert.clone().setRevision(2)));
            }
        }
        return new CauseAlerts(
                new CauseAlerts.Mesh(
                        NodeId.of(new byte[NodeId.BYTES]),
                        state.view(),
                        second * SECOND,
                        names -> "pair",
                        Map.of("zone", Set.of("pair"))),
                findings,
                CONFIG);
    }

    private static void apply(ControlState state, long index, AlertChange.Builder change) {
        state.apply(
                index,
                Commands.alerts(StateStamp.getDefaultInstance(), List.of(change.build()))
                        .toByteArray());
    }

    private static Map<String, String> links(CauseAlerts alerts) {
        return alerts.plan(Duration.ZERO).causes();
    }

    @Test
    void aConfirmedOngoingCauseFiresHalfAMinuteBeforeItsAlerts() {
        slow("shop");
        alert("db", CausePlan.RULE, AlertPhase.PHASE_PENDING);
        Ranked db = cause("db", Map.of("shop", 1.0));
        assertThat(evaluate(29, twice(db)).detections).singleElement().returns(false, Detection::ripe);
        assertThat(evaluate(30, twice(db)).detections).singleElement().returns(true, Detection::ripe);

        Findings once = Findings.NONE.next(Set.of(), List.of(db), 0);
        assertThat(evaluate(30, once).detections).singleElement().returns(false, Detection::ripe);
        Ranked burst = new Ranked(db.suspect(), db.slowShares(), Map.of(), false, true);
        assertThat(evaluate(59, twice(burst)).detections).singleElement().returns(false, Detection::ripe);
    }

    @Test
    void requestsThatAreSlowOnlyOnAnImpairedNodeAreLinkedToItWithoutAnAnalysis() {
        byte[] impaired = new byte[NodeId.BYTES];
        impaired[0] = 3;
        alert("n3", "node_impaired", AlertPhase.PHASE_FIRING)
                .setKey(NodeId.of(impaired).toString());
        Map.of("there", 2, "everywhere", 80).forEach((service, elsewhere) -> {
            slow(service)
                    .addEvidenceBuilder()
                    .setReporter(ByteString.copyFrom(impaired))
                    .setStatement("90 of 100 requests were slow");
            slow(service)
                    .addEvidenceBuilder()
                    .setReporter(ByteString.copyFrom(new byte[NodeId.BYTES]))
                    .setStatement(elsewhere + " of 100 requests were slow");
        });
        assertThat(links(evaluate(60, twice()))).isEqualTo(Map.of("there", "n3"));
        assertThat(links(evaluate(60, twice(cause("db", Map.of("there", 1.0))))))
                .as("another cause is known")
                .isEmpty();
    }

    @Test
    void anAlertKeepsACauseThatWasSentUntilItsNewOneFires() {
        slow("shop").setCauseId("link");
        alert("link", "link_rtt", AlertPhase.PHASE_FIRING);
        AlertRecord.Builder db = alert("db", CausePlan.RULE, AlertPhase.PHASE_PENDING);
        Ranked cause = cause("db", Map.of("shop", 1.0));
        assertThat(evaluate(60, twice(cause)).detections).singleElement().returns(true, Detection::ripe);
        assertThat(links(evaluate(60, twice(cause)))).isEmpty();
        db.setPhase(AlertPhase.PHASE_FIRING);
        assertThat(links(evaluate(60, twice(cause)))).isEqualTo(Map.of("shop", "db"));
    }

    @Test
    void whatALinkDidBeforeItRecoveredIsNoNewCause() {
        slow("shop").setCauseId("link");
        slow("search");
        AlertRecord.Builder link = alert("link", "link_rtt", AlertPhase.PHASE_RESOLVED)
                .putLabels("from", "n1")
                .putLabels("to", "n2");
        link.getFiringAtBuilder().setStateNanos(1);
        link.getResolvedAtBuilder().setStateNanos(2);
        CauseAlerts alerts = evaluate(60, twice(cause("n1 ↔ n2", Map.of("shop", 1.0, "search", 1.0))));
        assertThat(alerts.detections).isEmpty();
        assertThat(links(alerts)).isEqualTo(Map.of("shop", "link", "search", "link"));
    }

    @Test
    void slightOrEndedTroubleDoesNotPageOnTheAlertsOfAnotherFault() {
        slow("shop").setCauseId("link");
        alert("link", "link_rtt", AlertPhase.PHASE_FIRING);
        alert("db", CausePlan.RULE, AlertPhase.PHASE_PENDING);
        Ranked db = cause("db", Map.of("shop", 1.0));
        Ranked ended = new Ranked(db.suspect(), db.slowShares(), Map.of(), false, true);
        Ranked slight = new Ranked(db.suspect(), db.slowShares(), Map.of(), true, false);
        assertThat(evaluate(60, twice(ended)).detections).singleElement().returns(false, Detection::ripe);
        assertThat(evaluate(60, twice(slight)).detections).singleElement().returns(false, Detection::ripe);
        slow("shop").clearCauseId();
        assertThat(evaluate(60, twice(slight)).detections).singleElement().returns(true, Detection::ripe);
    }

    @Test
    void theCauseOfSilencedAlertsDoesNotFire() {
        slow("shop").setSilencedBy("s");
        alert("db", CausePlan.RULE, AlertPhase.PHASE_PENDING);
        assertThat(evaluate(600, twice(cause("db", Map.of("shop", 1.0)))).detections)
                .noneMatch(Detection::ripe);
    }

    @Test
    void anAlertThatIsOnlyPartlyExplainedStaysByItself() {
        slow("shop");
        slow("search");
        alert("db", CausePlan.RULE, AlertPhase.PHASE_FIRING);
        assertThat(links(evaluate(60, twice(cause("db", Map.of("shop", 0.9, "search", 0.4))))))
                .isEqualTo(Map.of("shop", "db"));
    }

    @Test
    void twoCausesOfOneAlertAreBothRaised() {
        slow("shop");
        CauseAlerts alerts = evaluate(60, twice(cause("db", Map.of("shop", 0.5)), cause("cache", Map.of("shop", 0.4))));
        assertThat(alerts.detections)
                .extracting(each -> each.finding().subject())
                .containsExactlyInAnyOrder("db", "cache");
        assertThat(alerts.plan(Duration.ZERO).examined())
                .as("waits for the new alert")
                .doesNotContain("shop");
    }

    @Test
    void aNewDiagnosisOfTheSameAlertsKeepsTheIncident() {
        slow("shop").setCauseId("db");
        alert("db", CausePlan.RULE, AlertPhase.PHASE_FIRING);
        assertThat(evaluate(60, twice(cause("cache", Map.of("shop", 1.0)))).detections)
                .singleElement()
                .returns("db", each -> each.finding().key())
                .returns("cache", each -> each.finding().subject());
    }

    @Test
    void aLinkThatExplainsTheExamplesNeedsNoRanking() {
        slow("shop").putLabels("cause_link", "n1,n2");
        AlertRecord.Builder link = alert("link", "link_rtt", AlertPhase.PHASE_PENDING)
                .putLabels("from", "n2")
                .putLabels("to", "n1");
        assertThat(evaluate(60, twice()).plan(Duration.ZERO).examined()).doesNotContain("shop");
        link.setPhase(AlertPhase.PHASE_FIRING);
        assertThat(links(evaluate(60, twice()))).isEqualTo(Map.of("shop", "link"));
    }

    @Test
    void aFiringNetworkAlertIsTheCauseOfWhatItsLinkSlows() {
        slow("shop");
        alert("zone", "shared_rtt", AlertPhase.PHASE_FIRING);
        alert("other", "link_loss", AlertPhase.PHASE_FIRING)
                .putLabels("from", "n1")
                .putLabels("to", "n4");
        Findings findings = twice(cause("n1 ↔ n2", Map.of("shop", 1.0)));
        assertThat(evaluate(60, findings).detections).isEmpty();
        assertThat(links(evaluate(60, findings))).isEqualTo(Map.of("shop", "zone"));

        alert("zone", "shared_rtt", AlertPhase.PHASE_FIRING).setSilencedBy("s");
        assertThat(evaluate(60, findings).detections).hasSize(1);
    }
}
