package io.gossamer.storage.series;

import org.jspecify.annotations.Nullable;

/** One series' entry in the index. Guarded by the store's lock. */
final class Series {
    final int id;
    final LabelSet labels;

    /** No sample in a chunk lies outside these times. */
    long first = Long.MAX_VALUE;

    long last = Long.MIN_VALUE;

    @Nullable
    Head head;

    /** On the monotonic clock. */
    long writtenNanos;

    Series(int id, LabelSet labels) {
        this.id = id;
        this.labels = labels;
    }

    String source() {
        return labels.get("job");
    }

    int weight() {
        return 1 + labels.characters() / SeriesLimits.CHARACTERS_PER_SERIES;
    }

    boolean isVital() {
        return switch (labels.get(LabelSet.NAME)) {
            case "up",
                    "ALERTS",
                    "scrape_duration_seconds",
                    "scrape_samples_scraped",
                    "scrape_samples_post_metric_relabeling",
                    "scrape_series_added" -> true;
            default -> false;
        };
    }
}
