package io.gossamer.bench.release;

import io.gossamer.bench.report.Call;
import io.gossamer.bench.report.Figures;
import io.gossamer.cluster.Children;
import io.gossamer.cluster.DaemonProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** {@code verify-time}: the time of {@code mvn verify} in a fresh clone of this commit. */
public final class VerifyTimeBench {
    private static final Duration TARGET = Duration.ofMinutes(8);

    private VerifyTimeBench() {}

    /** True if the target is met. A build that fails has no time, and throws. */
    public static boolean run(Call call) throws IOException, InterruptedException {
        Figures figures = new Figures("verify-time");
        figures.atMost("seconds", seconds(), (double) TARGET.toSeconds());
        return figures.end();
    }

    private static double seconds() throws IOException, InterruptedException {
        Path checkout = Path.of("").toAbsolutePath();
        Path clone = Files.createTempDirectory("gossamer-verify");
        try {
            execute(clone, "git", "clone", "--quiet", "--shared", "--no-checkout", checkout.toString(), ".");
            execute(clone, "git", "checkout", "--quiet", "--detach", new WorkTree(checkout).commit("HEAD"));
            long startNanos = System.nanoTime();
            execute(clone, "mvn", "-B", "-ntp", "verify");
            // Maven may end with colour codes and no newline.
            System.out.println();
            return (System.nanoTime() - startNanos) / 1e9;
        } finally {
            DaemonProcess.deleteTree(clone);
        }
    }

    private static void execute(Path directory, String... command) throws IOException, InterruptedException {
        Process process = Children.ofOurs(new ProcessBuilder(command)
                .directory(directory.toFile())
                .inheritIO()
                .start());
        if (process.waitFor() != 0) {
            throw new IOException(String.join(" ", command) + " exited with code " + process.exitValue());
        }
    }
}
