package io.gossamer.bench.release;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Runs a part's command with its output in files, and samples the hypervisor's steal time meanwhile. */
final class PartProcess {
    static final String STDOUT = "stdout.txt";
    static final String STDERR = "stderr.txt";

    private static final Duration STEAL_INTERVAL = Duration.ofMinutes(1);

    /** A benchmark gets this long to stop its daemons and remove its namespaces. */
    private static final Duration STOP_GRACE = Duration.ofSeconds(20);

    record Finished(int exitCode, JsonObject figures, double stolenShare, double stolenShareInWorstMinute) {}

    /** The command produced no figures. The message is a clause that says why. */
    static final class Crash extends Exception {
        private static final long serialVersionUID = 1;

        Crash(String message) {
            super(message);
        }
    }

    private PartProcess() {}

    static Finished run(List<String> command, Path top, Path output, Duration limit, Supplier<CpuTimes> clock)
            throws IOException, InterruptedException, Crash {
        CpuTimes start = clock.get();
        Process process = new ProcessBuilder(command)
                .directory(top.toFile())
                .redirectOutput(output.resolve(STDOUT).toFile())
                .redirectError(output.resolve(STDERR).toFile())
                .start();
        process.getOutputStream().close();
        Thread stopper = new Thread(() -> stop(process), "stop-part");
        Runtime.getRuntime().addShutdownHook(stopper);
        try {
            double worstMinute = await(process, limit, clock, start);
            double stolen = clock.get().stolenShareSince(start);
            if (process.exitValue() > 1) {
                throw new Crash("it exited with code " + process.exitValue());
            }
            return new Finished(process.exitValue(), lastObject(output.resolve(STDOUT)), stolen, worstMinute);
        } finally {
            stop(process);
            removeHook(stopper);
        }
    }

    /** Returns the largest stolen share of a whole minute. */
    private static double await(Process process, Duration limit, Supplier<CpuTimes> clock, CpuTimes start)
            throws InterruptedException, Crash {
        long deadline = System.nanoTime() + limit.toNanos();
        CpuTimes previous = start;
        double worst = 0;
        while (!process.waitFor(
                Math.min(STEAL_INTERVAL.toNanos(), deadline - System.nanoTime()), TimeUnit.NANOSECONDS)) {
            if (deadline - System.nanoTime() <= 0) {
                throw new Crash("it was stopped after " + limit.toMinutes() + " minutes");
            }
            CpuTimes now = clock.get();
            worst = Math.max(worst, now.stolenShareSince(previous));
            previous = now;
        }
        return worst;
    }

    /** A library may still log while the benchmark shuts down, which must not cost its result. */
    private static JsonObject lastObject(Path stdout) throws IOException, Crash {
        String last = new String(Files.readAllBytes(stdout), UTF_8)
                .lines()
                .filter(line -> line.startsWith("{"))
                .reduce((earlier, later) -> later)
                .orElseThrow(() -> new Crash("it ended without printing its figures"));
        try {
            return JsonParser.parseString(last).getAsJsonObject();
        } catch (JsonParseException malformed) {
            throw new Crash("its figures are not valid JSON: " + malformed.getMessage());
        }
    }

    private static void stop(Process process) {
        if (!process.isAlive()) {
            return;
        }
        List<ProcessHandle> descendants = process.descendants().toList();
        process.destroy();
        process.onExit()
                .completeOnTimeout(process, STOP_GRACE.toSeconds(), TimeUnit.SECONDS)
                .join();
        process.destroyForcibly();
        descendants.forEach(ProcessHandle::destroyForcibly);
    }

    private static void removeHook(Thread hook) throws InterruptedException {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException shuttingDown) {
            throw new InterruptedException("the run was interrupted");
        }
    }
}
