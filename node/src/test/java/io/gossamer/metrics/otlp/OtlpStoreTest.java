package io.gossamer.metrics.otlp;

import static io.gossamer.storage.trace.MetricOutcome.DUPLICATE;
import static io.gossamer.storage.trace.MetricOutcome.SERIES_LIMIT;
import static io.gossamer.storage.trace.MetricOutcome.STORED;
import static io.gossamer.storage.trace.MetricOutcome.TOO_NEW;
import static io.gossamer.storage.trace.MetricOutcome.TOO_OLD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Message;
import io.gossamer.promql.model.Labels;
import io.gossamer.promql.model.Matcher;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.series.Points;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.MetricOutcome;
import io.gossamer.storage.trace.MetricSample;
import io.gossamer.storage.trace.OldMetrics;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.StoreLimits;
import io.gossamer.storage.trace.TraceStore;
import io.gossamer.storage.trace.internal.DataPoints;
import io.gossamer.storage.trace.internal.MetricSource;
import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.metrics.v1.ExponentialHistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.HistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.metrics.v1.SummaryDataPoint;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The trace store, in which earlier releases kept metrics, is the reference. */
@Tag("slow")
class OtlpStoreTest {
    private static final long NOW_MILLIS = 1_800_000_000_000L;
    private static final long SECOND = 1_000_000_000L;
    private static final long ZERO = NOW_MILLIS * 1_000_000 - 4 * 3_600 * SECOND - 300 * SECOND;

    @TempDir
    Path directory;

    private TestMetrics metrics;
    private TraceStore reference;

    @BeforeEach
    void open() throws StorageException {
        metrics = new TestMetrics(directory.resolve("series"), NOW_MILLIS);
        reference = TraceStore.open(directory.resolve("traces"), StoreLimits.DEFAULT, () -> NOW_MILLIS);
    }

    @AfterEach
    void close() {
        metrics.close();
        reference.close();
    }

    private void restart() {
        metrics.close();
        metrics = new TestMetrics(directory.resolve("series"), NOW_MILLIS);
    }

    private static Metric metric(String name, int kind, boolean delta) {
        Metric.Builder metric = Metric.newBuilder().setName(name).setUnit("ms").setDescription("of kind " + kind);
        int temporality = delta ? 1 : 2;
        switch (kind) {
            case 0 -> metric.getGaugeBuilder();
            case 1, 2 -> metric.getSumBuilder().setIsMonotonic(kind == 1).setAggregationTemporalityValue(temporality);
            case 3 -> metric.getHistogramBuilder().setAggregationTemporalityValue(temporality);
            case 4 -> metric.getExponentialHistogramBuilder().setAggregationTemporalityValue(temporality);
            default -> metric.getSummaryBuilder();
        }
        return metric.build();
    }

    /** Now and then without a sum, with NaN, or with the flag of a missing value. */
    private static Message point(Metric metric, long start, long time, long count, Random random) {
        double sum = random.nextInt(30) == 0 ? Double.NaN : count * 1.25;
        Message.Builder point;
        if (metric.hasHistogram()) {
            point = HistogramDataPoint.newBuilder()
                    .setCount(3 * count)
                    .addAllExplicitBounds(List.of(0.5, 2.0))
                    .addAllBucketCounts(List.of(count, 0L, 2 * count));
        } else if (metric.hasExponentialHistogram()) {
            ExponentialHistogramDataPoint.Builder exponential = ExponentialHistogramDataPoint.newBuilder()
                    .setScale(count < 10 ? 12 : 3)
                    .setCount(4 * count)
                    .setZeroCount(count);
            exponential.getPositiveBuilder().setOffset(-2).addAllBucketCounts(List.of(count, 0L, count));
            exponential.getNegativeBuilder().setOffset(1).addBucketCounts(count);
            point = exponential;
        } else if (metric.hasSummary()) {
            point = SummaryDataPoint.newBuilder().setCount(count);
        } else {
            point = NumberDataPoint.newBuilder().setAsDouble(sum);
        }
        var type = point.getDescriptorForType();
        if (type.findFieldByName("sum") != null && random.nextInt(20) > 0) {
            point.setField(type.findFieldByName("sum"), sum);
        }
        return point.setField(type.findFieldByName("start_time_unix_nano"), start)
                .setField(type.findFieldByName("time_unix_nano"), time)
                .setField(type.findFieldByName("flags"), random.nextInt(40) == 0 ? 1 : 0)
                .build();
    }

    /** Streams of every type over ten minutes, with several writers and restarts. Many get the same names and times in PromQL. */
    private static List<MetricSample> randomPoints(long seed, int nanosMax) {
        Random random = new Random(seed);
        List<MetricSample> points = new ArrayList<>();
        for (int stream = 0; stream < 120; stream++) {
            Metric metric =
                    metric("m" + "._".charAt(random.nextInt(2)) + stream / 4, random.nextInt(6), random.nextBoolean());
            Origin origin = new Origin(
                    Origin.of("shop").resource(),
                    "",
                    InstrumentationScope.newBuilder().setName("scope" + stream).build(),
                    "");
            boolean delta = DataPoints.isDelta(metric);
            boolean hasStart = random.nextInt(3) > 0;
            for (int writer = hasStart && !metric.hasGauge() ? random.nextInt(3) : 0; writer >= 0; writer--) {
                long interval = 10 * SECOND * (1 + random.nextInt(8));
                long offset = delta ? writer * SECOND : 0;
                long start = ZERO + offset + (delta ? 0 : writer * 7 + 1);
                long count = 0;
                for (long grid = ZERO + offset + interval; grid < ZERO + 600 * SECOND; grid += interval) {
                    long time = grid + random.nextInt(nanosMax);
                    count = (delta ? 0 : count) + 1 + random.nextInt(9);
                    points.add(
                            new MetricSample(origin, metric, point(metric, hasStart ? start : 0, time, count, random))
                                    .withAttributes(List.of(Attributes.of("a.b", ""), Attributes.of("job", 7))));
                    if (delta || random.nextInt(10) == 0) {
                        start = time + (delta ? 0 : writer + 1);
                        count = 0;
                    }
                }
            }
        }
        points.sort(Comparator.comparingLong(MetricSample::timeNanos));
        return points;
    }

    private void sendDelta(long startNanos, long endSeconds, int value) throws StorageException {
        NumberDataPoint point = NumberDataPoint.newBuilder()
                .setStartTimeUnixNano(startNanos)
                .setTimeUnixNano(ZERO + endSeconds * SECOND)
                .setAsInt(value)
                .build();
        assertThat(metrics.append(List.of(new MetricSample(Origin.of("shop"), metric("c", 1, true), point))))
                .containsExactly(MetricOutcome.STORED);
    }

    @Test
    void aDeltaAddsAtMostOneSampleAtItsStart() throws StorageException {
        sendDelta(ZERO, 10, 1);
        sendDelta(ZERO + 990 * SECOND, 1_000, 2);
        sendDelta(ZERO + 1_000 * SECOND, 2_000, 3);
        sendDelta(0, 3_000, 4);
        restart();
        sendDelta(ZERO + 500 * SECOND, 4_000, 50);
        restart();
        sendDelta(SECOND, 5_000, 6);

        Labels labels = Labels.of("__name__", "c_milliseconds_total", "instance", "n1", "job", "shop");
        Points stored = metrics.series.open().read(labels.toArray(), 0, NOW_MILLIS);
        assertThat(IntStream.range(0, stored.size())
                        .mapToObj(i -> (long) stored.values()[i] + "@" + (stored.times()[i] - ZERO / 1_000_000)))
                .containsExactly(
                        "0@0",
                        "1@10000",
                        "1@990000",
                        "3@1000000",
                        "6@2000000",
                        "10@3000000",
                        "0@3000001",
                        "50@4000000",
                        "6@5000000");
    }

    private static List<String> dump(MetricSource source) throws StorageException {
        List<String> lines = new ArrayList<>();
        source.series(name -> true, series -> {
            String name = List.of(series.service(), series.name(), series.unit(), series.description(), series.type())
                    + " " + series.cumulative() + series.monotonic() + series.attributes();
            lines.add(name);
            source.points(series.id(), 0, Long.MAX_VALUE, (point, nanos) -> lines.add(name + point + nanos));
        });
        Collections.sort(lines);
        return lines;
    }

    private void assertSameAsReference() throws StorageException {
        assertThat(dump(metrics.store.reader(0).orElseThrow()))
                .hasSizeGreaterThan(1_000)
                .isEqualTo(dump(OldMetrics.of(reference)));
    }

    @Test
    void pointsReadAsInTheReferenceDespiteRetriesAndRestarts() throws Exception {
        List<MetricSample> points = randomPoints(1, 1);
        for (MetricSample point : points) {
            OldMetrics.of(reference).append(point);
        }
        for (int from = 0; from < points.size(); from += 150) {
            List<MetricSample> request = points.subList(from, Math.min(points.size(), from + 150));
            assertThat(metrics.append(request)).hasSameSizeAs(request).containsOnly(STORED);
            if (from == 1_200) {
                restart();
            }
            if (from % 600 == 0) {
                assertThat(metrics.append(request)).containsOnly(DUPLICATE);
            }
        }
        assertSameAsReference();
    }

    @Test
    void theOrderOfArrivalDoesNotMatter() throws Exception {
        List<MetricSample> points = randomPoints(2, 1);
        for (MetricSample point : points) {
            OldMetrics.of(reference).append(point);
        }
        Collections.shuffle(points, new Random(2));
        for (MetricSample point : points) {
            assertThat(metrics.append(List.of(point))).containsExactly(STORED);
        }
        assertSameAsReference();
    }

    @Test
    void aMigrationCopiesEveryNanosecondOnceAndIgnoresLimits() throws Exception {
        for (MetricSample point : randomPoints(3, 1_000_000_000)) {
            OldMetrics.of(reference).append(point);
        }
        metrics.seriesMax = 0;
        CompletableFuture<Void> failed = CompletableFuture.failedFuture(new IllegalStateException());
        metrics.store.expect(failed);
        metrics.store.migrate(reference, () -> false);
        assertThat(metrics.store.reader(0).orElseThrow().warning()).isPresent();

        for (int run = 0; run < 2; run++) {
            restart();
            metrics.store.migrate(reference, () -> true);
            assertSameAsReference();
        }
    }

    @Test
    void aWideHistogramNeedsAShorterRange() throws Exception {
        long now = NOW_MILLIS * 1_000_000;
        HistogramDataPoint.Builder point = HistogramDataPoint.newBuilder().addBucketCounts(0);
        for (int bound = 1; bound < 1000; bound++) {
            point.addExplicitBounds(bound).addBucketCounts(0);
        }
        for (int minute = 1001; minute > 0; minute--) {
            point.setTimeUnixNano(now - minute * 60L * SECOND);
            metrics.append(List.of(new MetricSample(Origin.of("shop"), metric("wide", 3, true), point.build())));
        }
        MetricSource source = metrics.store.reader(0).orElseThrow();
        List<Long> times = new ArrayList<>();

        assertThatThrownBy(() -> dump(source)).hasMessageContaining("use a shorter one");
        source.series(
                name -> true,
                series -> source.points(series.id(), now - 3_600 * SECOND, now, (each, nanos) -> times.add(nanos)));
        assertThat(times).hasSize(60);
    }

    private static MetricSample gauge(String service, String name, long nanos, double value) {
        return new MetricSample(
                Origin.of(service),
                metric(name, 0, false),
                NumberDataPoint.newBuilder()
                        .setTimeUnixNano(nanos)
                        .setAsDouble(value)
                        .build());
    }

    @Test
    void pointsThatCannotBeToldApartAreCounted() throws Exception {
        metrics.append(List.of(gauge("shop", "balance", ZERO, 1), gauge("shop", "balance", ZERO, 1)));
        assertThat(metrics.store.collisions()).as("a repeated point").isZero();
        metrics.append(List.of(gauge("shop", "balance", ZERO + SECOND, 1), gauge("shop", "balance", ZERO + SECOND, 2)));
        assertThat(metrics.store.collisions()).isOne();
    }

    @Test
    void anOrdinaryPointIsStoredOnlyInPrometheusSeries() throws Exception {
        for (int i = 0; i < 3; i++) {
            metrics.append(List.of(gauge("shop", "depth", ZERO + i * SECOND, i)));
        }
        List<Boolean> whole = new ArrayList<>();
        metrics.series.open().select(List.of(), 0, Long.MAX_VALUE, (labels, points) -> {
            for (int i = 0; i < points.size(); i++) {
                whole.add(points.payload(i) != null);
            }
        });
        // Only of the first is it unknown whether another stream has a sample at that time.
        assertThat(whole).hasSize(6).containsOnlyOnce(true);

        List<String> visible = new ArrayList<>();
        metrics.series.selectLabels(
                List.of(Matcher.equal("job", "shop")), 0, Long.MAX_VALUE, labels -> visible.add(labels.metricName()));
        assertThat(visible).containsExactly("depth_milliseconds");
    }

    @Test
    void limitsRefusePointsByNameAndLeaveAQuietServiceItsShare() throws Exception {
        assertThat(metrics.append(List.of(gauge("a", "m", 1, 1), gauge("a", "m", ZERO + 86_400 * SECOND, 1))))
                .containsExactly(TOO_OLD, TOO_NEW);

        metrics.streamsMax = 2;
        assertThat(metrics.append(List.of(
                        gauge("noisy", "a", ZERO, 1),
                        gauge("noisy", "b", ZERO, 1),
                        gauge("noisy", "c", ZERO, 1),
                        gauge("quiet", "a", ZERO, 1),
                        gauge("quiet", "b", ZERO, 1))))
                .containsExactly(STORED, STORED, SERIES_LIMIT, STORED, SERIES_LIMIT);

        metrics.streamsMax = 100;
        metrics.seriesMax = 7;
        assertThat(metrics.append(List.of(gauge("quiet", "b", ZERO, 1)))).containsExactly(SERIES_LIMIT);
    }
}
