package io.gossamer.tracing.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.google.protobuf.util.Timestamps;
import io.gossamer.proto.AppMetricSeries.Point;
import io.gossamer.proto.AppMetricsReply;
import io.gossamer.proto.AppMetricsRequest;
import io.gossamer.storage.trace.MetricOutcome;
import io.gossamer.storage.trace.MetricSample;
import io.gossamer.storage.trace.OldMetrics;
import io.gossamer.storage.trace.Origin;
import io.opentelemetry.proto.metrics.v1.ExponentialHistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.HistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Metrics from OTLP points to the query's answer, against references that know every second and every observation. */
@Tag("slow")
class MetricArithmeticTest {
    private static final long SECOND = 1_000_000_000L;

    /** Six hours before now, and a multiple of every step used here. */
    private static final long ZERO = TestMesh.NOW_MILLIS / 1000 - 6 * 3600;

    private TestMesh mesh;

    @BeforeEach
    void open(@TempDir Path directory) throws Exception {
        mesh = new TestMesh(directory, 1);
    }

    @AfterEach
    void close() {
        mesh.close();
    }

    private static long nanos(long second) {
        return (ZERO + second) * SECOND;
    }

    private void sum(String name, boolean delta, boolean monotonic, long startNanos, long timeNanos, double value)
            throws Exception {
        Metric.Builder metric = Metric.newBuilder().setName(name);
        metric.getSumBuilder().setIsMonotonic(monotonic).setAggregationTemporalityValue(delta ? 1 : 2);
        OldMetrics.of(mesh.stores.get("n1"))
                .append(new MetricSample(
                        Origin.of("shop"),
                        metric.build(),
                        NumberDataPoint.newBuilder()
                                .setStartTimeUnixNano(startNanos)
                                .setTimeUnixNano(timeNanos)
                                .setAsDouble(value)
                                .build()));
    }

    /** One process that counts at a steady rate from {@code start}, and exports until {@code end}. Returns the time of its last export. */
    private int writer(String name, boolean delta, int start, int end, int interval, double rate) throws Exception {
        int last = start;
        for (int time = start + interval; time <= end; time += interval) {
            sum(name, delta, true, nanos(delta ? last : start), nanos(time), rate * (time - (delta ? last : start)));
            last = time;
        }
        return last;
    }

    /** Exports observations at the finest scale that fits 160 buckets, as the SDKs do. */
    private void histogram(String name, boolean delta, int start, int time, List<Double> values) throws Exception {
        int scale = 20;
        while (index(Collections.max(values), scale) - index(Collections.min(values), scale) >= 160) {
            scale--;
        }
        int offset = index(Collections.min(values), scale);
        long[] counts = new long[index(Collections.max(values), scale) - offset + 1];
        for (double value : values) {
            counts[index(value, scale) - offset]++;
        }
        ExponentialHistogramDataPoint.Builder point = ExponentialHistogramDataPoint.newBuilder()
                .setStartTimeUnixNano(nanos(start))
                .setTimeUnixNano(nanos(time))
                .setScale(scale)
                .setCount(values.size())
                .setSum(values.stream().mapToDouble(Double::doubleValue).sum());
        Arrays.stream(counts).forEach(point.getPositiveBuilder().setOffset(offset)::addBucketCounts);
        Metric.Builder metric = Metric.newBuilder().setName(name);
        metric.getExponentialHistogramBuilder().setAggregationTemporalityValue(delta ? 1 : 2);
        OldMetrics.of(mesh.stores.get("n1")).append(new MetricSample(Origin.of("shop"), metric.build(), point.build()));
    }

    private static int index(double value, int scale) {
        return (int) Math.ceil(Math.scalb(Math.log(value) / Math.log(2), scale)) - 1;
    }

    private AppMetricsReply query(String name, long from, long to) {
        return mesh.queries.appMetrics(AppMetricsRequest.newBuilder()
                .setName(name)
                .setStart(Timestamps.fromNanos(nanos(from)))
                .setEnd(Timestamps.fromNanos(nanos(to)))
                .build());
    }

    private List<Point> points(String name, long from, long to) {
        return query(name, from, to).getSeries(0).getPointsList();
    }

    @Test
    void aSteadyRateIsSteadyAtAnyIntervalAndWritersAdd() throws Exception {
        for (boolean delta : List.of(false, true)) {
            writer("one" + delta, delta, 7, 1_800, 45, 10);
            assertThat(points("one" + delta, 0, 3_600))
                    .hasSize(30)
                    .allSatisfy(point -> assertThat(point.getValue()).isCloseTo(10, within(1e-6)));
            for (int interval : new int[] {10, 45, 60}) {
                String name = "two" + delta + interval;
                writer(name, delta, -1_000, 1_830, interval, 10);
                writer(name, delta, -977, 1_830, interval, 10);
                assertThat(points(name, 0, 3_600))
                        .hasSizeGreaterThan(29)
                        .allSatisfy(
                                point -> assertThat(point.getValue()).as(name).isCloseTo(20, within(1e-6)));
            }
        }
    }

    @Test
    void countersWithoutStartTimesHaveRatesAndResets() throws Exception {
        for (int i = 0; i < 20; i++) {
            sum("total", false, true, 0, nanos(90L * i), 900.0 * (i < 10 ? 1_000 + i : i - 9));
            sum("delta", true, true, 0, nanos(45L * i), 450);
        }
        assertThat(points("total", 0, 3_600))
                .hasSize(29)
                .allSatisfy(point -> assertThat(point.getValue()).isCloseTo(10, within(1e-6)));
        assertThat(points("delta", 60, 3_600))
                .hasSize(14)
                .allSatisfy(point -> assertThat(point.getValue()).isCloseTo(10, within(1e-6)));
    }

    @Test
    void resetsWithoutStartTimesLoseNothingWhereverTheyFall() throws Exception {
        for (int seed = 0; seed < 30; seed++) {
            Random random = new Random(seed);
            String name = "restarts" + seed;
            int interval = 5 + random.nextInt(40);
            // A reset can be seen only if the total falls, so each process exports at least twice.
            int exportsLeft = 0;
            double total = 0;
            for (int time = 0; time < 1_300; time += interval) {
                if (exportsLeft-- == 0) {
                    exportsLeft = 1 + random.nextInt(20);
                    total = 0;
                }
                total += 10.0 * interval;
                sum(name, false, true, 0, nanos(time), total);
            }
            assertThat(points(name, 0, 1_200))
                    .hasSize(20)
                    .allSatisfy(point -> assertThat(point.getValue()).as(name).isCloseTo(10, within(1e-6)));
        }
    }

    @Test
    void twoWritersWithoutStartTimesGetAWarning() throws Exception {
        for (int time = 0; time < 600; time += 30) {
            sum("shared", false, true, 0, nanos(time), 100_000 + 10.0 * time);
            sum("shared", false, true, 0, nanos(time + 7), 10.0 * time);
            sum("alone", false, true, 0, nanos(time), 10.0 * (time % 300));
        }
        assertThat(query("shared", 0, 600).getCoverage().getWarningsList())
                .singleElement()
                .asString()
                .contains("shared falls", "service.instance.id");
        assertThat(query("alone", 0, 600).getCoverage().getWarningsList()).isEmpty();
    }

    /** A histogram without a sum or a start time, with the bounds 10 and 30. */
    private void bare(String name, boolean delta, int time, long low, long high) throws Exception {
        Metric.Builder metric = Metric.newBuilder().setName(name);
        metric.getHistogramBuilder().setAggregationTemporalityValue(delta ? 1 : 2);
        HistogramDataPoint point = HistogramDataPoint.newBuilder()
                .setTimeUnixNano(nanos(time))
                .setCount(low + high)
                .addAllExplicitBounds(List.of(10.0, 30.0))
                .addAllBucketCounts(List.of(low, high, 0L))
                .build();
        OldMetrics.of(mesh.stores.get("n1")).append(new MetricSample(Origin.of("shop"), metric.build(), point));
    }

    @Test
    void theMeanOfAHistogramWithoutASumIsEstimatedFromItsBuckets() throws Exception {
        bare("delta", true, 10, 1, 1);
        bare("delta", true, 20, 0, 2);
        bare("total", false, 10, 5, 5);
        bare("total", false, 20, 6, 8);
        for (String name : List.of("delta", "total")) {
            assertThat(points(name, 0, 60)).extracting(Point::getValue).containsExactly((5 + 3 * 20) / 4.0);
            assertThat(query(name, 0, 60).getCoverage().getWarningsList())
                    .containsExactly(name + " has no sum, so its mean is estimated from its buckets.");
        }
    }

    @Test
    void aHistogramWithoutStartTimesIsResetWhenABucketFalls() throws Exception {
        bare("latency", false, 50, 5, 5);
        bare("latency", false, 70, 1, 20);
        bare("latency", false, 80, 2, 30);
        bare("latency", false, 90, 0, 3);
        assertThat(points("latency", 60, 120)).extracting(Point::getCount).containsExactly(35.0);
    }

    @Test
    void upDownCountersOfTwoWritersAddButARestartDoesNot() throws Exception {
        sum("open", false, false, nanos(-100), nanos(10), 3);
        sum("open", false, false, nanos(-90), nanos(20), 4);
        sum("open", false, false, nanos(-100), nanos(70), 3);
        sum("open", false, false, nanos(75), nanos(100), 1);
        assertThat(points("open", 0, 600)).extracting(Point::getValue).containsExactly(7.0, 1.0);
    }

    @Test
    void anUpDownCounterKeepsAWriterUntilItsExportIsOverdue() throws Exception {
        sum("open", false, false, nanos(-100), nanos(10), 3);
        sum("open", false, false, nanos(-90), nanos(40), 4);
        sum("open", false, false, nanos(-100), nanos(70), 5);
        assertThat(points("open", 0, 600)).extracting(Point::getValue).containsExactly(7.0, 9.0);
        assertThat(points("open", 60, 600)).extracting(Point::getValue).containsExactly(9.0);

        sum("open", false, false, nanos(-100), nanos(110), 5);
        assertThat(points("open", 0, 600)).extracting(Point::getValue).containsExactly(7.0, 5.0);
    }

    @Test
    void aHistogramThatRescalesKeepsItsTail() throws Exception {
        List<Double> low = IntStream.range(0, 100).mapToObj(i -> 10 + i * 0.004).toList();
        List<Double> high =
                IntStream.range(0, 100).mapToObj(i -> 1_000 + i * 0.004).toList();
        histogram("delta", true, 0, 50, low);
        histogram("delta", true, 50, 110, high);
        histogram("total", false, 0, 50, low);
        histogram(
                "total",
                false,
                0,
                110,
                Stream.concat(low.stream(), high.stream()).toList());
        for (String name : List.of("delta", "total")) {
            assertThat(points(name, -18 * 3_600, 6 * 3_600)).singleElement().satisfies(point -> {
                assertThat(point.getCount()).isEqualTo(200);
                assertThat(point.getP99()).isCloseTo(1_000, withinPercentage(3));
                assertThat(point.getP50()).isCloseTo(10.4, withinPercentage(3));
            });
        }
    }

    @Test
    void ratesEqualTheReferenceOverIntervalsRestartsTemporalitiesAndRanges() throws Exception {
        for (int seed = 0; seed < 60; seed++) {
            Random random = new Random(seed);
            String name = "rate" + seed;
            boolean delta = random.nextBoolean();
            double[] perSecond = new double[6_000];
            for (int worker = random.nextInt(3); worker >= 0; worker--) {
                // Each restart changes the rate. Start times differ between workers.
                for (int start = worker; start < 4_800; ) {
                    int interval = 10 + random.nextInt(random.nextBoolean() ? 50 : 290);
                    double rate = 1 + random.nextInt(100) + worker / 8.0;
                    int last = writer(
                            name,
                            delta,
                            start,
                            Math.min(5_900, start + interval + random.nextInt(2_500)),
                            interval,
                            rate);
                    for (int second = start; second < last; second++) {
                        perSecond[second] += rate;
                    }
                    start = (last + 3 + random.nextInt(20)) / 3 * 3 + worker;
                }
            }
            int to = 60 * (20 + random.nextInt(55));
            int from = random.nextBoolean() ? 60 * (1 + random.nextInt(15)) : -3_600 * random.nextInt(60);
            AppMetricsReply reply = query(name, from, to);
            int first = Math.max(from, 0);
            long covered = 0;
            for (Point point : reply.getSeries(0).getPointsList()) {
                int step = (int) (point.getTime().getSeconds() - ZERO);
                double[] seconds = Arrays.copyOfRange(
                        perSecond, Math.max(first, step), Math.min(to, step + reply.getStepSeconds()));
                covered += seconds.length;
                assertThat(point.getValue())
                        .as("seed %d at %d", seed, step)
                        .isCloseTo(Arrays.stream(seconds).average().orElseThrow(), within(1e-6));
            }
            assertThat(covered).as("seed %d", seed).isEqualTo(to - first);
        }
    }

    @Test
    void histogramsEqualTheReferenceOverIntervalsRestartsTemporalitiesAndRanges() throws Exception {
        for (int seed = 0; seed < 40; seed++) {
            Random random = new Random(seed);
            String name = "latency" + seed;
            boolean delta = random.nextBoolean();
            NavigableMap<Integer, List<Double>> reported = new TreeMap<>();
            for (int worker = random.nextInt(2); worker >= 0; worker--) {
                int interval = 2 * (10 + random.nextInt(60));
                int start = worker;
                List<Double> total = new ArrayList<>();
                for (int time = start + interval; time < 1_800; time += interval) {
                    double centre = Math.pow(10, random.nextInt(4));
                    List<Double> values = random.doubles(1 + random.nextInt(30), centre, 2 * centre)
                            .boxed()
                            .toList();
                    reported.computeIfAbsent(time, absent -> new ArrayList<>()).addAll(values);
                    total.addAll(values);
                    histogram(name, delta, delta ? time - interval : start, time, delta ? values : total);
                    if (random.nextInt(10) == 0) {
                        start = time;
                        total.clear();
                    }
                }
            }
            int from = random.nextBoolean() ? 60 * random.nextInt(15) : -3_600 * random.nextInt(60);
            AppMetricsReply reply = query(name, from, 1_800);
            double counted = 0;
            for (Point point : reply.getSeries(0).getPointsList()) {
                int step = (int) (point.getTime().getSeconds() - ZERO);
                double[] values = reported.subMap(Math.max(from, step), step + reply.getStepSeconds()).values().stream()
                        .flatMap(List::stream)
                        .mapToDouble(Double::doubleValue)
                        .sorted()
                        .toArray();
                counted += point.getCount();
                assertThat(point.getCount()).as("seed %d", seed).isEqualTo(values.length);
                assertThat(point.getValue())
                        .isCloseTo(Arrays.stream(values).average().orElseThrow(), withinPercentage(1e-4));
                // The coarsest scale here has buckets 9% wide.
                Map.of(0.5, point.getP50(), 0.95, point.getP95(), 0.99, point.getP99())
                        .forEach((share, quantile) -> assertThat(quantile)
                                .isBetween(
                                        values[(int) Math.ceil(share * values.length - 1e-9) - 1] / 1.1,
                                        values[(int) Math.min(values.length - 1, share * values.length + 1e-9)] * 1.1));
            }
            assertThat(counted)
                    .isEqualTo(reported.tailMap(from).values().stream()
                            .mapToInt(List::size)
                            .sum());
        }
    }

    @Test
    void aHistogramWhoseSumBecomesNaNKeepsItsCountsAndQuantiles() throws Exception {
        Metric.Builder metric = Metric.newBuilder().setName("latency");
        metric.getHistogramBuilder().setAggregationTemporalityValue(2);
        for (int minute = 1; minute <= 5; minute++) {
            HistogramDataPoint point = HistogramDataPoint.newBuilder()
                    .setStartTimeUnixNano(nanos(0))
                    .setTimeUnixNano(nanos(60L * minute))
                    .setCount(10L * minute)
                    .setSum(minute < 3 ? 15.0 * minute : Double.NaN)
                    .addAllExplicitBounds(List.of(1.0, 2.0))
                    .addAllBucketCounts(List.of(0L, 10L * minute, 0L))
                    .build();
            OldMetrics.of(mesh.stores.get("n1")).append(new MetricSample(Origin.of("shop"), metric.build(), point));
        }

        assertThat(points("latency", 0, 600))
                .hasSize(5)
                .allMatch(point -> point.getCount() == 10 && point.getP50() == 1.5 && point.getValue() == 1.5);
    }

    @Test
    void aCounterReadingOfNaNIsSkippedAndReported() throws Exception {
        for (int minute = 1; minute <= 5; minute++) {
            sum("requests", false, true, nanos(0), nanos(60L * minute), minute == 3 ? Double.NaN : 60.0 * minute);
        }

        assertThat(points("requests", 0, 600)).hasSize(5).allMatch(point -> Math.abs(point.getValue() - 1) < 1e-9);
        assertThat(query("requests", 0, 600).getCoverage().getWarningsList())
                .anyMatch(warning -> warning.contains("NaN"));
    }

    @Test
    void aLatePointOfAFullMinuteIsStoredOrRejected() throws Exception {
        // In reverse order, and with a reset at second 10.
        for (int second = 59; second >= 0; second--) {
            sum("late", false, true, 0, nanos(second), second < 10 ? 100 + second : second - 9);
        }
        assertThat(points("late", 0, 60).get(0).getValue()).isCloseTo(1, within(1e-9));

        Metric.Builder metric = Metric.newBuilder().setName("resets");
        metric.getSumBuilder().setIsMonotonic(true).setAggregationTemporalityValue(2);
        List<MetricOutcome> outcomes = new ArrayList<>();
        for (int second = 16; second >= 0; second--) {
            NumberDataPoint falling = NumberDataPoint.newBuilder()
                    .setTimeUnixNano(nanos(second))
                    .setAsInt(99 - second)
                    .build();
            outcomes.add(OldMetrics.of(mesh.stores.get("n1"))
                    .append(new MetricSample(Origin.of("shop"), metric.build(), falling)));
        }
        assertThat(outcomes).endsWith(MetricOutcome.STORED, MetricOutcome.TOO_MANY_RESETS);
    }
}
