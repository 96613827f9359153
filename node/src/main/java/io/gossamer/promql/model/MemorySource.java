package io.gossamer.promql.model;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/** Series held on the heap. Not thread-safe. */
public final class MemorySource implements SeriesSource {
    private final Map<Labels, Samples> series = new TreeMap<>();

    /** Merges the samples with those that the series already has. */
    public void add(Labels labels, Samples samples) {
        Samples merged = Samples.merge(series.getOrDefault(labels, new Samples()), samples);
        merged.deriveResetHints();
        series.put(labels, merged);
    }

    @Override
    public void select(List<Matcher> matchers, long fromMillis, long toMillis, BiConsumer<Labels, Samples> visitor) {
        series.forEach((labels, samples) -> {
            if (Matcher.allMatch(matchers, labels)) {
                Samples slice = samples.slice(
                        fromMillis - (fromMillis <= samples.rolledUpUntil() ? Samples.ROLLUP_REACH_MILLIS : 0),
                        toMillis);
                if (slice.size() > 0) {
                    visitor.accept(labels, slice);
                }
            }
        });
    }
}
