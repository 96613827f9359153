package io.gossamer.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import io.gossamer.bench.history.LocalHttp;
import io.gossamer.bench.metrics.CounterLoad;
import java.io.IOException;
import java.net.URLEncoder;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A daemon is killed while two senders write to it. */
@Tag("soak")
class MetricsCrashIT extends ClusterTest {
    private static final int SERIES = 3_000;

    private final long startMillis = System.currentTimeMillis() - 86_400_000;
    private final AtomicLong points = new AtomicLong();
    private final AtomicLong rounds = new AtomicLong();
    private LocalHttp http;

    private interface Step {
        void run() throws IOException, InterruptedException;
    }

    @Test
    void noAcknowledgedSampleIsLost() throws Exception {
        DaemonProcess node = mesh.add("n1", List.of(), Map.of());
        http = new LocalHttp(node.port(4));
        start(node);
        CounterLoad load =
                new CounterLoad("http://127.0.0.1:" + http.port() + "/prometheus/api/v1/write", 0, SERIES, startMillis);
        CompletableFuture<?> senders = CompletableFuture.allOf(untilItFails(this::sendDelta), untilItFails(() -> {
            load.send(1);
            rounds.incrementAndGet();
        }));
        Await.until("both senders are under way", 120, () -> rounds.get() >= 30 && points.get() >= 30);
        assertThat(senders).isNotDone();

        node.kill();
        senders.join();
        start(node);

        // The request that was under way may have been stored too.
        assertThat(value("sum(count_over_time(x_total[2d]))"))
                .isBetween(load.acknowledged(), load.acknowledged() + 2_000);
        assertThat(value("min(count_over_time(x_total[2d]))")).isGreaterThanOrEqualTo(rounds.get());
        assertThat(value("max_over_time(orders_total[2d])")).isBetween(points.get(), points.get() + 1);
        points.decrementAndGet();
        sendDelta();
        assertThat(http.get("/metrics"))
                .containsPattern("rejected_total\\{[^}]*reason=\"duplicate\"[^}]*metrics[^}]*} 1.0");
    }

    private void start(DaemonProcess node) throws IOException {
        node.start();
        Await.until("the daemon is ready", 120, () -> http.answers("/readyz"));
    }

    private static CompletableFuture<Void> untilItFails(Step step) {
        return CompletableFuture.runAsync(
                () -> {
                    try {
                        while (true) {
                            step.run();
                        }
                    } catch (IOException | InterruptedException killed) {
                        // The test checks that this happens only after the kill.
                    }
                },
                task -> new Thread(task).start());
    }

    private void sendDelta() throws IOException, InterruptedException {
        long nanos = (startMillis + points.get() * 1_000) * 1_000_000;
        var reply = http.post("/v1/metrics", """
                {"resourceMetrics":[{"scopeMetrics":[{"metrics":[{"name":"orders","sum":{"aggregationTemporality":1,"isMonotonic":true,
                "dataPoints":[{"startTimeUnixNano":"%d","timeUnixNano":"%d","asInt":1}]}}]}]}]}""".formatted(nanos, nanos + 1_000_000_000));
        assertThat(reply.statusCode()).isEqualTo(200);
        assertThat(reply.body()).doesNotContain("rejected");
        points.incrementAndGet();
    }

    private long value(String query) throws IOException, InterruptedException {
        JsonArray result = http.json("/prometheus/api/v1/query?query=" + URLEncoder.encode(query, UTF_8))
                .getAsJsonObject("data")
                .getAsJsonArray("result");
        assertThat(result).as(query).hasSize(1);
        return result.get(0).getAsJsonObject().getAsJsonArray("value").get(1).getAsLong();
    }
}
