package io.gossamer.bench.release;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs shell scripts as parts in a real git repository. Only the machine's CPU counters are scripted. */
@Tag("slow")
class ReleaseRunTest {

    private static final String COMMIT =
            "git -c user.name=t -c user.email=t@example.org -c commit.gpgsign=false commit -q";

    private static final String RAFT = "node/src/main/java/io/gossamer/control/raft/";

    @TempDir
    Path directory;

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private WorkTree tree;
    private List<Part> parts;
    private Optional<Path> faults = Optional.empty();
    private String machine = "a test machine";
    private CpuTimes cpu = new CpuTimes(0, 0, 0, 2);
    private int busyPercent;
    private int stolenPercent;
    private int busyReadings;

    @BeforeEach
    void createCheckout() throws Exception {
        tree = new WorkTree(Files.createDirectory(directory.resolve("checkout")));
        Files.writeString(readme(), "Before\n" + Headlines.BEGIN + "old list\n" + Headlines.END + "After\n");
        Files.writeString(tree.top().resolve("pom.xml"), "<version>1.0</version>");
        shell("git init -q && mkdir -p docs/reference && echo old | tee source > docs/reference/scoreboard.md"
                + " && git add . && " + COMMIT + " -m first");
        parts = List.of(part("one", "echo raw; echo '{\"seconds\":3}'"), part("two", "echo '{\"seconds\":7}'; exit 1"));
    }

    @Test
    void aMissIsAResultAndThePageIsPublishedAfterTheLastPart() throws Exception {
        assertThat(run(false).measure(parts.subList(0, 1), false)).isTrue();
        assertThat(page()).doesNotExist();

        assertThat(run(false).measure(parts, false)).isTrue();

        assertThat(page())
                .content()
                .contains("Every figure was measured with **Gossamer 1.0**, on a test machine.")
                .contains("meet 1 of 2 targets", "These parts have misses: [two](#two).")
                .contains("```sh\nsh ../one.sh OUTPUT_DIR\n```")
                .contains("| Time | 3 s | at most 5 s |", "| Time | **7 s** | at most 5 s |")
                .doesNotContain(directory.toString(), "disturbed");
        assertThat(results().resolve("one/1/stdout.txt")).content().startsWith("raw\n");
        assertThat(results().resolve("one/2")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"echo broken; exit 1", "exit 0", "echo '{\"seconds\":'", "echo '{\"seconds\":1}'; kill -9 $$"})
    void aCrashIsNotRecordedAndTheOtherPartsRun(String script) throws Exception {
        part("one", script);

        assertThat(run(false).measure(parts, false)).isFalse();

        assertThat(store(false).latest(parts.get(0))).isEmpty();
        assertThat(store(false).latest(parts.get(1))).isPresent();
        assertThat(results().resolve("one/1/stdout.txt")).exists();
        assertThat(page()).doesNotExist();
    }

    @Test
    void theReadmeGetsTheHeadlineFiguresOfTheMeasuredParts() throws Exception {
        run(false).measure(parts.subList(0, 1), false);
        run(false).publish();
        assertThat(readme()).content().contains("figures.md#one").doesNotContain("old list", "#two");

        run(false).measure(parts, false);

        assertThat(readme()).content().isEqualTo("Before\n" + Headlines.BEGIN + """

                        - Part one took 3 s ([measured with 1.0](docs/reference/figures.md#one)).
                        - Part two took 7 s ([measured with 1.0](docs/reference/figures.md#two)).

                        """ + Headlines.END + "After\n");

        Files.writeString(readme(), "No list");
        assertThatThrownBy(() -> run(false).publish()).hasMessageStartingWith("README.md lacks the lines");
        assertThat(readme()).hasContent("No list");
    }

    @Test
    void outputAfterTheFiguresDoesNotLoseThem() throws Exception {
        part("one", "echo '{\"seconds\":3}'; echo 'WARN channel closed'");

        assertThat(run(false).measure(parts, false)).isTrue();

        assertThat(page()).content().contains("| Time | 3 s |");
    }

    @Test
    void shortPartsRunFirstAndAPassingLoadDoesNotEndTheRun() throws Exception {
        part("one", "touch ../load; echo '{\"seconds\":3}'");
        parts = List.of(Part.of("long", "long", "sh ../two.sh", 40), parts.get(0));

        assertThat(run(false).measure(parts, false)).isTrue();

        assertThat(printed.toString(UTF_8)).containsSubsequence("Running one", "Running long");
        assertThat(page()).content().contains("These parts were disturbed: [one](#one).");
    }

    @Test
    void aRepeatReplacesTheResultUnlessItCrashes() throws Exception {
        run(false).measure(parts, false);
        part("two", "echo '{\"seconds\":4}'");
        run(false).measure(parts.subList(1, 2), true);
        part("two", "exit 3");

        assertThat(run(false).measure(parts.subList(1, 2), true)).isFalse();

        assertThat(page()).content().contains("| Time | 4 s |", "the last of 2 runs", "meet 2 of 2");
    }

    @Test
    void anotherCommitStartsWithoutResults() throws Exception {
        run(false).measure(parts.subList(0, 1), false);
        ReleaseRun earlier = run(false);
        Path earlierResults = results();
        shell(COMMIT + " --allow-empty -m second");

        run(false).measure(parts.subList(1, 2), false);

        assertThat(store(false).latest(parts.get(0))).isEmpty();
        assertThat(page()).doesNotExist();
        assertThatThrownBy(() -> earlier.measure(parts, false)).hasMessageContaining("no longer at commit");
        Files.move(earlierResults.resolve("one"), results().resolve("one"));
        assertThatThrownBy(() -> run(false).publish()).hasMessageContaining("was measured on commit");
    }

    @Test
    void aRunContinuesOnAnotherMachineAndCommitWithTheResultsInTheCheckout() throws Exception {
        run(false).measure(parts.subList(0, 1), false);
        run(false).measure(parts.subList(0, 1), true);
        String first = store(false).shortCommit();
        shell("echo '<version>2.0</version>' > pom.xml && " + COMMIT + " -am version && rm -r ../state");

        run(false).list();
        run(false).measure(parts.subList(1, 2), false);
        run(false).publish();

        assertThat(printed.toString(UTF_8)).contains("last measured at commit " + first);
        assertThat(page())
                .content()
                .contains("Measured with **Gossamer 1.0**, on a test machine: [one](#one).")
                .contains("Measured with **Gossamer 2.0**, on a test machine: [two](#two).")
                .containsSubsequence("## one", "the last of 2 runs", "| Time | 3 s |", "## two");
        assertThat(readme()).content().contains("3 s ([measured with 1.0]", "7 s ([measured with 2.0]");
    }

    @Test
    void eachPieceKeepsItsResultAndTogetherTheyReplaceARunInOnePiece() throws Exception {
        run(false).measure(parts, false);
        Files.writeString(directory.resolve("piece.sh"), "echo '{\"seconds\":'$1'}'");
        Figure time = Figure.of("Time", "seconds", " s").atMost(5);
        parts = List.of(
                Part.of("one", "one", "sh ../piece.sh " + Part.PIECE, 1, time).inPieces("2", "4"));
        List<Part> pieces = Part.splitAll(parts);

        run(false).measure(pieces.subList(0, 1), false);
        run(false).publish();
        assertThat(page()).content().contains("sh ../one.sh", "| Time | 3 s |");

        run(false).measure(parts, false);
        assertThat(printed.toString(UTF_8)).containsOnlyOnce("Running one-2").contains("Running one-4");

        shell("rm -r ../state");
        run(false).publish();
        assertThat(page()).content().contains("sh ../piece.sh 2\nsh ../piece.sh 4", "| Time | **6 s** | at most 5 s |");
    }

    @Test
    void aFixInRaftRepeatsOnlyThePartsThatDependOnIt() throws Exception {
        parts = List.of(
                part("one", "echo new > \"$1/scoreboard.md\"; echo '{\"seconds\":3}'")
                        .publishing("scoreboard.md")
                        .dependingOn(Sources.NETWORK_LAB),
                parts.get(1).dependingOn(Sources.PRODUCT));
        run(false).measure(parts, false);
        String first = store(false).shortCommit();
        commitFile(RAFT + "voter/Fix.java");
        String second = store(false).shortCommit();

        run(false).measure(parts, false);

        assertThat(results().resolve("one")).doesNotExist();
        assertThat(tree.result(parts.get(0))).content().contains(first);
        assertThat(tree.result(parts.get(1))).content().contains(second);
        assertThat(tree.page("scoreboard.md")).hasContent("new\n\nThis ran at commit `" + first + "`.");

        run(false).measure(parts.subList(0, 1), true);
        commitFile("docs/manual.md");
        commitFile(".mvn/jvm.config");
        commitFile("node/src/test/java/NewTest.java");
        run(false).publish();

        assertThat(page()).content().containsOnlyOnce("the last of 2 runs").doesNotContain("not measured");
        assertThat(tree.result(parts.get(0))).content().contains(second);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "source",
                "pom.xml",
                "node/src/main/resources/help.md",
                "node/src/main/java/io/gossamer/unlisted/New.java",
                ".mvn/maven.config",
                RAFT + "unlisted/New.java"
            })
    void aFileThatIsNotListedAsUnrelatedInvalidatesAResult(String file) throws Exception {
        Part lab = parts.get(0).dependingOn(Sources.NETWORK_LAB);
        run(false).measure(List.of(lab), false);

        commitFile(file);

        assertThat(store(false).latest(lab)).isEmpty();
    }

    @Test
    void aResultIsNotKeptFromATrialOrForOneOrForAnotherCommandOrAfterItsSourceMoved() throws Exception {
        Part lab = parts.get(0).dependingOn(Sources.NETWORK_LAB);
        run(true).measure(List.of(lab), false);
        commitFile("docs/first.md");
        assertThat(store(false).latest(lab)).isEmpty();

        run(false).measure(List.of(lab), false);
        commitFile("docs/second.md");
        assertThat(store(false).latest(lab)).isPresent();
        assertThat(store(true).latest(lab)).isEmpty();
        assertThat(store(false).latest(Part.of("one", "one", "sh ../two.sh", 1).dependingOn(Sources.NETWORK_LAB)))
                .isEmpty();

        shell("git mv source docs/source && " + COMMIT + " -m move");
        assertThat(store(false).latest(lab)).isEmpty();
    }

    @Test
    void ofTheRealPartsAFixInRaftKeepsTheLabsAndRepeatsFailover() throws Exception {
        String before = tree.commit("HEAD");
        commitFile(RAFT + "Fix.java");

        List<String> kept = new ArrayList<>();
        for (Part part : Parts.all()) {
            if (part.sources().isPresent() && tree.areEqual(part.sources().get(), before, "HEAD")) {
                kept.add(part.name());
            }
        }

        assertThat(kept)
                .contains("outages", "unmodified", "scoreboard")
                .doesNotContain("failover", "footprint", "large-mesh", "verify-time");
    }

    @ParameterizedTest
    @ValueSource(strings = {"source", "untracked"})
    void aDirtyWorkTreeIsRefused(String file) throws Exception {
        Files.writeString(tree.top().resolve(file), "changed");

        assertThatThrownBy(() -> run(false).measure(parts, false))
                .isInstanceOf(Refusal.class)
                .hasMessageContaining("The work tree has changes")
                .hasMessageEndingWith(file);
        assertThat(results().resolve("one")).doesNotExist();
    }

    @Test
    void aPartDuringWhichTheSourcesChangeIsNotRecorded() throws Exception {
        part("one", "echo edited > source; echo '{\"seconds\":3}'");

        assertThatThrownBy(() -> run(false).measure(parts, false)).hasMessageContaining("changed while one ran");
        assertThat(store(false).latest(parts.get(0))).isEmpty();
    }

    @Test
    void aBusyMachineIsRefusedAndATrialOnItIsMarkedAndNeverPublished() throws Exception {
        busyPercent = 50;
        assertThatThrownBy(() -> run(false).measure(parts, false))
                .isInstanceOf(Refusal.class)
                .hasMessageContaining("other programs use 1.00 cores");

        Files.writeString(tree.top().resolve("source"), "changed");
        assertThat(run(true).measure(parts, false)).isTrue();

        assertThat(store(true).directory().resolve("figures.md"))
                .content()
                .contains("This is a trial", "other programs used 1.0 cores when it began");
        assertThatThrownBy(() -> run(true).publish()).hasMessageContaining("never published");
        assertThatThrownBy(() -> run(false).publish()).hasMessageContaining("No part was measured");
        assertThat(page()).doesNotExist();
    }

    @Test
    void stealTimeMarksAPartAndEachMachineIsNamed() throws Exception {
        run(false).measure(parts.subList(0, 1), false);
        stolenPercent = 8;
        machine = "another machine";

        run(false).measure(parts, false);

        assertThat(page())
                .content()
                .contains("These parts were disturbed: [two](#two).")
                .contains("on a test machine: [one](#one).", "on another machine: [two](#two).")
                .containsOnlyOnce("**A run was disturbed:**")
                .contains("the hypervisor withheld 8.0%");
    }

    @Test
    void aPartWithoutItsDataIsSkippedAndNamedUntilTheDataIsGiven() throws Exception {
        parts = List.of(
                parts.get(0), Part.of("data", "data", "cat " + Part.FAULTS_DIR, 1, Figure.of("Time", "seconds", " s")));

        assertThat(run(false).measure(parts, false)).isTrue();
        assertThat(printed.toString(UTF_8)).contains("data is skipped");
        assertThat(page()).content().contains("This part was not measured. It needs labelled data");

        faults = Optional.of(Files.writeString(directory.resolve("labelled faults"), "{\"seconds\":9}"));
        run(false).measure(parts, false);
        assertThat(page()).content().contains("| Time | 9 s |\n").doesNotContain("not measured", "labelled faults");
    }

    @Test
    void aPartsOwnPageIsPublishedAndDoesNotMakeTheTreeDirty() throws Exception {
        parts = List.of(part("one", "echo new > \"$1/scoreboard.md\"; echo '{\"seconds\":3}'; exit 1")
                .publishing("scoreboard.md"));

        run(false).measure(parts, false);

        assertThat(tree.page("scoreboard.md")).hasContent("new");
        assertThat(printed.toString(UTF_8)).contains("its output reports a miss");
        assertThat(tree.changes()).isEmpty();
    }

    @Test
    void aMissingProgramIsRefusedBeforeAnyPartRuns() throws Exception {
        parts = List.of(parts.get(0), parts.get(1).needing("sh", "no-such-program"));

        assertThatThrownBy(() -> run(false).measure(parts, false)).hasMessageStartingWith("two needs no-such-program.");
        assertThat(results().resolve("one")).doesNotExist();

        run(false).measure(parts.subList(0, 1), false);
        run(false).list();
        assertThat(printed.toString(UTF_8))
                .containsPattern("one +1  measured on .* in \\d+ s\\R")
                .containsPattern("two +1  not measured; needs no-such-program");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{}", "{\"commit\":"})
    void aDamagedResultIsNamed(String content) throws Exception {
        run(false).measure(parts, false);
        Path file = Files.writeString(results().resolve("one/1/result.json"), content);

        assertThatThrownBy(() -> run(false).list()).hasMessageStartingWith(file + " is damaged");
    }

    @Test
    void aPartThatHangsIsStopped() throws Exception {
        List<String> command = List.of("sh", "-c", "echo $$; exec sleep 60");

        assertThatThrownBy(() -> PartProcess.run(command, directory, directory, Duration.ofSeconds(1), this::tick))
                .hasMessageContaining("it was stopped");
        long pid =
                Long.parseLong(Files.readString(directory.resolve("stdout.txt")).strip());
        assertThat(ProcessHandle.of(pid)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--only nothing",
                "--again",
                "--commit HEAD",
                "--list --publish",
                "--state target",
                "--faults none"
            })
    void wrongOptionsAreUsageErrors(String arguments) {
        assertThat(ReleaseCommand.run(tree.top(), List.of(arguments.split(" "))))
                .isEqualTo(2);
    }

    private Part part(String name, String script) throws IOException {
        Files.writeString(directory.resolve(name + ".sh"), script);
        Figure time = Figure.of("Time", "seconds", " s").atMost(5);
        return Part.of(name, name, "sh ../" + name + ".sh " + Part.OUTPUT_DIR, 1, time)
                .inReadme("Part " + name + " took %s", time);
    }

    private ReleaseRun run(boolean trial) throws IOException {
        return new ReleaseRun(
                parts,
                tree,
                store(trial),
                new Machine(machine, this::tick, Duration.ZERO),
                faults,
                new PrintStream(printed, true, UTF_8));
    }

    /** The file {@code load} makes the machine busy for the next 30 readings. */
    private CpuTimes tick() {
        boolean isLoaded = Files.exists(directory.resolve("load")) && busyReadings++ < 30;
        cpu = new CpuTimes(
                cpu.others() + (isLoaded ? 50 : busyPercent), cpu.stolen() + stolenPercent, cpu.total() + 100, 2);
        return cpu;
    }

    private ResultStore store(boolean trial) throws IOException {
        return new ResultStore(tree, directory.resolve("state"), tree.commit("HEAD"), trial);
    }

    private Path results() throws IOException {
        return store(false).directory();
    }

    private Path readme() {
        return tree.top().resolve("README.md");
    }

    private Path page() {
        return tree.page("figures.md");
    }

    private void commitFile(String file) throws Exception {
        Path path = tree.top().resolve(file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, "changed");
        shell("git add . && " + COMMIT + " -m change");
    }

    private void shell(String script) throws Exception {
        Process process = new ProcessBuilder("sh", "-c", script)
                .directory(tree.top().toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }
}
