package io.gossamer.storage.database;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sets a damaged directory aside as {@code NAME.corrupt-<time>} and keeps the newest {@value #KEPT_MAX} of them. */
public final class Quarantine {
    static final int KEPT_MAX = 2;
    private static final Logger LOG = LoggerFactory.getLogger(Quarantine.class);
    private static final String OUTCOME_FILE = "SALVAGED";
    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss-SSS", Locale.ROOT).withZone(ZoneOffset.UTC);
    private final Path directory;

    public Quarantine(Path directory) {
        this.directory = directory.toAbsolutePath();
    }

    /** Returns where it is now. */
    public Path setAside(long wallMillis) throws IOException {
        return setAside(directory, wallMillis);
    }

    /** The same, for a directory that has already been renamed to {@code current}. */
    public Path setAside(Path current, long wallMillis) throws IOException {
        String name = directory.getFileName() + ".corrupt-" + STAMP.format(Instant.ofEpochMilli(wallMillis));
        Path aside = directory.resolveSibling(name);
        for (int i = 1; Files.exists(aside); i++) {
            aside = directory.resolveSibling(name + "-" + i);
        }
        Files.move(current, aside);
        List<Path> kept = kept();
        for (Path old : kept.subList(0, Math.max(0, kept.size() - KEPT_MAX))) {
            delete(old);
        }
        return aside;
    }

    /** Leaves a note on what a salvage lost. A full disk may refuse it. */
    static void saveOutcome(Path aside, String outcome) {
        try {
            Files.writeString(aside.resolve(OUTCOME_FILE), outcome);
        } catch (IOException e) {
            LOG.warn("Failed to write {}: {}", aside.resolve(OUTCOME_FILE), e.getMessage());
        }
    }

    /** What the salvage of a directory lost, as a clause. Empty if that is unknown, as for one that an earlier release set aside. */
    public static Optional<String> outcome(Path aside) {
        try {
            return Optional.of(Files.readString(aside.resolve(OUTCOME_FILE))).filter(text -> !text.isEmpty());
        } catch (IOException absent) {
            return Optional.empty();
        }
    }

    /** Those set aside since a time, or none if they cannot be listed. */
    public List<Path> keptSince(long wallMillis) {
        String oldest = directory.getFileName() + ".corrupt-" + STAMP.format(Instant.ofEpochMilli(wallMillis));
        try {
            return kept().stream()
                    .filter(path -> path.getFileName().toString().compareTo(oldest) >= 0)
                    .toList();
        } catch (IOException unlistable) {
            return List.of();
        }
    }

    /** Oldest first. */
    List<Path> kept() throws IOException {
        try (Stream<Path> siblings = Files.list(directory.getParent())) {
            return siblings.filter(
                            path -> path.getFileName().toString().startsWith(directory.getFileName() + ".corrupt-"))
                    .sorted()
                    .toList();
        }
    }

    private static void delete(Path tree) throws IOException {
        List<Path> paths;
        try (Stream<Path> walk = Files.walk(tree)) {
            paths = walk.sorted(Comparator.reverseOrder()).toList();
        }
        for (Path path : paths) {
            Files.delete(path);
        }
    }
}
