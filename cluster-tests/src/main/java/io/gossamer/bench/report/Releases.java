package io.gossamer.bench.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The distributions that a benchmark compares. */
@NullMarked
public final class Releases {
    private Releases() {}

    /** The launcher of a release, which is built if necessary, or of the distribution in a directory. */
    public static Path launcher(String release) throws IOException, InterruptedException {
        Path given = Path.of(release, "bin", "gossamer");
        if (Files.isExecutable(given)) {
            return given.toAbsolutePath();
        }
        Process build = new ProcessBuilder("cluster-tests/previous-release", release)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        List<String> lines =
                new String(build.getInputStream().readAllBytes(), UTF_8).lines().toList();
        if (build.waitFor() != 0 || lines.isEmpty()) {
            throw new IOException("release " + release + " could not be built");
        }
        return Path.of(lines.get(lines.size() - 1), "bin", "gossamer");
    }

    /** Writes the daemon's class archive unless it exists, and returns the launcher. */
    public static Path withArchive(Path launcher) throws IOException, InterruptedException {
        ProcessBuilder training = new ProcessBuilder(launcher.toString(), "agent").inheritIO();
        training.environment().put("GOSSAMER_CDS", "train");
        training.start().waitFor();
        return launcher;
    }
}
