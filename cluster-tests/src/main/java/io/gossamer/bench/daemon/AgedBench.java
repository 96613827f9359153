package io.gossamer.bench.daemon;

import com.google.protobuf.util.Timestamps;
import io.gossamer.bench.metrics.NodeClient;
import io.gossamer.bench.report.Call;
import io.gossamer.bench.report.Figures;
import io.gossamer.bench.report.Releases;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.proto.QueryRulesGrpc;
import io.gossamer.proto.TestRulesRequest;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * {@code aged [--n LINES] [--how logfmt|json] [--against RELEASE] [--only scans]}: fills this version and a release with an
 * {@link AgedSite}, and compares the CPU time of everyday queries, and then the {@link AgedScans}. Without {@code --n}, it does so for a tenth of three days and then for all.
 */
@NullMarked
public final class AgedBench {
    /** The targets for ingest and everyday queries refer to this release, and those for scans to any later one. */
    private static final String WITHOUT_CELLS = "0.5.0";

    private static final String UNTHROTTLED = "journal: never, cpu_percent: 100";
    private static final int HEAVY_QUERIES = 6;
    private static final int LATENCY_ROUNDS = 101;
    private static final Map<String, Integer> SAVINGS =
            Map.of("label_values", 100, "volume", 100, "level_search", 100, "count_by_field", 15, "quantile", 4);

    /** A test of a rule runs its query as an evaluation does, and can be timed from outside. */
    private static final String RULE = """
        groups:
          - name: shop
            interval: 1m
            rules:
              - alert: Timeouts
                logql: 'sum(count_over_time({service_name="shop"} |= "timed out" [5m])) > 0'
        """;

    private final AgedSite site;
    private final AgedNode released;
    private final AgedNode current;
    private final boolean releaseHasCells;
    private final boolean onlyScans;
    private final Figures figures;
    private final long startedNanos = System.nanoTime();

    private AgedBench(AgedSite site, AgedNode released, AgedNode current, boolean releaseHasCells, boolean onlyScans) {
        this.releaseHasCells = releaseHasCells;
        this.onlyScans = onlyScans;
        this.site = site;
        this.released = released;
        this.current = current;
        figures = new Figures("aged-" + site.lines());
    }

    /** True if the targets are met. */
    public static boolean run(Call call) throws Exception {
        String format = call.options().getOrDefault("how", "logfmt");
        if (!List.of("json", "logfmt").contains(format)) {
            throw new IllegalArgumentException("--how takes logfmt or json");
        }
        if (!call.options().getOrDefault("only", "scans").equals("scans")) {
            throw new IllegalArgumentException("--only takes scans");
        }
        String against = call.options().getOrDefault("against", WITHOUT_CELLS);
        boolean hasCells = !against.equals(WITHOUT_CELLS);
        Path release = Releases.launcher(against);
        boolean met = true;
        for (int lines : call.options().containsKey("n")
                ? List.of(call.number("n", 0))
                : List.of(AgedSite.THREE_DAYS_LINES / 10, AgedSite.THREE_DAYS_LINES)) {
            Path directory = Files.createTempDirectory("gossamer-bench");
            try (AgedNode released =
                            new AgedNode("released", release, directory, hasCells ? UNTHROTTLED : "journal: never");
                    AgedNode current = new AgedNode("current", call.launcher(), directory, UNTHROTTLED)) {
                AgedSite site = new AgedSite(
                        lines,
                        format.equals("json"),
                        Instant.now().truncatedTo(ChronoUnit.MINUTES).toEpochMilli());
                met &= new AgedBench(
                                site,
                                released,
                                current,
                                hasCells,
                                call.options().containsKey("only"))
                        .compare();
            } finally {
                DaemonProcess.deleteTree(directory);
            }
        }
        return met;
    }

    private boolean compare() throws Exception {
        fill();
        if (!onlyScans) {
            compareEverydayQueries();
        }
        new AgedScans(site, released, current, figures, releaseHasCells).compare();
        released.close();
        measureBesideScans(current.client);
        noteTime("done");
        return figures.end();
    }

    private void compareEverydayQueries() throws Exception {
        // Both answer after a restart, with the same code still to compile.
        released.start();
        current.start();
        released.awaitIdle();
        current.awaitIdle();
        noteTime("idle");
        for (Map.Entry<String, String> query : queries().entrySet()) {
            try {
                compareQuery(query.getKey(), query.getValue());
            } catch (IOException failed) {
                System.out.println("Failed to measure " + query.getKey() + ": " + failed.getMessage());
                figures.atMost(query.getKey() + "_failures", 1, 0);
            }
        }
        released.stop();
        current.stop();
    }

    private void noteTime(String stage) {
        figures.put(stage + "_after_seconds", (System.nanoTime() - startedNanos) / 1e9);
    }

    /** Fills both side by side, and leaves them stopped. This version inherits the release's series, as in an upgrade. */
    private void fill() throws Exception {
        ExecutorService beside = Executors.newSingleThreadExecutor();
        try {
            Future<AgedNode.Ingest> following = beside.submit(() -> current.follow(site));
            compareIngest(released.follow(site), following.get());
            noteTime("logs_stored");
            Future<Boolean> sending = beside.submit(() -> {
                site.sendSpans(current.start());
                return true;
            });
            site.sendSpans(released.start());
            sending.get();
            noteTime("spans_stored");
            if (!onlyScans) {
                site.sendSeries(released.client, beside);
            }
        } finally {
            beside.shutdownNow();
        }

        released.stop();
        current.stop();
        if (!onlyScans) {
            current.copySeriesOf(released);
            noteTime("series_stored");
        }
    }

    private void compareIngest(AgedNode.Ingest then, AgedNode.Ingest now) {
        figures.put("released_ingest_cpu_seconds", then.cpuSeconds());
        figures.put("current_ingest_cpu_seconds", now.cpuSeconds());
        putIngestRatio("ingest_cpu_ratio", now.cpuSeconds() / then.cpuSeconds());
        figures.put("released_bytes_per_line", then.bytesPerLine());
        figures.put("current_bytes_per_line", now.bytesPerLine());
        putIngestRatio("ingest_disk_ratio", now.bytesPerLine() / then.bytesPerLine());
    }

    private void putIngestRatio(String name, double ratio) {
        if (releaseHasCells) {
            figures.put(name, ratio);
        } else {
            figures.atMost(name, ratio, 0.6);
        }
    }

    private void compareQuery(String name, String path) throws IOException, InterruptedException {
        AgedNode.Cost then = measure(released, name, path);
        AgedNode.Cost now = measure(current, name, path);
        if (now.cutOff()) {
            throw new IOException("this version cut it off");
        }
        compareAnswers(name, then, now, figures);
        double saving = then.cpuMillis() / now.cpuMillis();
        if (!releaseHasCells && SAVINGS.containsKey(name) && site.lines() >= AgedSite.THREE_DAYS_LINES) {
            figures.atLeast(name + "_saving", saving, SAVINGS.get(name));
        } else {
            figures.put(name + "_saving", saving);
        }
    }

    private AgedNode.Cost measure(AgedNode node, String name, String path) throws IOException, InterruptedException {
        AgedNode.Cost cost = node.costOf(path);
        figures.put(node.name + "_" + name + (cost.cutOff() ? "_cut_off" : "") + "_cpu_ms", cost.cpuMillis());
        return cost;
    }

    static void compareAnswers(String name, AgedNode.Cost then, AgedNode.Cost now, Figures figures) {
        if (!then.cutOff() && !then.answer().equals(now.answer())) {
            System.out.println("The two versions answer " + name + " differently:");
            System.out.println(fromDifference(then.answer(), now.answer()));
            System.out.println(fromDifference(now.answer(), then.answer()));
            figures.atMost(name + "_differing_answers", 1, 0);
        }
    }

    private static String fromDifference(String answer, String other) {
        int start = Math.max(0, Arrays.mismatch(answer.toCharArray(), other.toCharArray()) - 100);
        return answer.substring(start, Math.min(answer.length(), start + 400));
    }

    private Map<String, String> queries() {
        long all = site.lengthMillis();
        long third = all / 3;
        Map<String, String> paths = new LinkedHashMap<>();
        paths.put("word", site.loki("query_range", "{} |~ `\\b" + AgedSite.requestId(1) + "\\b`", all));
        paths.put("substring", site.loki("query_range", "{} |= `no-such`", third));
        paths.put("quiet_program", site.loki("query_range", "{service_name=`cron`}", third) + "&limit=1000");
        paths.put("trace", lookup());
        paths.put(
                "promql", site.range("/prometheus/api/v1/query_range", "sum by (job) (rate(x_total[5m]))", 7 * third));
        paths.put(
                "quantile",
                site.loki(
                        "query_range",
                        "quantile_over_time(0.99, {service_name=`nginx`} | unwrap http_server_request_duration [STEP]) by (service_name)",
                        third));
        paths.put(
                "count_by_field",
                site.loki(
                        "query_range",
                        "sum by (http_response_status_code) (count_over_time({service_name=`nginx`}[STEP]))",
                        third));
        paths.put(
                "count_by_parser",
                site.loki(
                        "query_range",
                        "sum by (status) (count_over_time({service_name=`shop`} | " + (site.json() ? "json" : "logfmt")
                                + " [STEP]))",
                        third));
        paths.put("label_values", site.loki("label/service_name/values", "{}", all));
        paths.put("volume", site.loki("query_range", "sum by (level) (count_over_time({}[STEP]))", all));
        paths.put("level_search", site.loki("query_range", "{} | detected_level=`fatal`", all));
        return paths;
    }

    private static String lookup() {
        return "/api/v2/trace/" + AgedSite.requestId(1);
    }

    private void measureBesideScans(NodeClient node) throws Exception {
        // A rule counts a line when it was read, so it needs five more minutes of the site.
        current.append(new AgedSite(AgedSite.FIVE_MINUTES_LINES, site.json(), System.currentTimeMillis()));
        long time = System.currentTimeMillis() + 60_000;
        TestRulesRequest rule = TestRulesRequest.newBuilder()
                .setDocument(RULE)
                .setSource("aged")
                .setStart(Timestamps.fromMillis(time - 1))
                .setEnd(Timestamps.fromMillis(time))
                .build();
        Callable<Boolean> fires =
                () -> QueryRulesGrpc.newBlockingStub(node.node().api().getChannel())
                                .testRules(rule)
                                .getFiringsCount()
                        == 1;
        Await.until("the rule fires", 50, fires);
        current.awaitIdle();
        Map<String, LogSearchBench.Trial> calls =
                new TreeMap<>(Map.of("lookup", round -> node.http().get(lookup()), "rule", round -> {
                    if (!fires.call()) {
                        throw new IllegalStateException("the rule has stopped firing");
                    }
                }));
        Map<String, Double> usual = new TreeMap<>();
        for (Map.Entry<String, LogSearchBench.Trial> call : calls.entrySet()) {
            LogSearchBench.medianMillis(5 * LATENCY_ROUNDS, call.getValue());
            usual.put(
                    call.getKey(),
                    figures.put(call.getKey() + "_ms", LogSearchBench.medianMillis(LATENCY_ROUNDS, call.getValue())));
        }
        ExecutorService threads = Executors.newFixedThreadPool(HEAVY_QUERIES);
        try {
            List<Future<?>> panels = Stream.<Future<?>>generate(() -> threads.submit(() -> scanForEver(node)))
                    .limit(HEAVY_QUERIES)
                    .toList();
            Thread.sleep(AgedNode.TRIAL.toMillis());
            for (Map.Entry<String, LogSearchBench.Trial> call : calls.entrySet()) {
                figures.atMost(
                        call.getKey() + "_slowdown",
                        LogSearchBench.medianMillis(LATENCY_ROUNDS, call.getValue())
                                / Objects.requireNonNull(usual.get(call.getKey())),
                        2);
            }
            for (Future<?> panel : panels) {
                if (panel.isDone()) {
                    panel.get();
                }
            }
        } finally {
            threads.shutdownNow();
        }
    }

    /** Ends only by an exception. A scan may run out of time, or wait too long for its turn. */
    private boolean scanForEver(NodeClient node) throws IOException, InterruptedException {
        String heavy =
                site.loki("query_range", "sum(count_over_time({} |~ `\\d[a-f]{9}\\d` [STEP]))", site.lengthMillis());
        while (true) {
            HttpResponse<String> reply = node.http().send(heavy);
            if (reply.statusCode() / 100 == 4) {
                throw new IOException("the heavy query was refused: " + reply.body());
            }
        }
    }
}
