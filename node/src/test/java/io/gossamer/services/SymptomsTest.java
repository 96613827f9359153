package io.gossamer.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.gossamer.alerting.state.PaperMesh;
import io.gossamer.control.ControlView;
import io.gossamer.detect.Verdict;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.ServiceBaseline;
import io.gossamer.proto.ServiceHealthReport.Silence;
import io.gossamer.proto.StateMoment;
import io.gossamer.proto.TraceSummary;
import io.gossamer.topology.ServiceId;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** From spans on two nodes to the leader's symptoms. Most tests begin with four healthy minutes. */
@Tag("slow")
class SymptomsTest {
    private Services services;
    private Services.Traffic users;

    private void start(double perSecond, Map<String, String> settings) throws Exception {
        services = new Services(settings);
        users = services.add(perSecond);
        assertThat(services.run(240)).isNegative();
    }

    private void start(double perSecond) throws Exception {
        start(perSecond, Map.of());
    }

    private Symptom symptom() {
        assertThat(services.monitor.symptoms()).hasSize(1);
        return services.monitor.symptoms().get(0);
    }

    @Test
    void anOutageIsCertainWithinFifteenSecondsAndOverSoonAfterItEnds() throws Exception {
        start(6);
        users.failedShare = 1;
        assertThat(services.run(30)).isBetween(9, 15);
        assertThat(symptom().summary()).matches("100.0% of 1\\d\\d requests to shop failed in \\d\\ds");
        assertThat(symptom().entry()).isTrue();

        users.failedShare = 0;
        services.run(20);
        assertThat(services.assessment(ServiceRule.ERRORS)).isInstanceOf(Assessment.Healthy.class);
    }

    @Test
    void anOutageIsNotDatedByEarlierFailures() throws Exception {
        start(2);
        for (int burst = 0; burst < 2; burst++) {
            users.failedShare = 0.1;
            services.run(60);
            users.failedShare = 0;
            services.run(150);
        }
        long began = services.clock.wallMillis();
        users.failedShare = 1;
        for (int second = 0; second < 30; second++) {
            if (services.run(1) > 0) {
                break;
            }
        }
        assertThat(symptom().ripe()).isTrue();
        assertThat(symptom().onsetUnixMillis()).isCloseTo(began, within(15_000L));
    }

    @Test
    void aBurstThatCompletesTheEvidenceOfEarlierOnesIsDatedByItself() {
        double[] bad = {6, 0, 0, 0, 0, 0, 0, 0, 0, 5, 0, 0, 0, 0, 0, 0, 0, 0, 5};
        double[] trickle = {1, 0, 0, 0, 2, 1, 0, 1, 2, 0, 1, 1, 0, 0, 0, 2, 1, 1, 1};
        double[] total = new double[bad.length];
        Arrays.fill(total, 70);

        BadShare bursts = new BadShare(BadShare.Scale.SLOTS, bad, total, 1, 0.0001, 0.05);
        BadShare steady = new BadShare(BadShare.Scale.SLOTS, trickle, total, 1, 0.0001, 0.05);

        assertThat(bursts.episodePeriods()).isOne();
        assertThat(steady.episodePeriods()).isEqualTo(trickle.length);
    }

    @Test
    void twoBurstsHaveLastedOnlyIfNothingSucceededBetweenThem() {
        double[] bad = Arrays.copyOf(new double[] {4, 3, 0, 0, 0, 0, 0, 0, 7}, 30);
        double[] polls = Arrays.copyOf(new double[] {5, 6, 1, 1, 1, 2, 2, 1, 12}, 30);
        double[] retries = Arrays.copyOf(new double[] {5, 6, 0, 0, 0, 0, 0, 0, 12}, 30);

        assertThat(new BadShare(BadShare.Scale.STEPS, bad, polls, 1, 0.0001, 0.05).hasLasted(8))
                .isFalse();
        assertThat(new BadShare(BadShare.Scale.STEPS, bad, retries, 1, 0.0001, 0.05).hasLasted(8))
                .isTrue();
    }

    @Test
    void restartsOfAFewSecondsStayQuiet() throws Exception {
        start(50);
        for (int restart = 0; restart < 4; restart++) {
            users.failedShare = 1;
            assertThat(services.run(4)).isNegative();
            users.failedShare = 0;
            assertThat(services.run(15)).isNegative();
        }
    }

    @Test
    void theFailuresOfOneReplicaAddUpWithTheOtherOnes() throws Exception {
        start(6);
        services.add(12).node = 1;
        users.failedShare = 1;
        assertThat(services.run(40)).isBetween(9, 28);
        assertThat(symptom().share()).isCloseTo(0.33, within(0.08));
    }

    @Test
    void rareFailuresOfManyRequestsAreFoundUnlessTheUserHasSetAHigherLimit() throws Exception {
        start(200);
        users.failedShare = 0.005;
        assertThat(services.run(90)).isBetween(40, 60);

        start(200, Map.of("tracing.alerts.error_ratio", "5%"));
        users.failedShare = 0.005;
        assertThat(services.run(90)).isNegative();
    }

    @Test
    void aUsualShareOfFailuresIsHealthy() throws Exception {
        services = new Services(Map.of());
        services.add(50).failedShare = 0.03;
        assertThat(services.run(900)).isNegative();
        assertThat(services.assessment(ServiceRule.ERRORS)).isInstanceOf(Assessment.Healthy.class);
    }

    @Test
    void aSecondAddedToATenthOfTheRequestsIsFound() throws Exception {
        start(6);
        users.slowShare = 0.09;
        assertThat(services.run(60)).isBetween(18, 38);
        assertThat(symptom().rule()).isEqualTo(ServiceRule.LATENCY);
    }

    @Test
    void aSlowdownIsNoRecoveryAfterHalfAnHourOrARestart() throws Exception {
        services = new Services(Map.of());
        users = services.add(6);
        users.millis = 100;
        services.run(240);
        users.millis = 230;
        for (int minute = 0; minute < 30; minute++) {
            services.run(60);
            assertThat(services.assessment(ServiceRule.LATENCY))
                    .as("minute %d", minute)
                    .isInstanceOf(Assessment.Troubled.class);
            if (minute == 10) {
                services.restart();
            }
        }
    }

    @Test
    void aRestartDoesNotEndTheFailureOfARareOperation() throws Exception {
        start(4);
        Services.Traffic pay = services.add(0.14);
        pay.operation = "POST /pay";
        services.run(300);
        pay.failedShare = 1;
        assertThat(services.run(300)).isPositive();
        services.restart();
        for (int second = 0; second < 300; second++) {
            services.run(1);
            assertThat(services.assessment(ServiceRule.ERRORS))
                    .as("second %d", second)
                    .isNotInstanceOf(Assessment.Healthy.class);
        }
        pay.failedShare = 0;
        services.run(300);
        assertThat(services.assessment(ServiceRule.ERRORS)).isInstanceOf(Assessment.Healthy.class);
    }

    @Test
    @Tag("soak")
    void aDayOfSlownessIsAdoptedVisibly() throws Exception {
        start(1, Map.of("tracing.alerts.interval", "1m"));
        users.millis = 500;
        services.run(23 * 3600);
        assertThat(services.adopted).isEmpty();
        services.run(3600 + 300);
        assertThat(services.adopted).containsExactly(ServiceId.of("shop"));
        assertThat(services.assessment(ServiceRule.LATENCY)).isInstanceOf(Assessment.Adopted.class);
        assertThat(latencyVerdict(ControlView.EMPTY)).isInstanceOf(Verdict.Lapsed.class);
    }

    @Test
    void anHourWithoutRequestsIsNoRecovery() throws Exception {
        services = new Services(Map.of());
        AlertRecord page = Services.pagedFor("shop").open().firstEntry().getValue();
        StateMoment longAgo = StateMoment.newBuilder().setWallUnixMillis(1).build();
        ControlView unmeasured = Services.with(
                page.toBuilder().setFiringAt(longAgo).setUnjudgedSince(longAgo).build());

        assertThat(latencyVerdict(unmeasured)).isEqualTo(Verdict.lapsed("too few requests for an hour"));
    }

    private Verdict latencyVerdict(ControlView alerts) {
        PaperMesh mesh = new PaperMesh("n1");
        return new ServiceDetector(ServiceRule.LATENCY, services.config, services.monitor)
                .judge(
                        mesh.picture(mesh.id("n1"), mesh.id("n1"), alerts),
                        ServiceId.of("shop").key());
    }

    @Test
    @Tag("soak")
    void theSlownessOfACriticalPageIsNotAdopted() throws Exception {
        start(1, Map.of("tracing.alerts.interval", "1m"));
        services.nodes.forEach(node -> node.useAlerts(Services.pagedFor("shop")));
        users.millis = 500;
        services.run(24 * 3600 + 300);
        assertThat(services.adopted).isEmpty();
        assertThat(services.assessment(ServiceRule.LATENCY)).isInstanceOf(Assessment.Troubled.class);
    }

    @Test
    void refusingEveryoneIsAFailureButRefusingAScannerIsNot() throws Exception {
        start(6);
        services.add(30).status = 404;
        assertThat(services.run(60)).isNegative();
        users.status = 401;
        assertThat(services.run(30)).isBetween(9, 20);
    }

    @Test
    void refusingHalfOfTheUsualClientsIsAFailure() throws Exception {
        start(6);
        users.perSecond = 3;
        services.add(3).status = 401;
        assertThat(services.run(90)).isBetween(20, 60);
    }

    @Test
    void refusalsStayFailuresAfterARestart() throws Exception {
        start(6);
        users.status = 401;
        assertThat(services.run(300)).isPositive();
        services.restart();
        services.run(300);
        assertThat(services.assessment(ServiceRule.ERRORS)).isInstanceOf(Assessment.Troubled.class);
        users.status = 200;
        services.run(300);
        assertThat(services.assessment(ServiceRule.ERRORS)).isInstanceOf(Assessment.Healthy.class);
    }

    @Test
    void aCollapseOutlastsARestart() throws Exception {
        start(4);
        services.process = Silence.Process.PROCESS_RUNNING;
        services.run(1_800);
        users.perSecond = 0.2;
        assertThat(services.run(420)).isPositive();
        services.restart();
        services.run(300);
        assertThat(symptom().summary()).matches("shop gets 9\\d% fewer requests than usual");
        users.perSecond = 4;
        services.run(30);
        assertThat(services.assessment(ServiceRule.ABSENT)).isInstanceOf(Assessment.Healthy.class);
    }

    @Test
    void lessTrafficBesideALastingScannerIsNot() throws Exception {
        start(6);
        services.add(3).status = 404;
        assertThat(services.run(600)).isNegative();
        users.perSecond = 3;
        assertThat(services.run(120)).isNegative();
    }

    @Test
    void spansThatArriveLateAreCounted() throws Exception {
        start(6);
        users.lateSeconds = 40;
        users.failedShare = 1;
        assertThat(services.run(60)).isBetween(9, 35);
        assertThat(services.clock.wallMillis() - symptom().onsetUnixMillis()).isGreaterThan(60_000);
    }

    @Test
    void importedSpansAreNot() throws Exception {
        start(6);
        Services.Traffic archive = services.add(100);
        archive.lateSeconds = 3_600;
        archive.failedShare = 1;
        assertThat(services.run(50)).isNegative();
        assertThat(services.nodes).allMatch(node -> node.tooLate() == 0);
        assertThat(services.run(30)).isNegative();
        assertThat(services.nodes).as("old spans that keep coming").anyMatch(node -> node.tooLate() > 0);
    }

    @Test
    void aSamplerThatKeepsAllFailuresDoesNotInflateTheirShare() throws Exception {
        services = new Services(Map.of());
        users = services.add(10);
        users.traceState = "vendor=x,ot=th:fd70a4";
        users.failedShare = 0.3;
        assertThat(services.run(300)).isNegative();
        assertThat(services.monitor.symptoms()).isEmpty();
    }

    @Test
    void stagingAndProductionAreTwoServices() throws Exception {
        start(100);
        Services.Traffic staging = services.add(2);
        staging.environment = "staging";
        staging.failedShare = 1;
        services.run(30);
        assertThat(symptom().subject()).isEqualTo("shop (staging)");
        assertThat(symptom().service().labels()).isEqualTo(Map.of("service", "shop", "environment", "staging"));
    }

    @Test
    void theThousandthServiceIsReportedAndThoseBeyondTheLimitAreCounted() throws Exception {
        services = new Services(Map.of("tracing.alerts.requests_min", "5"));
        for (int i = 0; i < SymptomLimits.SERVICES_MAX + 1; i++) {
            Services.Traffic each = services.add(i == 999 ? 2 : 0.25);
            each.service = "s" + i;
            each.failedShare = i == 999 ? 1 : 0;
        }
        assertThat(services.run(20)).isPositive();
        assertThat(symptom().subject()).isEqualTo("s999");
        assertThat(services.nodes.get(0).uncounted()).isPositive();
    }

    @Test
    void aKilledServiceIsAbsent() throws Exception {
        start(6);
        users.perSecond = 0;
        services.process = Silence.Process.PROCESS_EXITED;
        assertThat(services.run(30)).isBetween(15, 18);
        assertThat(symptom().summary()).isEqualTo("shop is down (its process has exited)");

        users.perSecond = 6;
        services.run(10);
        assertThat(services.assessment(ServiceRule.ABSENT)).isInstanceOf(Assessment.Healthy.class);
    }

    @Test
    void anEntryServiceWhoseProcessCannotBeSeenIsAbsentOnlyIfItsTrafficStopsAbruptly() throws Exception {
        start(6);
        users.perSecond = 0;
        assertThat(services.run(30)).isPositive();

        start(6);
        for (int second = 0; second < 60; second++) {
            users.perSecond -= 0.1;
            services.run(1);
        }
        assertThat(services.run(300)).isNegative();
    }

    @Test
    void aRunningServiceWhoseUsersLeftIsNotAbsentEvenIfItIsStoppedLater() throws Exception {
        start(6);
        users.perSecond = 0;
        services.process = Silence.Process.PROCESS_RUNNING;
        assertThat(services.run(60)).isNegative();
        services.process = Silence.Process.PROCESS_EXITED;
        assertThat(services.run(60)).isNegative();
    }

    @Test
    void silenceMeansNothingWhileTheNodeRefusesSpansOrTheServiceHasMoved() throws Exception {
        start(6);
        users.perSecond = 0;
        services.process = Silence.Process.PROCESS_EXITED;
        services.receiving = false;
        assertThat(services.run(60)).isNegative();

        start(6);
        users.node = 1;
        services.process = Silence.Process.PROCESS_EXITED;
        assertThat(services.run(60)).isNegative();
    }

    @Test
    void trafficThatComesInBurstsIsNotAbsentBetweenThem() throws Exception {
        services = new Services(Map.of());
        users = services.add(0);
        for (int minute = 0; minute < 15; minute++) {
            users.perSecond = 100;
            services.run(5);
            users.perSecond = 0;
            assertThat(services.run(55)).isNegative();
        }
    }

    @Test
    void aConsumerIsAbsentOnlyWhileMessagesAreStillSent() throws Exception {
        for (boolean stillSent : List.of(true, false)) {
            services = new Services(Map.of());
            services.process = stillSent ? Silence.Process.PROCESS_RUNNING : Silence.Process.PROCESS_EXITED;
            Services.Traffic consumer = services.add(3);
            consumer.kind = SpanKind.SPAN_KIND_CONSUMER;
            Services.Traffic producer = services.add(3);
            producer.service = "orders";
            producer.kind = SpanKind.SPAN_KIND_PRODUCER;
            services.run(240);
            consumer.perSecond = 0;
            producer.perSecond = stillSent ? 3 : 0;
            assertThat(services.run(60) > 0).isEqualTo(stillSent);
        }
    }

    @Test
    void theFewFailuresOfSeveralNodesAddUpAndProveLittleOfTheirShare() throws Exception {
        start(0.01);
        Services.Traffic other = services.add(0.01);
        other.node = 1;
        services.run(7_250);
        users.failedShare = 1;
        other.failedShare = 1;
        assertThat(services.run(240)).isPositive();
        assertThat(symptom().share()).isEqualTo(1);
        assertThat(symptom().certainShare()).isBetween(0.5, 0.7);
    }

    @Test
    void trafficThatMovesToAnotherNodeIsNoCollapse() throws Exception {
        for (boolean moves : List.of(true, false)) {
            start(4);
            services.process = Silence.Process.PROCESS_RUNNING;
            services.run(1_800);
            users.perSecond = 0.2;
            services.add(moves ? 3.8 : 0).node = 1;
            assertThat(services.run(420) > 0).isEqualTo(!moves);
        }
        assertThat(symptom().summary()).matches("shop gets 9\\d% fewer requests than usual");
        users.perSecond = 4;
        services.run(30);
        assertThat(services.assessment(ServiceRule.ABSENT)).isInstanceOf(Assessment.Healthy.class);
    }

    @Test
    void aReturnToTheIdleLevelIsNoCollapse() throws Exception {
        start(0.05);
        services.process = Silence.Process.PROCESS_RUNNING;
        for (int minutes : List.of(40, 90, 4, 70)) {
            users.perSecond = 0.05;
            assertThat(services.run(2_400)).isEqualTo(-1);
            users.perSecond = 3;
            assertThat(services.run(60 * minutes)).isEqualTo(-1);
        }
        users.perSecond = 0;
        services.process = Silence.Process.PROCESS_EXITED;
        assertThat(services.run(60)).as("a crash during a burst").isPositive();
    }

    @Test
    void aServiceThatIsFirstSeenInABurstLearnsItsIdleLevelFromTheFirstFall() throws Exception {
        start(3);
        services.process = Silence.Process.PROCESS_RUNNING;
        List<Boolean> alerted = new ArrayList<>();
        for (int burst = 0; burst < 3; burst++) {
            users.perSecond = 3;
            services.run(2_400);
            users.perSecond = 0.05;
            alerted.add(services.run(2_400) > 0);
        }
        assertThat(alerted).containsExactly(true, false, false);
    }

    @Test
    void recurringBurstsAreLearnedAndDelayOnlyTroubleOfTheirSize() throws Exception {
        start(2);
        List<Boolean> ripe = new ArrayList<>();
        for (int burst = 0; burst < 4; burst++) {
            users.failedShare = 0.4;
            ripe.add(services.run(45) > 0);
            users.failedShare = 0;
            services.run(3_600);
            services.restart();
        }
        assertThat(ripe).containsExactly(true, true, true, false);
        users.failedShare = 0.4;
        assertThat(services.run(300)).isBetween(45, 150);
        users.failedShare = 0;
        services.run(300);
        users.failedShare = 1;
        assertThat(services.run(30)).isBetween(9, 15);
    }

    @Test
    void theRootSpansOfAJobAreItsRequests() throws Exception {
        services = new Services(Map.of());
        users = services.add(2);
        users.kind = SpanKind.SPAN_KIND_INTERNAL;
        services.run(400);
        users.slowShare = 1;
        assertThat(services.run(30)).isPositive();
    }

    @Test
    void theBaselineOfRelease04CarriesOver() throws Exception {
        services = new Services(Map.of());
        long now = services.clock.wallMillis();
        WeekHistory habits = new WeekHistory();
        for (int hoursAgo = 48; hoursAgo > 0; hoursAgo--) {
            habits.raise(now - hoursAgo * WeekHistory.HOUR_MILLIS, hoursAgo % 24 == 0 || hoursAgo % 24 > 16 ? 2 : 1);
        }
        ServiceBaseline.Builder old = ServiceBaseline.newBuilder()
                .setService("shop")
                .setSeenUnixMillis(now)
                .setUsualCount(10_000)
                .setUsualFailed(300)
                .setTraffic(habits.stored());
        old.addOperationsBuilder().setName("GET /").setP95Millis(30);
        services.nodes.get(0).restore(List.of(old.build()));
        services.restart();
        assertThat(services.nodes.get(0).baselines().get(0).getShares(0).getBad())
                .isEqualTo(300);

        users = services.add(6);
        users.slowShare = 1;
        assertThat(services.run(20)).as("slow by the stored level").isPositive();
        users.slowShare = 0;
        services.run(300);
        users.perSecond = 0;
        assertThat(services.run(900)).as("silent at its usual hour").isNegative();
    }

    @Test
    void aRetiredServiceIsIgnoredUntilItReturnsEvenIfItsNodeStillReportsIt() throws Exception {
        start(6);
        users.perSecond = 0;
        assertThat(services.run(30)).isPositive();
        services.monitor.retire(ServiceId.of("shop"));
        assertThat(services.run(120)).isNegative();
        users.perSecond = 6;
        users.failedShare = 1;
        assertThat(services.run(30)).isPositive();
    }

    @Test
    void aLinkExplainsOnlyServicesThatWaitedForIt() throws Exception {
        start(6, Map.of("tracing.alerts.services", "{Shop: {latency: 100ms}}"));
        users.millis = 200;
        services.run(20);
        for (String waiting : List.of("gateway", "shop")) {
            Map<String, String> links = LinkSymptoms.find(
                    services.monitor.symptoms(),
                    ids -> ids.stream()
                            .map(id -> {
                                TraceSummary.Builder trace = TraceSummary.newBuilder()
                                        .setTraceId(id.toString())
                                        .setDurationSeconds(0.2);
                                trace.getNetworkCallBuilder()
                                        .setVerdict("network")
                                        .setCause("delay")
                                        .setFrom("n2")
                                        .setTo("n1")
                                        .setNetworkSeconds(0.15)
                                        .addWaitingServices(waiting);
                                return trace.build();
                            })
                            .toList());
            assertThat(links)
                    .isEqualTo(waiting.equals("shop") ? Map.of(symptom().id(), "n1,n2") : Map.of());
        }
    }

    @Test
    void scatteredFailuresAreSummarizedWithTheWindowThatExceededTheLimit() throws Exception {
        start(0.5, Map.of("tracing.alerts.error_ratio", "5%"));
        for (int healthySeconds : new int[] {2, 44}) {
            users.failedShare = 0;
            services.run(healthySeconds);
            users.failedShare = 1;
            services.run(2);
        }

        assertThat(symptom().summary()).matches("6\\.\\d% of (29|30) requests to shop failed in 1m");
        assertThat(symptom().share()).isLessThan(0.1);
    }

    @Test
    void aRareOperationThatAlwaysFailsIsNotHiddenByTheOthers() throws Exception {
        start(4);
        Services.Traffic payments = services.add(0.13);
        payments.operation = "POST /pay";
        assertThat(services.run(900)).isNegative();
        payments.failedShare = 1;
        assertThat(services.run(180)).isBetween(60, 120);
    }
}
