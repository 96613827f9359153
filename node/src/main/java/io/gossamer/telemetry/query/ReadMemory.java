package io.gossamer.telemetry.query;

import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The heap that this node's telemetry reads share. A few reads of each {@link Lane} may use {@link #SMALL_BYTES}; one more may grow to
 * {@link #LARGE_BYTES}. Reads that queue to become large give up their place, so that small ones pass them. The large read waits for
 * neither, so reads never wait for each other in a cycle. Thread-safe.
 */
public final class ReadMemory {
    public static final long SMALL_BYTES = 16L << 20;
    public static final long LARGE_BYTES = 160L << 20;

    /** The reads that can run or queue at a time without holding up another: the threads that are worth having. */
    public static final int READS_MAX = 12;

    static final int SMALL_READS_MAX = 4;

    /** What the queued reads may hold together. One that does not fit keeps its place among the small reads while it waits. */
    private static final int QUEUED_MEBIBYTES_MAX = 32;

    /** Reads wait for a place only behind those of their own lane. */
    public enum Lane {
        LOOKUP(SMALL_READS_MAX),
        /** Of the queries that may read all spans of their range. */
        SPAN_SCAN(3),
        /** Of those that may read all logs of their range. */
        LOG_SCAN(3),
        RULE(2);

        private final int readsMax;

        Lane(int readsMax) {
            this.readsMax = readsMax;
        }
    }

    private final Map<Lane, Semaphore> smallReads = Stream.of(Lane.values())
            .collect(Collectors.toMap(lane -> lane, lane -> new Semaphore(lane.readsMax, true)));
    final Semaphore largeReads = new Semaphore(1, true);
    final Semaphore queuedMebibytes = new Semaphore(QUEUED_MEBIBYTES_MAX);

    @SuppressWarnings("ThreadLocalUsage") // several nodes may run in one JVM
    private final ThreadLocal<ReadBudget> current = new ThreadLocal<>();

    /** Runs a read when it is its turn. A nested call shares the outer budget, so a reply stays charged while it is serialized. */
    public <R> R with(Function<ReadBudget, R> read) {
        return with(Lane.LOOKUP, read);
    }

    public <R> R with(Lane lane, Function<ReadBudget, R> read) {
        ReadBudget outer = current.get();
        if (outer != null) {
            return read.apply(outer);
        }
        ReadBudget budget = admit(lane);
        current.set(budget);
        try {
            return read.apply(budget);
        } finally {
            current.remove();
            budget.close();
        }
    }

    /** Waits for a place in the lane. */
    ReadBudget admit(Lane lane) {
        return new ReadBudget(this, lane);
    }

    Semaphore placesOf(Lane lane) {
        return Objects.requireNonNull(smallReads.get(lane));
    }
}
