package io.gossamer.bench.daemon;

import io.gossamer.cluster.platform.SystemdHost;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Samples the memory and the CPU time of all processes in some systemd units of a host. For one thread. */
@NullMarked
final class UnitUsage {
    /** @param megabytes by the proportional set size, which counts a page once if several of the processes share it */
    record Period(DoubleSummaryStatistics megabytes, double corePercent) {}

    private final Path slice;
    private final String units;
    private final Map<Path, Long> usedMicros = new HashMap<>();
    private DoubleSummaryStatistics megabytes = new DoubleSummaryStatistics();
    private long periodMicros;
    private long beganNanos = System.nanoTime();

    /** @param units a glob; the first period counts all that they have used since their start */
    UnitUsage(SystemdHost host, String units) throws IOException {
        String init = Files.readString(host.directory().resolve("pid")).strip();
        slice = Path.of("/proc", init, "root/sys/fs/cgroup/unified/system.slice");
        this.units = units;
    }

    void sample() throws IOException {
        Map<Path, Long> now = new HashMap<>();
        long kibibytes = 0;
        try (DirectoryStream<Path> groups = Files.newDirectoryStream(slice, units)) {
            for (Path group : groups) {
                try {
                    now.put(group, field(group.resolve("cpu.stat"), "usage_usec"));
                    for (String pid : Files.readAllLines(group.resolve("cgroup.procs"))) {
                        kibibytes += field(Path.of("/proc", pid, "smaps_rollup"), "Pss:");
                    }
                } catch (IOException ended) {
                    // A helper that starts on demand may end at any time.
                    now.putIfAbsent(group, usedMicros.getOrDefault(group, 0L));
                }
            }
        }
        now.forEach((group, micros) -> {
            long before = usedMicros.getOrDefault(group, 0L);
            periodMicros += micros < before ? micros : micros - before;
        });
        usedMicros.clear();
        usedMicros.putAll(now);
        megabytes.accept(kibibytes * 1024 / 1e6);
    }

    /** Returns the samples since the previous call. */
    Period endPeriod() throws IOException {
        sample();
        long nowNanos = System.nanoTime();
        Period period = new Period(megabytes, 100 * 1e3 * periodMicros / (nowNanos - beganNanos));
        megabytes = new DoubleSummaryStatistics();
        periodMicros = 0;
        beganNanos = nowNanos;
        return period;
    }

    private static long field(Path file, String name) throws IOException {
        return Files.readAllLines(file).stream()
                .map(line -> line.split(" +", -1))
                .filter(words -> words[0].equals(name))
                .mapToLong(words -> Long.parseLong(words[1]))
                .sum();
    }
}
