package io.gossamer.metrics.builtin;

import io.gossamer.promql.model.Labels;
import io.gossamer.promql.model.Matcher;
import io.gossamer.promql.model.MemorySource;
import io.gossamer.promql.model.MergedSource;
import io.gossamer.promql.model.Samples;
import io.gossamer.promql.model.SeriesSource;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** All series of this node: the stored ones and those from history. Thread-safe. */
public final class NodeSource implements SeriesSource {
    private final SeriesSource stored;
    private final Supplier<Labels> own;
    private final Runnable beforeRead;
    private final List<HistorySource> histories = new CopyOnWriteArrayList<>();

    /** @param own the labels that all of this node's built-in series have */
    public NodeSource(SeriesSource stored, Supplier<Labels> own, Runnable beforeRead) {
        this.stored = stored;
        this.own = own;
        this.beforeRead = beforeRead;
    }

    public void add(HistorySource history) {
        histories.add(history);
    }

    /** Whether the series is one of those from history. A stored one with the same labels stems from an earlier host of this name. */
    public boolean isFromHistory(Labels labels) {
        return labels.metricName().startsWith("gossamer_")
                && histories.stream().anyMatch(history -> history.names().contains(labels.metricName()))
                && labels.get("instance").equals(own.get().get("instance"));
    }

    @Override
    public void select(List<Matcher> matchers, long fromMillis, long toMillis, BiConsumer<Labels, Samples> visitor) {
        beforeRead.run();
        MemorySource inherited = new MemorySource();
        stored.select(matchers, fromMillis, toMillis, (labels, samples) -> {
            if (isFromHistory(labels)) {
                inherited.add(labels, samples);
            } else {
                visitor.accept(labels, samples);
            }
        });
        SeriesSource measured =
                (wanted, from, to, each) -> histories.forEach(history -> history.select(wanted, from, to, each));
        new MergedSource(measured, inherited).select(matchers, fromMillis, toMillis, visitor);
    }

    @Override
    public void selectLabels(List<Matcher> matchers, long fromMillis, long toMillis, Consumer<Labels> visitor) {
        Set<Labels> seen = new HashSet<>();
        Consumer<Labels> once = labels -> {
            if (!isFromHistory(labels) || seen.add(labels)) {
                visitor.accept(labels);
            }
        };
        stored.selectLabels(matchers, fromMillis, toMillis, once);
        histories.forEach(history -> history.selectLabels(matchers, fromMillis, toMillis, once));
    }

    @Override
    public void listLabels(List<Matcher> matchers, long fromMillis, long toMillis, Consumer<Labels> visitor) {
        beforeRead.run();
        stored.listLabels(matchers, fromMillis, toMillis, visitor);
        histories.forEach(history -> history.listLabels(matchers, fromMillis, toMillis, visitor));
    }
}
