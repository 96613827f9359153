package io.gossamer.lab.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.lab.replay.variation.Trial;
import io.gossamer.lab.replay.variation.Variation;
import io.gossamer.lab.replay.variation.VariationScore;
import io.gossamer.lab.stock.Notification;
import io.gossamer.lab.stock.OutageJudge;
import io.gossamer.lab.stock.Recording;
import io.gossamer.lab.stock.Truth;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** What stock applications really sent during outages, through detection, grouping and explanation. Times are virtual. */
@Tag("slow")
class OutageReplayTest {
    /** Misses of the target, which must not get worse. A request that hangs is logged late, and a primary without etcd serves for another 30 s. A new container gets 25 s to start, and a worker 40 s. */
    private static final Map<String, Integer> LATE_SECONDS = Map.ofEntries(
            Map.entry("redmine-excerpt alter-table-blocks", 28),
            Map.entry("redmine alter-table-blocks", 36),
            Map.entry("wordpress backup-locks-table", 27),
            Map.entry("wordpress partner-api-hangs", 30),
            Map.entry("eta eta-11", 91),
            Map.entry("eta eta-13", 33),
            Map.entry("eta eta-16", 61),
            Map.entry("eta eta-21", 33),
            Map.entry("forge-1 forge-01", 48),
            Map.entry("invoices-1 invoices-01", 49),
            Map.entry("invoices-2 invoices-04", 56),
            Map.entry("keycloak-2 blocked-back-end", 26),
            Map.entry("registry-1 registry-01", 26),
            Map.entry("registry-3 registry-12", 59),
            Map.entry("workers provider-hangs", 35),
            Map.entry("workers managed-database-locked", 28),
            Map.entry("workers-2 z-worker-killed", 50),
            Map.entry("parcels-1 c-consumer-crashes", 55),
            Map.entry("kubernetes-1 kubernetes-probe-port", 39),
            Map.entry("compose compose-port-taken", 28),
            Map.entry("compose compose-wrong-host", 36));

    private static final Path LIBRARY = Path.of("src/test/recordings");
    private static final long SEED = 1;

    /** These take as long as all other recordings together. */
    private static final List<String> LONG = List.of("coldchain", "delta", "epsilon", "node", "python");

    /** Variations cover this many scenarios of a recording, to keep the test short. */
    private static final int VARIED_SCENARIOS = 3;

    @TempDir
    Path directory;

    static Stream<Recording> shortRecordings() throws IOException {
        return Recording.findAll(LIBRARY).stream()
                .filter(each -> !LONG.contains(each.directory().getFileName().toString()));
    }

    static Stream<Recording> longRecordings() {
        return LONG.stream().map(name -> new Recording(LIBRARY.resolve(name)));
    }

    /** Every variation on one application without spans or calls. Replays of spans cost more, so they get only three. */
    static Stream<Arguments> variations() {
        List<String> traced = new ArrayList<>(List.of("node", "python", "spring"));
        List<String> watched = List.of("wordpress", "redmine", "workers");
        Random random = new Random(SEED);
        List<Arguments> chosen = new ArrayList<>();
        for (Variation variation : EnumSet.complementOf(EnumSet.of(Variation.RECORDED, Variation.NO_CALLS))) {
            chosen.add(Arguments.of(variation, watched.get(random.nextInt(watched.size()))));
        }
        for (Variation variation : List.of(Variation.RENAMED, Variation.REPLICA, Variation.NOISY)) {
            chosen.add(Arguments.of(variation, traced.remove(random.nextInt(traced.size()))));
        }
        return chosen.stream();
    }

    @ParameterizedTest
    @Tag("soak")
    @MethodSource("longRecordings")
    void aLongRecordingDoesAsWell(Recording recording) throws IOException {
        eachFaultIsOnePageThatNamesItsCauseInTime(recording);
    }

    @ParameterizedTest
    @MethodSource("shortRecordings")
    void eachFaultIsOnePageThatNamesItsCauseInTime(Recording recording) throws IOException {
        Trial trial = Variation.RECORDED
                .apply(RecordedRun.read(recording), LIBRARY, SEED)
                .get(0);
        List<Notification> sent = replay(trial);
        VariationScore score = new VariationScore(Variation.RECORDED);
        score.add(trial, sent);

        assertOnlyKnownMisses(score, Variation.RECORDED, List.of(trial));
        assertThat(trial.scored()).hasSizeGreaterThan(1).allSatisfy(scenario -> {
            OutageJudge.Verdict verdict = OutageJudge.judge(scenario, sent);
            if (verdict.isRightAtFirst()) {
                assertThat(verdict.secondsToPage().orElse(0.0))
                        .as(scenario.name())
                        .isLessThanOrEqualTo(secondsMax(recording, scenario));
                if (scenario.outage() == Truth.Outage.TOTAL) {
                    assertThat(verdict.pages().get(0).alert().getSeverity()).isEqualTo("critical");
                }
            }
        });
        assertThat(sent).filteredOn(each -> !each.isFiring()).as("resolutions").isNotEmpty();
    }

    @ParameterizedTest
    @Tag("soak")
    @MethodSource("variations")
    void aVariationKeepsTheAnswer(Variation variation, String application) throws IOException {
        RecordedRun run =
                RecordedRun.read(new Recording(LIBRARY.resolve(application))).first(VARIED_SCENARIOS);
        List<Trial> trials = variation.apply(run, LIBRARY, SEED);
        VariationScore score = new VariationScore(variation);
        for (Trial trial : trials) {
            score.add(trial, replay(trial));
        }

        assertThat(trials).isNotEmpty();
        assertOnlyKnownMisses(score, variation, trials);
    }

    /** A fault that is given minutes, because it is quiet or gradual, must page before it is healed. */
    private static long secondsMax(Recording recording, Truth.Scenario scenario) {
        long seconds = (scenario.offMs() - scenario.onMs()) / 1000;
        return seconds >= 120
                ? seconds
                : LATE_SECONDS.getOrDefault(
                        recording.directory().getFileName() + " " + scenario.name(),
                        scenario.outage() == Truth.Outage.TOTAL ? 25 : 45);
    }

    private List<Notification> replay(Trial trial) throws IOException {
        return OutageReplay.run(trial.run(), Files.createTempDirectory(directory, "stores"), (atMs, found) -> {});
    }

    private static void assertOnlyKnownMisses(VariationScore score, Variation variation, List<Trial> trials)
            throws IOException {
        List<String> scored = trials.stream()
                .flatMap(trial -> trial.scored().stream()
                        .map(scenario -> String.join(
                                " ", variation.word(), trial.run().truth().application(), scenario.name())))
                .toList();
        assertThat(score.misses().stream().map(VariationScore.Miss::name).distinct())
                .as("known-misses.txt against %s", score.misses())
                .containsExactlyInAnyOrderElementsOf(Files.readAllLines(LIBRARY.resolve("known-misses.txt")).stream()
                        .filter(line -> scored.contains(line.replaceFirst(" (resolution|clause)$", ""))
                                || line.equals(variation.word() + " "
                                        + trials.getFirst().run().truth().application() + " outside-scenarios"))
                        .toList());
    }
}
