package io.gossamer.lab.stock;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.lab.stock.OutageJudge.Verdict;
import io.gossamer.lab.stock.Truth.Outage;
import io.gossamer.proto.AlertPhase;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.CauseSuspect;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OutageJudgeTest {
    private static final long ON_MS = 100_000;

    private static Truth.Scenario fault(String guilty, String... trigger) {
        return new Truth.Scenario(
                "fault",
                Outage.PARTIAL,
                List.of(guilty),
                List.of(trigger),
                List.of(),
                List.of(),
                ON_MS,
                170_000,
                250_000);
    }

    private static AlertRecord.Builder alert(String id, String rule, String subject, String summary) {
        return AlertRecord.newBuilder()
                .setId(id)
                .setRule(rule)
                .setPhase(AlertPhase.PHASE_FIRING)
                .setSeverity("warning")
                .setSubject(subject)
                .setSummary(summary);
    }

    private static AlertRecord.Builder cause(String kind, String service, String subject, String summary) {
        return alert("a", "root_cause", subject, summary)
                .setCause(CauseSuspect.newBuilder()
                        .setKind(kind)
                        .setService(service)
                        .setSubject(subject)
                        .setSummary(summary)
                        .setConfidence("high"));
    }

    private static Notification after(int seconds, AlertRecord.Builder alert) {
        return new Notification(ON_MS + seconds * 1000L, alert.build(), alert.getSubject() + ": " + alert.getSummary());
    }

    private static boolean blames(AlertRecord.Builder alert, String name) {
        return OutageJudge.judge(fault(name), List.of(after(20, alert))).isRightAtFirst();
    }

    @Test
    void aPageMayNeitherSingleOutAReplicaNorQuoteAVisitor() {
        Truth.Scenario fault = new Truth.Scenario(
                "fault",
                Outage.PARTIAL,
                List.of("puma"),
                List.of(),
                List.of("h1", "h2"),
                List.of("555-0100"),
                ON_MS,
                170_000,
                250_000);

        assertThat(List.of("puma fails", "puma on h1 and h2 fails", "puma on h1 fails", "puma logs \"call 555-0100\""))
                .filteredOn(summary -> OutageJudge.judge(
                                fault, List.of(after(20, cause("program", "nginx", "puma", summary))))
                        .isRightAtFirst())
                .containsExactly("puma fails", "puma on h1 and h2 fails");
    }

    @Test
    void onePageThatNamesTheGuiltyServiceIsRight() {
        Verdict verdict = OutageJudge.judge(
                fault("checkout", "1.1.0"),
                List.of(after(21, cause("version", "checkout", "checkout version 1.1.0", "It fails; affects web."))));

        assertThat(verdict.isRightAtFirst()).isTrue();
        assertThat(verdict.secondsToPage()).contains(21.0);
        assertThat(verdict.first().orElseThrow().namesTrigger()).isTrue();
        assertThat(verdict.first().orElseThrow().confidence()).isEqualTo("high");
    }

    @Test
    void victimsAndLongerNamesAreNotTheCause() {
        AlertRecord.Builder database =
                cause("dependency", "checkout", "postgresql shop", "checkout fails; affects web.");

        assertThat(blames(database, "postgresql")).isTrue();
        assertThat(blames(database, "checkout")).isFalse();
        assertThat(blames(database, "web")).isFalse();
        assertThat(blames(database, "post")).isFalse();
        assertThat(blames(cause("dependency", "checkout", "checkout → redis", ""), "checkout"))
                .isFalse();
        assertThat(blames(cause("dependency", "payments", "payments", ""), "payments"))
                .isTrue();
        assertThat(blames(alert("a", "service_errors", "checkout", "checkout fails"), "checkout"))
                .isFalse();
    }

    @Test
    void withoutACauseTheLabelsAndTheSummaryDecide() {
        AlertRecord.Builder alert = alert(
                        "a",
                        "root_cause",
                        "checkout",
                        "checkout: INSERT on postgresql fails with \"redis\"; affects web.")
                .putAllLabels(Map.of("service", "checkout", "cause_kind", "dependency"));

        assertThat(blames(alert, "postgresql")).isTrue();
        assertThat(List.of("checkout", "redis", "web")).noneMatch(name -> blames(alert, name));
        assertThat(blames(alert.putLabels("cause_kind", "service"), "checkout")).isTrue();
        assertThat(blames(alert, "postgresql")).isFalse();
    }

    @Test
    void aHostAlertIsThePageForADeadHost() {
        AlertRecord.Builder alert = alert("a", "node_unreachable", "rides-2", "rides-1 cannot reach rides-2");

        assertThat(blames(alert, "rides-2")).isTrue();
        assertThat(blames(alert, "rides-1")).isFalse();
    }

    @Test
    void loadIsNamedByItsUsualWords() {
        assertThat(blames(cause("service", "pricing", "pricing", "Traffic rose 5×, so pricing is slow."), "load"))
                .isTrue();
        assertThat(blames(cause("service", "pricing", "pricing", "pricing is slow; affects 9% of traffic."), "load"))
                .isFalse();
    }

    @Test
    void theFirstNotificationAndTheLastUpdateAreJudgedSeparately() {
        Verdict verdict = OutageJudge.judge(
                fault("catalog"),
                List.of(
                        after(20, cause("service", "web", "web", "")),
                        after(50, cause("service", "catalog", "catalog", "")),
                        after(99, cause("service", "web", "web", "").setPhase(AlertPhase.PHASE_RESOLVED))));

        assertThat(verdict.pages()).hasSize(1);
        assertThat(verdict.isRightAtFirst()).isFalse();
        assertThat(verdict.isRightAtLast()).isTrue();
    }

    @Test
    void anotherAlertOrAHigherSeverityIsASecondPage() {
        AlertRecord.Builder right = cause("service", "catalog", "catalog", "");
        for (AlertRecord.Builder second :
                List.of(right.clone().setId("b"), right.clone().setSeverity("critical"))) {
            Verdict verdict = OutageJudge.judge(fault("catalog"), List.of(after(20, right), after(30, second)));

            assertThat(verdict.pages()).hasSize(2);
            assertThat(verdict.isRightAtLast()).isFalse();
        }
    }

    @Test
    void anUpdateOfAnEarlierAlertIsNoPage() {
        AlertRecord.Builder earlier = cause("service", "catalog", "catalog", "");
        List<Notification> notifications = List.of(after(-30, earlier), after(20, earlier));
        Truth.Scenario harmless = new Truth.Scenario(
                "calm", Outage.NONE, List.of(), List.of(), List.of(), List.of(), ON_MS, 170_000, 250_000);

        assertThat(OutageJudge.judge(fault("catalog"), notifications).isRightAtLast())
                .isFalse();
        assertThat(OutageJudge.judge(harmless, notifications).isRightAtLast()).isTrue();
        assertThat(OutageJudge.judge(harmless, notifications.subList(1, 2)).isRightAtLast())
                .isFalse();
        assertThat(OutageJudge.strayPages(new Truth("node", Map.of(), 0, List.of(harmless)), notifications))
                .containsExactly(notifications.get(0));
    }
}
