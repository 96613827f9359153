package io.gossamer.metrics.otlp;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.gossamer.metrics.RecordingSink;
import io.gossamer.promql.model.Labels;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.MetricSample;
import io.gossamer.storage.trace.Origin;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.AggregationTemporality;
import io.opentelemetry.proto.metrics.v1.ExponentialHistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.HistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.resource.v1.Resource;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OtlpTranslatorTest {
    private static final long MILLI = 1_000_000;

    private final OtlpTranslator translator = new OtlpTranslator("n1");
    private final RecordingSink sink = new RecordingSink();

    private static KeyValue attribute(String key, String value) {
        return KeyValue.newBuilder()
                .setKey(key)
                .setValue(AnyValue.newBuilder().setStringValue(value))
                .build();
    }

    private static Metric counter(AggregationTemporality temporality) {
        Metric.Builder metric = Metric.newBuilder().setName("c");
        metric.getSumBuilder().setIsMonotonic(true).setAggregationTemporality(temporality);
        return metric.build();
    }

    private static NumberDataPoint point(long start, long time, int value) {
        return NumberDataPoint.newBuilder()
                .setStartTimeUnixNano(start * MILLI)
                .setTimeUnixNano(time * MILLI)
                .setAsInt(value)
                .build();
    }

    private void translate(MetricSample point) throws StorageException {
        Labels labels = translator.begin(point, sink);
        translator.addTargetInfo(point.timeNanos() / MILLI, sink);
        translator.add(point, point.startNanos() / MILLI, labels, translator.writer(labels, point), sink);
    }

    /** The lines without the labels that all have. */
    private List<String> translate(Metric metric, Message... points) throws StorageException {
        for (Message point : points) {
            translate(new MetricSample(Origin.of("app"), metric, point));
        }
        return sink.lines.stream()
                .map(line -> line.replaceFirst("instance=\"n1\", job=\"app\"(, )?", ""))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "http.server.request.duration, s, other, http_server_request_duration_seconds",
        "jvm.cpu.time, s, counter, jvm_cpu_time_seconds_total",
        "requests_total, {request}, counter, requests_total",
        "sent.total, By, counter, sent_bytes_total",
        "heap_bytes, By, gauge, heap_bytes",
        "system.cpu.utilization, 1, gauge, system_cpu_utilization_ratio",
        "speed, m/s, gauge, speed_meters_per_second",
        "arrivals, {call}/h, gauge, arrivals_per_hour",
        "9..lives, '', gauge, _9_lives"
    })
    void namesFollowTheSpecification(String name, String unit, String kind, String expected) {
        Metric.Builder metric = Metric.newBuilder().setName(name).setUnit(unit);
        if (kind.equals("gauge")) {
            metric.getGaugeBuilder();
        } else {
            metric.getSumBuilder().setIsMonotonic(kind.equals("counter"));
        }

        assertThat(OtlpNames.metric(metric.build())).isEqualTo(expected);
    }

    @Test
    void theResourceGivesJobInstanceAndTargetInfo() throws StorageException {
        Resource resource = Resource.newBuilder()
                .addAllAttributes(List.of(
                        attribute("service.name", "api"),
                        attribute("service.namespace", "shop"),
                        attribute("host.name", "h"),
                        attribute("process.pid", "7")))
                .build();
        NumberDataPoint point = point(0, 100_000, 1).toBuilder()
                .addAllAttributes(List.of(
                        attribute("a_b", "2"),
                        attribute("a.b", "1"),
                        attribute("job", "mine"),
                        attribute("__name__", "x")))
                .build();

        translate(new MetricSample(
                new Origin(resource, "", InstrumentationScope.getDefaultInstance(), ""),
                counter(AggregationTemporality.AGGREGATION_TEMPORALITY_CUMULATIVE),
                point));

        assertThat(sink.lines)
                .containsExactly(
                        "target_info{host_name=\"h\", instance=\"h:7\", job=\"shop/api\", process_pid=\"7\"} 1 @100000",
                        "c_total{a_b=\"1;2\", exported_job=\"mine\", instance=\"h:7\", job=\"shop/api\", key__name__=\"x\"} 1 @100000");
        assertThat(sink.descriptions).containsExactly("c_total|counter||");
    }

    @Test
    void deltasBecomeATotalThatNeverFalls() throws StorageException {
        assertThat(translate(
                        counter(AggregationTemporality.AGGREGATION_TEMPORALITY_DELTA),
                        point(1, 10, 3),
                        point(20, 30, 4),
                        point(10, 20, 5)))
                .containsExactly("c_total{} 3 @10", "c_total{} 7 @30", "c_total{} 12 @31");
    }

    @Test
    void processesWithOneResourceStayApartAndARestartKeepsItsSeries() throws StorageException {
        assertThat(translate(
                        counter(AggregationTemporality.AGGREGATION_TEMPORALITY_CUMULATIVE),
                        point(1, 10, 100),
                        point(2, 11, 5),
                        point(1, 20, 110),
                        point(2, 21, 6),
                        point(25, 30, 1)))
                .containsExactly(
                        "c_total{} 100 @10",
                        "c_total{writer=\"2\"} 5 @11",
                        "c_total{} 110 @20",
                        "c_total{writer=\"2\"} 6 @21",
                        "c_total{} 1 @30");
    }

    @Test
    void explicitBucketsBecomeClassicAndExponentialOnesNative() throws StorageException {
        Metric.Builder metric = Metric.newBuilder().setName("h");
        metric.getHistogramBuilder();
        translate(
                metric.build(),
                HistogramDataPoint.newBuilder()
                        .setTimeUnixNano(MILLI)
                        .setCount(6)
                        .setSum(9)
                        .addAllExplicitBounds(List.of(0.5, 2.0))
                        .addAllBucketCounts(List.of(1L, 2L, 3L))
                        .build());
        metric.getExponentialHistogramBuilder();
        ExponentialHistogramDataPoint.Builder exponential = ExponentialHistogramDataPoint.newBuilder()
                .setTimeUnixNano(MILLI)
                .setCount(3)
                .setSum(8);
        exponential.getPositiveBuilder().addAllBucketCounts(List.of(1L, 2L));

        assertThat(translate(
                        metric.build(),
                        exponential.build(),
                        exponential.setTimeUnixNano(2 * MILLI).setFlags(1).build()))
                .containsExactly(
                        "h_bucket{le=\"0.5\"} 1 @1",
                        "h_bucket{le=\"2\"} 3 @1",
                        "h_bucket{le=\"+Inf\"} 6 @1",
                        "h_count{} 6 @1",
                        "h_sum{} 9 @1",
                        "h{} {count:3, sum:8, (1,2]:1, (2,4]:2} @1",
                        "h{} stale @2");
    }

    @Test
    void anExponentialDeltaAfterAPauseHasOneSampleAtItsStart() throws StorageException {
        Metric.Builder metric = Metric.newBuilder().setName("h");
        metric.getExponentialHistogramBuilder()
                .setAggregationTemporality(AggregationTemporality.AGGREGATION_TEMPORALITY_DELTA);
        ExponentialHistogramDataPoint.Builder point = ExponentialHistogramDataPoint.newBuilder()
                .setStartTimeUnixNano(990_000 * MILLI)
                .setTimeUnixNano(1_000_000 * MILLI)
                .setCount(1)
                .setSum(2);
        point.getPositiveBuilder().addBucketCounts(1);

        assertThat(translate(metric.build(), point.build()))
                .containsExactly("h{} {count:0, sum:0} @990000", "h{} {count:1, sum:2, (1,2]:1} @1000000");
    }
}
