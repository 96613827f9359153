package io.gossamer.tracing.query;

import java.util.concurrent.Semaphore;
import java.util.function.Function;

/**
 * The heap that this node's telemetry reads share. Every read may use {@link #SMALL_BYTES}; one read at a time may grow to
 * {@link #LARGE_BYTES}. Only one read can grow, so reads never wait for each other in a cycle. Thread-safe.
 */
public final class ReadMemory {
    public static final long SMALL_BYTES = 16L << 20;
    public static final long LARGE_BYTES = 160L << 20;

    private final Semaphore largeReads = new Semaphore(1, true);

    @SuppressWarnings("ThreadLocalUsage") // several nodes may run in one JVM
    private final ThreadLocal<ReadBudget> current = new ThreadLocal<>();

    /** Runs a read. A nested call shares the outer budget, so a reply stays charged while it is serialized. */
    public <R> R with(Function<ReadBudget, R> read) {
        ReadBudget outer = current.get();
        if (outer != null) {
            return read.apply(outer);
        }
        ReadBudget budget = new ReadBudget(largeReads);
        current.set(budget);
        try {
            return read.apply(budget);
        } finally {
            current.remove();
            budget.close();
        }
    }
}
