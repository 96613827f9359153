package io.gossamer.lab.stock;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.proto.AlertPhase;
import io.gossamer.proto.AlertRecord;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class SiteTest {
    private static final Truth.Scenario FAULT =
            new Truth.Scenario("paused", Truth.Outage.TOTAL, List.of("db"), List.of(), List.of(), List.of(), 1, 8, 9);
    private static final Notification OWN = page("blog1/db");
    private static final Notification OTHER = page("blog10/db");

    private static Notification page(String subject) {
        return new Notification(
                5,
                AlertRecord.newBuilder()
                        .setId(subject)
                        .setSubject(subject)
                        .setPhase(AlertPhase.PHASE_FIRING)
                        .build(),
                subject);
    }

    @Test
    void aScenarioThatRunsAloneAnswersForEveryPage() {
        Truth.Scenario alone = new Site("blog1", true).place(FAULT);
        assertThat(OutageJudge.judge(alone, List.of(OWN)).isRightAtFirst()).isTrue();
        assertThat(OutageJudge.judge(alone, List.of(OTHER)).isRightAtFirst()).isFalse();
        assertThat(OutageJudge.judge(alone, List.of(OWN, OTHER)).isRightAtFirst())
                .isFalse();
    }

    @Test
    void besideOthersAPageAboutAnUntouchedSiteIsStray() {
        Truth truth = Truth.fromJson(
                new Truth("compose", Map.of(), 0, List.of(new Site("blog1", false).place(FAULT))).toJson());
        assertThat(OutageJudge.judge(truth.scenarios().get(0), List.of(OWN, OTHER))
                        .pages())
                .containsExactly(OWN);
        assertThat(OutageJudge.strayPages(truth, List.of(OWN, OTHER))).containsExactly(OTHER);
    }
}
