package io.gossamer.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;

/**
 * The release that this version shares a mesh with.
 *
 * <p>{@code cluster-tests/previous-release} builds its distribution from git history on first use.
 */
public enum PreviousRelease {
    V0_7("0.7.0");

    private static final int NOT_IN_HISTORY = 3;
    private static final long BUILD_SECONDS_MAX = 900;

    private final String version;

    PreviousRelease(String version) {
        this.version = version;
    }

    /** The release's {@code bin/gossamer}. */
    public Path launcher() {
        return home().resolve("bin/gossamer");
    }

    /** The directory that holds the release's {@code bin} and {@code lib}. Skips the test in a shallow clone. */
    public Path home() {
        return home(version);
    }

    /** The same for any release, which only the recorder of stored data needs. */
    public static Path home(String version) {
        Path script = ClusterTest.checkout().resolve("cluster-tests/previous-release");
        try {
            Command.Outcome outcome =
                    Command.run(System.getenv(), BUILD_SECONDS_MAX, List.of(script.toString(), version));
            Needs.that(outcome.code() != NOT_IN_HISTORY, "the git history is complete (git fetch --unshallow)");
            if (outcome.code() != 0) {
                throw new IllegalStateException("Failed to build release " + version + ":\n" + outcome.text());
            }
            List<String> lines = outcome.text().lines().toList();
            return Path.of(lines.get(lines.size() - 1));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
