package io.gossamer.cluster.traceql;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.util.JsonFormat;
import io.gossamer.bench.traces.TraceServer;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.MeshProcesses;
import io.gossamer.cluster.PreviousRelease;
import io.gossamer.proto.TraceQlReply;
import io.gossamer.storage.trace.Otlp;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A daemon of release 0.2.0 holds a third of the spans: first as a running member, then through the segments that it wrote. */
@Tag("soak")
class TraceQlReleaseIT extends ClusterTest {
    private static final String LOG =
            "{\"resourceLogs\":[{\"scopeLogs\":[{\"logRecords\":[{\"body\":{\"stringValue\":\"old log\"}}]}]}]}";

    private final long start = (System.currentTimeMillis() / 60_000 - 50) * ModelSpan.MINUTE;
    private final List<List<ModelSpan>> traces = ModelSpan.traces(2, 40, start);

    @Test
    void spansOfTheReleaseAreQueriedExactly(@TempDir Path directory) throws Exception {
        try (MeshProcesses mesh = new MeshProcesses(launcher(), directory.resolve("mesh"));
                ResultCheck check = new ResultCheck(traces, start)) {
            DaemonProcess current = mesh.add("n1", List.of(), Map.of()).start();
            DaemonProcess released = mesh.add("n3", List.of(current.gossipAddress()), Map.of())
                    .useLauncher(PreviousRelease.V0_2.launcher())
                    .start();
            send(released, traces);
            assertThat(TraceServer.of(released).post("/v1/logs", "test", LOG.getBytes(UTF_8)))
                    .isEqualTo(200);
            // The release seals its open segment when it next opens the store.
            released.terminate();
            released.start();
            TraceServer server = TraceServer.of(current);
            Await.until("the release answers", 120, () -> hasLog(server));
            checkMixedMesh(server);
            released.terminate();
            current.terminate();

            check.open("n3", released.dataDir().resolve("traces"));
            check.write("n1", directory.resolve("n1"));
            check.write("n2", directory.resolve("n2"));
            check.run(1_000, 2_000);
        }
    }

    private static boolean hasLog(TraceServer server) {
        try {
            return server.get("/api/v1/logs").contains("old log");
        } catch (IOException starting) {
            return false;
        }
    }

    private static void send(DaemonProcess daemon, List<List<ModelSpan>> traces) throws Exception {
        byte[] body = TracesData.newBuilder()
                .addAllResourceSpans(Otlp.resourceSpans(ResultCheck.records(traces, daemon.name())))
                .build()
                .toByteArray();
        assertThat(TraceServer.of(daemon).post("/v1/traces", "test", body)).isEqualTo(200);
    }

    private void checkMixedMesh(TraceServer server) throws Exception {
        TraceQlReply search = query(server, "{ event:name = \"exception\" }");
        assertThat(search.getCoverage().getMissingList()).isEmpty();
        assertThat(search.getTracesList().stream()
                        .map(match -> Long.parseLong(match.getSummary().getTraceId(), 16)))
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(traces.stream()
                        .flatMap(List::stream)
                        .filter(span -> span.node.equals("n3") && !span.events.isEmpty())
                        .map(span -> span.traceId)
                        .distinct()
                        .toList());

        assertThat(query(server, "{} | rate()").getCoverage().getMissingList())
                .singleElement()
                .satisfies(missing -> {
                    assertThat(missing.getNode()).isEqualTo("n3");
                    assertThat(missing.getReason()).contains("upgrade");
                });
        assertThat(server.get("/tempo/api/metrics/query_range?q=" + URLEncoder.encode("{} | rate()", UTF_8)))
                .contains("\"status\":\"PARTIAL\"", "n3 did not answer");
        assertThat(server.get("/api/v1/traces?attributes=code%3E499"))
                .contains("traceId", "An older release runs on n3");
        assertThat(server.get("/api/v1/logs?attributes=code%3E499"))
                .contains("cannot filter logs by attribute")
                .doesNotContain("old log");
    }

    private static TraceQlReply query(TraceServer server, String query) throws Exception {
        TraceQlReply.Builder reply = TraceQlReply.newBuilder();
        JsonFormat.parser().merge(server.get("/api/v1/traceql?limit=100&q=" + URLEncoder.encode(query, UTF_8)), reply);
        return reply.build();
    }
}
