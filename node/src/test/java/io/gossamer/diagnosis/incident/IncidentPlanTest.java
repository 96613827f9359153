package io.gossamer.diagnosis.incident;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.util.Timestamps;
import io.gossamer.alerting.paging.Relation;
import io.gossamer.alerting.rule.CausePlan;
import io.gossamer.alerting.state.PaperMesh;
import io.gossamer.config.ConfigLoader;
import io.gossamer.control.Commands;
import io.gossamer.control.ControlLimits;
import io.gossamer.control.ControlState;
import io.gossamer.detect.Detection;
import io.gossamer.detect.Pair;
import io.gossamer.diagnosis.cause.Cause;
import io.gossamer.diagnosis.cause.Explanation;
import io.gossamer.diagnosis.cause.Locus;
import io.gossamer.diagnosis.cause.Reach;
import io.gossamer.model.Finding;
import io.gossamer.model.LinkId;
import io.gossamer.model.NodeId;
import io.gossamer.model.Tally;
import io.gossamer.promql.model.Labels;
import io.gossamer.proto.AlertChange;
import io.gossamer.proto.AlertDetails;
import io.gossamer.proto.AlertPhase;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.proto.ServiceHealthReport;
import io.gossamer.proto.ServiceHealthReport.Silence;
import io.gossamer.proto.StateStamp;
import io.gossamer.services.Loss;
import io.gossamer.services.ServiceAlertConfig;
import io.gossamer.services.ServiceMonitor;
import io.gossamer.services.ServiceRule;
import io.gossamer.services.Symptom;
import io.gossamer.time.ManualClock;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Facts;
import io.gossamer.topology.ServiceId;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which incidents and links follow from the findings and the open alerts. */
class IncidentPlanTest {
    private static final long SECOND = 1_000_000_000L;

    private final Map<String, AlertRecord.Builder> alerts = new TreeMap<>();
    private final Map<String, Symptom> symptoms = new HashMap<>();
    private final Map<ServiceId, Integer> components = new HashMap<>();
    private final PaperMesh nodes = new PaperMesh("n1", "n2", "n3");
    private Map<String, String> settings = Map.of();
    private IncidentPlan plan;
    private Links links;

    /** A plan's relations. An open alert is given by its id, and another by its trouble. */
    private record Links(CausePlan plan, Map<String, String> ids) {
        /** The troubles that wait for something. */
        List<String> held() {
            return plan.relations().entrySet().stream()
                    .filter(each -> each.getValue().stream().anyMatch(Relation.Awaits.class::isInstance))
                    .map(Map.Entry::getKey)
                    .toList();
        }

        Map<String, String> causes() {
            Map<String, String> causes = new HashMap<>();
            plan.relations()
                    .forEach((trouble, relations) -> relations.forEach(relation -> {
                        if (relation instanceof Relation.ExplainedBy cause) {
                            causes.putIfAbsent(ids.getOrDefault(trouble, trouble), cause.alertId());
                        }
                    }));
            return causes;
        }

        Map<String, String> severities() {
            return plan.severities();
        }
    }

    private AlertRecord.Builder alert(String id, String rule) {
        return alerts.computeIfAbsent(id, absent -> {
            AlertRecord.Builder alert = AlertRecord.newBuilder()
                    .setId(id)
                    .setKey(id)
                    .setRule(rule)
                    .setSubject(id)
                    .setSummary(id + " is in trouble")
                    .setSeverity("warning")
                    .setPhase(AlertPhase.PHASE_FIRING)
                    .setRevision(1);
            alert.getFiringAtBuilder().setStateNanos(1);
            return alert;
        });
    }

    private AlertRecord.Builder slow(String service) {
        return alert(service, "service_latency").putLabels("service", service);
    }

    /** An incident that has been sent with this cause. */
    private AlertRecord.Builder incident(String cause) {
        return alert("incident " + cause, CausePlan.RULE)
                .setCause(cause(cause, 0).suspect())
                .putLabels("service", cause);
    }

    private static Cause cause(String subject, double loss, String... services) {
        CauseSuspect.Builder suspect = CauseSuspect.newBuilder()
                .setKind(Cause.SERVICE)
                .setIdentity(subject)
                .setSubject(subject)
                .setConfidence(Cause.HIGH)
                .addNodes("n2");
        if (subject.contains("↔")) {
            suspect.setKind(Cause.NETWORK).clearNodes().addAllNodes(List.of(subject.split(" ↔ ")));
        }
        Map<String, Double> shares = new HashMap<>();
        for (String service : services) {
            shares.put(Symptom.id("service_latency", service), 1.0);
            shares.put(Symptom.id("service_errors", service), 1.0);
        }
        return new Cause(suspect.build(), ServiceId.of(subject), shares, true, true, loss, Set.of(5432), true);
    }

    private void connect(String... services) {
        Stream.of(services).forEach(service -> components.put(ServiceId.of(service), 0));
    }

    private Findings once(Cause... causes) {
        return analyse(Findings.NONE, 0, causes);
    }

    private Findings twice(Cause... causes) {
        return analyse(once(causes), 4 * SECOND, causes);
    }

    private Findings analyse(Findings earlier, long atNanos, Cause... causes) {
        List<AlertRecord> all =
                alerts.values().stream().map(AlertRecord.Builder::build).toList();
        Map<String, Reach> reach = new HashMap<>();
        for (AlertRecord alert : all) {
            Integer number = components.get(SymptomAlerts.service(alert));
            Set<Entity> connected = components.entrySet().stream()
                    .filter(each -> each.getValue().equals(number))
                    .flatMap(each -> Stream.of(
                            Entity.service(each.getKey()),
                            Entity.instance("n2", each.getKey().name())))
                    .collect(Collectors.toSet());
            reach.put(SymptomAlerts.id(alert), new Reach(Set.of(SymptomAlerts.entity(alert)), connected, connected));
        }
        return earlier.next(
                new Analyst.Request(all, List.of(), List.of()),
                new Explanation(List.of(causes), new Facts(), reach),
                atNanos);
    }

    private List<String> evaluate(int second, Findings findings, Detection... others) throws Exception {
        return evaluate(second, second, findings, others);
    }

    /** Returns the subjects of the detected incidents. */
    private List<String> evaluate(int second, int waited, Findings findings, Detection... others) throws Exception {
        ControlState state = new ControlState(ControlLimits.SHIPPED, new Tally("control"));
        long index = 0;
        for (AlertRecord.Builder alert : alerts.values()) {
            // An alert has to be open before it can resolve.
            boolean resolved = alert.getPhase() == AlertPhase.PHASE_RESOLVED;
            AlertChange.Builder change = AlertChange.newBuilder().setAfter(alert);
            change.getAfterBuilder()
                    .getPendingAtBuilder()
                    .setStateNanos(Math.max(
                            alert.getPendingAt().getStateNanos(),
                            1_000_000 * alert.getPendingAt().getWallUnixMillis()));
            if (SymptomAlerts.isSymptom(alert.build()) || SymptomAlerts.isSign(alert.build())) {
                Optional.ofNullable(alerts.get(alert.getCauseId()))
                        .filter(lead -> lead.getRule().equals(CausePlan.RULE)
                                && !lead.getCause().getIdentity().isEmpty())
                        .ifPresent(lead -> change.getAfterBuilder()
                                .getEpisodeBuilder()
                                .getIncidentBuilder()
                                .setCause(TrackedCauses.of(lead.getCause())));
                change.getAfterBuilder()
                        .getEpisodeBuilder()
                        .setOnsetNanos(change.getAfter().getPendingAt().getStateNanos())
                        .setDueNanos((second - waited) * SECOND);
            }
            change.getAfterBuilder().setPhase(resolved ? AlertPhase.PHASE_FIRING : alert.getPhase());
            apply(state, ++index, change);
            if (resolved) {
                apply(
                        state,
                        ++index,
                        change.setExpectedRevision(1).setAfter(alert.clone().setRevision(2)));
            }
        }
        ServiceAlertConfig config =
                ConfigLoader.load(Optional.empty(), Map.of(), settings).section(ServiceAlertConfig.SECTION);
        ServiceMonitor monitor = new ServiceMonitor(() -> config, new ManualClock());
        ServiceHealthReport.Builder report = ServiceHealthReport.newBuilder();
        report.addRequestsBuilder().setService("stock").setCount(1);
        nodes.ids.values().forEach(node -> monitor.receive(node, report.build()));
        nodes.wallMillis = second * 1_000L;
        Map<String, Symptom> counts = new HashMap<>(symptoms);
        for (AlertRecord.Builder alert : alerts.values()) {
            Stream.of(ServiceRule.values())
                    .filter(rule -> rule.ruleName.equals(alert.getRule())
                            && !alert.hasClearSince()
                            && !findings.equals(Findings.NONE))
                    .map(rule -> new Symptom(
                            rule,
                            ServiceId.of(alert.getKey()),
                            alert.getKey(),
                            "",
                            alert.getDetails(),
                            alert.getPendingAt().getWallUnixMillis(),
                            true,
                            false,
                            0,
                            false,
                            ServiceHealthReport.Silence.Process.PROCESS_UNKNOWN,
                            List.of()))
                    .forEach(symptom -> counts.putIfAbsent(CausePlan.trouble(alert), symptom));
        }
        Mesh mesh = new Mesh(
                nodes.picture(nodes.id("n1"), nodes.id("n1"), state.view()),
                second * SECOND,
                monitor,
                counts,
                Map.of(
                        "zone",
                        Set.of(Pair.of(new LinkId(nodes.id("n1"), nodes.id("n2")))
                                .key())));
        plan = new IncidentPlan(mesh, findings, config, Duration.ofSeconds(30));
        links = new Links(
                plan.finish(List.of(others)),
                alerts.values().stream().collect(Collectors.toMap(CausePlan::trouble, AlertRecord.Builder::getId)));
        return plan.detections.values().stream()
                .map(each -> each.finding().subject())
                .sorted()
                .toList();
    }

    private Detection detection() {
        return plan.detections.values().iterator().next();
    }

    private static void apply(ControlState state, long index, AlertChange.Builder change) {
        state.apply(
                index,
                Commands.alerts(StateStamp.getDefaultInstance(), List.of(change.build()))
                        .toByteArray());
    }

    @Test
    void aQueryAnalysesAnAlertOnlyFromItsLatestEpisode() {
        AlertRecord.Builder again = slow("shop");
        again.getPendingAtBuilder().setWallUnixMillis(5_000).setStateNanos(SECOND);
        again.getEpisodeBuilder().setNoticedUnixMillis(305_000);
        slow("wiki").getEpisodeBuilder().setEnded(true);
        ControlState state = new ControlState(ControlLimits.SHIPPED, new Tally("control"));
        apply(state, 1, AlertChange.newBuilder().setAfter(again));
        apply(state, 2, AlertChange.newBuilder().setAfter(slow("wiki")));

        assertThat(SymptomAlerts.withSigns(state.view()))
                .map(alert -> alert.getId() + " " + alert.getPendingAt().getWallUnixMillis() + " "
                        + alert.getPendingAt().getStateNanos() / SECOND)
                .containsExactly("shop 305000 301");
    }

    @Test
    void aCertainCauseOpensItsIncidentAsSoonAsASymptomFires() throws Exception {
        slow("shop").setPhase(AlertPhase.PHASE_PENDING);
        assertThat(evaluate(0, once(cause("db", 0, "shop")))).isEmpty();
        slow("shop").setPhase(AlertPhase.PHASE_FIRING);
        assertThat(evaluate(0, once(cause("db", 0, "shop")))).containsExactly("db");
        assertThat(links.held()).containsExactly("service_latency shop");
    }

    @Test
    void aSymptomWithACauseOfItsOwnWaitsForThatInsteadOfJoiningAnother() throws Exception {
        connect("db", "cache", "shop", "cart");
        incident("db");
        slow("shop").setCauseId("incident db");
        slow("cart");
        Cause[] causes = {cause("db", 0, "shop"), cause("cache", 0, "cart")};

        assertThat(evaluate(5, once(causes))).containsExactly("db");
        assertThat(links.causes()).doesNotContainKey("cart");
        assertThat(links.held()).contains("service_latency cart");
        assertThat(evaluate(10, twice(causes))).containsExactly("cache", "db");
    }

    @Test
    void symptomsWithoutACauseAreOneIncidentOnlyIfTheyAreKnownToBeConnected() throws Exception {
        connect("shop", "stock");
        slow("shop");
        slow("stock");
        assertThat(evaluate(9, once())).isEmpty();
        assertThat(evaluate(10, once())).hasSize(1);
        assertThat(detection().finding().summary()).contains("; cause unclear, since", "; affects shop");

        assertThat(evaluate(29, Findings.NONE)).isEmpty();
        assertThat(evaluate(30, Findings.NONE)).containsExactly("shop", "stock");
    }

    private AlertRecord.Builder target() {
        components.put(ServiceId.of("home"), 1);
        return alert("home", "target_down")
                .setSeverity("critical")
                .putLabels("target", "home")
                .putLabels("team", "web");
    }

    @Test
    void anExplainedTargetOpensAnIncidentWithItsLabelsAndSeverity() throws Exception {
        target();
        assertThat(evaluate(0, once(cause("db", 0).withShares(Map.of("target_down home", 1.0)))))
                .containsExactly("db");
        assertThat(links.held()).containsExactly("target_down home");
        assertThat(links.severities().values()).containsExactly("critical");
        assertThat(detection().finding().labels()).containsEntry("team", "web");
    }

    @Test
    void anUnexplainedTargetIsSentByItselfAndAnOutsideOneAtOnce() throws Exception {
        target();
        alert("partner", "target_down").putLabels("target", "partner");
        evaluate(1, once());
        assertThat(links.held()).containsExactly("target_down home");
        assertThat(evaluate(10, once())).isEmpty();
        assertThat(links.held()).isEmpty();
    }

    @Test
    void aVictimThatCatchesUpDoesNotReplaceTheCause() throws Exception {
        incident("db").getCauseBuilder().setMechanism("no_answer").addAffectedServices("shop");
        slow("shop").setCauseId("incident db");
        assertThat(evaluate(90, twice(cause("shop", 0, "shop")))).containsExactly("db");
    }

    @Test
    void aNewLeaderJoinsNoSymptomToAnIncidentBeforeItsFirstAnalysis() throws Exception {
        incident("blog");
        slow("blog").setCauseId("incident blog");
        slow("shop");
        evaluate(90, 5, Findings.NONE);
        assertThat(links.causes()).containsOnlyKeys("blog");
        assertThat(links.held()).containsExactly("service_latency shop");
    }

    @Test
    void aNewLeaderDoesNotAnnounceTheTargetOfASiteThatHasYetToReport() throws Exception {
        incident("db");
        target().setCauseId("incident db");
        alert("shop", "service_errors").putLabels("service", "shop").setCauseId("incident db");
        evaluate(60, Findings.NONE);
        assertThat(links.plan().victims()).isEmpty();

        alerts.remove("shop");
        evaluate(60, Findings.NONE);
        assertThat(links.plan().victims()).containsOnlyKeys("target_down home");
    }

    @Test
    void aStuckProgramThatLeadsASymptomWaitsForNothing() throws Exception {
        alert("frozen", "program_stuck").putLabels("node", "n2").putLabels("program", "db");
        slow("shop");
        evaluate(1, once(cause("db", 0, "shop")));
        assertThat(links.causes()).isEqualTo(Map.of("shop", "frozen"));
        assertThat(links.held()).isEmpty();
    }

    @Test
    void aCriticalTargetWaitsForItsIncidentToRise() throws Exception {
        incident("db");
        target();
        evaluate(60, 0, once(cause("db", 0).withShares(Map.of("target_down home", 1.0))));
        assertThat(links.held()).containsExactly("target_down home");
        assertThat(links.severities().values()).containsExactly("critical");
    }

    @Test
    void aClearedSymptomIsHeldInCaseItReturnsUnjudged() throws Exception {
        slow("shop").getClearSinceBuilder().setStateNanos(SECOND);
        evaluate(60, Findings.NONE);
        assertThat(links.held()).containsExactly("service_latency shop");
    }

    @Test
    void aSilencedTargetOpensNoIncident() throws Exception {
        target().setSilencedBy("maintenance");
        assertThat(evaluate(40, once(cause("db", 0).withShares(Map.of("target_down home", 1.0)))))
                .isEmpty();
    }

    @Test
    void aRuleThatPagedFirstStaysOnTopOfTheIncidentAndGetsItsCause() throws Exception {
        Detection own = open(ofRule("TooManyErrors", "service", "shop"), 0);
        alert("TooManyErrors", "").addNotificationsBuilder().setReceiver("ops");
        slow("shop");
        evaluate(20, once(cause("db", 0, "shop")), own);
        assertThat(links.causes())
                .isEqualTo(Map.of("root_cause " + detection().finding().key(), "TooManyErrors"));
        incident("db").setCauseId("TooManyErrors");
        slow("shop").setCauseId("incident db");
        evaluate(21, once(cause("db", 0, "shop")), own);
        assertThat(links.causes()).isEqualTo(Map.of("shop", "incident db"));
        assertThat(links.plan()
                        .diagnoses()
                        .get(CausePlan.trouble(alerts.get("TooManyErrors")))
                        .getSubject())
                .isEqualTo("db");
    }

    private static Detection ofRule(String rule, String... labels) {
        return new Detection(
                new Finding(
                        rule,
                        "1-" + Integer.toHexString(rule.hashCode()) + "|query-rule",
                        rule,
                        rule,
                        Labels.of(labels).toMap(),
                        List.of()),
                true);
    }

    private Detection open(Detection detection, int second) {
        alert(detection.finding().kind(), detection.finding().kind())
                .setKey(detection.finding().key())
                .putAllLabels(detection.finding().labels())
                .getPendingAtBuilder()
                .setWallUnixMillis(second * 1_000L);
        return detection;
    }

    @Test
    void theAlertOfARuleGroupWaitsForTheIncidentOfItsServiceAndJoinsIt() throws Exception {
        slow("shop");
        Detection burn = ofRule("objective_burn", "service", "shop");
        Detection unrelated = ofRule("program_queue", "job", "blog", "node", "n1");
        evaluate(1, Findings.NONE, open(burn, 0), open(unrelated, 0));
        assertThat(links.held())
                .filteredOn(held -> held.contains("|"))
                .singleElement()
                .asString()
                .startsWith("objective_burn");

        incident("db");
        slow("shop").setCauseId("incident db");
        evaluate(
                600,
                once(cause("db", 0, "shop")),
                open(burn, 590),
                open(unrelated, 10),
                open(ofRule("DiskIsSlow", "node", "n2"), 60),
                open(ofRule("ClockSkew", "node", "n2"), 500));
        assertThat(links.causes())
                .isEqualTo(Map.of("shop", "incident db", "objective_burn", "incident db", "DiskIsSlow", "incident db"));
    }

    @Test
    void theAlertOfARuleGroupJoinsTheFailureOfTheProgramThatItIsNamedAfter() throws Exception {
        alert("down", "program_down").putLabels("node", "n2").putLabels("program", "redis-server");
        evaluate(
                70,
                Findings.NONE,
                open(ofRule("RedisDown", "node", "n2"), 10),
                open(ofRule("PostgresqlDown", "node", "n2"), 10));
        assertThat(links.causes()).isEqualTo(Map.of("RedisDown", "down"));
    }

    @Test
    void unconnectedSymptomsAreTwo() throws Exception {
        slow("shop");
        slow("blog");
        components.putAll(Map.of(ServiceId.of("shop"), 0, ServiceId.of("blog"), 1));
        assertThat(evaluate(10, once())).containsExactly("blog", "shop");
    }

    @Test
    void anIncidentDoesNotHideAServiceWhoseSpansTheAnalysisMisses() throws Exception {
        incident("db");
        slow("shop").setCauseId("incident db");
        slow("fast-clock");
        components.put(ServiceId.of("shop"), 0);
        assertThat(evaluate(40, once(cause("db", 0, "shop")))).containsExactlyInAnyOrder("db", "fast-clock");
    }

    @Test
    void aSlowLinkDoesNotHideUnexplainedFailures() throws Exception {
        alert("link", "link_rtt");
        slow("shop").putLabels("cause_link", "n2,n3").setCauseId("link");
        alert("front", "service_errors").putLabels("service", "front");
        assertThat(evaluate(10, once())).containsExactly("front");
        assertThat(links.causes()).containsEntry("shop", "link").doesNotContainKey("front");
    }

    @Test
    void failuresWithAnotherCauseDoNotReplaceTheExplanationOfASlowLink() throws Exception {
        incident("n1 ↔ n2").getCauseBuilder().setSymptom("latency");
        slow("shop").setCauseId("incident n1 ↔ n2");
        alert("front", "service_errors").putLabels("service", "front");
        assertThat(evaluate(3, twice(cause("front", 1, "front")))).containsExactly("front", "n1 ↔ n2");
    }

    @Test
    void aStuckPoolDoesNotReplaceTheDatabaseWhoseCallsHang() throws Exception {
        incident("db").getCauseBuilder().setKind(Cause.DEPENDENCY);
        slow("shop").setCauseId("incident db");
        Cause pool = cause("shop", 0, "shop");
        CauseSuspect.Builder suspect = pool.suspect().toBuilder();
        suspect.addEvidenceBuilder().setSignal("pool");
        assertThat(evaluate(90, twice(pool.with(suspect.build())))).containsExactly("db");
    }

    @Test
    void severityFollowsTheLossAndNeverFalls() throws Exception {
        slow("shop");
        evaluate(0, once(cause("db", 0.2, "shop")));
        assertThat(links.severities().values()).containsExactly("warning");
        evaluate(0, once(cause("db", 0.57, "shop")));
        assertThat(links.severities().values()).containsExactly("critical");

        incident("db");
        slow("shop").setCauseId("incident db");
        evaluate(60, once(cause("db", 0.57, "shop")));
        assertThat(links.severities().values()).as("a rise pages again").containsExactly("warning");
        incident("db").setSeverity("critical");
        evaluate(60, once(cause("db", 0, "shop")));
        assertThat(links.severities().values()).containsExactly("critical");
    }

    @Test
    void theFirstPageHasTheSeverityOfTheLatestCounts() throws Exception {
        alert("shop", "service_errors").putLabels("service", "shop");
        for (double certainLoss : List.of(0.45, 0.55)) {
            symptoms.put(
                    Symptom.id("service_errors", "shop"),
                    new Symptom(
                            ServiceRule.ERRORS,
                            ServiceId.of("shop"),
                            "shop",
                            "",
                            AlertDetails.getDefaultInstance(),
                            0,
                            true,
                            true,
                            0.33,
                            certainLoss / 2,
                            new Loss(certainLoss, 0, "", 0, false),
                            true,
                            Silence.Process.PROCESS_UNKNOWN,
                            List.of()));
            evaluate(0, once(cause("db", 0.2, "shop")));

            assertThat(links.severities().values()).containsExactly(certainLoss < 0.5 ? "warning" : "critical");
        }
    }

    @Test
    void theLossIsNotAveragedWithTheRepair() throws Exception {
        alert("shop", "service_errors").putLabels("service", "shop").setCauseId("incident db");
        CauseSuspect.Builder sent = incident("db")
                .getCauseBuilder()
                .setSymptom("errors")
                .setLossSubject("shop")
                .setLoss("100% of requests to shop fail");
        for (boolean recedes : List.of(true, false)) {
            symptoms.put(
                    Symptom.id("service_errors", "shop"),
                    new Symptom(
                            ServiceRule.ERRORS,
                            ServiceId.of("shop"),
                            "shop",
                            "",
                            AlertDetails.getDefaultInstance(),
                            0,
                            true,
                            true,
                            0.86,
                            0.8,
                            new Loss(1, 1, "", 0, recedes),
                            true,
                            Silence.Process.PROCESS_UNKNOWN,
                            List.of()));
            evaluate(120, twice());

            assertThat(plan.detections.values())
                    .singleElement()
                    .extracting(each -> each.finding().summary())
                    .asString()
                    .contains(recedes ? sent.getLoss() : "86% of requests to shop fail");
        }
    }

    @Test
    void aSeverityThatTheUserHasSetHolds() throws Exception {
        settings = Map.of("tracing.alerts.severity", "warning");
        slow("shop");
        evaluate(0, once(cause("db", 1, "shop")));
        assertThat(links.severities().values()).containsExactly("warning");
    }

    @Test
    void silencedSymptomsOpenNothing() throws Exception {
        slow("shop").setSilencedBy("s");
        assertThat(evaluate(600, twice(cause("db", 0, "shop")))).isEmpty();
    }

    @Test
    void aFiringNetworkAlertLeadsWhatItsLinkSlows() throws Exception {
        slow("shop");
        alert("zone", "shared_rtt");
        alert("other", "link_loss").putLabels("from", "n1").putLabels("to", "n4");
        Findings findings = twice(cause("n1 ↔ n2", 0, "shop"));
        assertThat(evaluate(60, findings)).isEmpty();
        assertThat(links.causes()).isEqualTo(Map.of("shop", "zone"));

        alert("zone", "shared_rtt").setSilencedBy("s");
        assertThat(evaluate(60, findings)).hasSize(1);
    }

    @Test
    void aLinkThatExplainsTheExamplesNeedsNoAnalysis() throws Exception {
        slow("shop").putLabels("cause_link", "n1,n2");
        alert("link", "link_rtt").putLabels("from", "n2").putLabels("to", "n1");
        assertThat(evaluate(60, Findings.NONE)).isEmpty();
        assertThat(links.causes()).isEqualTo(Map.of("shop", "link"));
    }

    @Test
    void aLinkAlertThatComesLaterExplainsAnUnclearIncidentAndDoesNotPage() throws Exception {
        incident("shop").getCauseBuilder().setKind(Cause.UNKNOWN).setIdentity("");
        slow("shop").putLabels("cause_link", "n1,n2").setCauseId("incident shop");
        assertThat(evaluate(60, once())).as("without an alert about the link").containsExactly("shop");

        alert("link", "link_loss").putLabels("from", "n2").putLabels("to", "n1").setPhase(AlertPhase.PHASE_PENDING);
        assertThat(evaluate(61, once())).containsExactly("n1 ↔ n2");
        assertThat(detection().finding().key()).isEqualTo("incident shop");
        assertThat(detection().finding().summary()).startsWith("n1 ↔ n2: the link has packet loss");
        assertThat(links.causes()).isEqualTo(Map.of("shop", "incident shop", "link", "incident shop"));
    }

    @Test
    void aLinkDoesNotTakeOverAnIncidentWithAnotherCause() throws Exception {
        incident("db");
        slow("shop").putLabels("cause_link", "n1,n2").setCauseId("incident db");
        alert("link", "link_rtt").putLabels("from", "n2").putLabels("to", "n1");
        assertThat(evaluate(60, once())).containsExactly("db");
        assertThat(links.causes()).doesNotContainKey("link");
    }

    @Test
    void requestsThatAreSlowOnlyOnAnImpairedNodeBelongToIt() throws Exception {
        NodeId impaired = new NodeId(3, 3);
        alert("n3", "node_impaired").setKey(impaired.toString());
        components.putAll(Map.of(ServiceId.of("there"), 0, ServiceId.of("everywhere"), 1));
        Map.of("there", 2, "everywhere", 80).forEach((service, elsewhere) -> {
            List<Symptom.Part> parts = List.of(
                    new Symptom.Part(impaired, 90, "", List.of()),
                    new Symptom.Part(new NodeId(1, 1), elsewhere, "", List.of()));
            slow(service);
            symptoms.put(
                    Symptom.id("service_latency", service),
                    new Symptom(
                            ServiceRule.LATENCY,
                            ServiceId.of(service),
                            service,
                            "",
                            AlertDetails.getDefaultInstance(),
                            0,
                            true,
                            true,
                            1,
                            false,
                            Silence.Process.PROCESS_UNKNOWN,
                            parts));
        });
        assertThat(evaluate(60, twice())).containsExactly("everywhere");
        assertThat(links.causes()).isEqualTo(Map.of("there", "n3"));
    }

    @Test
    void aLostHostLeadsTheIncidentOfAServiceThatRanOnIt() throws Exception {
        slow("shop");
        alert("n9", "node_unreachable").setKey(nodes.id("n3").toString()).putLabels("node", "n9");
        assertThat(evaluate(20, once(cause("stock", 0, "shop")))).isEmpty();
        assertThat(links.causes()).isEqualTo(Map.of("shop", "n9"));
        assertThat(links.plan().diagnoses().values())
                .map(cause -> cause.getKind() + " " + cause.getSubject())
                .containsExactly("host n9");
    }

    @Test
    void anIncidentKeepsItsKeyWhileItsCommitIsSlow() throws Exception {
        slow("shop");
        evaluate(1, once(cause("db", 0, "shop")));
        String key = detection().finding().key();
        evaluate(5, twice(cause("cache", 0, "shop")));
        assertThat(detection().finding().key()).isEqualTo(key);
    }

    @Test
    void aBetterExplanationKeepsTheKeyAndTheLabels() throws Exception {
        incident("db");
        slow("shop").setCauseId("incident db");
        assertThat(evaluate(10, once(cause("cache", 0, "shop")))).containsExactly("db");
        assertThat(evaluate(10, twice(cause("cache", 0, "shop")))).containsExactly("cache");
        assertThat(detection().finding())
                .returns("incident db", Finding::key)
                .returns(Map.of("service", "db"), Finding::labels);
        assertThat(evaluate(10, twice())).as("never back to unclear").containsExactly("db");
    }

    @ParameterizedTest
    @CsvSource({"n2, true", "n3, false"})
    void callsThatDryUpBehindAFailingComponentAreItsEffectAndAreNotAnnounced(String host, boolean effect)
            throws Exception {
        incident("db").getCauseBuilder().setMechanism("stopped");
        slow("shop").setCauseId("incident db");
        AlertRecord.Builder stop = alert("scripts", "service_absent").putLabels("service", "scripts");
        stop.getDetailsBuilder().setLostCalls("scripts has stopped its usual calls to postfix");
        stop.getPendingAtBuilder().setWallUnixMillis(45_000);
        Entity db = Entity.instance("n1", "db");
        Cause stopped = new Cause(
                cause("db", 0).suspect().toBuilder().setMechanism("stopped").build(),
                ServiceId.of("shop"),
                Map.of("service_latency shop", 1.0),
                true,
                true,
                0,
                Set.of(),
                false,
                new Locus(db, Locus.Nature.EXPLAINED, List.of(Entity.instance("n2", "shop"), db)));
        Reach scripts = new Reach(Set.of(Entity.host(host)), Set.of(), Set.of());
        Findings findings = Findings.NONE.next(
                new Analyst.Request(List.of(slow("shop").build(), stop.build()), List.of(), List.of()),
                new Explanation(List.of(stopped), new Facts(), Map.of("service_absent scripts", scripts)),
                0);

        assertThat(evaluate(60, 15, findings)).hasSize(effect ? 1 : 2);
        assertThat(links.causes().containsKey("scripts")).isEqualTo(effect);
        assertThat(links.plan().victims()).isEmpty();
    }

    private void crashed(String program) {
        alerts.remove("crash");
        alert("crash", "program_down")
                .setKey(nodes.id("n2") + "|" + program)
                .putAllLabels(Map.of("node", "n2", "program", program, "ports", "9"));
    }

    @Test
    void aCrashOnTheSameHostDoesNotTakeOverAnUnrelatedOutage() throws Exception {
        slow("shop");
        Cause silent = cause("shop", 0, "shop");
        for (String other : List.of("Redis", "stock")) {
            crashed(other);
            assertThat(evaluate(1, once(silent))).as(other).containsExactly("shop");
        }
        for (String own : List.of("shop", "node")) {
            crashed(own);
            assertThat(evaluate(1, once(silent))).as(own).isEmpty();
            assertThat(links.causes()).containsEntry("shop", "crash");
        }
        Cause answering =
                new Cause(silent.suspect(), silent.service(), silent.shares(), true, true, 0, Set.of(), false);
        assertThat(evaluate(1, once(answering))).containsExactly("shop");
    }

    @Test
    void anOldIncidentDoesNotTakeOverANewAlertAboutItsHost() throws Exception {
        incident("shop");
        slow("shop").setCauseId("incident shop");
        alert("disk", "host_disk_full")
                .putLabels("node", "n2")
                .getPendingAtBuilder()
                .setWallUnixMillis(600_000);
        Cause cause = cause("shop", 0, "shop");
        evaluate(
                610,
                once(cause.with(cause.suspect().toBuilder()
                        .setOnset(Timestamps.fromSeconds(550))
                        .build())));
        assertThat(links.causes()).doesNotContainKey("disk");
    }

    @ParameterizedTest
    @CsvSource({"10, high, true", "25, high, false", "65, high, false", "10, low, true", "65, low, false"})
    void anOomKillStandsOnlyForTroubleThatBeganWithIt(int onsetSeconds, String confidence, boolean leads)
            throws Exception {
        alert("shop", "service_errors")
                .putLabels("service", "shop")
                .getPendingAtBuilder()
                .setWallUnixMillis(1_000L * onsetSeconds);
        alert("kill", "host_oom_kill").putLabels("node", "n2");
        Cause cause = cause("n2", 1, "shop");
        evaluate(
                100,
                twice(cause.with(cause.suspect().toBuilder()
                        .setKind(Cause.HOST)
                        .setConfidence(confidence)
                        .setOnset(Timestamps.fromSeconds(confidence.equals("high") ? onsetSeconds : 0))
                        .build())));

        assertThat("kill".equals(links.causes().get("shop"))).isEqualTo(leads);
    }

    @ParameterizedTest
    @CsvSource({
        "host_oom_kill, 0, failing, medium, false",
        "host_memory, 0, failing, medium, false",
        "host_oom_kill, 0, error, high, false",
        "host_oom_kill, 0, limit, high, false",
        "host_disk_full, 40, crashed, high, false",
        "host_disk_full, 0, frozen, high, false",
        "host_oom_kill, 10, stopped, high, true",
        "host_disk_full, 10, error, high, true",
        "host_disk_full, 40, limit, high, true"
    })
    void aShortageStandsOnlyForAnOutageThatItFits(
            String rule, int secondsLater, String mechanism, String confidence, boolean fits) throws Exception {
        alert("shop", "service_errors").putLabels("service", "shop");
        alert("shortage", rule).putLabels("node", "n2").getPendingAtBuilder().setWallUnixMillis(1_000L * secondsLater);
        Cause cause = cause("nginx", 1, "shop");
        List<String> opened = evaluate(
                60,
                twice(cause.with(cause.suspect().toBuilder()
                        .setMechanism(mechanism)
                        .setConfidence(confidence)
                        .build())));
        assertThat(opened).hasSize(fits ? 0 : 1);
        assertThat(links.causes()).isEqualTo(fits ? Map.of("shop", "shortage") : Map.of());
    }

    @ParameterizedTest
    @CsvSource({"target_latency, false, false", "target_latency, true, true", "target_down, false, true"})
    void aFewSlowProbesGiveNoTitleToTheCulpritsPage(String rule, boolean firing, boolean titled) throws Exception {
        AlertRecord.Builder target = alert("blog", rule).putLabels("target", "blog");
        if (!firing) {
            target.setPhase(AlertPhase.PHASE_PENDING).clearFiringAt();
        }
        AlertRecord.Builder disk =
                alert("disk", "host_disk_full").setSeverity("critical").putLabels("node", "n2");
        Cause cause = cause("nginx", 1).withShares(Map.of(rule + " blog", 1.0));
        evaluate(
                60,
                twice(cause.with(cause.suspect().toBuilder()
                        .setMechanism("limit")
                        .setLoss("blog is in trouble")
                        .setLossSubject("blog")
                        .build())));
        assertThat(links.plan().diagnoses().containsKey(CausePlan.trouble(disk)))
                .isEqualTo(titled);
    }

    @Test
    void anUnclearIncidentThatWasAboutToResolveTakesItsExplanation() throws Exception {
        AlertRecord.Builder unclear = incident("shop");
        unclear.getCauseBuilder().setKind(Cause.UNKNOWN).setIdentity("");
        unclear.getClearSinceBuilder().setStateNanos(20 * SECOND);
        slow("shop").setCauseId("incident shop");
        evaluate(30, once(cause("db", 0, "shop")));
        assertThat(plan.detections.values())
                .extracting(each -> each.finding().key())
                .containsExactly("incident shop");
    }

    @Test
    void aProgramsAlertLeadsIfItFiresFirstAndIsHeldIfItComesLater() throws Exception {
        slow("shop");
        Map<String, String> labels = Map.of("node", "n2", "ports", "5432");
        Detection crash = new Detection(new Finding("program_down", "pg", "pg", "", labels, List.of()), true);
        incident("db");
        slow("shop").setCauseId("incident db");
        evaluate(20, once(cause("db", 0, "shop")), crash);
        assertThat(links.held()).containsExactly("program_down pg");

        alert("pg", "program_down").putAllLabels(labels).setSeverity("critical");
        evaluate(20, once(cause("db", 0, "shop")), crash);
        assertThat(links.causes()).containsEntry("pg", "incident db");
        assertThat(links.severities().values()).containsExactly("critical");

        alerts.remove("incident db");
        assertThat(evaluate(20, once(cause("db", 0, "shop")), crash)).isEmpty();
        assertThat(links.causes()).isEqualTo(Map.of("shop", "pg"));
    }

    @Test
    void anAnalysisThatLacksTheDeeperSpansDoesNotBlameAVictim() throws Exception {
        incident("db").getCauseBuilder().setSymptom("errors").addAffectedServices("checkout");
        alert("shop", "service_errors").putLabels("service", "shop").setCauseId("incident db");
        Cause victim = cause("checkout", 0, "shop");
        CauseSuspect.Builder suspect =
                victim.suspect().toBuilder().setService("checkout").setSymptom("errors");
        assertThat(evaluate(30, twice(victim.with(suspect.build())))).containsExactly("db");
        assertThat(evaluate(30, twice(victim.with(suspect.setKind(Cause.VERSION).build()))))
                .containsExactly("checkout");
    }

    @Test
    void aTargetThatOutlastsItsIncidentDoesNotStandForTheNext() throws Exception {
        target().setCause(cause("db", 0).suspect());
        slow("shop");
        assertThat(evaluate(600, 1, once(cause("db", 0, "shop")))).containsExactly("db");
    }

    @Test
    void anObjectiveThatFiresAfterTheRepairJoinsItsIncident() throws Exception {
        incident("db").getClearSinceBuilder();
        slow("shop").setCauseId("incident db").getClearSinceBuilder();
        Detection burn = ofRule("objective_burn", "service", "shop");
        evaluate(100, Findings.NONE, open(burn, 100));
        assertThat(links.causes()).isEqualTo(Map.of("objective_burn", "incident db", "shop", "incident db"));

        slow("shop").setPhase(AlertPhase.PHASE_RESOLVED).getResolvedAtBuilder().setWallUnixMillis(120_000);
        evaluate(200, Findings.NONE, open(burn, 200), open(ofRule("QueueIsLong", "service", "shop"), 200));
        assertThat(links.causes()).isEqualTo(Map.of("objective_burn", "incident db"));
        evaluate(400, Findings.NONE, open(burn, 400));
        assertThat(links.causes()).isEmpty();
    }

    @Test
    void aCrashIsHiddenNeitherByAnotherProgramsDiskNorByANamesake() throws Exception {
        alert("shop", "service_errors").putLabels("service", "shop");
        alert("disk", "host_disk_full").putAllLabels(Map.of("node", "n2", "mount", "/db", "program", "PostgreSQL"));
        for (String port : List.of("6379", "6380")) {
            alert(port, "program_down")
                    .putAllLabels(Map.of("node", "n2", "program", "Redis", "ports", port))
                    .getPendingAtBuilder()
                    .setStateNanos(1);
        }
        Cause plain = cause("Redis", 1, "shop");
        Cause crash = new Cause(
                plain.suspect().toBuilder()
                        .setKind(Cause.PROGRAM)
                        .setMechanism("crashed")
                        .build(),
                plain.service(),
                plain.shares(),
                true,
                true,
                1,
                Set.of(),
                true,
                new Locus(Entity.instance("n2", "Redis"), Locus.Nature.EXPLAINED, List.of()));
        assertThat(evaluate(60, twice(crash))).isEmpty();
        assertThat(links.causes()).isEqualTo(Map.of("shop", "6379"));
    }

    @Test
    void replicasThatCrashTogetherPageOnce() throws Exception {
        Detection[] crashes = Stream.of("h1", "h2")
                .map(host -> new Detection(
                        new Finding("program_down", host, host, "", Map.of("program", "puma", "node", host), List.of()),
                        true))
                .toArray(Detection[]::new);
        evaluate(0, Findings.NONE, crashes);
        assertThat(links.held()).hasSize(2);

        Stream.of(crashes)
                .forEach(crash -> alert(crash.finding().key(), "program_down")
                        .putAllLabels(crash.finding().labels()));
        evaluate(1, Findings.NONE, crashes);
        assertThat(links.causes()).isEqualTo(Map.of("h2", "h1"));
        assertThat(links.plan().victims().get("program_down h2").text()).isEqualTo("h2 has the same fault");
    }

    @ParameterizedTest
    @CsvSource({
        "gunicorn, app@1.service, app@2.service, true",
        "gunicorn, shop-1.service, shop-2.service, true",
        "gunicorn, '', '', true",
        "gunicorn, shop.service, blog.service, false",
        "Redis, '', '', false"
    })
    void replicasOnOneHostDifferOnlyInTheirPortAndNumber(String program, String unit, String other, boolean replicas)
            throws Exception {
        alert("a", "program_down").putAllLabels(Map.of("node", "h1", "program", program, "ports", "1", "unit", unit));
        alert("b", "program_down").putAllLabels(Map.of("node", "h1", "program", program, "ports", "2", "unit", other));
        evaluate(1, Findings.NONE);
        assertThat(links.causes()).isEqualTo(replicas ? Map.of("b", "a") : Map.of());
    }

    @ParameterizedTest
    @CsvSource({"2s, 3, true", "2s, 1, false", "40s, 20, false", ", 3, false", ", 20, true"})
    void anEpisodeHasEndedByTheTimeThatItsIncidentResolves(String time, int healthySeconds, boolean ended)
            throws Exception {
        settings = time == null ? Map.of() : Map.of("tracing.alerts.for", time);
        slow("shop").getClearSinceBuilder().setStateNanos((60 - healthySeconds) * SECOND);
        evaluate(60, Findings.NONE);
        assertThat(plan.alerts.getFirst().getEpisode().getEnded()).isEqualTo(ended);
    }

    @Test
    void aSilencedSymptomWithItsOwnCauseJoinsNoOtherIncident() throws Exception {
        incident("db");
        slow("shop").setCauseId("incident db");
        slow("blog").setSilencedBy("upgrade");
        evaluate(20, twice(cause("db", 1, "shop"), cause("php", 1, "blog")));
        assertThat(links.causes()).containsOnlyKeys("shop");
    }
}
