package io.gossamer.bench.release;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The machine that runs the benchmarks, and its load.
 *
 * @param window how long one sample of the load takes
 */
record Machine(String description, Supplier<CpuTimes> clock, Duration window) {
    /** A machine on which other programs use more than this is busy. */
    static final double OTHER_CORES_MAX = 0.2;

    /** A build or a part that has just ended gets this many windows to settle. */
    static final int SETTLE_WINDOWS = 3;

    /** A run that is under way waits this many windows for a quiet machine, so that a passing load does not end it. */
    static final int PATIENCE_WINDOWS = 60;

    static Machine local() throws IOException {
        double gibibytes = field("/proc/meminfo", "MemTotal")
                .map(text -> Long.parseLong(text.replace(" kB", "")) / 1048576.0)
                .orElseThrow(() -> new Refusal("Cannot read /proc/meminfo; a release run needs Linux."));
        boolean virtual = field("/proc/cpuinfo", "flags")
                .filter(flags -> flags.contains("hypervisor"))
                .isPresent();
        String description = String.format(
                Locale.ROOT,
                "a %s with %d cores (%s), %.0f GiB of memory, Linux %s and Java %s",
                virtual ? "virtual machine" : "machine",
                Runtime.getRuntime().availableProcessors(),
                field("/proc/cpuinfo", "model name").orElse(System.getProperty("os.arch", "")),
                gibibytes,
                System.getProperty("os.version", "").replaceFirst("[-+].*", ""),
                System.getProperty("java.version"));
        return new Machine(description, CpuTimes::read, Duration.ofSeconds(5));
    }

    /** The number of cores that other programs keep busy, in the first quiet window or else the last. Call it while no part runs. */
    double otherCores(int windowsMax) throws InterruptedException {
        double cores = Double.MAX_VALUE;
        for (int sample = 0; sample < windowsMax && cores > OTHER_CORES_MAX; sample++) {
            CpuTimes before = clock.get();
            Thread.sleep(window.toMillis());
            cores = clock.get().otherCoresSince(before);
        }
        return cores;
    }

    private static Optional<String> field(String file, String name) throws IOException {
        Path path = Path.of(file);
        if (!Files.isReadable(path)) {
            return Optional.empty();
        }
        return Files.readAllLines(path).stream()
                .filter(line -> line.startsWith(name))
                .map(line -> line.substring(line.indexOf(':') + 1).strip())
                .findFirst();
    }
}
