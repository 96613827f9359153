package io.gossamer.core.os;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * Divides this process's CPU time in two. One part is that of its Java threads. The other is background work that they cause: garbage
 * collection, compilation, and RocksDB's compression and compaction. Not thread-safe.
 */
@NullMarked
public final class ProcessCpu {
    /** Since the last call. */
    public record Use(long threadNanos, long backgroundNanos) {}

    private record Seen(boolean background, long nanos) {}

    private final Predicate<String> backgroundThreads;
    private Map<Long, Seen> seen = Map.of();
    private long processNanos;

    /** The process's time comes in ticks, so it can be behind that of its threads. The next call makes up for that. */
    private long behindNanos;

    /** @param backgroundThreads the names of Java threads that count as background work too */
    public ProcessCpu(Predicate<String> backgroundThreads) {
        this.backgroundThreads = backgroundThreads;
    }

    /** The last work of a thread that has ended counts as background. There is none where the JVM does not measure the process. */
    public Use take() {
        long threadNanos = takeThreadNanos();
        long now = ManagementFactory.getOperatingSystemMXBean() instanceof com.sun.management.OperatingSystemMXBean os
                ? os.getProcessCpuTime()
                : 0;
        long rest = now - processNanos - threadNanos - behindNanos;
        processNanos = now;
        behindNanos = Math.max(0, -rest);
        return new Use(threadNanos, Math.max(0, rest));
    }

    private long takeThreadNanos() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        Map<Long, Seen> alive = new HashMap<>();
        long sum = 0;
        for (long id : threads.getAllThreadIds()) {
            Seen before = seen.get(id);
            if (before == null) {
                ThreadInfo info = threads.getThreadInfo(id);
                before = new Seen(info != null && backgroundThreads.test(info.getThreadName()), 0);
            }
            long nanos = Math.max(before.nanos(), threads.getThreadCpuTime(id));
            sum += before.background() ? 0 : nanos - before.nanos();
            alive.put(id, new Seen(before.background(), nanos));
        }
        seen = alive;
        return sum;
    }
}
