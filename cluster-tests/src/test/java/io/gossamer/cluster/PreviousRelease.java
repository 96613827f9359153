package io.gossamer.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;

/**
 * The releases that this version must stay compatible with.
 *
 * <p>{@code cluster-tests/previous-release} builds their distributions from git history on first use.
 */
public enum PreviousRelease {
    V0_1("0.1.0"),
    V0_2("0.2.0"),
    V0_3("0.3.0"),
    V0_4("0.4.0"),
    V0_5("0.5.0"),
    V0_6("0.6.0"),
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
