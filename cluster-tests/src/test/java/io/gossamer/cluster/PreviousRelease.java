package io.gossamer.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;

/**
 * The distribution of the release that this version must stay compatible with.
 *
 * <p>{@code cluster-tests/previous-release} builds it from git history on first use. Set {@code PREVIOUS_RELEASE_HOME} to use a
 * distribution that is already built.
 */
public final class PreviousRelease {
    private static final int NOT_IN_HISTORY = 3;
    private static final long BUILD_SECONDS_MAX = 900;

    private PreviousRelease() {}

    /** The release's {@code bin/gossamer}. */
    public static Path launcher() {
        return home().resolve("bin/gossamer");
    }

    /** The directory that holds the release's {@code bin} and {@code lib}. Skips the test in a shallow clone. */
    public static Path home() {
        Path script = ClusterTest.checkout().resolve("cluster-tests/previous-release");
        try {
            Command.Outcome outcome = Command.run(System.getenv(), BUILD_SECONDS_MAX, List.of(script.toString()));
            Needs.that(outcome.code() != NOT_IN_HISTORY, "the git history is complete (git fetch --unshallow)");
            if (outcome.code() != 0) {
                throw new IllegalStateException("Failed to build the previous release:\n" + outcome.text());
            }
            List<String> lines = outcome.text().lines().toList();
            return Path.of(lines.get(lines.size() - 1));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
