package io.gossamer.cluster.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.gossamer.bench.history.LocalHttp;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.PreviousRelease;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The metrics that a release stored move to the series store whole. */
@Tag("extended")
class MetricsUpgradeIT extends ClusterTest {
    private static final int MINUTES = 150;

    /** Each minute counts 60 orders, 30 mails and 10 observations per histogram. */
    private static final String REQUEST = """
            {"resourceMetrics":[{RESOURCE,"scopeMetrics":[{"metrics":[
            {"name":"depth","gauge":{"dataPoints":[{TIME,"asDouble":%1$d.5,"attributes":[{"key":"queue.name","value":{"stringValue":"a"}}]}]}},
            {"name":"orders","sum":{"aggregationTemporality":2,"isMonotonic":true,"dataPoints":[{TOTAL,"asInt":%2$d}]}},
            {"name":"startless","sum":{"aggregationTemporality":2,"isMonotonic":true,"dataPoints":[{TIME,"asInt":%3$d}]}},
            {"name":"mails","unit":"By","sum":{"aggregationTemporality":1,"isMonotonic":true,"dataPoints":[{DELTA,"asInt":30}]}},
            {"name":"wait","unit":"s","histogram":{"aggregationTemporality":2,"dataPoints":[
              {TOTAL,"count":%1$d0,"sum":%2$d,"explicitBounds":[1,10],"bucketCounts":[0,%1$d0,0]}]}},
            {"name":"size","exponentialHistogram":{"aggregationTemporality":1,"dataPoints":[
              {DELTA,"count":10,"sum":30,"scale":0,"positive":{"offset":1,"bucketCounts":[10]}}]}},
            {"name":"pause","summary":{"dataPoints":[{TOTAL,"count":%1$d0,"sum":%2$d}]}}]}]}]}""";

    private final Instant start = Instant.now().truncatedTo(ChronoUnit.MINUTES).minus(MINUTES + 5, ChronoUnit.MINUTES);
    private DaemonProcess node;
    private LocalHttp http;

    @ParameterizedTest
    @EnumSource(names = {"V0_2", "V0_3"})
    void answersStayTheSameAndPromQlHasEveryPoint(PreviousRelease release) throws Exception {
        node = mesh.add("n1", List.of(), Map.of());
        http = new LocalHttp(node.port(4));
        start(release.launcher());
        for (int minute = 1; minute <= MINUTES; minute++) {
            send(minute);
        }
        Map<String, JsonElement> before = answers();
        assertThat(before).hasSize(7).allSatisfy((name, series) -> assertThat(series.toString())
                .contains("value"));

        node.kill();
        start(launcher());
        Await.until("the points are copied", 120, () -> node.logText().contains("Copied the application metrics"));
        Map<String, JsonElement> after = answers();
        if (release == PreviousRelease.V0_3) {
            assertThat(after).isEqualTo(before);
        } else {
            // Release 0.2 computed rates in another way.
            assertThat(after.keySet()).isEqualTo(before.keySet());
            assertThat(after.get("depth")).isEqualTo(before.get("depth"));
        }
        for (String name :
                List.of("depth", "orders_total", "startless_total", "mails_bytes_total", "size", "pause_sum")) {
            assertThat(query("count_over_time(" + name + "[4h])")).as(name).isEqualTo(MINUTES);
        }
        assertThat(query("max_over_time(mails_bytes_total[4h])")).isEqualTo(30 * MINUTES);
        assertThat(query("sum(max_over_time(wait_seconds_bucket[4h]))")).isEqualTo(2 * 10 * MINUTES);

        send(MINUTES);
        send(MINUTES + 1);
        // The new point, and the zero from which its total starts.
        assertThat(query("count_over_time(mails_bytes_total[4h])")).isEqualTo(MINUTES + 2);
    }

    private void start(Path launcher) throws IOException {
        node.useLauncher(launcher).start();
        Await.until("the daemon is ready", 120, () -> http.answers("/readyz"));
    }

    private void send(int minute) throws IOException, InterruptedException {
        long zero = start.toEpochMilli() * 1_000_000 + 7_123_456_789L;
        long time = zero + minute * 60_000_000_000L;
        String body = REQUEST.formatted(minute, 60 * minute, 60 * (minute % 40))
                .replace("TOTAL", "\"startTimeUnixNano\":\"" + zero + "\",TIME")
                .replace("DELTA", "\"startTimeUnixNano\":\"" + (time - 60_000_000_000L) + "\",TIME")
                .replace("TIME", "\"timeUnixNano\":\"" + time + "\"")
                .replace("RESOURCE", ReleaseUpgradeBase.RESOURCE);
        var reply = http.post("/v1/metrics", body);
        assertThat(reply.statusCode()).as(reply.body()).isEqualTo(200);
        assertThat(reply.body()).doesNotContain("rejected");
    }

    private Map<String, JsonElement> answers() throws IOException, InterruptedException {
        Map<String, JsonElement> answers = new TreeMap<>();
        for (JsonElement metric : http.json("/api/v1/app-metrics").getAsJsonArray("metrics")) {
            String name = metric.getAsJsonObject().get("name").getAsString();
            JsonObject reply = http.json("/api/v1/app-metrics?name=" + name + "&start=" + start + "&end="
                    + start.plus(MINUTES + 2, ChronoUnit.MINUTES));
            reply.remove("coverage");
            answers.put(name, reply);
        }
        return answers;
    }

    private int query(String text) throws IOException, InterruptedException {
        return http.json("/prometheus/api/v1/query?query="
                        + text.replace("[", "%5B").replace("]", "%5D"))
                .getAsJsonObject("data")
                .getAsJsonArray("result")
                .get(0)
                .getAsJsonObject()
                .getAsJsonArray("value")
                .get(1)
                .getAsInt();
    }
}
