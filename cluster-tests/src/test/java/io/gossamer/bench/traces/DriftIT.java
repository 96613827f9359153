package io.gossamer.bench.traces;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gossamer.bench.metrics.CounterLoad;
import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.MeshProcesses;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.Origin;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.logs.v1.ScopeLogs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Guards the costs that a busy machine does not change. The daemon runs without the optimising compiler, whose escape analysis would make
 * allocations depend on timing, and without a class archive.
 */
@Tag("soak")
final class DriftIT {
    /** Each count as it was last recorded, and by how many percent it may exceed that. */
    private enum Count {
        IDLE_CLASSES(11_700, 10),
        /** Pools start and end their threads with the timing of calls. */
        IDLE_THREADS(40, 25),
        BYTES_PER_SPAN(1_460, 20),
        BYTES_PER_LOG_LINE(2_950, 20),
        BYTES_PER_SAMPLE(1_770, 20),
        BYTES_PER_LOOKUP(780_000, 20);

        final long recorded;
        final int headroomPercent;

        Count(long recorded, int headroomPercent) {
            this.recorded = recorded;
            this.headroomPercent = headroomPercent;
        }
    }

    private interface Load {
        /** Returns how many items it sent. */
        long send(int pass) throws Exception;
    }

    /** Loading classes and background work only add allocations, so the cheapest pass counts. */
    private static final int PASSES = 4;

    private static final int ROUNDS = 16;
    private static final int LOOKUPS = 40;
    private static final int LINES_PER_REQUEST = 1_024;
    private static final int SERIES = 2_000;
    private static final Pattern THREAD = Pattern.compile("(?m)^\"(.+\" #\\d+) .* allocated=(\\d+)([BKMG])");

    private final SoftAssertions softly = new SoftAssertions();
    private final AgentWorkload workload = new AgentWorkload(PASSES * ROUNDS);
    private TraceServer server;

    @Test
    void countsStayWithinTheirHeadroom(@TempDir Path directory) throws Exception {
        assumeTrue(Runtime.version().feature() == 25, "The counts are those of Java 25");
        Path classes = directory.resolve("classes.log");
        try (MeshProcesses mesh = new MeshProcesses(ClusterTest.launcher(), directory.resolve("mesh"))) {
            DaemonProcess daemon = mesh.add("n1", List.of(), Map.of());
            daemon.addVariable("GOSSAMER_CDS", "off");
            daemon.addVariable(
                    "GOSSAMER_JAVA_OPTS",
                    "-XX:TieredStopAtLevel=1 -XX:ActiveProcessorCount=2 -XX:+StartAttachListener -Xlog:class+load:file="
                            + classes);
            server = TraceServer.of(daemon.start());
            // The periodic tasks run for the first time.
            Thread.sleep(20_000);
            check(Count.IDLE_CLASSES, Files.readAllLines(classes).size());
            check(Count.IDLE_THREADS, allocatedByThread().size());

            check(Count.BYTES_PER_SPAN, bytesPerItem("gossamer-ingest", this::sendSpans));
            check(Count.BYTES_PER_LOOKUP, bytesPerItem("gossamer-trace-query", this::lookUp));
            check(Count.BYTES_PER_LOG_LINE, bytesPerItem("gossamer-ingest", this::sendLogs));
            CounterLoad counters = new CounterLoad(
                    server.url() + "/prometheus/api/v1/write",
                    0,
                    SERIES,
                    System.currentTimeMillis() - PASSES * ROUNDS * CounterLoad.INTERVAL_MILLIS);
            check(Count.BYTES_PER_SAMPLE, bytesPerItem("gossamer-remote-write", pass -> sendSamples(counters)));
        }
        softly.assertAll();
    }

    private void check(Count count, long measured) {
        System.out.println(count + " is " + measured + ", and was recorded as " + count.recorded);
        // A count near zero means that the work has moved to a thread that is not watched.
        softly.assertThat(measured)
                .as("%s; if the change is intended, record the new count", count)
                .isBetween(count.recorded / 4, count.recorded * (100 + count.headroomPercent) / 100);
    }

    private long sendSpans(int pass) throws Exception {
        for (int round = pass * ROUNDS; round < (pass + 1) * ROUNDS; round++) {
            for (byte[] request : workload.round(round)) {
                assertThat(server.post("/v1/traces", "test", request)).isEqualTo(200);
            }
        }
        return (long) ROUNDS * AgentWorkload.SPANS_PER_ROUND;
    }

    private long lookUp(int pass) throws Exception {
        for (long i = 0; i < LOOKUPS; i++) {
            assertThat(server.get(
                            "/api/v1/trace?trace_id=" + Workload.traceId(i * AgentWorkload.TRACES_PER_ROUND + pass)))
                    .contains("SELECT");
        }
        return LOOKUPS;
    }

    private long sendLogs(int pass) throws Exception {
        for (int round = pass * ROUNDS; round < (pass + 1) * ROUNDS; round++) {
            ExportLogsServiceRequest.Builder request = ExportLogsServiceRequest.newBuilder();
            ScopeLogs.Builder logs = request.addResourceLogsBuilder()
                    .setResource(Origin.of("checkout").resource())
                    .addScopeLogsBuilder();
            long nowNanos = System.currentTimeMillis() * 1_000_000;
            for (int line = 0; line < LINES_PER_REQUEST; line++) {
                logs.addLogRecordsBuilder()
                        .setTimeUnixNano(nowNanos + line)
                        .setSeverityText("INFO")
                        .setBody(AnyValue.newBuilder()
                                .setStringValue("Order " + round + "-" + line + " was paid by card"))
                        .addAttributes(Attributes.of("thread.name", "worker-" + line % 16));
            }
            assertThat(server.post("/v1/logs", "test", request.build().toByteArray()))
                    .isEqualTo(200);
        }
        return (long) ROUNDS * LINES_PER_REQUEST;
    }

    private static long sendSamples(CounterLoad counters) throws Exception {
        for (int round = 0; round < ROUNDS; round++) {
            counters.send(1);
        }
        return (long) ROUNDS * SERIES;
    }

    private long bytesPerItem(String threadPrefix, Load load) throws Exception {
        long least = Long.MAX_VALUE;
        Map<String, Long> before = allocatedByThread();
        for (int pass = 0; pass < PASSES; pass++) {
            long items = load.send(pass);
            Map<String, Long> after = allocatedByThread();
            long bytes = 0;
            for (Map.Entry<String, Long> thread : after.entrySet()) {
                if (thread.getKey().startsWith(threadPrefix)) {
                    bytes += thread.getValue() - before.getOrDefault(thread.getKey(), 0L);
                }
            }
            least = Math.min(least, bytes / items);
            before = after;
        }
        return least;
    }

    private Map<String, Long> allocatedByThread() throws Exception {
        Process jcmd = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
                        "-J-XX:TieredStopAtLevel=1",
                        Long.toString(server.pid()),
                        "Thread.print",
                        "-e")
                .redirectErrorStream(true)
                .start();
        String dump = new String(jcmd.getInputStream().readAllBytes(), UTF_8);
        assertThat(jcmd.waitFor()).as(dump).isZero();
        Map<String, Long> bytes = new HashMap<>();
        THREAD.matcher(dump)
                .results()
                .forEach(thread -> bytes.put(
                        thread.group(1), Long.parseLong(thread.group(2)) << (10 * "BKMG".indexOf(thread.group(3)))));
        return bytes;
    }
}
