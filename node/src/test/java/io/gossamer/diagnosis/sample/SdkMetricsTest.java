package io.gossamer.diagnosis.sample;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.core.time.TimeRange;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.MetricSample;
import io.gossamer.storage.trace.OldMetrics;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.StoreLimits;
import io.gossamer.storage.trace.TraceStore;
import io.opentelemetry.proto.metrics.v1.Gauge;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SdkMetricsTest {
    private static final long MINUTE = TimeRange.MINUTE_NANOS;
    private static final long START = 29_000_000 * MINUTE;

    private static void add(TraceStore store, String service, String name, String pool, long minute, double value)
            throws Exception {
        OldMetrics.of(store)
                .append(new MetricSample(
                        Origin.of(service),
                        Metric.newBuilder()
                                .setName(name)
                                .setGauge(Gauge.getDefaultInstance())
                                .build(),
                        NumberDataPoint.newBuilder()
                                .addAttributes(Attributes.of("pool", pool))
                                .setTimeUnixNano(START + minute * MINUTE)
                                .setAsDouble(value)
                                .build()));
    }

    @Test
    void onlyWhatIsUsedUpWithinTheRangeIsReported(@TempDir Path directory) throws Exception {
        try (TraceStore store = TraceStore.open(directory, StoreLimits.DEFAULT, () -> START / 1_000_000)) {
            for (String pool : List.of("G1 Old Gen", "G1 Eden Space")) {
                for (String service : List.of("full", "fine")) {
                    add(store, service, "jvm.memory.limit", pool, 3, 100);
                    add(
                            store,
                            service,
                            "jvm.memory.used_after_last_gc",
                            pool,
                            3,
                            service.equals("full") || pool.contains("Eden") ? 97 : 40);
                }
            }
            add(store, "pooled", "db.client.connections.pending_requests", "main", 3, 35);
            add(store, "pooled", "db.client.connections.max", "main", 3, 10);
            add(store, "earlier", "db.client.connections.pending_requests", "main", 1, 35);
            add(store, "looping", "nodejs.eventloop.utilization", "", 3, 0.99);
            for (int minute = 1; minute <= 3; minute++) {
                add(store, "lagging", "kafka.consumer.records_lag_max", "", minute, 400 * minute);
                add(store, "steady", "kafka.consumer.records_lag_max", "", minute, 5_000);
            }

            assertThat(SdkMetrics.saturations(OldMetrics.of(store), START + 2 * MINUTE, START + 4 * MINUTE))
                    .extracting(each -> each.getService() + ": " + each.getCondition())
                    .containsExactlyInAnyOrder(
                            "full: its heap is 97% full after garbage collection",
                            "pooled: its connection pool of 10 is exhausted, with 35 requests waiting",
                            "looping: its event loop is 99% busy",
                            "lagging: it is 1200 messages behind");
        }
    }
}
