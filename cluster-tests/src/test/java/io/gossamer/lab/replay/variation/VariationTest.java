package io.gossamer.lab.replay.variation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.gossamer.lab.replay.RecordedRun;
import io.gossamer.lab.stock.Recording;
import io.gossamer.lab.stock.Truth;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.Otlp;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Each variation does to a real recording what it says. The recording's second scenario makes a fifth of the pages fail. */
class VariationTest {
    private static final Path LIBRARY = Path.of("src/test/recordings");

    private final RecordedRun run;

    VariationTest() throws IOException {
        run = RecordedRun.read(new Recording(LIBRARY.resolve("wordpress"))).first(2);
    }

    private RecordedRun varied(Variation variation) throws IOException {
        return variation.apply(run, LIBRARY, 1).get(0).run();
    }

    private static List<LogEntry> lines(RecordedRun of) {
        return Otlp.only(
                LogEntry.class,
                of.frames().stream()
                        .flatMap(frame -> Frames.records(frame).stream())
                        .toList());
    }

    private static long failures(RecordedRun of, int fromSecond, int toSecond) {
        long onset = of.truth().scenarios().get(1).onMs() / 1000;
        return lines(of).stream()
                .filter(line -> line.timeNanos() / 1_000_000_000 >= onset + fromSecond
                        && line.timeNanos() / 1_000_000_000 < onset + toSecond)
                .filter(line -> Attributes.text(line.log().getAttributesList(), "http.response.status_code")
                        .equals("500"))
                .count();
    }

    @Test
    void noOldNameIsLeftAndTheSeedChoosesTheNewOnes() throws IOException {
        RecordedRun renamed = varied(Variation.RENAMED);

        assertThat(renamed.frames())
                .hasSameSizeAs(run.frames())
                .allSatisfy(frame -> assertThat(frame.node() + frame.body().toStringUtf8())
                        .doesNotContain("blog-1", "front-page", "archiver"));
        assertThat(renamed.truth())
                .isEqualTo(varied(Variation.RENAMED).truth())
                .isNotEqualTo(
                        Variation.RENAMED.apply(run, LIBRARY, 2).get(0).run().truth());
    }

    @Test
    void aReplicaSharesTheWork() throws IOException {
        RecordedRun wider = varied(Variation.REPLICA);

        assertThat(lines(wider)).hasSameSizeAs(lines(run));
        assertThat(Inventory.byHost(wider).values())
                .hasSize(4)
                .filteredOn(host -> host.senders.contains("nginx"))
                .hasSize(2);
    }

    @Test
    void aQuietFaultHasTheSameFailuresInTwentyTimesTheTime() throws IOException {
        RecordedRun quiet = varied(Variation.QUIET);

        assertThat(failures(quiet, 0, 20 * 30)).isPositive().isEqualTo(failures(run, 0, 30));
        assertThat(quiet.pauses().toRecorded(quiet.truth().scenarios().get(1).offMs()))
                .isEqualTo(run.truth().scenarios().get(1).offMs());
    }

    @Test
    void aGradualFaultGrowsIntoTheRecordedOne() throws IOException {
        RecordedRun gradual = varied(Variation.GRADUAL);

        assertThat(failures(gradual, 0, 200)).isPositive().isLessThan(failures(gradual, 400, 600) / 3);
        assertThat(failures(gradual, 600, 660)).isEqualTo(failures(run, 0, 60));
    }

    @Test
    void noiseAddsErrorsRequestsAndDeploysButNoFailure() throws IOException {
        RecordedRun noisy = varied(Variation.NOISY);

        assertThat(failures(noisy, -60, 60)).isEqualTo(failures(run, -60, 60));
        assertThat(lines(noisy))
                .anyMatch(line -> line.log().getBody().getStringValue().contains("/.env"))
                .anyMatch(line -> line.severity() >= 17
                        && line.timeNanos() / 1_000_000 < run.truth().startMs());
        assertThat(noisy.frames())
                .filteredOn(
                        frame -> Frames.evidence(frame).getChange().getService().equals("redmine"))
                .hasSize(2);
    }

    @Test
    void eachFaultIsScoredWithoutItsOwnCulpritsDaemon() throws IOException {
        assertThat(Variation.NO_DAEMON.apply(run, LIBRARY, 1))
                .map(trial -> trial.run().truth().hosts().keySet() + " "
                        + trial.scored().stream().map(Truth.Scenario::name).toList())
                .containsExactly("[blog-2, blog-3] [bad-plugin]", "[blog-1, blog-2] [backup-locks-table]");
    }

    @Test
    void aMissingPageIsAMissOnlyIfTheEvidenceWasKept() {
        VariationScore kept = new VariationScore(Variation.NOISY);
        VariationScore removed = new VariationScore(Variation.NO_LOGS);
        kept.add(Trial.of(run), List.of());
        removed.add(Trial.of(run), List.of());

        assertThat(kept.misses()).hasSize(2);
        assertThat(removed.row())
                .isEqualTo("| no-logs | 2 | 0 | 0 | 0 | 2 | 0 of 2 | 0 of 0 | 0 of 0 | 0.00 | 0.00 | 0 |");
    }

    @Test
    void anUnknownVariationIsRefusedWithTheChoices() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Variation.parse("loud"))
                .withMessageContaining("no-daemon");
    }
}
