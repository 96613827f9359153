package io.gossamer.bench.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.gossamer.bench.history.LocalHttp;
import io.gossamer.bench.report.Call;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.Children;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.FreePorts;
import io.gossamer.cluster.MeshProcesses;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * {@code cluster-tests/bench metrics [--n SERIES] [--minutes M] [--seconds S] [--only stores|traffic|memory]}: Gossamer, Prometheus and
 * VictoriaMetrics get the same remote-write requests, one after the other, and answer the same query. All have their default settings, apart
 * from limits and VictoriaMetrics' cache of results. CPU time includes the background work after a load. Disk space is that of the final
 * format with its index, without write-ahead logs. Then come the bytes between two nodes, and the memory of 10,000 series after S seconds.
 */
public final class MetricsBench {
    private static final String QUERY = "sum by (job) (rate(x_total[5m]))";
    private static final Map<String, String> SETTINGS =
            Map.of("metrics.query_timeout", "10m", "metrics.series_max", "10000000", "metrics.own_interval", "0s");

    /** Older samples are sent ten minutes at a time. The newest are sent one at a time, as a live sender does. */
    private static final int BACKFILL_SAMPLES = 40;

    private static final int LIVE_SAMPLES = 80;

    private final Call call;
    private final Path directory;
    private final int series;
    private final int samples;
    private final long endMillis = System.currentTimeMillis() / 60_000 * 60_000 - 60_000;
    private final JsonObject result = new JsonObject();

    private record Server(String name, long pid, LocalHttp http, String prefix) {
        CounterLoad load(int first, int count, long startMillis) {
            return new CounterLoad(
                    "http://127.0.0.1:" + http.port() + prefix + "/api/v1/write", first, count, startMillis);
        }

        long cpuMillis() {
            return ProcessHandle.of(pid)
                    .flatMap(process -> process.info().totalCpuDuration())
                    .orElseThrow()
                    .toMillis();
        }

        /** Waits until it uses less than a twentieth of a core. */
        long cpuMillisWhenQuiet() throws InterruptedException {
            long before;
            do {
                before = cpuMillis();
                Thread.sleep(2_000);
            } while (cpuMillis() - before > 100);
            return before;
        }
    }

    private MetricsBench(Call call, Path directory) {
        this.call = call;
        this.directory = directory;
        series = call.number("n", 100_000);
        samples = call.number("minutes", 360) * 4;
        if (series < 100 || samples <= LIVE_SAMPLES || samples % BACKFILL_SAMPLES != 0) {
            throw new IllegalArgumentException("--n must be at least 100, and --minutes a multiple of 10 from 30");
        }
    }

    public static boolean run(Call call) throws Exception {
        Path directory = Files.createTempDirectory("gossamer-metrics");
        try {
            MetricsBench bench = new MetricsBench(call, directory);
            String only = call.options().getOrDefault("only", "stores traffic memory");
            boolean met = !only.contains("stores") || bench.stores();
            met &= !only.contains("traffic") || bench.traffic();
            met &= !only.contains("memory") || bench.memory();
            System.out.println(bench.result);
            return met && bench.result.size() > 0;
        } finally {
            DaemonProcess.deleteTree(directory);
        }
    }

    private MeshProcesses mesh(String name) throws IOException {
        return new MeshProcesses(call.launcher(), Files.createDirectory(directory.resolve(name)));
    }

    private static Server start(DaemonProcess node) throws IOException {
        node.start();
        LocalHttp http = new LocalHttp(node.port(4));
        Await.until(node.name() + " is ready", 120, () -> http.answers("/readyz"));
        return new Server("gossamer", node.pid(), http, "/prometheus");
    }

    private boolean stores() throws Exception {
        prometheus();
        victoriaMetrics();
        try (MeshProcesses mesh = mesh("gossamer")) {
            DaemonProcess node = mesh.add("n1", List.of(), SETTINGS);
            measure(start(node));
            // A restart moves what is left in the write-ahead log to tables.
            node.terminate();
            Server restarted = start(node);
            if (count(restarted) != (long) series * samples) {
                throw new IllegalStateException("samples are missing after a restart");
            }
            restarted.cpuMillisWhenQuiet();
            recordBytes("gossamer", node.dataDir().resolve("series"), file -> file.endsWith(".sst"));
        }
        for (String other : List.of("prometheus", "victoria")) {
            if (Math.abs(ratio(other, "answer") - 1) > 0.01) {
                throw new IllegalStateException(other + " gives another answer");
            }
        }
        return ratio("prometheus", "bytes_per_sample") >= 1
                && ratio("prometheus", "backfill_cpu_us_per_sample") >= 1
                && ratio("prometheus", "live_cpu_us_per_sample") >= 1
                && ratio("prometheus", "query_ms") >= 2
                && ratio("victoria", "query_ms") >= 1;
    }

    private double ratio(String other, String figure) {
        return result.get(other + "_" + figure).getAsDouble()
                / result.get("gossamer_" + figure).getAsDouble();
    }

    private void prometheus() throws Exception {
        LocalHttp http = new LocalHttp(FreePorts.block());
        Path data = directory.resolve("prometheus");
        Process process = launch(
                "prometheus",
                "--config.file=" + Files.writeString(directory.resolve("prometheus.yml"), ""),
                "--storage.tsdb.path=" + data,
                "--web.listen-address=127.0.0.1:" + http.port(),
                "--web.enable-remote-write-receiver",
                "--web.enable-admin-api",
                "--query.timeout=10m");
        try {
            Await.until("Prometheus is ready", 120, () -> http.answers("/-/ready"));
            measure(new Server("prometheus", process.pid(), http, ""));
            // A snapshot has the head as a block too.
            http.post("/api/v1/admin/tsdb/snapshot", "");
            recordBytes("prometheus", data.resolve("snapshots"), file -> true);
        } finally {
            process.destroyForcibly().onExit().join();
        }
    }

    private void victoriaMetrics() throws Exception {
        LocalHttp http = new LocalHttp(FreePorts.block());
        Path data = directory.resolve("victoria");
        Process process = launch(
                "victoria-metrics",
                "-storageDataPath=" + data,
                "-httpListenAddr=127.0.0.1:" + http.port(),
                "-search.disableCache",
                "-search.maxQueryDuration=10m",
                "-search.maxUniqueTimeseries=10000000");
        try {
            Await.until("VictoriaMetrics is ready", 120, () -> http.answers("/health"));
            Server server = new Server("victoria", process.pid(), http, "");
            measure(server);
            http.get("/internal/force_merge");
            server.cpuMillisWhenQuiet();
            process.destroy();
            process.waitFor();
            recordBytes("victoria", data, file -> !file.startsWith("cache"));
        } finally {
            process.destroyForcibly().onExit().join();
        }
    }

    private Process launch(String... words) throws IOException {
        return Children.ofOurs(new ProcessBuilder(words)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(words[0] + ".log").toFile())
                .start());
    }

    private void measure(Server server) throws IOException, InterruptedException {
        CounterLoad load = server.load(0, series, endMillis - samples * CounterLoad.INTERVAL_MILLIS);
        ingest(server, load, "backfill", samples - LIVE_SAMPLES, BACKFILL_SAMPLES);
        ingest(server, load, "live", LIVE_SAMPLES, 1);
        record(server.name() + "_rss_mb", residentMegabytes(server));
        Await.until(server.name() + " shows all samples", 120, () -> count(server) == (long) series * samples);
        double[] millis = new double[5];
        for (int round = -2; round < millis.length; round++) {
            long started = System.nanoTime();
            JsonArray answer = queryRange(server, samples);
            millis[Math.max(0, round)] = (System.nanoTime() - started) / 1e6;
            if (round == 0) {
                record(server.name() + "_answer", lastTotal(answer));
            }
        }
        Arrays.sort(millis);
        record(server.name() + "_query_ms", millis[millis.length / 2]);
    }

    private void ingest(Server server, CounterLoad load, String phase, int each, int perRequest)
            throws IOException, InterruptedException {
        long before = server.cpuMillisWhenQuiet();
        for (int sent = 0; sent < each; sent += perRequest) {
            load.send(perRequest);
        }
        double micros = (server.cpuMillisWhenQuiet() - before) * 1e3;
        record(server.name() + "_" + phase + "_cpu_us_per_sample", micros / series / each);
    }

    private long count(Server server) throws IOException, InterruptedException {
        String query = "sum(count_over_time(x_total[" + (samples / 4 + 1) + "m]))";
        JsonArray found = ask(server, "query?time=" + endMillis / 1000, query);
        return found.isEmpty()
                ? 0
                : found.get(0)
                        .getAsJsonObject()
                        .getAsJsonArray("value")
                        .get(1)
                        .getAsBigDecimal()
                        .longValue();
    }

    private JsonArray queryRange(Server server, int length) throws IOException, InterruptedException {
        long start = endMillis - length * CounterLoad.INTERVAL_MILLIS;
        return ask(server, "query_range?step=60&start=" + start / 1000 + "&end=" + endMillis / 1000, QUERY);
    }

    private static JsonArray ask(Server server, String endpoint, String query)
            throws IOException, InterruptedException {
        JsonObject reply = server.http()
                .json(server.prefix() + "/api/v1/" + endpoint + "&query=" + URLEncoder.encode(query, UTF_8));
        if (reply.has("warnings") && !reply.getAsJsonArray("warnings").isEmpty()) {
            throw new IllegalStateException(server.name() + " warns: " + reply.get("warnings"));
        }
        return reply.getAsJsonObject("data").getAsJsonArray("result");
    }

    private static double lastTotal(JsonArray answer) {
        double total = 0;
        for (JsonElement job : answer) {
            JsonArray points = job.getAsJsonObject().getAsJsonArray("values");
            total += points.get(points.size() - 1).getAsJsonArray().get(1).getAsDouble();
        }
        return total;
    }

    private void recordBytes(String name, Path root, Predicate<String> counted) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            long bytes = files.filter(file -> Files.isRegularFile(file)
                            && counted.test(root.relativize(file).toString()))
                    .mapToLong(file -> file.toFile().length())
                    .sum();
            record(name + "_bytes_per_sample", (double) bytes / series / samples);
        }
    }

    /** Two nodes hold 20,000 series each, and then one of them gets the given number more. */
    private boolean traffic() throws Exception {
        try (MeshProcesses mesh = mesh("traffic")) {
            DaemonProcess first = mesh.add("n1", List.of(), SETTINGS);
            Server asked = start(first);
            Server other = start(mesh.add("n2", List.of(first.gossipAddress()), SETTINGS));
            mesh.awaitComplete(120);
            long start = endMillis - BACKFILL_SAMPLES * CounterLoad.INTERVAL_MILLIS;
            asked.load(0, 20_000, start).send(BACKFILL_SAMPLES);
            other.load(20_000, 20_000, start).send(BACKFILL_SAMPLES);
            double few = traffic(asked, "few");
            other.load(40_000, series, start).send(BACKFILL_SAMPLES);
            return traffic(asked, "many") <= few * 1.02;
        }
    }

    private double traffic(Server asked, String size) throws IOException, InterruptedException {
        double bytes = 0;
        for (String query : List.of("first", "later")) {
            double before = peerBytes(asked);
            queryRange(asked, BACKFILL_SAMPLES);
            bytes = peerBytes(asked) - before;
            record("peer_bytes_" + size + "_series_" + query + "_query", bytes);
        }
        return bytes;
    }

    private static double peerBytes(Server server) throws IOException, InterruptedException {
        return number(server.http().get("/metrics"), "gossamer_promql_peer_bytes_total");
    }

    /** Beside an idle daemon of the same age. Samples come at fifteen times their usual rate, so that the heads fill. */
    private boolean memory() throws Exception {
        try (MeshProcesses mesh = mesh("memory")) {
            Server idle = start(mesh.add("idle", List.of(), Map.of()));
            Server loaded = start(mesh.add("loaded", List.of(), Map.of()));
            int seconds = call.number("seconds", 120);
            CounterLoad load = loaded.load(0, 10_000, endMillis - seconds * CounterLoad.INTERVAL_MILLIS);
            for (int second = 0; second < seconds; second++) {
                load.send(1);
                Thread.sleep(1_000);
            }
            double more = residentMegabytes(loaded) - residentMegabytes(idle);
            record("more_mb_with_10000_series", more);
            return more <= 30;
        }
    }

    private static double residentMegabytes(Server server) throws IOException {
        return number(Files.readString(Path.of("/proc/" + server.pid() + "/status")), "VmRSS:") * 1024 / 1e6;
    }

    /** The word after the first one, in the line that starts with it. */
    static double number(String text, String word) {
        return text.lines()
                .filter(line -> line.startsWith(word))
                .mapToDouble(line -> Double.parseDouble(line.split("\\s+", -1)[1]))
                .findFirst()
                .orElseThrow();
    }

    private void record(String name, double value) {
        System.out.printf(Locale.ROOT, "%-44s %14.3f%n", name, value);
        result.addProperty(name, Math.round(value * 1000) / 1000.0);
    }
}
