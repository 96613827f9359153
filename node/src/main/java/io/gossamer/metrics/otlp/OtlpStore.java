package io.gossamer.metrics.otlp;

import com.google.protobuf.Message;
import io.gossamer.metrics.series.Appender;
import io.gossamer.metrics.series.LocalSeries;
import io.gossamer.promql.model.Labels;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.series.Points;
import io.gossamer.storage.series.Rejection;
import io.gossamer.storage.series.SeriesLimits;
import io.gossamer.storage.series.SeriesStore;
import io.gossamer.storage.trace.MetricOutcome;
import io.gossamer.storage.trace.MetricSample;
import io.gossamer.storage.trace.TraceStore;
import io.gossamer.storage.trace.internal.DataPoints;
import io.gossamer.storage.trace.internal.MetricSource;
import io.gossamer.telemetry.ingest.MetricStore;
import io.gossamer.time.Clock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps OTLP points in the series store, as Prometheus' series and those of {@link Streams}. Thread-safe. */
public final class OtlpStore implements MetricStore {
    private static final Logger LOG = LoggerFactory.getLogger(OtlpStore.class);

    /** A note with the time of the newest point that was copied from the trace store. */
    private static final String MIGRATED = "otlp/migrated-until";

    /** A stream that got a point lately. */
    private static final class Active {
        final String service;
        long seenNanos;

        /** No hidden sample is later. Unknown at first. */
        long lastMillis = Long.MAX_VALUE;

        Active(String service) {
            this.service = service;
        }
    }

    private final LocalSeries series;
    private final Clock clock;
    private final String node;

    /** By fingerprint, least recently seen first. */
    private final Map<Long, Active> active = new LinkedHashMap<>(16, 0.75f, true);

    private final Map<String, Integer> activeByService = new HashMap<>();
    private final AtomicLong collisions = new AtomicLong();
    private final SharedTargets targets;
    private OtlpTranslator translator;
    private volatile CompletableFuture<?> migration = CompletableFuture.completedFuture(null);
    private volatile CompletableFuture<?> patience = migration;

    public OtlpStore(LocalSeries series, Clock clock, String node) {
        this.series = series;
        this.clock = clock;
        this.node = node;
        targets = new SharedTargets(series, node);
        translator = new OtlpTranslator(node);
    }

    /** Makes readers wait for a migration for its first seconds, and warn until it has succeeded. */
    public void expect(CompletableFuture<?> pending) {
        migration = pending;
        patience = pending.handle((done, failure) -> true).completeOnTimeout(false, 5, TimeUnit.SECONDS);
    }

    /** Reads the streams that have points since that time. Empty if this node has no series. */
    @Override
    public Optional<MetricSource> reader(long sinceNanos) {
        patience.join();
        Optional<String> warning = migration.isDone() && !migration.isCompletedExceptionally()
                ? Optional.empty()
                : Optional.of("Node " + node + " has not copied all metrics from before its upgrade yet.");
        return series.ifUsed(
                store -> new OtlpReader(store, sinceNanos / 1_000_000, oldestMillis(), newestMillis(), warning));
    }

    /** The same from the copy of another node's series. */
    @Override
    public MetricSource reader(SeriesStore copy, long sinceNanos) {
        return new OtlpReader(copy, sinceNanos / 1_000_000, oldestMillis(), newestMillis(), Optional.empty());
    }

    /** The points that PromQL does not see, because another with the same labels has the same time. */
    public long collisions() {
        return collisions.get();
    }

    private long newestMillis() {
        return clock.wallMillis() + SeriesLimits.FUTURE_MAX.toMillis();
    }

    private long oldestMillis() {
        return Math.max(
                0, clock.wallMillis() - series.config().limits().retention().toMillis());
    }

    /** Reports the outcome of each point once it is known. A point that is stored already is a duplicate, also after a restart. */
    @Override
    public synchronized void append(
            List<MetricSample> points, int streamsMax, BiConsumer<MetricSample, MetricOutcome> outcomes)
            throws StorageException {
        long oldest = oldestMillis();
        long newest = newestMillis();
        List<MetricSample> timely = new ArrayList<>(points.size());
        for (MetricSample point : points) {
            if (millis(point) < oldest || millis(point) > newest) {
                outcomes.accept(point, millis(point) < oldest ? MetricOutcome.TOO_OLD : MetricOutcome.TOO_NEW);
            } else {
                timely.add(point);
            }
        }
        Streams streams = new Streams();
        Map<Labels, List<MetricSample>> byStream = new LinkedHashMap<>();
        List<MetricSample> separate = targets.separate(timely, oldest);
        IdentityHashMap<MetricSample, MetricSample> asSent = new IdentityHashMap<>();
        for (int i = 0; i < separate.size(); i++) {
            MetricSample point = separate.get(i);
            asSent.put(point, timely.get(i));
            byStream.computeIfAbsent(streams.key(point), absent -> new ArrayList<>(1))
                    .add(point);
        }
        BiConsumer<MetricSample, MetricOutcome> report =
                (point, outcome) -> outcomes.accept(Objects.requireNonNull(asSent.get(point)), outcome);
        try {
            for (Map.Entry<Labels, List<MetricSample>> entry : byStream.entrySet()) {
                List<MetricSample> own = entry.getValue();
                own.sort(Comparator.comparingLong(MetricSample::timeNanos));
                Optional<Active> stream =
                        admit(entry.getKey().fingerprint(), own.get(0).origin().service(), streamsMax);
                if (stream.isPresent()) {
                    write(entry.getKey(), stream.get(), own, report);
                } else {
                    own.forEach(point -> report.accept(point, MetricOutcome.SERIES_LIMIT));
                }
            }
        } catch (StorageException failure) {
            // The totals hold deltas that the sender will repeat.
            translator = new OtlpTranslator(node);
            active.values().forEach(stream -> stream.lastMillis = Long.MAX_VALUE);
            throw failure;
        }
    }

    private static long millis(MetricSample point) {
        return point.timeNanos() / 1_000_000;
    }

    /** At the limit, a service still gets an equal share of it. */
    private Optional<Active> admit(long id, String service, int streamsMax) {
        long now = clock.monotonicNanos();
        var idlest = active.values().iterator();
        while (idlest.hasNext()) {
            Active other = idlest.next();
            if (now - other.seenNanos < SeriesLimits.IDLE_AFTER.toNanos()) {
                break;
            }
            idlest.remove();
            activeByService.computeIfPresent(other.service, (name, count) -> count == 1 ? null : count - 1);
        }
        Active stream = active.get(id);
        if (stream == null) {
            int own = activeByService.getOrDefault(service, 0);
            if (active.size() >= streamsMax && own >= streamsMax / (activeByService.size() + (own == 0 ? 1 : 0))) {
                return Optional.empty();
            }
            stream = new Active(service);
            active.put(id, stream);
            activeByService.put(service, own + 1);
        }
        stream.seenNanos = now;
        return Optional.of(stream);
    }

    /** Writes points of one stream, which are in order of time. */
    private void write(
            Labels key, Active stream, List<MetricSample> points, BiConsumer<MetricSample, MetricOutcome> outcomes)
            throws StorageException {
        long first = millis(points.get(0));
        long last = millis(points.get(points.size() - 1));
        Appender appender = series.appender();
        Labels visible = translator.begin(points.get(0), appender);
        for (MetricSample point : points) {
            translator.addTargetInfo(millis(point), appender);
        }
        appender.commit();

        Set<Long> taken = new HashSet<>();
        Set<List<?>> contents = new HashSet<>();
        if (first <= stream.lastMillis) {
            // The first read also finds the stream's newest sample.
            long until = stream.lastMillis == Long.MAX_VALUE ? newestMillis() : last;
            int writers = points.stream().anyMatch(OtlpTranslator::hasWriters) ? OtlpTranslator.WRITERS_MAX : 1;
            for (int writer = 1; writer <= writers; writer++) {
                StreamReader.read(series.open(), Streams.hidden(key, visible, writer), first, until)
                        .forEach((millis, point) -> {
                            taken.add(millis);
                            contents.add(content(point));
                        });
            }
        }
        List<MetricSample> written = new ArrayList<>();
        Set<List<Long>> visibleAt = new HashSet<>();
        long place = 0;
        for (MetricSample point : points) {
            if (!contents.add(content(point))) {
                outcomes.accept(point, MetricOutcome.DUPLICATE);
                continue;
            }
            place = Math.max(millis(point), place + 1);
            while (taken.contains(place)) {
                place++;
            }
            if (place - millis(point) > StreamReader.DISPLACED_MILLIS_MAX) {
                place--;
                outcomes.accept(point, MetricOutcome.TOO_LARGE);
                continue;
            }
            int writer = translator.writer(visible, point);
            if (!DataPoints.isDelta(point.metric()) && !visibleAt.add(List.of((long) writer, millis(point)))) {
                collisions.incrementAndGet();
            }
            Labels hidden = Streams.hidden(key, visible, writer);
            boolean alone = translator.add(point, deltaStartMillis(point, visible, hidden), visible, writer, appender);
            if (alone && place == millis(point) && StreamReader.isRecoverable(point)) {
                appender.add(hidden, place, Double.longBitsToDouble(point.startNanos()));
            } else {
                appender.add(hidden, place, bare(point));
            }
            written.add(point);
        }
        taken.add(stream.lastMillis == Long.MAX_VALUE ? last : stream.lastMillis);
        stream.lastMillis = Math.max(place, Collections.max(taken));
        MetricOutcome outcome = outcome(appender.commitWithReasons());
        written.forEach(point -> outcomes.accept(point, outcome));
    }

    /**
     * Zero if the point has no start that the store would take. A total that begins again, as after a restart, does so after the stream's
     * stored points: a zero among them would make {@code increase} count the old total twice.
     */
    private long deltaStartMillis(MetricSample point, Labels visible, Labels hidden) throws StorageException {
        long start = point.startNanos() / 1_000_000;
        if (!DataPoints.isDelta(point.metric()) || start <= oldestMillis() || start >= millis(point)) {
            return 0;
        }
        if (translator.hasTotal(visible, point)) {
            return start;
        }
        Points stored = series.open().read(hidden.toArray(), start, newestMillis());
        return stored.size() == 0 ? start : stored.times()[stored.size() - 1] + 1;
    }

    /** Equal for a point and for what {@link StreamReader} makes of it. */
    private static List<?> content(MetricSample sample) {
        long time = DataPoints.isDelta(sample.metric()) ? sample.timeNanos() : millis(sample);
        return Arrays.asList(time, sample.startNanos(), DataPoints.convert(sample.point(), 0));
    }

    private static byte[] bare(MetricSample sample) {
        Message.Builder point = sample.point().toBuilder();
        point.getDescriptorForType().getFields().stream()
                .filter(field ->
                        field.getName().equals("attributes") || field.getName().equals("exemplars"))
                .forEach(point::clearField);
        return point.build().toByteArray();
    }

    /** An invalid histogram is missing only in PromQL, which the status reports. */
    private static MetricOutcome outcome(Set<Rejection.Reason> reasons) {
        return reasons.stream()
                .map(reason -> switch (reason) {
                    case TOO_OLD -> MetricOutcome.TOO_OLD;
                    case TOO_NEW -> MetricOutcome.TOO_NEW;
                    case INVALID_LABELS, TOO_LARGE -> MetricOutcome.TOO_LARGE;
                    case SOURCE_LIMIT, SERIES_LIMIT -> MetricOutcome.SERIES_LIMIT;
                    case INVALID_HISTOGRAM -> MetricOutcome.STORED;
                })
                .max(Comparator.naturalOrder())
                .orElse(MetricOutcome.STORED);
    }

    /** Forces what was appended to the device. */
    @Override
    public void sync() throws StorageException {
        series.open().sync();
    }

    /**
     * Copies the points that an earlier release left in the trace store, beyond any limit on series. That store stays as it is, so a rollback
     * finds its metrics. Copying a point again changes nothing, and later runs begin with the last hour that was copied. That needs the same
     * series in every run and release, so {@link SharedTargets} marks none of these points.
     */
    public void migrate(TraceStore traces, BooleanSupplier proceed) throws StorageException {
        Map<String, String> notes =
                series.ifUsed(store -> store.notes(MIGRATED)).orElse(Map.of());
        long since = Long.parseLong(notes.getOrDefault("", "0"));
        OtlpTranslator older = new OtlpTranslator(node);
        Appender appender = series.importer();
        long[] newest = {0};
        traces.metricSamples(since, points -> {
            Labels key = new Streams().key(points.get(0));
            Labels visible = older.begin(points.get(0), appender);
            long place = 0;
            for (MetricSample point : points) {
                int writer = older.writer(visible, point);
                place = Math.max(millis(point), place + 1);
                older.addTargetInfo(millis(point), appender);
                older.add(point, 0, visible, writer, appender);
                // Whole points keep their nanoseconds, so that answers stay the same to the last digit.
                appender.add(Streams.hidden(key, visible, 1), place, bare(point));
            }
            newest[0] = Math.max(newest[0], Math.min(place, clock.wallMillis()));
            appender.commit().forEach(dropped -> LOG.warn("{}", dropped));
            return proceed.getAsBoolean();
        });
        if (newest[0] > since && proceed.getAsBoolean()) {
            series.open().putNote(MIGRATED, Long.toString(newest[0]));
            LOG.info("Copied the application metrics of an earlier release to the series store");
        }
    }
}
