package io.gossamer.bench.traces;

import io.gossamer.bench.report.Call;
import io.gossamer.bench.report.Figures;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.FreePorts;
import io.gossamer.cluster.MeshProcesses;
import io.gossamer.storage.trace.TraceId;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * {@code bench traces [--n SPANS] [--against 0.2.0|zipkin|none]}: a {@link ReleaseComparison}, and then ingest cost, size and query
 * latency of one daemon with the shipped settings, beside Zipkin on the same bytes. Ingest is compared cold (the first 500,000 spans) and
 * warm (from 1.5 to 2.5 million). {@code --against} selects one of the two parts; {@code none} is the second without Zipkin. With
 * {@code --against 0.6.0}, an earlier release or the directory of a distribution, it runs a {@link QueryComparison} instead.
 */
public final class TracesBench {
    private static final int BATCHES_PER_STEP = 500_000 / Workload.SPANS_PER_BATCH;
    /** Twice what Zipkin is sent. At its default cap of 500,000 spans, its in-memory test storage would spend the run evicting. */
    private static final String ZIPKIN_CAP = "-DMEM_MAX_SPANS=5000000";

    private static final Map<String, String> QUERIES = new TreeMap<>(Map.of(
            "search_service", "traces?limit=10&serviceName=checkout",
            "search_rare_tag", "traces?limit=10&annotationQuery=net.sock.port%3D40000",
            "search_no_match", "traces?limit=10&serviceName=checkout&annotationQuery=user.id%3Dnobody",
            "dependencies", "dependencies?"));

    private final Figures figures = new Figures("traces");
    private final Workload workload = new Workload();
    private final Map<String, TraceServer> servers = new LinkedHashMap<>();
    private int batches;

    private TracesBench() {}

    public static boolean run(Call call) throws Exception {
        TracesBench bench = new TracesBench();
        String against = call.options().get("against");
        if (against != null
                && !List.of(ReleaseComparison.RELEASE, "zipkin", "none").contains(against)) {
            QueryComparison.run(call, against, bench.figures);
            return bench.figures.end();
        }
        if (against == null || against.equals(ReleaseComparison.RELEASE)) {
            ReleaseComparison.run(call, bench.figures);
            if (against != null) {
                return bench.figures.end();
            }
        }
        try (MeshProcesses mesh = new MeshProcesses(call.launcher(), Files.createTempDirectory("gossamer-traces"))) {
            DaemonProcess daemon = mesh.add("n1", List.of(), Map.of()).start();
            TraceServer gossamer = TraceServer.of(daemon);
            bench.servers.put("gossamer", gossamer);
            double lookupMillis;
            try (ZipkinProcess zipkin =
                    "none".equals(against) ? null : new ZipkinProcess(FreePorts.block(), ZIPKIN_CAP)) {
                if (zipkin != null) {
                    bench.servers.put("zipkin", zipkin.server());
                }
                lookupMillis = bench.compare(gossamer);
                bench.servers.remove("zipkin");
            }
            bench.grow(daemon, gossamer, call.number("n", 5_000_000), lookupMillis);
        }
        return bench.figures.end();
    }

    /** Returns the time of a lookup at 500,000 spans. */
    private double compare(TraceServer gossamer) throws Exception {
        ingest("cold", BATCHES_PER_STEP);
        double lookupMillis = figures.put("lookup_ms_at_500k", lookup(gossamer));
        for (Map.Entry<String, String> query : QUERIES.entrySet()) {
            compareQuery(query.getKey(), "/api/v2/" + query.getValue() + "&lookback=86400000&endTs=");
        }
        ingest("warming", 2 * BATCHES_PER_STEP);
        List<Double> rates = ingest("warm", 2 * BATCHES_PER_STEP);
        TraceServer zipkin = servers.get("zipkin");
        if (zipkin != null) {
            // Zipkin evicts the oldest trace first.
            if (zipkin.trace(Workload.traceId(0)).size() != Workload.SPANS_PER_TRACE) {
                throw new IllegalStateException("Zipkin evicted spans, so the comparison is void");
            }
            figures.atLeast("warm_ingest_ratio", rates.get(0) / rates.get(1), 3);
            figures.put("zipkin_peak_rss_mb", zipkin.peakRssMegabytes());
        }
        return lookupMillis;
    }

    private void grow(DaemonProcess daemon, TraceServer gossamer, int spans, double smallLookupMillis)
            throws Exception {
        int remaining = Math.max(2, spans / Workload.SPANS_PER_BATCH - batches);
        ingest("steady", remaining / 2);
        double cpu = gossamer.cpuSeconds();
        for (int i = 0; i < remaining / 2; i++) {
            gossamer.post("/v1/traces", "bench", workload.otlp(batches++).toByteArray());
        }
        figures.put(
                "gossamer_otlp_spans_per_cpu_second",
                remaining / 2.0 * Workload.SPANS_PER_BATCH / (gossamer.cpuSeconds() - cpu));
        double sent = (double) batches * Workload.SPANS_PER_BATCH;
        figures.atLeast("spans_stored", gossamer.metric("gossamer_tracing_stored_total"), sent);
        figures.atMost("lookup_slowdown", figures.put("lookup_ms_at_end", lookup(gossamer)) / smallLookupMillis, 2);
        figures.atMost("disk_bytes_per_span", TraceServer.storeBytes(daemon) / sent, 60);
        figures.atMost("peak_rss_mb", gossamer.peakRssMegabytes(), 400);
    }

    /** Sends each batch to every server in turn, and returns their spans per CPU-second, background work included. */
    private List<Double> ingest(String phase, int count) throws Exception {
        List<Double> before =
                servers.values().stream().map(TraceServer::cpuSeconds).toList();
        for (int i = 0; i < count; i++) {
            byte[] body = workload.proto3(batches++);
            for (TraceServer server : servers.values()) {
                server.send(body);
            }
        }
        Thread.sleep(2000);
        List<Double> rates = new ArrayList<>();
        servers.forEach((name, server) -> rates.add(figures.put(
                name + "_" + phase + "_spans_per_cpu_second",
                count * (double) Workload.SPANS_PER_BATCH / (server.cpuSeconds() - before.get(rates.size())))));
        return rates;
    }

    /** Each server repeats the query for three seconds, and at least five times. Their answers must agree. */
    private void compareQuery(String name, String path) throws IOException {
        List<Double> medians = new ArrayList<>();
        List<Double> firsts = new ArrayList<>();
        Set<List<String>> answers = new HashSet<>();
        for (Map.Entry<String, TraceServer> server : servers.entrySet()) {
            List<Double> millis = new ArrayList<>();
            String answer = "";
            for (long end = System.nanoTime() + 3_000_000_000L; millis.size() < 5 || System.nanoTime() < end; ) {
                long start = System.nanoTime();
                answer = server.getValue().get(path + System.currentTimeMillis());
                millis.add((System.nanoTime() - start) / 1e6);
            }
            answers.add(Pattern.compile("\"(id|callCount|errorCount)\":\"?\\w+")
                    .matcher(answer)
                    .results()
                    .map(MatchResult::group)
                    .sorted()
                    .toList());
            firsts.add(figures.put(server.getKey() + "_" + name + "_first_ms", millis.get(0)));
            medians.add(figures.put(server.getKey() + "_" + name + "_median_ms", median(millis)));
        }
        if (medians.size() == 2) {
            figures.atMost(name + "_distinct_answers", answers.size(), 1);
            figures.put(name + "_first_ratio", firsts.get(1) / firsts.get(0));
            figures.atLeast(name + "_ratio", medians.get(1) / medians.get(0), 10);
        }
    }

    /** The median of 1,000 lookups of random traces, after as many to warm up. */
    private double lookup(TraceServer server) throws IOException {
        Random random = new Random(batches);
        List<Double> millis = new ArrayList<>();
        for (int i = 0; i < 2000; i++) {
            TraceId id = Workload.traceId(random.nextInt(batches * Workload.TRACES_PER_BATCH));
            long start = System.nanoTime();
            if (server.trace(id).size() != Workload.SPANS_PER_TRACE) {
                throw new IllegalStateException("Trace " + id + " is incomplete");
            }
            millis.add((System.nanoTime() - start) / 1e6);
        }
        return median(millis.subList(1000, 2000));
    }

    private static double median(List<Double> values) {
        return values.stream().sorted().toList().get(values.size() / 2);
    }
}
