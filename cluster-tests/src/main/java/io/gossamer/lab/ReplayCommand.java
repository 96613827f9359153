package io.gossamer.lab;

import io.gossamer.diagnosis.cause.Cause;
import io.gossamer.lab.replay.OutageReplay;
import io.gossamer.lab.replay.RecordedRun;
import io.gossamer.lab.replay.variation.Trial;
import io.gossamer.lab.replay.variation.Variation;
import io.gossamer.lab.replay.variation.VariationScore;
import io.gossamer.lab.stock.Notification;
import io.gossamer.lab.stock.OutageScoreboard;
import io.gossamer.lab.stock.Recording;
import io.gossamer.lab.stock.Truth;
import io.gossamer.proto.AlertRecord;
import io.gossamer.text.Escape;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lab replay}, which is also {@code lab outages replay}. */
@NullMarked
@Command(
        name = "replay",
        description = "Score this version on a recorded run's telemetry, in virtual time.",
        mixinStandardHelpOptions = true)
final class ReplayCommand implements Callable<Integer> {
    @Parameters(
            paramLabel = "DIR",
            description =
                    "The output of a run, or one application's directory in it (default: the checkout's recordings).")
    private List<Path> directories = List.of();

    @Option(names = "--vary", description = "Also score every variation of the recordings.")
    private boolean vary;

    @Option(
            names = "--only",
            split = ",",
            paramLabel = "VARIATION",
            description =
                    "recorded, renamed, replica, quiet, gradual, noisy, no-daemon, no-sockets, no-logs, no-changes or no-targets.")
    private List<String> only = List.of();

    @Option(names = "--seed", paramLabel = "N", description = "For the variations' random choices (default: 1).")
    private long seed = 1;

    @Option(names = "--verbose", description = "Print every message, and the suspects of every analysis.")
    private boolean verbose;

    @Override
    public Integer call() throws IOException {
        boolean isOneRun = directories.size() == 1 && !new Recording(directories.get(0)).exists();
        boolean clean = isOneRun && !isVaried() ? scoreRun(directories.get(0)) : scoreVariations();
        return clean ? LabMain.RIGHT : LabMain.WRONG;
    }

    private boolean isVaried() {
        return vary || !only.isEmpty();
    }

    private boolean scoreRun(Path directory) throws IOException {
        OutageScoreboard board = OutageScoreboard.of(directory, recording -> replay(RecordedRun.read(recording)));
        Path file = Files.writeString(directory.resolve("replay.md"), board.toMarkdown());
        System.out.println("\n" + board.summary() + "\nThe whole scoreboard is " + file);
        return board.isClean();
    }

    private boolean scoreVariations() throws IOException {
        List<Variation> variations = !only.isEmpty()
                ? only.stream().map(Variation::parse).toList()
                : vary ? List.of(Variation.values()) : List.of(Variation.RECORDED);
        Path library = LabMain.checkout().resolve("cluster-tests/src/test/recordings");
        List<Recording> recordings = new ArrayList<>();
        for (Path directory : directories.isEmpty() ? List.of(library) : directories) {
            recordings.addAll(Recording.findAll(directory));
        }
        List<VariationScore> scores = new ArrayList<>();
        for (Variation variation : variations) {
            VariationScore score = new VariationScore(variation);
            (verbose || !isVaried() ? recordings.stream() : recordings.parallelStream())
                    .map(recording -> score(variation, recording, library))
                    .forEachOrdered(score::addAll);
            score.misses().forEach(miss -> System.out.println(miss.name() + " " + miss.text()));
            scores.add(score);
        }
        System.out.println("\n" + VariationScore.HEADER);
        scores.forEach(score -> System.out.println(score.row()));
        return scores.stream().allMatch(score -> score.misses().isEmpty());
    }

    private VariationScore score(Variation variation, Recording recording, Path library) {
        VariationScore score = new VariationScore(variation);
        try {
            for (Trial trial : variation.apply(RecordedRun.read(recording), library, seed)) {
                System.err.println(String.join(
                                " ",
                                "Replaying",
                                variation.word(),
                                trial.run().truth().application(),
                                trial.detail())
                        .strip());
                score.add(trial, replay(trial.run()));
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed.getMessage(), failed);
        }
        return score;
    }

    private List<Notification> replay(RecordedRun run) throws IOException {
        NavigableMap<Long, List<String>> lines = new TreeMap<>();
        BiConsumer<Long, String> print = (atMs, line) ->
                lines.computeIfAbsent(atMs, first -> new ArrayList<>()).add(line);
        Path stores = Files.createTempDirectory("gossamer-replay");
        try {
            List<Notification> sent = OutageReplay.run(
                    run,
                    stores,
                    (atMs, found) -> found.causes().stream()
                            .filter(cause -> verbose)
                            .limit(3)
                            .map(Cause::suspect)
                            .forEach(suspect -> print.accept(
                                    atMs, "    " + suspect.getConfidence() + ": " + suspect.getSummary())));
            for (Notification each : sent) {
                AlertRecord alert = each.alert();
                print.accept(
                        each.atMs(),
                        alert.getId().substring(0, 4)
                                + (each.isFiring()
                                        ? " " + alert.getSeverity() + " " + alert.getRule() + ": " + alert.getSummary()
                                        : " resolved"));
                each.text().lines().filter(line -> verbose).forEach(line -> print.accept(each.atMs(), "  | " + line));
            }
            if (verbose || !isVaried()) {
                printByScenario(run.truth(), lines);
            }
            return sent;
        } finally {
            try (Stream<Path> files = Files.walk(stores)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }

    private static void printByScenario(Truth truth, NavigableMap<Long, List<String>> lines) {
        NavigableMap<Long, String> starts = new TreeMap<>(Map.of(truth.startMs(), "warm-up"));
        truth.scenarios().forEach(scenario -> starts.put(scenario.onMs(), scenario.name()));
        starts.forEach((startMs, name) -> {
            System.out.println(truth.application() + " " + name);
            lines.subMap(startMs, Objects.requireNonNullElse(starts.higherKey(startMs), Long.MAX_VALUE))
                    .forEach((atMs, texts) -> texts.forEach(text -> System.out.printf(
                            "  %4d s  %s%n", Math.round((atMs - startMs) / 1000.0), Escape.line(text))));
        });
    }
}
