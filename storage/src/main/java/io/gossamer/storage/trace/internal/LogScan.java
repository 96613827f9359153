package io.gossamer.storage.trace.internal;

import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.Tier;
import io.gossamer.storage.trace.TraceId;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One pass over stored logs. The visitor may narrow the time range as it goes.
 *
 * @param <S> what the visitor derives from an origin
 */
public abstract class LogScan<S> {
    /** The order of segments, and of the rows in each. It is only roughly that of the records' times. */
    public enum Order {
        NEWEST_FIRST,
        OLDEST_FIRST,
        /** From {@link #position} on, in the recent tier. */
        ARRIVAL
    }

    /** Rows that a scan cannot tell apart. */
    public interface Group {
        int lines();

        /** Of their lines in UTF-8. This may have to read them. */
        long bytes();
    }

    /** Another scan with the same question, which reads some of the segments on another thread. Its visits must all return true. */
    public interface Fork {
        LogScan<?> scan();

        /** Whether it holds so much that it should read no more. */
        boolean isFull();

        /** Adds its result to the first scan, on the thread of that, once both have ended. */
        void join();
    }

    /** Without them, the scan is never forked. */
    public @Nullable SpareThreads spareThreads;

    public long fromNanos;

    /** Exclusive. */
    public long toNanos = Long.MAX_VALUE;

    public Order order = Order.NEWEST_FIRST;
    public Set<Tier> tiers = Set.of(Tier.RECENT);
    public @Nullable TraceId trace;

    /** Rows are skipped unless they may contain a needle of each list. */
    public List<List<Needle>> required = List.of();

    /** After the scan, the position of the first row that it has not covered. */
    public long position;

    /** How many segments had to be read row by row. */
    public int segmentsRead;

    /** Null skips the rows of an origin. The result may be used for all segments of a scan. */
    public abstract @Nullable S select(Origin origin);

    /** Returns false to end the scan. */
    public abstract boolean visit(S selected, LogRow row);

    /** Null while the result depends on the order in which segments are read. */
    public @Nullable Fork fork() {
        return null;
    }

    /** Called before each segment. It may throw to end the scan. */
    public void checkDeadline() {}

    /**
     * Whether a row may be wanted. The store notes which parts of the row this reads, and takes the answer for all rows that agree in those.
     *
     * @param nanos a time in the row's {@link #period}
     */
    public boolean test(S selected, LogRow row, long nanos) {
        return true;
    }

    /** Takes the rows for which {@link #test} has just answered true, or returns false to have them visited. */
    public boolean count(Group rows) {
        return false;
    }

    /** Numbers the stretches of time whose rows must not share a group. Times between two of one period have that period too. */
    public long period(long nanos) {
        return 0;
    }
}
