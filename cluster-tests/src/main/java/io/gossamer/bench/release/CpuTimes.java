package io.gossamer.bench.release;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * The machine's CPU time since boot, in ticks of 10 ms, summed over all CPUs.
 *
 * @param others spent on anything but this process
 * @param stolen withheld by the hypervisor
 */
record CpuTimes(long others, long stolen, long total, int cpus) {
    private static final long MILLIS_PER_TICK = 10;

    static CpuTimes read() {
        long ownMillis = ProcessHandle.current()
                .info()
                .totalCpuDuration()
                .map(Duration::toMillis)
                .orElse(0L);
        try {
            return parse(Files.readAllLines(Path.of("/proc/stat")), ownMillis / MILLIS_PER_TICK);
        } catch (IOException unreadable) {
            throw new UncheckedIOException("Cannot read /proc/stat; a release run needs Linux", unreadable);
        }
    }

    /** The first line has user, nice, system, idle, iowait, irq, softirq and steal. Guest time follows, and is part of user time. */
    static CpuTimes parse(List<String> procStat, long ownTicks) {
        long[] ticks = Stream.of(procStat.get(0).split(" +", -1))
                .skip(1)
                .limit(8)
                .mapToLong(Long::parseLong)
                .toArray();
        long busy = ticks[0] + ticks[1] + ticks[2] + ticks[5] + ticks[6];
        long cpus = procStat.stream().filter(line -> line.matches("cpu\\d.*")).count();
        return new CpuTimes(busy - ownTicks, ticks[7], busy + ticks[3] + ticks[4] + ticks[7], (int) cpus);
    }

    double otherCoresSince(CpuTimes earlier) {
        return cpus * shareSince(earlier, others - earlier.others);
    }

    double stolenShareSince(CpuTimes earlier) {
        return shareSince(earlier, stolen - earlier.stolen);
    }

    private double shareSince(CpuTimes earlier, long ticks) {
        return Math.max(0, (double) ticks / Math.max(1, total - earlier.total));
    }
}
