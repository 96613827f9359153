package io.gossamer.metrics;

import static io.gossamer.metrics.PrometheusClient.sample;
import static io.gossamer.metrics.PrometheusClient.series;
import static io.gossamer.waiting.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.gossamer.cli.Main;
import io.gossamer.cli.command.Terminal;
import io.gossamer.daemon.EmbeddedNode;
import io.gossamer.proto.RemoteWriteMetadata;
import io.gossamer.proto.RemoteWriteSeries;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.MetricSample;
import io.gossamer.storage.trace.OldMetrics;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.TraceStore;
import io.gossamer.telemetry.TelemetryModule;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.metrics.v1.AggregationTemporality;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import io.opentelemetry.proto.metrics.v1.ScopeMetrics;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("daemons")
class MetricsModuleTest {
    /** A whole second. */
    private final long now = Instant.now().getEpochSecond() * 1000;

    private final List<EmbeddedNode> nodes = new ArrayList<>();

    @TempDir
    Path directory;

    @AfterEach
    void close() {
        nodes.stream()
                .map(node -> CompletableFuture.runAsync(node::close))
                .toList()
                .forEach(CompletableFuture::join);
    }

    private EmbeddedNode track(EmbeddedNode node) {
        nodes.add(node);
        return node;
    }

    private void stop(EmbeddedNode node) {
        nodes.remove(node);
        node.close();
    }

    private static PrometheusClient api(EmbeddedNode node) {
        return new PrometheusClient(node.ports().http());
    }

    private static String run(EmbeddedNode node, String... words) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(text, true, StandardCharsets.UTF_8);
        Main.run(
                new Terminal(out, out, Map.of(), false, Instant::now),
                Stream.concat(
                                Stream.of(words),
                                Stream.of(
                                        "--timeout",
                                        "60s",
                                        "--at",
                                        "127.0.0.1:" + node.ports().grpc()))
                        .toArray(String[]::new));
        return text.toString(StandardCharsets.UTF_8);
    }

    /** Rises by one per second, between two ages in seconds. */
    private RemoteWriteSeries counter(String instance, int fromAge, int toAge) {
        RemoteWriteSeries.Builder series = series("__name__", "jobs_total", "instance", instance, "job", "api");
        for (int age = fromAge; age > toAge; age -= 10) {
            series.addSamples(sample(now - age * 1000L, 10_000 - age));
        }
        return series.build();
    }

    private static String json(String withSingleQuotes) {
        return withSingleQuotes.replace('\'', '"');
    }

    @Test
    void oneNodeSpeaksPrometheusApi() throws Exception {
        EmbeddedNode node = track(EmbeddedNode.start(
                directory, "n1", Map.of("metrics.series_per_job_max", "3", "metrics.own_interval", "0s")));
        PrometheusClient api = api(node);
        String time = "" + now / 1000;
        assertThat(api.values("up")).isEmpty();
        assertThat(directory.resolve("n1/series")).doesNotExist();

        RemoteWriteSeries.Builder histogram = series("__name__", "size", "disk.name", "a");
        histogram
                .addHistogramsBuilder()
                .setTimestamp(now)
                .setCountInt(3)
                .setSum(4)
                .addPositiveDeltas(1)
                .addPositiveDeltas(1)
                .addPositiveSpansBuilder()
                .setLength(2);
        RemoteWriteMetadata metadata = RemoteWriteMetadata.newBuilder()
                .setType(1)
                .setMetricFamilyName("jobs_total")
                .setHelp("Jobs\ndone")
                .build();
        assertThat(api.write(counter("a", 600, -1), histogram.build(), metadata).statusCode())
                .isEqualTo(204);

        assertThat(api.get("query", "query", "jobs_total", "time", time + ".5").body())
                .isEqualTo(json(
                        "{'status':'success','data':{'resultType':'vector','result':[{'metric':{'__name__':'jobs_total','instance':'a','job':'api'},'value':["
                                + time + ".500,'10000']}]}}"));
        assertThat(api.get(
                                "query",
                                "query",
                                "size",
                                "time",
                                Instant.ofEpochMilli(now).toString())
                        .body())
                .contains(json("'histogram':[" + time
                        + ",{'count':'3','sum':'4','buckets':[[0,'0.5','1','1'],[0,'1','2','2']]}]"));
        assertThat(api.ask(
                                "query_range",
                                "query",
                                "sum(jobs_total)",
                                "start",
                                "" + (now / 1000 - 60),
                                "end",
                                time,
                                "step",
                                "1m")
                        .toString())
                .contains(json("'matrix','result':[{'metric':{},'values':[[" + (now / 1000 - 60) + ",'9940'],[" + time
                        + ",'10000']]}]"));
        assertThat(api.get("query", "query", "1/0", "time", "1").body()).contains(json("'scalar','result':[1,'+Inf']"));
        assertThat(api.get("labels", "match[]", "{job!='gossamer', __name__=~'.+'}")
                        .body())
                .contains(json("['__name__','disk.name','instance','job']"));
        assertThat(api.get("label/U__disk_2e_name/values").body()).contains(json("'data':['a']"));
        assertThat(api.get("label/__name__/values", "match[]", "{job!='gossamer', __name__=~'.+'}", "limit", "1")
                        .body())
                .contains(json("['jobs_total']"), "truncated");
        assertThat(api.ask("series", "match[]", "size", "match[]", "{job='none'}")
                        .toString())
                .contains(json("[{'__name__':'size','disk.name':'a'}]"));
        assertThat(api.get("series", "match[]", "size", "end", "100").body()).contains(json("'data':[]"));
        assertThat(api.get("metadata").body())
                .contains(json("{'jobs_total':[{'type':'counter','unit':'','help':'Jobs\\ndone'}]}"));

        assertFails(api.get("query", "query", "sum("), 400, "bad_data", "1:5: parse error");
        assertFails(
                api.get("query_range", "query", "1", "start", "1", "end", "2", "step", "0"), 400, "bad_data", "step");
        assertFails(api.get("series", "match[]", "a{"), 400, "bad_data", "parse error");
        assertFails(api.get("query", "query", "count_values('', size)"), 422, "execution", "invalid label name");
        assertFails(
                api.get("query", "query", "sum_over_time(sum_over_time(vector(1)[5d:1s])[5d:1s])", "timeout", "0.05"),
                503,
                "timeout",
                "timed out");
        assertFails(
                api.post("/prometheus/api/v1/write", "application/x-protobuf", new byte[] {9, 9, 9}), 400, "malformed");
        assertFails(
                api.post(
                        "/prometheus/api/v1/write",
                        "application/x-protobuf;proto=io.prometheus.write.v2.Request",
                        new byte[1]),
                415,
                "1.0");

        assertFails(
                api.write(counter("b", 10, 0), counter("c", 10, 0), counter("d", 10, 0)),
                400,
                "metrics.series_per_job_max");
        assertThat(api.values("count(jobs_total)")).isEqualTo(Map.of("{}", 3.0));
        assertThat(node.registry().problems())
                .anyMatch(problem -> problem.startsWith("Dropped 1 metric sample of job \"api\""));

        await().untilAsserted(() -> assertThat(run(node, "alerts", "-o", "json"))
                .contains(
                        "telemetry_dropped",
                        "new series of job \\\"api\\\" exceed",
                        "label instance has 3 values in jobs_total"));
        String hosts = IntStream.range(0, 300)
                .mapToObj(i -> "web-" + i + ".eu.example.org")
                .collect(Collectors.joining("|"));
        assertThat(api.get("query", "query", "jobs_total{instance=~'(" + hosts + "|a)(:.*)?'}")
                        .body())
                .contains("10000");

        assertThat(run(node, "query", "jobs_total{instance='a'}"))
                .containsPattern("jobs_total\\{instance=\"a\", job=\"api\"} +10000");
        assertThat(run(node, "query", "count(jobs_total)", "--since", "5m", "--step", "1m"))
                .containsPattern("\\{} +6 +1 +3 +3");
        assertThat(run(node, "query", "size", "-o", "csv")).contains("series,time,value", "count:3");
        assertThat(run(node, "query", "rate(size)")).contains("expected type range vector");
    }

    private static void assertFails(HttpResponse<String> reply, int status, String... parts) {
        assertThat(reply.body()).contains(parts);
        assertThat(reply.statusCode()).isEqualTo(status);
    }

    @Test
    void anyNodeAnswersForAllAndSeriesOutliveTheirNode() throws Exception {
        EmbeddedNode first = track(EmbeddedNode.start(directory, "n1", Map.of()));
        EmbeddedNode leaves = track(first.add(directory, "n2"));
        EmbeddedNode dies = track(EmbeddedNode.start(
                directory,
                "n3",
                Map.of("network.join", "127.0.0.1:" + first.ports().gossip(), "mirror.enabled", "false")));
        api(first).write(counter("a", 600, -1), counter("moved", 600, 100));
        api(leaves).write(counter("b", 600, -1), counter("moved", 100, -1));
        api(dies).write(counter("c", 600, -1));
        String total = "round(sum(rate(jobs_total[5m] @ " + now / 1000 + ")), 0.001)";

        for (EmbeddedNode node : nodes) {
            await().untilAsserted(() -> assertThat(api(node).values(total)).isEqualTo(Map.of("{}", 4.0)));
        }
        assertThat(api(dies)
                        .get("label/instance/values", "match[]", "jobs_total")
                        .body())
                .contains(json("['a','b','c','moved']"));

        Path backup = directory.resolve("n3.backup");
        assertThat(run(dies, "backup", "--metrics", "--out", backup.toString())).startsWith("Saved");
        stop(dies);
        JsonObject partial = api(first).ask("query", "query", total);
        assertThat(partial.get("data").toString()).contains("\"3\"]");
        assertThat(partial.get("warnings").toString()).contains("the series of node n3 are missing");
        assertThat(run(first, "query", total)).contains("warning: the series of node n3 are missing");

        assertThat(run(leaves, "leave", "--hand-over")).containsPattern("Handed over \\d+ chunks of metrics");
        assertThat(run(first, "restore", backup.toString()))
                .startsWith("Restored")
                .doesNotContain("skipped");
        assertThat(api(first).values(total)).isEqualTo(Map.of("{}", 4.0));
    }

    private static Metric.Builder deltaCounter() {
        Metric.Builder metric = Metric.newBuilder().setName("mail.sent").setUnit("By");
        metric.getSumBuilder()
                .setIsMonotonic(true)
                .setAggregationTemporality(AggregationTemporality.AGGREGATION_TEMPORALITY_DELTA);
        return metric;
    }

    private NumberDataPoint delta(int ageMinutes, int amount) {
        long nanos = (now - ageMinutes * 60_000L) * 1_000_000;
        return NumberDataPoint.newBuilder()
                .setStartTimeUnixNano(nanos - 60_000_000_000L)
                .setTimeUnixNano(nanos)
                .setAsInt(amount)
                .build();
    }

    @Test
    void applicationMetricsArriveOnceAndOlderOnesAreMigratedOnce() throws Exception {
        EmbeddedNode node = track(EmbeddedNode.start(directory, "n1", Map.of()));
        Origin origin = Origin.of("mailer");
        Metric.Builder metric = deltaCounter();
        metric.getSumBuilder().addDataPoints(delta(0, 7));
        byte[] request = ExportMetricsServiceRequest.newBuilder()
                .addResourceMetrics(ResourceMetrics.newBuilder()
                        .setResource(origin.resource())
                        .addScopeMetrics(ScopeMetrics.newBuilder().addMetrics(metric)))
                .build()
                .toByteArray();
        for (int repeat = 0; repeat < 2; repeat++) {
            assertThat(api(node)
                            .post("/v1/metrics", "application/x-protobuf", request)
                            .statusCode())
                    .isEqualTo(200);
        }
        assertThat(api(node).values("mail_sent_bytes_total"))
                .isEqualTo(Map.of("{__name__:mail_sent_bytes_total,instance:n1,job:mailer}", 7.0));

        assertThat(api(node).values("increase(mail_sent_bytes_total[5m] anchored)"))
                .containsValue(7.0);
        for (String pod : List.of("web-a", "web-b")) {
            ExportMetricsServiceRequest.Builder fromPod = ExportMetricsServiceRequest.parseFrom(request).toBuilder();
            fromPod.getResourceMetricsBuilder(0).getResourceBuilder().addAttributes(Attributes.of("k8s.pod.name", pod));
            fromPod.getResourceMetricsBuilder(0)
                    .getScopeMetricsBuilder(0)
                    .getMetricsBuilder(0)
                    .setName("hits");
            api(node)
                    .post(
                            "/v1/metrics",
                            "application/x-protobuf",
                            fromPod.build().toByteArray());
        }
        assertThat(run(node, "metrics", "hits", "-o", "json")).contains("web-a", "web-b");

        // Written as an earlier release did: to the trace store alone.
        TraceStore traces = node.module(TelemetryModule.class).store().orElseThrow();
        for (int age = 130; age > 0; age -= 10) {
            OldMetrics.of(traces)
                    .append(new MetricSample(Origin.of("old"), deltaCounter().build(), delta(age, 5)));
        }
        for (int restart = 0; restart < 2; restart++) {
            stop(node);
            node = track(EmbeddedNode.start(directory, "n1", Map.of()));
            PrometheusClient api = api(node);
            await().untilAsserted(
                            () -> assertThat(api.values("sum by (job) (max_over_time(mail_sent_bytes_total[3h]))"))
                                    .isEqualTo(Map.of("{job:mailer}", 7.0, "{job:old}", 65.0)));
            assertThat(api.values("count_over_time({job='old'}[3h])").values()).containsExactly(13.0);
        }
        assertThat(run(node, "metrics")).contains("mail.sent", "mailer old");
    }
}
