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
import io.opentelemetry.proto.resource.v1.Resource;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    /** A gauge of a resource with these further attributes, such as {@code a=1 b=2}. */
    private static MetricSample gauge(String attributes, int seconds, double value) {
        Resource.Builder resource = Origin.of("shop").resource().toBuilder();
        for (String attribute : attributes.split(" ", -1)) {
            String[] pair = attribute.split("=", 2);
            resource.addAttributes(Attributes.of(pair[0], pair[1]));
        }
        MetricSample plain = gauge("shop", "depth", ZERO + seconds * SECOND, value);
        return new MetricSample(
                new Origin(resource.build(), "", InstrumentationScope.getDefaultInstance(), ""),
                plain.metric(),
                plain.point());
    }

    /** The values of the series with this name that PromQL sees. */
    private Map<Labels, List<Double>> visible(String name) throws StorageException {
        Map<Labels, List<Double>> found = new HashMap<>();
        metrics.series.open().select(List.of(), 0, Long.MAX_VALUE, (pairs, points) -> {
            if (Labels.wrap(pairs).metricName().equals(name)) {
                found.put(
                        Labels.wrap(pairs),
                        Arrays.stream(points.values(), 0, points.size()).boxed().toList());
            }
        });
        return found;
    }

    @ParameterizedTest
    @CsvSource({
        "deployment.environment.name=prod, deployment.environment.name=test, n1",
        "host.name=h tenant=a, host.name=h tenant=b, h",
        "process.pid=1 container.id=a, process.pid=1 container.id=b, n1:1",
        "service.instance.id=i deployment.environment=prod, service.instance.id=i deployment.environment=test, i",
        "service.instance.id=i process.pid=1, service.instance.id=i process.pid=2, i"
    })
    void resourcesWithOneJobAndInstanceKeepTheirOwnSeries(String first, String second, String instance)
            throws Exception {
        metrics.append(List.of(gauge(first, 0, 1), gauge(second, 0, 10)));
        metrics.append(List.of(gauge(second, 10, 20), gauge(first, 10, 2)));
        restart();
        metrics.append(List.of(gauge(second, 20, 30)));
        metrics.append(List.of(gauge(first, 20, 3)));
        MetricSample repeated = gauge(second, 20, 30);
        Map<MetricSample, MetricOutcome> outcomes = new HashMap<>();
        metrics.store.append(List.of(repeated), 100, outcomes::put);
        assertThat(outcomes).isEqualTo(Map.of(repeated, DUPLICATE));

        Labels plain = Labels.of("__name__", "depth_milliseconds", "instance", instance, "job", "shop");
        List<String> marks = visible("target_info").keySet().stream()
                .map(info -> info.get("gossamer_resource"))
                .sorted()
                .toList();
        assertThat(visible("depth_milliseconds"))
                .hasSize(2)
                .containsEntry(plain, List.of(1.0, 2.0, 3.0))
                .containsEntry(plain.with("gossamer_resource", marks.getLast()), List.of(10.0, 20.0, 30.0));
        assertThat(dump(metrics.store.reader(0).orElseThrow()))
                .as("two streams with one point for the minute")
                .hasSize(4)
                .noneMatch(line -> line.contains("gossamer.resource"));
    }

    @Test
    void anInstanceKeepsItsSeriesWhenItRestartsAndLeavesItWhenAnotherProcessHasTakenIt() throws Exception {
        metrics.append(List.of(gauge("service.instance.id=i process.pid=1", 0, 1)));
        metrics.append(List.of(gauge("service.instance.id=i process.pid=2", 10, 2)));
        restart();
        metrics.append(List.of(gauge("service.instance.id=i process.pid=3", 20, 3)));
        assertThat(visible("depth_milliseconds").values()).containsExactly(List.of(1.0, 2.0, 3.0));

        metrics.append(List.of(gauge("service.instance.id=i process.pid=2", 20, 4)));
        assertThat(visible("depth_milliseconds").values())
                .containsExactlyInAnyOrder(List.of(1.0, 2.0, 3.0), List.of(4.0));
    }

    @Test
    void aRepeatedMigrationAddsNothingAfterResourcesWereSeparated() throws Exception {
        OldMetrics.of(reference).append(gauge("tenant=a", 0, 1));
        OldMetrics.of(reference).append(gauge("tenant=b", 1, 10));
        metrics.store.migrate(reference, () -> true);
        metrics.append(List.of(gauge("tenant=a", 100, 2), gauge("tenant=b", 100, 20)));
        List<String> before = dump(metrics.store.reader(0).orElseThrow());

        restart();
        metrics.store.migrate(reference, () -> true);

        assertThat(dump(metrics.store.reader(0).orElseThrow())).isEqualTo(before);
        assertThat(visible("depth_milliseconds").values())
                .containsExactlyInAnyOrder(List.of(1.0, 10.0, 2.0), List.of(20.0));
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
