package io.gossamer.bench.release;

import com.google.gson.JsonObject;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One benchmark of a release run. Its command runs at the top of the checkout, prints a JSON object as its last line, and exits with 0, or
 * with 1 if one of its own checks failed.
 *
 * @param title its heading on the figures page, and that of its method in docs/benchmarks.md
 * @param command words separated by spaces, which may hold {@link #OUTPUT_DIR}, {@link #FAULTS_DIR} and {@link #PIECE}
 * @param usual how long it, or each of its pieces, takes on two cores
 * @param needs programs on {@code PATH}, and {@link #ROOT}
 * @param page a file that it writes to its output directory, and that is published beside the figures
 * @param sources its result holds for later commits that leave these unchanged; without them, it holds for one commit
 * @param pieces if there are any, the command runs once for each, and each keeps its own result
 */
record Part(
        String name,
        String title,
        String command,
        Duration usual,
        List<String> needs,
        Optional<String> page,
        Optional<Sources> sources,
        List<String> pieces,
        Optional<Headline> headline,
        List<Figure> figures) {
    static final String OUTPUT_DIR = "OUTPUT_DIR";
    static final String FAULTS_DIR = "FAULTS_DIR";
    static final String PIECE = "PIECE";
    static final String ROOT = "root";

    /** The part's line in the README. {@code sentence} has a {@code %s} for each value, and no full stop. */
    record Headline(String sentence, List<Figure> values) {
        String text(List<JsonObject> results) {
            return sentence.formatted(
                    values.stream().map(figure -> figure.text(results)).toArray());
        }
    }

    static Part of(String name, String title, String command, int usualMinutes, Figure... figures) {
        return new Part(
                name,
                title,
                command,
                Duration.ofMinutes(usualMinutes),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                List.of(figures));
    }

    /** What is run for these parts, each once. */
    static List<Part> splitAll(List<Part> parts) {
        return parts.stream().flatMap(part -> part.split().stream()).distinct().toList();
    }

    Part needing(String... what) {
        return new Part(name, title, command, usual, List.of(what), page, sources, pieces, headline, figures);
    }

    Part publishing(String file) {
        return new Part(name, title, command, usual, needs, Optional.of(file), sources, pieces, headline, figures);
    }

    Part dependingOn(Sources files) {
        return new Part(name, title, command, usual, needs, page, Optional.of(files), pieces, headline, figures);
    }

    Part inPieces(String... names) {
        return new Part(name, title, command, usual, needs, page, sources, List.of(names), headline, figures);
    }

    Part inReadme(String sentence, Figure... values) {
        Optional<Headline> line = Optional.of(new Headline(sentence, List.of(values)));
        return new Part(name, title, command, usual, needs, page, sources, pieces, line, figures);
    }

    /** A part named {@code NAME-PIECE} for each piece, or else this part. Targets judge only the whole. */
    List<Part> split() {
        return pieces.isEmpty()
                ? List.of(this)
                : pieces.stream().map(this::piece).toList();
    }

    private Part piece(String piece) {
        return new Part(
                name + "-" + piece,
                title,
                command.replace(PIECE, piece),
                usual,
                needs,
                page,
                sources,
                List.of(),
                Optional.empty(),
                figures.stream().map(Figure::withoutTarget).toList());
    }

    long misses(List<JsonObject> results) {
        return figures.stream().filter(figure -> figure.isMissed(results)).count();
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
