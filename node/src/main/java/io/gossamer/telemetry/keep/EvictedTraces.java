package io.gossamer.telemetry.keep;

import com.google.common.hash.BloomFilter;
import com.google.common.hash.Funnels;
import io.gossamer.storage.trace.TraceId;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.NullMarked;

/** The last two million or more traces that a directory has evicted, in two Bloom filters of 2.4 MB. Empty until the first. */
@NullMarked
final class EvictedTraces {
    private static final int PER_FILTER = 2_000_000;

    private final Deque<BloomFilter<Long>> filters = new ArrayDeque<>();
    private long added;

    void add(TraceId trace) {
        if (added++ % PER_FILTER == 0) {
            if (filters.size() == 2) {
                filters.removeFirst();
            }
            filters.addLast(BloomFilter.create(Funnels.longFunnel(), PER_FILTER, 0.01));
        }
        filters.getLast().put(key(trace));
    }

    boolean mayContain(TraceId trace) {
        return filters.stream().anyMatch(filter -> filter.mightContain(key(trace)));
    }

    private static long key(TraceId trace) {
        return trace.high() * 31 + trace.low();
    }
}
