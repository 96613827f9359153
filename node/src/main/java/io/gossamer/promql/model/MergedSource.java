package io.gossamer.promql.model;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Two sources as one. Series that both have are looked up one by one in the second, so only its labels' fingerprints are held in memory. */
public record MergedSource(SeriesSource first, SeriesSource second) implements SeriesSource {
    @Override
    public void select(List<Matcher> matchers, long fromMillis, long toMillis, BiConsumer<Labels, Samples> visitor) {
        Set<Long> unvisited = new HashSet<>();
        second.selectLabels(matchers, fromMillis, toMillis, labels -> unvisited.add(labels.fingerprint()));
        first.select(matchers, fromMillis, toMillis, (labels, samples) -> {
            if (!unvisited.isEmpty() && unvisited.remove(labels.fingerprint())) {
                Samples merged = Samples.merge(samples, second.read(labels, fromMillis, toMillis));
                merged.deriveResetHints();
                visitor.accept(labels, merged);
            } else {
                visitor.accept(labels, samples);
            }
        });
        if (!unvisited.isEmpty()) {
            second.select(matchers, fromMillis, toMillis, (labels, samples) -> {
                if (unvisited.remove(labels.fingerprint())) {
                    visitor.accept(labels, samples);
                }
            });
        }
    }

    @Override
    public void selectLabels(List<Matcher> matchers, long fromMillis, long toMillis, Consumer<Labels> visitor) {
        Set<Long> visited = new HashSet<>();
        second.selectLabels(
                matchers, fromMillis, toMillis, visitor.andThen(labels -> visited.add(labels.fingerprint())));
        first.selectLabels(matchers, fromMillis, toMillis, labels -> {
            if (visited.isEmpty() || !visited.contains(labels.fingerprint())) {
                visitor.accept(labels);
            }
        });
    }

    @Override
    public void listLabels(List<Matcher> matchers, long fromMillis, long toMillis, Consumer<Labels> visitor) {
        first.listLabels(matchers, fromMillis, toMillis, visitor);
        second.listLabels(matchers, fromMillis, toMillis, visitor);
    }
}
