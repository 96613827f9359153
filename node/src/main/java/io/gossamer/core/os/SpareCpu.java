package io.gossamer.core.os;

import java.nio.file.Path;
import java.util.List;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import org.jspecify.annotations.NullMarked;

/** Measures how many of the host's cores had nothing to do. A container sees those of the whole host. For one thread. */
@NullMarked
public final class SpareCpu {
    /** /proc/stat counts in hundredths of a second. */
    private static final double TICK_NANOS = 1e7;

    private static final int IDLE = 4;
    private static final int IO_WAIT = 5;

    private final Path stat;
    private OptionalLong lastTicks = OptionalLong.empty();
    private long lastNanos;

    public SpareCpu(Path procfs) {
        stat = procfs.resolve("stat");
    }

    /** The mean since the previous call. Empty for the first call, and if the kernel does not say. */
    public OptionalDouble takeCores(long nowNanos) {
        OptionalLong before = lastTicks;
        long nanos = nowNanos - lastNanos;
        lastTicks = ticks();
        lastNanos = nowNanos;
        return before.isPresent() && lastTicks.isPresent() && nanos > 0
                ? OptionalDouble.of(TICK_NANOS * (lastTicks.getAsLong() - before.getAsLong()) / nanos)
                : OptionalDouble.empty();
    }

    /** A sandbox that hides the counts gives zeros. */
    private OptionalLong ticks() {
        List<String> lines = KernelFiles.lines(stat);
        List<String> sum = lines.isEmpty() ? List.of() : KernelFiles.words(lines.getFirst());
        long ticks = KernelFiles.number(sum, IDLE, 10).orElse(0)
                + KernelFiles.number(sum, IO_WAIT, 10).orElse(0);
        return ticks > 0 ? OptionalLong.of(ticks) : OptionalLong.empty();
    }
}
