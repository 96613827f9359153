package io.gossamer.logs.follow;

import io.gossamer.core.os.ProcessCpu;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * A reader's part of the process's background work, which no thread can measure for itself. It is divided among all Java threads in
 * proportion to their own CPU time. So a storm pays for its compression and garbage, but not for queries or metrics. For one thread.
 */
final class BackgroundCharge {
    /** Of the reader's own time. Measuring the process takes a system call for each thread, so a quiet reader rarely does it. */
    private static final long SAMPLE_NANOS = Duration.ofMillis(50).toNanos();

    /** Background work comes in lumps. It is charged at no more than this multiple of the reader's own, which keeps each pause short. */
    private static final int RATE_MAX = 2;

    /** Bounds what a reader pays for work that it cannot have caused, such as a long compaction on an otherwise quiet node. */
    private static final long OWED_NANOS_MAX = Duration.ofSeconds(3).toNanos();

    private final Supplier<ProcessCpu.Use> process;
    private boolean sampled;
    private long sampledOwnNanos;
    private long lastOwnNanos;
    private long owedNanos;
    private long chargedNanos;

    BackgroundCharge(Supplier<ProcessCpu.Use> process) {
        this.process = process;
    }

    /** Takes the CPU time that threads have spent for the reader so far, and returns the background work that it has been charged so far. */
    long nanosAfter(long ownNanos) {
        long own = ownNanos - sampledOwnNanos;
        if (own >= SAMPLE_NANOS) {
            ProcessCpu.Use use = process.get();
            // The first sample has the daemon's start in it.
            double share = sampled ? (double) own / Math.max(own, use.threadNanos()) : 0;
            owedNanos = Math.min(OWED_NANOS_MAX, owedNanos + (long) (share * use.backgroundNanos()));
            sampled = true;
            sampledOwnNanos = ownNanos;
        }
        long paid = Math.min(owedNanos, RATE_MAX * Math.max(0, ownNanos - lastOwnNanos));
        lastOwnNanos = ownNanos;
        owedNanos -= paid;
        chargedNanos += paid;
        return chargedNanos;
    }
}
