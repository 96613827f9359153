package io.gossamer.bench.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.gossamer.bench.report.Call;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.Command;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.MeshProcesses;
import io.gossamer.core.time.TimeRange;
import io.gossamer.model.LinkId;
import io.gossamer.model.LinkSummary;
import io.gossamer.model.NodeId;
import io.gossamer.storage.archive.HistoryArchive;
import io.gossamer.storage.archive.RetentionPolicy;
import io.gossamer.storage.database.StorageException;
import java.io.IOException;
import java.io.Writer;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

/**
 * {@code cluster-tests/bench history}: 30 days of one link in three-hour steps over HTTP, from the previous release, from this build
 * on the same data directory, and from Prometheus; then the heap of reports and exports at 3 and 30 days.
 */
public final class HistoryBench {
    private static final long STEP_SECONDS = 3 * 3600;
    private static final NodeId PEER = new NodeId(1, 2);

    private final long endMillis =
            System.currentTimeMillis() / TimeRange.DAY_MILLIS * TimeRange.DAY_MILLIS - TimeRange.DAY_MILLIS;
    private final TimeRange month = lastDays(30);
    private final JsonObject result = new JsonObject();
    private long lost;

    private HistoryBench() {}

    public static boolean run(Call call) throws Exception {
        Path directory = Files.createTempDirectory("gossamer-history");
        try (MeshProcesses mesh = new MeshProcesses(call.launcher(), directory)) {
            return new HistoryBench()
                    .run(mesh.add("n1", List.of(), Map.of("history.retention", "40d")), call.launcher(), directory);
        }
    }

    private TimeRange lastDays(int days) {
        return TimeRange.checkedMillis(endMillis - days * TimeRange.DAY_MILLIS, endMillis);
    }

    private boolean run(DaemonProcess node, Path launcher, Path directory) throws Exception {
        List<String> release = command(Path.of("cluster-tests/previous-release")
                        .toAbsolutePath()
                        .toString())
                .lines()
                .toList();
        NodeId id = GeneratedHistory.identity(node.dataDir());
        generate(node.dataDir(), id, directory.resolve("samples"));
        LocalHttp http = new LocalHttp(node.port(4));
        String query = "/api/v1/history?from=n1&to=" + PEER + "&start=" + month.since() + "&end=" + month.until()
                + "&step_seconds=" + STEP_SECONDS;

        node.useLauncher(Path.of(release.get(release.size() - 1), "bin/gossamer"))
                .start();
        Await.until("the release is ready", 120, () -> http.answers("/readyz"));
        JsonElement expected = http.json(query).get("points");
        double before = measure("release", node.pid(), http, List.of(query), 1, 5);
        node.terminate();

        node.useLauncher(launcher).start();
        record(
                "backfill_seconds",
                Await.until(
                        "backfill",
                        600,
                        () -> http.answers("/readyz")
                                && Instant.parse(http.json("/api/v1/history-usage")
                                                        .get("rolledUpUntil")
                                                        .getAsString())
                                                .toEpochMilli()
                                        >= endMillis));
        if (!http.json(query).get("points").equals(expected)) {
            throw new IllegalStateException("the rollups differ from the release's result");
        }
        double now = measure("rollups", node.pid(), http, List.of(query), 20, 50);
        node.terminate();

        double prometheus = measurePrometheus(directory);
        record("times_faster_than_release", before / now);
        record("times_faster_than_prometheus", prometheus / now);
        boolean flat = measureHeap(node.dataDir(), id);
        System.out.println(result);
        return before / now >= 20 && prometheus > now && flat;
    }

    private void generate(Path dataDirectory, NodeId id, Path samples) throws IOException, StorageException {
        try (GeneratedHistory history = new GeneratedHistory(dataDirectory);
                Writer out = Files.newBufferedWriter(samples)) {
            Random random = new Random(2);
            for (long at = month.startMillis(); at < endMillis; at += 10_000) {
                LinkSummary window =
                        history.add(new LinkId(id, PEER), at, 10_000, random.nextInt(100) == 0 ? 1 : 0, 20);
                lost += window.counts().lost();
                String time = " " + (at / 1000 + 5) + "\n";
                out.write("sent 10" + time + "lost " + window.counts().lost() + time + "rtt "
                        + window.rtt().orElseThrow().p50() + time);
            }
            out.write("# EOF\n");
        }
    }

    private double measurePrometheus(Path directory) throws Exception {
        command(
                "promtool",
                "tsdb",
                "create-blocks-from",
                "--max-block-duration=486h",
                "openmetrics",
                directory.resolve("samples").toString(),
                directory.resolve("tsdb").toString());
        try (PrometheusProcess prometheus = new PrometheusProcess(directory, "")) {
            if (!prometheus.query("sum_over_time(lost[40d])").equals(List.of((double) lost))) {
                throw new IllegalStateException("Prometheus does not hold the same data");
            }
            List<String> queries = Stream.of(
                            "sum_over_time(lost[3h]) / sum_over_time(sent[3h])", "quantile_over_time(0.5, rtt[3h])")
                    .map(query -> "/api/v1/query_range?step=3h&start=" + (month.startMillis() / 1000 + STEP_SECONDS)
                            + "&end=" + endMillis / 1000 + "&query=" + URLEncoder.encode(query, UTF_8))
                    .toList();
            return measure("prometheus", prometheus.pid(), prometheus.http(), queries, 5, 30);
        }
    }

    /** Records the median latency, and returns the server's CPU time per round in milliseconds. */
    private double measure(String name, long pid, LocalHttp http, List<String> paths, int warmUp, int rounds)
            throws IOException, InterruptedException {
        double[] millis = new double[rounds];
        long cpuBefore = 0;
        for (int round = -warmUp; round < rounds; round++) {
            cpuBefore = round == 0 ? cpuMillis(pid) : cpuBefore;
            long started = System.nanoTime();
            for (String path : paths) {
                http.get(path);
            }
            millis[Math.max(0, round)] = (System.nanoTime() - started) / 1e6;
        }
        double cpu = (double) (cpuMillis(pid) - cpuBefore) / rounds;
        Arrays.sort(millis);
        record(name + "_median_ms", millis[rounds / 2]);
        record(name + "_cpu_ms", cpu);
        return cpu;
    }

    private static long cpuMillis(long pid) {
        return ProcessHandle.of(pid)
                .flatMap(process -> process.info().totalCpuDuration())
                .orElseThrow()
                .toMillis();
    }

    /** Flat means at most a quarter more at ten times the range. */
    private boolean measureHeap(Path dataDirectory, NodeId id) throws IOException, StorageException {
        boolean flat = true;
        try (GeneratedHistory history = new GeneratedHistory(dataDirectory);
                HistoryArchive archive = history.openArchive()) {
            archive.usage(new RetentionPolicy(Duration.ZERO, Duration.ZERO, Duration.ZERO, 0)).getTablesList().stream()
                    .filter(table -> table.getBytes() > 10_000)
                    .forEach(table -> record(table.getName() + "_disk_mb", table.getBytes() / 1e6));
            HeapProbe probe = new HeapProbe(archive, id);
            for (String job : List.of("report", "csv", "parquet")) {
                probe.peakMebibytes(job, lastDays(1)); // loads the classes
                double small = probe.peakMebibytes(job, lastDays(3));
                double large = probe.peakMebibytes(job, month);
                record(job + "_heap_mib_3d", small);
                record(job + "_heap_mib_30d", large);
                flat &= large <= 1.25 * small;
            }
        }
        return flat;
    }

    private void record(String name, double value) {
        System.out.printf(Locale.ROOT, "%-32s %10.2f%n", name, value);
        result.addProperty(name, Math.round(value * 100) / 100.0);
    }

    private static String command(String... words) throws IOException {
        Command.Outcome outcome = Command.run(System.getenv(), 900, List.of(words));
        if (outcome.code() != 0) {
            throw new IOException(words[0] + " failed: " + outcome.text());
        }
        return outcome.text();
    }
}
