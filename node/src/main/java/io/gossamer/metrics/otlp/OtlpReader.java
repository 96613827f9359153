package io.gossamer.metrics.otlp;

import io.gossamer.metrics.series.LocalSeries;
import io.gossamer.promql.model.Labels;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.series.Condition;
import io.gossamer.storage.series.SeriesStore;
import io.gossamer.storage.trace.MetricPoint;
import io.gossamer.storage.trace.MetricSample;
import io.gossamer.storage.trace.MetricSeries;
import io.gossamer.storage.trace.internal.DataPoints;
import io.gossamer.storage.trace.internal.MetricSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads OTLP streams for one query, and reduces their points to about one per writer and minute. Not thread-safe. */
final class OtlpReader implements MetricSource {
    private static final long MINUTE_MILLIS = 60_000;
    private static final long MINUTE_NANOS = MINUTE_MILLIS * 1_000_000;

    /** How much of a stream is on the heap at once. */
    private static final long WINDOW_MILLIS = 120 * MINUTE_MILLIS;

    private static final long BRIEF_NANOS = 500_000_000;

    /** About 50 MB of heap, with their bounds. */
    private static final int BUCKETS_PER_READ_MAX = 1_000_000;

    private final SeriesStore store;
    private final long sinceMillis;
    private final long oldestMillis;
    private final long newestMillis;
    private final Optional<String> warning;

    /** The hidden series of each stream. */
    private final Map<Long, List<Labels>> streams = new TreeMap<>();

    /** Lists the streams with points since one time, and reads those between the two others. */
    OtlpReader(SeriesStore store, long sinceMillis, long oldestMillis, long newestMillis, Optional<String> warning) {
        this.store = store;
        this.sinceMillis = Math.max(sinceMillis, oldestMillis);
        this.oldestMillis = oldestMillis;
        this.newestMillis = newestMillis;
        this.warning = warning;
    }

    @Override
    public Optional<String> warning() {
        return warning;
    }

    @Override
    public void series(Predicate<String> names, MetricSeries.Visitor visitor) throws StorageException {
        streams.clear();
        List<Condition> conditions = List.of(
                new Condition(Labels.NAME, Optional.of(Set.of(LocalSeries.HIDDEN)), LocalSeries.HIDDEN::equals),
                new Condition(Streams.NAME, Optional.empty(), names));
        store.selectLabels(conditions, sinceMillis, newestMillis, pairs -> {
            Labels hidden = Labels.wrap(Stream.of(pairs).map(String::intern).toArray(String[]::new));
            streams.computeIfAbsent(hidden.with(Streams.WRITER, "").fingerprint(), absent -> new ArrayList<>(1))
                    .add(hidden);
        });
        for (Map.Entry<Long, List<Labels>> entry : streams.entrySet()) {
            Labels hidden = entry.getValue().get(0);
            Optional<Streams.Stream> stream = Streams.Stream.find(hidden);
            if (stream.isPresent()) {
                visitor.visit(stream.get().describe(entry.getKey(), hidden.get("instance")));
            }
        }
    }

    @Override
    public void points(long seriesId, long from, long to, ObjLongConsumer<MetricPoint> visitor)
            throws StorageException {
        long first = Math.max(oldestMillis, from / 1_000_000) / MINUTE_MILLIS * MINUTE_MILLIS;
        long end = Math.min(newestMillis, to / 1_000_000 + MINUTE_MILLIS);
        long buckets = 0;
        for (long start = first; start < end; start += WINDOW_MILLIS) {
            TreeMap<Long, List<MetricSample>> minutes = new TreeMap<>();
            for (Labels hidden : streams.getOrDefault(seriesId, List.of())) {
                StreamReader.read(store, hidden, start, Math.min(end, start + WINDOW_MILLIS))
                        .values()
                        .forEach(sample -> minutes.computeIfAbsent(
                                        sample.timeNanos() / MINUTE_NANOS * MINUTE_NANOS, absent -> new ArrayList<>())
                                .add(sample));
            }
            long windowEnd = Math.max(start * 1_000_000, Math.min(to, (start + WINDOW_MILLIS) * 1_000_000));
            for (Map.Entry<Long, List<MetricSample>> minute :
                    minutes.subMap(start * 1_000_000, windowEnd).entrySet()) {
                for (MetricSample sample : reduce(minute.getValue())) {
                    MetricPoint point = DataPoints.convert(sample.point(), minute.getKey());
                    if (point == null) {
                        continue;
                    }
                    buckets += Math.max(1, point.buckets().size());
                    if (buckets > BUCKETS_PER_READ_MAX) {
                        throw new StorageException(
                                "a series has too many points or buckets in this time range; use a shorter one");
                    }
                    visitor.accept(point, sample.timeNanos());
                }
            }
        }
    }

    /** What {@link MetricPoint} keeps of one minute. */
    private static List<MetricSample> reduce(List<MetricSample> minute) {
        minute.sort(Comparator.comparingLong(MetricSample::timeNanos));
        MetricSample any = minute.get(0);
        if (DataPoints.isDelta(any.metric())) {
            return addDeltas(minute);
        }
        boolean resettable = any.metric().hasSum()
                ? any.metric().getSum().getIsMonotonic()
                : !any.metric().hasGauge();
        List<MetricSample> kept = new ArrayList<>();
        Map<Long, MetricSample> lastByWriter = new TreeMap<>();
        for (MetricSample sample : minute) {
            int last = kept.size() - 1;
            if (!resettable || sample.startNanos() != 0) {
                lastByWriter.put(any.metric().hasGauge() ? 0 : sample.startNanos(), sample);
            } else if (last > 0 && rises(kept.get(last - 1), kept.get(last)) && rises(kept.get(last), sample)) {
                // Without a start time, only a falling total reveals a reset, so both sides of a fall stay.
                kept.set(last, sample);
            } else {
                kept.add(sample);
            }
        }
        kept.addAll(lastByWriter.values());
        return kept;
    }

    private static boolean rises(MetricSample earlier, MetricSample later) {
        return DataPoints.total(earlier.point()) <= DataPoints.total(later.point());
    }

    /**
     * A delta that began in an earlier minute stays alone, so that a query can divide it between minutes. One within a minute is added to
     * its writer's previous delta, which ends where it starts. Very short ones are all added.
     */
    private static List<MetricSample> addDeltas(List<MetricSample> minute) {
        Map<List<Long>, MetricSample> sums = new LinkedHashMap<>();
        for (MetricSample sample : minute) {
            long start = sample.startNanos();
            long end = sample.timeNanos();
            boolean brief = start == 0 || end - start < BRIEF_NANOS;
            boolean chained = !brief && start / MINUTE_NANOS == end / MINUTE_NANOS;
            List<Long> key = brief ? List.of() : chained ? List.of(end) : List.of(start, end);
            MetricSample previous = chained ? sums.remove(List.of(start)) : null;
            sums.merge(key, previous == null ? sample : add(previous, sample), OtlpReader::add);
        }
        return List.copyOf(sums.values());
    }

    private static MetricSample add(MetricSample earlier, MetricSample later) {
        return later.withPoint(DataPoints.add(earlier.point(), later.point()));
    }
}
