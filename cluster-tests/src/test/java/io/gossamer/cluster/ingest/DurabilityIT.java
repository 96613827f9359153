package io.gossamer.cluster.ingest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.gossamer.bench.report.Call;
import io.gossamer.bench.traces.CrashSoak;
import io.gossamer.bench.traces.TraceServer;
import io.gossamer.bench.traces.TracingTools;
import io.gossamer.bench.traces.Workload;
import io.gossamer.bench.traces.ZipkinProcess;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.FreePorts;
import io.gossamer.cluster.Needs;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import zipkin2.Span;
import zipkin2.codec.SpanBytesDecoder;
import zipkin2.codec.SpanBytesEncoder;

/** Spans survive crashes, retention when they are kept, the death of their host, and the outage of a backend. */
@Tag("extended")
class DurabilityIT extends ClusterTest {
    private static final String FAILED = "f1";
    private static final String PINNED = "b1";
    private static final String ORDINARY = "a1";

    private static byte[] span(String trace, int id, boolean error) {
        Span.Builder span = Span.newBuilder()
                .traceId(trace)
                .id(id)
                .parentId(id - 1L)
                .name("op")
                .timestamp(System.currentTimeMillis() * 1000)
                .duration(10);
        return SpanBytesEncoder.JSON_V2.encodeList(List.of((error ? span.putTag("error", "") : span).build()));
    }

    private static JsonObject json(TraceServer server, String path) throws IOException {
        return JsonParser.parseString(server.get("/api/v1/" + path)).getAsJsonObject();
    }

    private static long status(String field, TraceServer... servers) throws IOException {
        long sum = 0;
        for (TraceServer server : servers) {
            sum += json(server, "ingest-status").get(field).getAsLong();
        }
        return sum;
    }

    @Test
    void killsLoseNoAcknowledgedSpan() throws Exception {
        assertThat(CrashSoak.run(new Call(Map.of("kills", "2"), launcher()))).isTrue();
    }

    @Test
    @Tag("soak")
    void keptTracesReadWholeAfterRetentionAndAHostsDeath() throws Exception {
        Map<String, String> settings =
                Map.of("tracing.retention", "20s", "tracing.directory_from_nodes", "3", "api.fanout_timeout", "20s");
        DaemonProcess first = mesh.add("n1", List.of(), settings).start();
        DaemonProcess doomed =
                mesh.add("n2", List.of(first.gossipAddress()), settings).start();
        DaemonProcess third =
                mesh.add("n3", List.of(first.gossipAddress()), settings).start();
        mesh.awaitComplete(240);
        TraceServer a = TraceServer.of(first);
        TraceServer b = TraceServer.of(doomed);
        TraceServer c = TraceServer.of(third);
        for (String trace : List.of(ORDINARY, FAILED, PINNED)) {
            a.send(span(trace, 1, trace.equals(FAILED)));
            b.send(span(trace, 2, false));
        }
        assertThat(c.post("/api/v1/pin-trace", "test", ("{\"trace_id\":\"" + PINNED + "\"}").getBytes(UTF_8)))
                .isEqualTo(200);
        Await.until("two copies of four spans", 120, () -> status("keptSpans", a, b, c) >= 8);
        b.send(span(FAILED, 3, false));
        Await.until("two copies of a late span", 120, () -> status("keptSpans", a, b, c) >= 10);
        Await.until(
                "a lookup that asks only the holders",
                120,
                () -> json(a, "trace?trace_id=" + FAILED)
                                .getAsJsonObject("coverage")
                                .get("asked")
                                .getAsInt()
                        == 2);
        Await.until("the end of normal retention", 120, () -> status("spans", a, b) == 0);
        assertThatThrownBy(() -> c.trace(ORDINARY)).isInstanceOf(FileNotFoundException.class);

        doomed.kill();

        assertThat(c.trace(FAILED)).hasSize(3);
        assertThat(c.trace(PINNED)).hasSize(2);
    }

    @Test
    void onlyKeptSpansAreForwardedOverOtlpWhenAsked() throws Exception {
        DaemonProcess backend = mesh.add("backend", List.of(), Map.of()).start();
        DaemonProcess daemon = mesh.add(
                        "n1",
                        List.of(),
                        Map.of(
                                "tracing.forward.url",
                                "http://127.0.0.1:" + backend.port(4) + "/v1/traces",
                                "tracing.forward.spans",
                                "kept"))
                .start();
        TraceServer target = TraceServer.of(backend);
        TraceServer source = TraceServer.of(daemon);
        source.send(span(ORDINARY, 1, false));
        source.send(span(FAILED, 1, false));
        source.send(span(FAILED, 2, true));
        Await.until("forwarded spans", 120, () -> source.metric("gossamer_tracing_forwarded_spans_total") >= 2);
        assertThat(target.trace(FAILED)).containsExactlyInAnyOrderElementsOf(source.trace(FAILED));
        assertThat(status("spans", target)).isEqualTo(2);
    }

    /** {@code -Doutage.seconds=60} lengthens the outage beyond the time that Zipkin needs to start. */
    @Test
    @Tag("soak")
    void zipkinReceivesEverySpanAfterItsOutageAndOurCrash() throws Exception {
        Needs.that(Files.exists(TracingTools.ZIPKIN), "cluster-tests/tracing-tools has been run");
        int port = FreePorts.block();
        DaemonProcess daemon = mesh.add(
                        "n1", List.of(), Map.of("tracing.forward.url", "http://127.0.0.1:" + port + "/api/v2/spans"))
                .start();
        TraceServer before = TraceServer.of(daemon);
        Workload workload = new Workload();
        Set<Span> sent = new HashSet<>();
        for (int batch = 0; batch < 10; batch++) {
            before.send(workload.proto3(batch));
            sent.addAll(workload.batch(batch));
            Thread.sleep(Long.getLong("outage.seconds", 0) * 100);
        }
        Await.until("a reported outage", 120, () -> before.get("/api/v1/status").contains("Forwarding spans"));
        daemon.kill();
        try (ZipkinProcess zipkin = new ZipkinProcess(port, "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC")) {
            TraceServer after = TraceServer.of(daemon.start());
            TraceServer backend = zipkin.server();
            Await.until("an empty backlog", 120, () -> status("forwardBacklog", after) == 0);
            Await.until("every span in Zipkin", 120, () -> {
                Set<Span> received = new HashSet<>();
                for (JsonElement trace : JsonParser.parseString(backend.get("/api/v2/traces?limit=1000"))
                        .getAsJsonArray()) {
                    SpanBytesDecoder.JSON_V2.decodeList(trace.toString().getBytes(UTF_8), received);
                }
                return received.equals(sent);
            });
        }
    }
}
