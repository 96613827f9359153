package io.gossamer.lab.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.lab.stock.Notification;
import io.gossamer.lab.stock.OutageJudge;
import io.gossamer.lab.stock.Recording;
import io.gossamer.lab.stock.Truth;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What stock applications really sent during outages, through detection, grouping and explanation. Times are virtual. */
@Tag("slow")
class OutageReplayTest {
    /** Misses of the target, which must not get worse. HAProxy logs no request while all hang, so this page waits for the silence. */
    private static final Map<String, Integer> LATE_SECONDS = Map.of("alter-table-blocks", 28);

    @ParameterizedTest
    @ValueSource(strings = {"node", "python", "spring", "wordpress", "redmine", "keycloak", "mediawiki"})
    void eachFaultIsOnePageThatNamesItsCauseInTime(String application, @TempDir Path directory) throws Exception {
        Recording recording = new Recording(Path.of("src/test/recordings", application));
        List<Notification> sent = OutageReplay.run(RecordedRun.read(recording), directory, (atMs, found) -> {});

        Truth truth = recording.truth();
        assertThat(OutageJudge.strayPages(truth, sent)).isEmpty();
        assertThat(truth.scenarios()).hasSizeGreaterThan(1).allSatisfy(scenario -> {
            OutageJudge.Verdict verdict = OutageJudge.judge(scenario, sent);
            assertThat(verdict.isRightAtFirst() && verdict.isRightAtLast())
                    .as("%s", verdict)
                    .isTrue();
            assertThat(verdict.secondsToPage().orElse(0.0))
                    .as(scenario.name())
                    .isLessThanOrEqualTo(LATE_SECONDS.getOrDefault(
                            scenario.name(), scenario.outage() == Truth.Outage.TOTAL ? 25 : 45));
            if (scenario.outage() == Truth.Outage.TOTAL) {
                assertThat(verdict.pages().get(0).alert().getSeverity()).isEqualTo("critical");
            }
        });
        assertThat(sent).filteredOn(each -> !each.isFiring()).as("resolutions").isNotEmpty();
    }
}
