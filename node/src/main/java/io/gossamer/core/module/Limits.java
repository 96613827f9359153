package io.gossamer.core.module;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/** The limits at which this node drops or skips data. {@code gossamer status} names each one that was reached lately. Thread-safe. */
@NullMarked
public final class Limits {
    /** A limit is shown until nothing has been dropped for this long. */
    static final Duration SHOWN_FOR = Duration.ofMinutes(10);

    private final List<Watched> watched = new ArrayList<>();

    private static final class Watched {
        final String limit;
        final String dropped;
        final String remedy;
        final LongSupplier counter;
        long seen;
        long recent;
        long roseNanos;

        Watched(String limit, String dropped, String remedy, LongSupplier counter) {
            this.limit = limit;
            this.dropped = dropped;
            this.remedy = remedy;
            this.counter = counter;
        }
    }

    /**
     * Watches a counter of drops. The problem reads "Limit of {@code limit} reached: 12 {@code dropped}; {@code remedy}".
     *
     * @param limit with its value, such as "2048 gRPC connections"
     * @param dropped what the counter counts, in the plural, such as "connections refused"
     * @param remedy names the setting, or the way out if the limit is fixed
     * @param counter never falls and never blocks
     */
    public synchronized void watch(String limit, String dropped, String remedy, LongSupplier counter) {
        watched.add(new Watched(limit, dropped, remedy, counter));
    }

    /** Reads the counters and describes the limits that were reached lately. Call it every few seconds, so that drops are dated. */
    public synchronized List<String> reached(long nowNanos) {
        List<String> problems = new ArrayList<>();
        for (Watched each : watched) {
            if (nowNanos - each.roseNanos > SHOWN_FOR.toNanos()) {
                each.recent = 0;
            }
            long count = each.counter.getAsLong();
            if (count > each.seen) {
                each.recent += count - each.seen;
                each.roseNanos = nowNanos;
            }
            each.seen = count;
            if (each.recent > 0) {
                problems.add(String.format(
                        Locale.ROOT,
                        "Limit of %s reached: %,d %s; %s",
                        each.limit,
                        each.recent,
                        each.dropped,
                        each.remedy));
            }
        }
        return problems;
    }
}
