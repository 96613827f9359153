package io.gossamer.metrics;

import static io.gossamer.waiting.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import io.gossamer.daemon.EmbeddedNode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("daemons")
class BuiltInSeriesTest {
    private static final Map<String, String> SETTINGS =
            Map.of("metrics.own_interval", "1s", "api.link_metrics", "true");

    @Test
    void dashboardsAndTheServiceGraphNeedOnlyTheMesh(@TempDir Path directory) throws Exception {
        try (EmbeddedNode first = EmbeddedNode.start(directory, "n1", SETTINGS)) {
            PrometheusClient api = new PrometheusClient(first.ports().http());
            try (EmbeddedNode second = join(first, directory)) {
                assertThat(directory.resolve("n1/series")).doesNotExist();
                assertThat(api.values("up{node='n1'}"))
                        .isEqualTo(Map.of("{__name__:up,instance:n1,job:gossamer,node:n1,zone:(none)}", 1.0));
                addTarget(api, first);
                sendFailedRequest(new PrometheusClient(second.ports().http()));

                await().untilAsserted(() -> assertBuiltInSeries(api));
                for (String query : dashboardQueries()) {
                    // No alert is firing, so none has a start time.
                    await().until(() -> query.contains("alert_start") || hasSeries(api, query));
                }
            }
        }
    }

    @Test
    @Tag("soak")
    void aNodeThatIsGoneIsNotUp(@TempDir Path directory) throws Exception {
        try (EmbeddedNode first = EmbeddedNode.start(directory, "n1", SETTINGS)) {
            PrometheusClient api = new PrometheusClient(first.ports().http());
            try (EmbeddedNode second = join(first, directory)) {
                PrometheusClient other = new PrometheusClient(second.ports().http());
                for (PrometheusClient asked : List.of(api, other)) {
                    await().until(() -> asked.values("sum(up)").equals(Map.of("{}", 2.0)));
                }
            }
            await().untilAsserted(() ->
                    assertThat(api.values("sum by (node) (up)")).isEqualTo(Map.of("{node:n1}", 1.0, "{node:n2}", 0.0)));
        }
    }

    /** An earlier zero could lie among the samples of the last process, whose errors an objective would then count again. */
    @Test
    void aCounterOfSpansStartsWithItsProcess(@TempDir Path directory) throws Exception {
        long before = System.currentTimeMillis() / 1000 - 3;
        try (EmbeddedNode node = EmbeddedNode.start(directory, "n1", Map.of("metrics.own_interval", "2m"))) {
            node.registry().metrics().meters().counter("traces.early").increment();
            PrometheusClient api = new PrometheusClient(node.ports().http());
            await().until(() ->
                    api.values("min_over_time(traces_early_total[5m])").containsValue(0.0));
            assertThat(api.values("traces_early_total @ " + before)).isEmpty();
        }
    }

    private static EmbeddedNode join(EmbeddedNode first, Path directory) throws Exception {
        Map<String, String> settings = new HashMap<>(SETTINGS);
        settings.put("network.join", "127.0.0.1:" + first.ports().gossip());
        return EmbeddedNode.start(directory, "n2", settings);
    }

    private static boolean hasSeries(PrometheusClient api, String query) throws Exception {
        return !api.ask("query", "query", query)
                .getAsJsonObject("data")
                .getAsJsonArray("result")
                .isEmpty();
    }

    private static void assertBuiltInSeries(PrometheusClient api) throws Exception {
        assertThat(
                        api.values(
                                "sum by (client, server, node) (increase(traces_service_graph_request_failed_total[5m] anchored))"))
                .isEqualTo(Map.of("{client:user,node:n2,server:shop}", 1.0));
        assertThat(
                        api.values(
                                "count by (span_kind, status_code) (traces_spanmetrics_latency_bucket{le='1.0', span_name='buy'})"))
                .containsOnlyKeys("{span_kind:SPAN_KIND_SERVER,status_code:STATUS_CODE_ERROR}");
        assertThat(api.values("sum by (from, to) (gossamer_link_up)"))
                .isEqualTo(Map.of("{from:n1,to:n2}", 1.0, "{from:n2,to:n1}", 1.0));
        assertThat(api.values("count(max_over_time(gossamer_link_rtt_p50_seconds{to='n2'}[30d]) < 1)"))
                .isEqualTo(Map.of("{}", 1.0));
        assertThat(api.values("max by (target) (gossamer_target_up)")).isEqualTo(Map.of("{target:self}", 1.0));
        if (Files.exists(Path.of("/proc/meminfo"))) {
            assertThat(api.values("count(0 < gossamer_host_memory_used_ratio < 1)"))
                    .isEqualTo(Map.of("{}", 2.0));
        }
        assertThat(api.get("label/__name__/values").body())
                .contains("gossamer_link_jitter_p50_seconds", "gossamer_ready");
    }

    private static void addTarget(PrometheusClient api, EmbeddedNode node) {
        String target = """
                {"name":"self","url":"tcp://127.0.0.1:%d","everySeconds":1}""".formatted(node.ports().http());
        await().untilAsserted(() -> {
            var reply = api.post("/api/v1/add-target", "application/json", target.getBytes(StandardCharsets.UTF_8));
            assertThat(reply.statusCode()).as(reply.body()).isEqualTo(200);
        });
    }

    private static void sendFailedRequest(PrometheusClient api) throws Exception {
        long nanos = System.currentTimeMillis() * 1_000_000;
        String span = """
                {"resourceSpans":[{"resource":{"attributes":[{"key":"service.name","value":{"stringValue":"shop"}}]},"scopeSpans":[{"spans":[
                {"traceId":"0af7651916cd43dd8448eb211c80319c","spanId":"b7ad6b7169203331","name":"buy","kind":2,"status":{"code":2},
                "startTimeUnixNano":"%d","endTimeUnixNano":"%d"}]}]}]}""".formatted(nanos - 1_000_000, nanos);
        assertThat(api.post("/v1/traces", "application/json", span.getBytes(StandardCharsets.UTF_8))
                        .statusCode())
                .isEqualTo(200);
    }

    private static List<String> dashboardQueries() throws Exception {
        List<String> queries = new ArrayList<>();
        for (String name : List.of("network", "nodes", "services")) {
            Pattern.compile("\"expr\": (\".*\")")
                    .matcher(Files.readString(Path.of("../config/grafana", name + ".json")))
                    .results()
                    .forEach(match -> queries.add(JsonParser.parseString(match.group(1))
                            .getAsString()
                            .replace("$zone", ".*")
                            .replace("$__rate_interval", "1m")));
        }
        assertThat(queries).hasSizeGreaterThan(20);
        return queries;
    }
}
