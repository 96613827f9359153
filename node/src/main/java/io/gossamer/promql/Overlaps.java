package io.gossamer.promql;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Remembers which series several shards have in common, by the digests of the series that they read. While those stay the same, a query
 * need not find out again. Thread-safe.
 */
public final class Overlaps {
    private static final int ENTRIES_MAX = 4_096;

    /** Per entry. With more shared series, their samples outweigh the search for them. */
    private static final int SERIES_MAX = 100;

    private final Map<Long, Map<String, List<Long>>> known = new LinkedHashMap<>(16, 0.75f, true);

    /** The fingerprints of each shard's shared series, by its name. */
    synchronized Optional<Map<String, List<Long>>> get(long digests) {
        return Optional.ofNullable(known.get(digests));
    }

    synchronized void put(long digests, Map<String, List<Long>> shared) {
        if (shared.values().stream().mapToInt(List::size).sum() <= SERIES_MAX) {
            known.put(digests, shared);
        }
        if (known.size() > ENTRIES_MAX) {
            known.remove(known.keySet().iterator().next());
        }
    }
}
