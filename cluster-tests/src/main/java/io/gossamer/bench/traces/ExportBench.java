package io.gossamer.bench.traces;

import io.gossamer.bench.report.Call;
import io.gossamer.bench.report.Figures;
import io.gossamer.cluster.MeshProcesses;
import io.gossamer.storage.trace.Ids;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.Otlp;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.TraceId;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.trace.v1.Span;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** {@code bench traces-export [--n SPANS]}: the daemon's CPU time to export 320,000 spans with one timestamp, against a quarter as many. */
public final class ExportBench {
    private static final int BATCH = 1_000;
    private static final int RUNS = 3;

    private final Figures figures = new Figures("traces-export");
    private final long nowNanos = System.currentTimeMillis() * 1_000_000;
    private final TraceServer server;
    private int sent;

    private ExportBench(TraceServer server) {
        this.server = server;
    }

    public static boolean run(Call call) throws Exception {
        int spans = Math.max(4 * BATCH, call.number("n", 320_000));
        try (MeshProcesses mesh = new MeshProcesses(call.launcher(), Files.createTempDirectory("gossamer-traces"))) {
            ExportBench bench = new ExportBench(
                    TraceServer.of(mesh.add("n1", List.of(), Map.of()).start()));
            double small = bench.secondsToExport(spans / 4);
            double large = bench.secondsToExport(spans);
            // Linear is 4, and quadratic 16.
            bench.figures.atMost("cpu_ratio_for_4_times_the_spans", large / small, 6);
            return bench.figures.end();
        }
    }

    /** The fastest of a few runs, so that compilation does not flatter the ratio. */
    private double secondsToExport(int spans) throws IOException {
        while (sent < spans) {
            sendBatch();
        }
        double best = Double.MAX_VALUE;
        for (int run = 0; run < RUNS; run++) {
            double start = server.cpuSeconds();
            String csv = server.get("/api/v1/export/spans.csv");
            best = Math.min(best, server.cpuSeconds() - start);
            long rows = csv.lines().count() - 1;
            if (rows != sent) {
                throw new IOException("The export has " + rows + " of " + sent + " spans");
            }
        }
        return figures.put("cpu_seconds_for_" + sent + "_spans", best);
    }

    private void sendBatch() throws IOException {
        Origin origin = Origin.of("batch");
        List<SpanRecord> spans = new ArrayList<>();
        for (int i = 0; i < BATCH; i++) {
            sent++;
            spans.add(new SpanRecord(
                    origin,
                    Span.newBuilder()
                            .setTraceId(new TraceId(1, sent).bytes())
                            .setSpanId(Ids.toBytes(sent))
                            .setName("op")
                            .setStartTimeUnixNano(nowNanos)
                            .setEndTimeUnixNano(nowNanos + 1_000_000)
                            .build()));
        }
        byte[] body = ExportTraceServiceRequest.newBuilder()
                .addAllResourceSpans(Otlp.resourceSpans(spans))
                .build()
                .toByteArray();
        int status = server.post("/v1/traces", "bench", body);
        if (status != 200) {
            throw new IOException("Spans were refused with status " + status);
        }
    }
}
