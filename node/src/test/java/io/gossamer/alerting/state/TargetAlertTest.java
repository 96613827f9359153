package io.gossamer.alerting.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.aggregate.MeshPicture;
import io.gossamer.aggregate.TargetReports;
import io.gossamer.alerting.match.Matchers;
import io.gossamer.alerting.route.Routing;
import io.gossamer.alerting.rule.AlertRules;
import io.gossamer.alerting.threshold.Threshold;
import io.gossamer.control.Commands;
import io.gossamer.control.ControlLimits;
import io.gossamer.control.ControlState;
import io.gossamer.control.StateTime;
import io.gossamer.detect.Detection;
import io.gossamer.detect.Detector;
import io.gossamer.detect.Verdict;
import io.gossamer.detect.target.CertificateDetector;
import io.gossamer.detect.target.TargetDetector;
import io.gossamer.model.MemberState;
import io.gossamer.model.Tally;
import io.gossamer.network.targets.spec.Outcome;
import io.gossamer.network.targets.spec.TargetTrack;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.Command;
import io.gossamer.proto.NotificationOutcome;
import io.gossamer.proto.NotificationRecord;
import io.gossamer.proto.NotificationState;
import io.gossamer.proto.StateStamp;
import io.gossamer.proto.TargetReach;
import io.gossamer.proto.TargetRecord;
import io.gossamer.proto.TargetSummaryRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What is made of several vantage points' words on one target. */
class TargetAlertTest {
    private final PaperMesh mesh = new PaperMesh("n1", "n2", "n3");
    private final TargetReports reports = new TargetReports(new Tally("aggregate"));
    private final ControlState control = new ControlState(ControlLimits.SHIPPED, new Tally("control"));
    private final TargetDetector down = TargetDetector.down();
    private final TargetDetector partly = TargetDetector.unreachableFromSome();
    private final Evaluator leader =
            new Evaluator(AlertRules.shipped(Duration.ofMinutes(5)), List.of(), Duration.ofHours(4), new StateTime());

    private String silentResolver = "";

    @BeforeEach
    void addTarget() {
        TargetRecord web = TargetRecord.newBuilder()
                .setName("web")
                .setUrl("http://web")
                .setFrom("3 any")
                .setEveryNanos(1)
                .setTimeoutNanos(1)
                .build();
        control.apply(
                1, Commands.addTarget(StateStamp.getDefaultInstance(), web).toByteArray());
    }

    private void says(String node, TargetReach reach, boolean impaired) {
        reports.accept(
                mesh.id(node),
                List.of(TargetSummaryRecord.newBuilder()
                        .setTarget("web")
                        .setSilentResolver(reach == TargetReach.REACH_FAILS ? silentResolver : "")
                        .setReach(reach)
                        .setSelfImpaired(impaired)
                        .setLastError(reach == TargetReach.REACH_FAILS ? "connection refused" : "")
                        .setWindowStartUnixMillis(mesh.wallMillis)
                        .build()),
                mesh.nowNanos);
    }

    private MeshPicture picture() {
        MeshPicture paper = mesh.picture(mesh.id("n1"), mesh.id("n1"), control.view());
        return new MeshPicture(
                paper.nowNanos(),
                paper.wallUnixMillis(),
                paper.startedNanos(),
                paper.membership(),
                paper.raft(),
                paper.links(),
                paper.rows(),
                paper.control(),
                paper.selfImpaired(),
                reports.evidence(paper.nowNanos()),
                Collections.emptySortedMap(),
                Collections.emptySortedMap());
    }

    private static String summary(List<Detection> found) {
        return found.stream().map(each -> each.finding().summary()).reduce("", String::concat);
    }

    @Test
    void mostVantagePointsFailingIsOneAlertAndItSaysWhy() {
        says("n1", TargetReach.REACH_FAILS, false);
        says("n2", TargetReach.REACH_FAILS, false);
        says("n3", TargetReach.REACH_ANSWERS, false);
        assertThat(summary(down.detect(picture())))
                .isEqualTo("web is down from 2 of 3 nodes (n1, n2): connection refused");
        assertThat(partly.detect(picture())).isEmpty();
    }

    @Test
    void someFailingNamesThem() {
        says("n1", TargetReach.REACH_ANSWERS, false);
        says("n2", TargetReach.REACH_FAILS, false);
        says("n3", TargetReach.REACH_ANSWERS, false);
        assertThat(down.detect(picture())).isEmpty();
        assertThat(summary(partly.detect(picture())))
                .isEqualTo("web fails from n2 but is up from 2 others: connection refused");
    }

    @Test
    void anImpairedOrSuspectedVantagePointIsNoEvidence() {
        says("n1", TargetReach.REACH_FAILS, true);
        says("n2", TargetReach.REACH_FAILS, false);
        mesh.state("n2", MemberState.SUSPECT, "n1");
        assertThat(down.detect(picture())).isEmpty();
        assertThat(partly.detect(picture())).isEmpty();
        assertThat(down.judge(picture(), "web")).isInstanceOf(Verdict.Blind.class);
    }

    @Test
    void theOnlyVantagePointSaysThatItIsTheOnlyOne() {
        says("n3", TargetReach.REACH_FAILS, false);
        assertThat(summary(down.detect(picture())))
                .isEqualTo("web is down from n3, the only node with a result: connection refused");
    }

    @Test
    void whatIsOldOrUnknownIsNoEvidence() {
        says("n1", TargetReach.REACH_FAILS, false);
        says("n2", TargetReach.REACH_UNKNOWN, false);
        mesh.nowNanos += 40_000_000_000L;
        assertThat(down.detect(picture())).isEmpty();
        assertThat(down.judge(picture(), "web")).isInstanceOf(Verdict.Blind.class);
    }

    /** Evaluates each second, while n1 and n3 get answers. Without a result, n2 sends nothing. */
    private void lead(int seconds, Optional<TargetReach> fromN2) {
        lead(seconds, TargetReach.REACH_ANSWERS, fromN2);
    }

    private void lead(int seconds, TargetReach fromN1, Optional<TargetReach> fromN2) {
        for (int i = 0; i < seconds; i++) {
            mesh.advance(1_000_000_000L);
            says("n1", fromN1, false);
            says("n3", TargetReach.REACH_ANSWERS, false);
            fromN2.ifPresent(reach -> says("n2", reach, false));
            for (Command command : leader.onTick(picture(), true)) {
                control.apply(control.view().index() + 1, command.toByteArray());
            }
        }
    }

    @Test
    void aTargetStaysDownWhenOneOfItsWitnessesGoesQuietUntilAnotherSeesItRecover() {
        lead(60, TargetReach.REACH_FAILS, Optional.of(TargetReach.REACH_FAILS));
        lead(300, TargetReach.REACH_FAILS, Optional.empty());
        assertThat(picture().isFiring(down.rule(), "web")).isTrue();

        lead(60, TargetReach.REACH_ANSWERS, Optional.empty());
        assertThat(control.view().open()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void namesDoNotResolveAgainBecauseTheirWitnessHasGoneQuiet(boolean returns) {
        silentResolver = "10.0.0.53";
        lead(60, Optional.of(TargetReach.REACH_FAILS));
        lead(500, Optional.empty());
        assertThat(control.view().resolved()).isEmpty();

        lead(200, Optional.of(TargetReach.REACH_ANSWERS).filter(reach -> returns));
        assertThat(control.view().resolved())
                .extracting(AlertRecord::getResolveReason)
                .containsExactly(returns ? "names resolve again" : "no longer measured from n2");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyTheNodeThatSawATargetFailCanCallItUpAgain(boolean returns) {
        lead(60, Optional.of(TargetReach.REACH_FAILS));
        lead(500, Optional.empty());
        assertThat(picture().isFiring(partly.rule(), "web")).isTrue();

        if (returns) {
            lead(35, Optional.of(TargetReach.REACH_ANSWERS));
        } else {
            lead(200, Optional.empty());
        }
        assertThat(control.view().resolved())
                .extracting(AlertRecord::getResolveReason)
                .containsExactly(returns ? "up again" : "no longer measured from n2");
    }

    @Test
    void aWitnessThatStaysQuietIsNoRecovery() {
        lead(60, Optional.of(TargetReach.REACH_FAILS));
        lead(700, Optional.empty());
        assertThat(control.view().resolved()).extracting(AlertRecord::getLapsed).containsExactly(true);
    }

    @Test
    void aRemovedTargetsAlertIsOverForGood() {
        says("n1", TargetReach.REACH_FAILS, false);
        control.apply(
                2,
                Commands.removeTarget(StateStamp.getDefaultInstance(), "web", "me")
                        .toByteArray());
        assertThat(down.detect(picture())).isEmpty();
        assertThat(down.judge(picture(), "web")).isEqualTo(Verdict.over("the target was removed"));
    }

    @Test
    void whatWasSaidOfAnOlderTargetOfTheSameNameIsNotSaidOfThisOne() {
        says("n1", TargetReach.REACH_FAILS, false);
        control.apply(
                2,
                Commands.removeTarget(StateStamp.getDefaultInstance(), "web", "me")
                        .toByteArray());
        StateStamp later = StateStamp.newBuilder().setElapsedNanos(5).build();
        control.apply(
                3,
                Commands.addTarget(
                                later,
                                TargetRecord.newBuilder()
                                        .setName("web")
                                        .setUrl("http://other")
                                        .setEveryNanos(1)
                                        .setTimeoutNanos(1)
                                        .build())
                        .toByteArray());
        assertThat(down.detect(picture())).isEmpty();
    }

    @Test
    void aCertificateThatEndsInThirteenDaysIsFoundAndOneInFifteenIsNot() {
        CertificateDetector detector = new CertificateDetector(14);
        long day = 86_400_000;
        for (int days : new int[] {13, 15}) {
            reports.accept(
                    mesh.id("n1"),
                    List.of(TargetSummaryRecord.newBuilder()
                            .setTarget("web")
                            .setCertificateEndsUnixMillis(mesh.wallMillis + days * day)
                            .setCertificateSubject("CN=web")
                            .build()),
                    mesh.nowNanos);
            assertThat(summary(detector.detect(picture())))
                    .isEqualTo(days == 13 ? "the certificate of web (CN=web) expires in about 13 days" : "");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "24, 24, ''",
        "24, 9, ''",
        "24, 7, expires in about 7 hours",
        "2160, 24, expires in about 24 hours",
        "720, 300, ''",
        "744, 300, expires in about 13 days",
        "2160, 119, expires in about 5 days",
        "24, -1, expired about 60 minutes ago"
    })
    void aShortLivedCertificateIsFoundOnlyInTheLastThirdOfItsLifetime(int lifetimeHours, int leftHours, String words) {
        long ends = mesh.wallMillis + leftHours * 3_600_000L;
        reports.accept(
                mesh.id("n1"),
                List.of(TargetSummaryRecord.newBuilder()
                        .setTarget("web")
                        .setCertificateStartsUnixMillis(ends - lifetimeHours * 3_600_000L)
                        .setCertificateEndsUnixMillis(ends)
                        .setCertificateSubject("CN=web")
                        .build()),
                mesh.nowNanos);
        assertThat(summary(new CertificateDetector(14).detect(picture())))
                .isEqualTo(words.isEmpty() ? "" : "the certificate of web (CN=web) " + words);
    }

    private List<String> pages(FallbackBook book, int seconds, TargetReach reach) {
        List<String> summaries = new ArrayList<>();
        for (int i = 0; i < seconds; i++) {
            mesh.advance(1_000_000_000L);
            says("n1", reach, false);
            book.onTick(picture());
            for (AlertRecord alert : book.alerts()) {
                for (NotificationRecord record : alert.getNotificationsList()) {
                    if (record.getState() == NotificationState.NOTIFICATION_QUEUED) {
                        summaries.add(alert.getSummary());
                        book.settle(NotificationOutcome.newBuilder()
                                .setAlertId(alert.getId())
                                .setReceiver(record.getReceiver())
                                .setTransition(record.getTransition())
                                .setSequence(record.getSequence())
                                .setState(NotificationState.NOTIFICATION_SENT)
                                .build());
                    }
                }
            }
        }
        return summaries;
    }

    @Test
    void thePageAboutALostQuorumIsUpdatedOnceForEachNewFailure() {
        FallbackBook book = new FallbackBook(
                AlertRules.shipped(Duration.ofMinutes(5)),
                List.of(new Receiver("pager", true)),
                Routing.NONE,
                new StateTime());
        mesh.quorum = false;
        mesh.state("n2", MemberState.STOPPED);
        assertThat(pages(book, 50, TargetReach.REACH_ANSWERS))
                .singleElement()
                .asString()
                .doesNotContain("web");
        assertThat(pages(book, 100, TargetReach.REACH_FAILS))
                .singleElement()
                .asString()
                .endsWith("down: web");
        mesh.state("n3", MemberState.UNREACHABLE, "n1");
        assertThat(pages(book, 100, TargetReach.REACH_FAILS))
                .singleElement()
                .asString()
                .contains("not reached: n3");
    }

    @Test
    void aLateVerdictAboutAHostThatWasLostWithTheQuorumSendsNoUpdate() {
        FallbackBook book = new FallbackBook(
                AlertRules.shipped(Duration.ofMinutes(5)),
                List.of(new Receiver("pager", true)),
                Routing.NONE,
                new StateTime());
        mesh.quorum = false;
        mesh.state("n3", MemberState.SUSPECT, "n1");
        assertThat(pages(book, 20, TargetReach.REACH_ANSWERS)).hasSize(1);
        mesh.state("n3", MemberState.UNREACHABLE, "n1");
        assertThat(pages(book, 100, TargetReach.REACH_ANSWERS)).isEmpty();
    }

    /** Whether the limit is exceeded after each window, over 80 probes. */
    private List<Boolean> exceeded(Threshold.Metric metric, int everySeconds, IntPredicate fails) {
        Detector detector = new Threshold(
                        "limit",
                        metric,
                        0.05,
                        Matchers.ANY,
                        Matchers.ANY,
                        Optional.of(Matchers.ANY),
                        "warning",
                        Duration.ZERO,
                        Duration.ZERO,
                        Map.of())
                .detector();
        TargetTrack track = new TargetTrack(control.view().targets().get("web"));
        List<Boolean> found = new ArrayList<>();
        for (int second = 0; second < 80 * everySeconds; second++) {
            mesh.advance(1_000_000_000L);
            if (second % everySeconds == 0) {
                track.take(
                        fails.test(second / everySeconds) ? Outcome.failed("no") : Outcome.answered(90_000_000),
                        mesh.wallMillis);
            }
            if (second % 10 == 9) {
                reports.accept(
                        mesh.id("n1"),
                        List.of(track.summary(mesh.wallMillis - 10_000, mesh.wallMillis, false)),
                        mesh.nowNanos);
                track.close();
                found.add(!detector.detect(picture()).isEmpty());
            }
        }
        return found;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 10, 300})
    void limitsHoldWithoutABreakAtAnyInterval(int every) {
        assertThat(exceeded(Threshold.Metric.LOSS, every, probe -> probe % 4 == 3).stream()
                        .skip(every))
                .containsOnly(true);
        assertThat(exceeded(Threshold.Metric.RTT, every, probe -> false)).containsOnly(true);
        assertThat(exceeded(Threshold.Metric.LOSS, every, probe -> probe == 5)).containsOnly(false);
        assertThat(exceeded(Threshold.Metric.LOSS, every, probe -> probe < 20 && probe % 4 == 3))
                .contains(true)
                .endsWith(false);
        assertThat(exceeded(Threshold.Metric.LOSS, every, probe -> probe > 60 && probe < 75))
                .as("an outage")
                .contains(true)
                .endsWith(false);
    }
}
