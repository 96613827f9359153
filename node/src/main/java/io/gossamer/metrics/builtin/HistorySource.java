package io.gossamer.metrics.builtin;

import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.time.TimeRange;
import io.gossamer.promql.model.Labels;
import io.gossamer.promql.model.Matcher;
import io.gossamer.promql.model.Samples;
import io.gossamer.promql.model.SeriesSource;
import io.gossamer.storage.database.StorageException;
import io.gossamer.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Gauges that are computed from rows of this node's history. Long ranges are read in longer steps, which never exceed the lookback. */
public abstract class HistorySource implements SeriesSource {
    private static final long DAYS_MAX = 400;

    private final Supplier<Labels> own;
    private final Clock clock;

    /** One selection. It keeps the samples of the matching series until they are flushed. */
    static final class Scan {
        final TimeRange range;
        final int stepMillis;
        private final List<Matcher> matchers;
        private final Labels own;
        private final long fromMillis;
        private final BiConsumer<Labels, Samples> visitor;
        private final Map<List<String>, Labels> labels = new HashMap<>();
        private final Map<Labels, Samples> series = new HashMap<>();

        Scan(List<Matcher> matchers, Labels own, long from, long to, BiConsumer<Labels, Samples> visitor) {
            long days = (to - from - 1) / TimeRange.DAY_MILLIS;
            stepMillis = days < 1 ? 10_000 : days < 6 ? 60_000 : 300_000;
            // A row is dated at its end.
            range = TimeRange.checkedMillis(Math.max(0, (from / stepMillis - 2) * stepMillis), to + 1);
            this.matchers = matchers;
            this.own = own;
            this.fromMillis = from;
            this.visitor = visitor;
        }

        /** Whether a series with this value of a label can match. */
        boolean allows(String label, String value) {
            return matchers.stream().allMatch(matcher -> !matcher.name().equals(label) || matcher.matches(value));
        }

        /** The labels of a series that matches, or none. The label may be empty. */
        private Labels labels(String name, String label, String value) {
            return labels.computeIfAbsent(List.of(name, label, value), absent -> {
                Labels all = own.with(Labels.NAME, name).with(label, value);
                all = label.equals("to") ? all.with("from", own.get("node")) : all;
                return Matcher.allMatch(matchers, all) ? all : Labels.EMPTY;
            });
        }

        /** Samples of a series must come in order of time. NaN stands for a value that was not measured, and ends the series. */
        void add(String name, String label, String value, long endMillis, double sample) {
            // A long step that the range cuts short ends with it.
            long millis = stepMillis > 10_000 ? Math.min(endMillis, range.endMillis() - 1) : endMillis;
            Labels key = labels(name, label, value);
            if (key.size() > 0 && millis >= fromMillis && millis < range.endMillis()) {
                Samples samples = series.computeIfAbsent(key, absent -> new Samples());
                int size = samples.size();
                boolean live = size > 0 && !Samples.isStale(samples.value(size - 1));
                if ((size == 0 || samples.time(size - 1) < millis) && (live || !Double.isNaN(sample))) {
                    samples.add(millis, Double.isNaN(sample) ? Samples.STALE : sample);
                }
            }
        }

        void flush() {
            series.values().removeIf(samples -> samples.size() == 0);
            series.forEach(visitor);
            series.clear();
        }
    }

    /** @param own the labels that all of this node's built-in series have */
    HistorySource(Supplier<Labels> own, Clock clock) {
        this.own = own;
        this.clock = clock;
    }

    public abstract Set<String> names();

    abstract void read(Scan scan) throws StorageException;

    @Override
    public void select(List<Matcher> matchers, long fromMillis, long toMillis, BiConsumer<Labels, Samples> visitor) {
        long to = Math.min(toMillis, clock.wallMillis());
        long from = Math.max(Math.max(0, fromMillis), to - DAYS_MAX * TimeRange.DAY_MILLIS);
        if (from > to) {
            return;
        }
        Labels node = own.get();
        Scan scan = new Scan(matchers, node, from, to, visitor);
        if (names().stream().anyMatch(name -> scan.allows(Labels.NAME, name))
                && node.toMap().entrySet().stream().allMatch(label -> scan.allows(label.getKey(), label.getValue()))) {
            try {
                read(scan);
                scan.flush();
            } catch (StorageException e) {
                throw new CallFailure(CallFailure.Kind.UNAVAILABLE, "failed to read history: " + e.getMessage(), "", e);
            }
        }
    }

    /** Reading all rows for a list of names would be slow, so only the range's last hour is read. */
    @Override
    public void listLabels(List<Matcher> matchers, long fromMillis, long toMillis, Consumer<Labels> visitor) {
        long to = Math.min(toMillis, clock.wallMillis());
        selectLabels(matchers, Math.max(fromMillis, to - 3_600_000), to, visitor);
    }
}
