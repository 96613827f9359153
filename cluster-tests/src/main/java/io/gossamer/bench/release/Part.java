package io.gossamer.bench.release;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One benchmark of a release run. Its command runs at the top of the checkout, prints a JSON object as its last line, and exits with 0, or
 * with 1 if it missed a target.
 *
 * @param title its heading on the figures page, and that of its method in docs/benchmarks.md
 * @param command words separated by spaces, which may hold {@link #OUTPUT_DIR} and {@link #FAULTS_DIR}
 * @param usual how long it takes on two cores
 * @param needs programs on {@code PATH}, and {@link #ROOT}
 * @param page a file that it writes to its output directory, and that is published beside the figures
 * @param sources its result holds for later commits that leave these unchanged; without them, it holds for one commit
 */
record Part(
        String name,
        String title,
        String command,
        Duration usual,
        List<String> needs,
        Optional<String> page,
        Optional<Sources> sources,
        List<Figure> figures) {
    static final String OUTPUT_DIR = "OUTPUT_DIR";
    static final String FAULTS_DIR = "FAULTS_DIR";
    static final String ROOT = "root";

    static Part of(String name, String title, String command, int usualMinutes, Figure... figures) {
        return new Part(
                name,
                title,
                command,
                Duration.ofMinutes(usualMinutes),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                List.of(figures));
    }

    Part needing(String... what) {
        return new Part(name, title, command, usual, List.of(what), page, sources, figures);
    }

    Part publishing(String file) {
        return new Part(name, title, command, usual, needs, Optional.of(file), sources, figures);
    }

    Part dependingOn(Sources files) {
        return new Part(name, title, command, usual, needs, page, Optional.of(files), figures);
    }

    boolean needsFaults() {
        return command.contains(FAULTS_DIR);
    }

    /** After this long, the part counts as hung. */
    Duration timeLimit() {
        return usual.multipliedBy(2).plusMinutes(15);
    }

    List<String> commandLine(Path output, Optional<Path> faults) {
        return Stream.of(command.split(" ", -1))
                .map(word -> word.equals(FAULTS_DIR)
                        ? faults.orElseThrow().toString()
                        : word.replace(OUTPUT_DIR, output.toString()))
                .toList();
    }

    /** What it needs and this machine lacks. */
    List<String> missing() {
        return needs.stream().filter(need -> !isAvailable(need)).toList();
    }

    private static boolean isAvailable(String need) {
        if (need.equals(ROOT)) {
            return ROOT.equals(System.getProperty("user.name"));
        }
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, need)));
    }
}
