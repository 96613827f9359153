package io.gossamer.core.environment;

import io.gossamer.core.identity.DataDirectory;
import io.gossamer.model.StorageHealth;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How this process and its disk are: what a daemon must know of itself before it speaks of others. Reads /proc where there
 * is one; a figure that the system does not give is 0 in the API's self-health and nowhere used for a verdict.
 */
public final class SelfWatch {
    private final DataDirectory directory;
    private final long diskFreeMinBytes;
    private final BooleanSupplier writesFail;
    private volatile Supplier<String> telemetryLoss = () -> "";
    private volatile StorageHealth latest = new StorageHealth(0, 0, true, true);

    /** What the process takes, as of now: read when somebody asks, for the kernel counts pages to answer. */
    public record Usage(long rssBytes, long heapUsedBytes, double cpuSeconds) {}

    /** @param writesFail a write of this process failed and none has worked since, or one has not returned for long; any thread */
    public SelfWatch(DataDirectory directory, long diskFreeMinBytes, BooleanSupplier writesFail) {
        this.writesFail = writesFail;
        this.directory = directory;
        this.diskFreeMinBytes = diskFreeMinBytes;
    }

    /** Blocking (disk); on a background thread, every few seconds. */
    public StorageHealth refresh() {
        // By java.io, which asks for nothing else than the space, and says 0 where there is nothing to ask.
        Path path = directory.path();
        long diskFree = path.toFile().getUsableSpace();
        boolean takesWrites = !writesFail.getAsBoolean() && Files.isWritable(path);
        latest = new StorageHealth(diskFree, diskFreeMinBytes, takesWrites, directory.holdsIdentity());
        return latest();
    }

    /** Of this process, now: bytes, and seconds of processor time since its start. Reads /proc. */
    public static Usage usage() {
        Runtime runtime = Runtime.getRuntime();
        return new Usage(rssBytes(), runtime.totalMemory() - runtime.freeMemory(), cpuSeconds());
    }

    /** As of the last {@link #refresh}, but for writes that fail by now: a disk that hangs may hold up the refresh itself. Any thread. */
    public StorageHealth latest() {
        StorageHealth seen = latest;
        return new StorageHealth(
                seen.freeBytes(),
                seen.freeMinBytes(),
                seen.takesWrites() && !writesFail.getAsBoolean(),
                seen.holdsIdentity(),
                telemetryLoss.get());
    }

    /** Adds a source of {@link StorageHealth#telemetryLoss}, which must not block. */
    public synchronized void watchTelemetry(Supplier<String> loss) {
        Supplier<String> earlier = telemetryLoss;
        telemetryLoss = () -> Stream.of(earlier.get(), loss.get())
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining("; "));
    }

    private static long rssBytes() {
        try {
            for (String line : Files.readAllLines(Path.of("/proc/self/status"))) {
                if (line.startsWith("VmRSS:")) {
                    return Long.parseLong(line.replaceAll("[^0-9]", "")) * 1024;
                }
            }
        } catch (IOException | NumberFormatException notLinux) {
            return 0;
        }
        return 0;
    }

    private static double cpuSeconds() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof com.sun.management.OperatingSystemMXBean system
                ? system.getProcessCpuTime() / 1e9
                : 0;
    }
}
