package io.gossamer.promql.model;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Where a query reads its series. */
public interface SeriesSource {
    /**
     * Visits each matching series once, in any order, with its samples from {@code fromMillis} to {@code toMillis}, both included. Series
     * without such samples are left out. The visitor may change the buffer, but must copy what it keeps. If {@code fromMillis}
     * lies in rolled-up data, the samples start {@link Samples#ROLLUP_REACH_MILLIS} earlier.
     */
    void select(List<Matcher> matchers, long fromMillis, long toMillis, BiConsumer<Labels, Samples> visitor);

    /** What {@link #select} gives for the series with exactly these labels. The caller may keep it. */
    default Samples read(Labels labels, long fromMillis, long toMillis) {
        Samples[] found = {new Samples()};
        List<Matcher> matchers = labels.toMap().entrySet().stream()
                .map(label -> Matcher.equal(label.getKey(), label.getValue()))
                .toList();
        select(matchers, fromMillis, toMillis, (each, samples) -> {
            if (each.equals(labels)) {
                found[0] = samples.slice(Long.MIN_VALUE, Long.MAX_VALUE);
            }
        });
        return found[0];
    }

    /** Visits the labels of at least the series that {@link #select} would visit. */
    default void selectLabels(List<Matcher> matchers, long fromMillis, long toMillis, Consumer<Labels> visitor) {
        select(matchers, fromMillis, toMillis, (labels, samples) -> visitor.accept(labels));
    }

    /** Visits labels for a list that people choose from. It may repeat series, and leave out some that have ended. */
    default void listLabels(List<Matcher> matchers, long fromMillis, long toMillis, Consumer<Labels> visitor) {
        selectLabels(matchers, fromMillis, toMillis, visitor);
    }
}
