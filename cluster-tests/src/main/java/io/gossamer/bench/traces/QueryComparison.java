package io.gossamer.bench.traces;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossamer.bench.report.Call;
import io.gossamer.bench.report.Figures;
import io.gossamer.bench.report.Releases;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.MeshProcesses;
import io.gossamer.lab.tun.Signals;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.LongFunction;

/**
 * One daemon of this build and one of another release receive the same {@link AgentWorkload}. Right afterwards, with no warm-up, they
 * answer the same queries, and then again after many more. One is suspended while the other answers, so that neither competes with the
 * other's compiler and background work. Each lookup and search is for a random trace, and each answer is checked.
 */
final class QueryComparison {
    private static final List<String> SIDES = List.of("current", "released");
    private static final int LOOKUPS = 21;
    private static final int WARMING_LOOKUPS = 500;
    private static final List<String> QUANTILE_KEYS = List.of("http.route", "server.address", "thread.name");

    /** A path, and a text that its reply must contain. */
    private record Query(String path, String expected) {}

    /**
     * Only the last {@link #LOOKUPS} queries count.
     *
     * @param hasTarget whether it must be no slower than in the other release
     */
    private record Kind(String name, boolean hasTarget, List<Query> queries) {}

    private final Figures figures;
    private final List<DaemonProcess> daemons;
    private final List<TraceServer> servers;
    private final int rounds;
    private final AgentWorkload workload;
    private final SplittableRandom random = new SplittableRandom(1);

    private QueryComparison(Figures figures, List<DaemonProcess> daemons, int rounds) {
        this.figures = figures;
        this.daemons = daemons;
        this.rounds = rounds;
        servers = daemons.stream().map(TraceServer::of).toList();
        workload = new AgentWorkload(rounds);
    }

    static void run(Call call, String release, Figures figures) throws Exception {
        try (MeshProcesses ours = new MeshProcesses(
                        Releases.withArchive(call.launcher()), Files.createTempDirectory("gossamer-traces"));
                MeshProcesses theirs = new MeshProcesses(
                        Releases.withArchive(Releases.launcher(release)),
                        Files.createTempDirectory("gossamer-traces"))) {
            QueryComparison comparison = new QueryComparison(
                    figures,
                    List.of(
                            ours.add("n1", List.of(), Map.of()).start(),
                            theirs.add("n1", List.of(), Map.of()).start()),
                    Math.max(2, call.number("n", 2_000_000) / AgentWorkload.SPANS_PER_ROUND));
            comparison.ingest();
            comparison.queries();
            comparison.size();
        }
    }

    /** The cost includes compilation and background work. */
    private void ingest() throws IOException {
        double[] before = servers.stream().mapToDouble(TraceServer::cpuSeconds).toArray();
        for (int round = 0; round < rounds; round++) {
            for (byte[] request : workload.round(round)) {
                for (TraceServer server : servers) {
                    int status = server.post("/v1/traces", "bench", request);
                    if (status != 200) {
                        throw new IOException("Spans were refused with status " + status);
                    }
                }
            }
        }
        double[] micros = new double[2];
        Arrays.setAll(micros, side -> (servers.get(side).cpuSeconds() - before[side]) * 1e6 / spans());
        put("ingest_cpu_us_per_span", micros);
        figures.atMost("ingest_cost_ratio", micros[0] / micros[1], 1);
    }

    private double spans() {
        return (double) rounds * AgentWorkload.SPANS_PER_ROUND;
    }

    private void queries() throws IOException, InterruptedException {
        LongFunction<Query> lookup = trace -> new Query("/api/v1/trace?trace_id=" + Workload.traceId(trace), "SELECT");
        LongFunction<Query> search = trace -> new Query(
                "/api/v1/traces?attributes=" + encoded("url.path=" + workload.entryPath(trace)),
                Workload.traceId(trace).toString());
        Query statistics =
                new Query("/api/v1/services", "\"count\":\"" + rounds * AgentWorkload.TRACES_PER_ROUND + "\"");
        List<Query> quantiles = QUANTILE_KEYS.stream()
                .map(key -> new Query(
                        "/api/v1/traceql?instant=true&q="
                                + encoded("{} | quantile_over_time(duration, 0.99) by(span." + key + ")"),
                        "\"missing\":[],\"warnings\":[]"))
                .toList();
        compare(List.of(
                new Kind("lookup", true, ofRandomTraces(LOOKUPS, lookup)),
                new Kind("rare_attribute", true, ofRandomTraces(LOOKUPS, search)),
                new Kind("statistics", true, List.of(statistics)),
                new Kind("quantile", false, quantiles)));
        compare(List.of(
                new Kind("warm_lookup", false, ofRandomTraces(WARMING_LOOKUPS + LOOKUPS, lookup)),
                new Kind("warm_rare_attribute", false, ofRandomTraces(WARMING_LOOKUPS + LOOKUPS, search)),
                new Kind("warm_statistics", false, Collections.nCopies(2 * LOOKUPS, statistics))));
    }

    private void compare(List<Kind> kinds) throws IOException, InterruptedException {
        Signals.stop(servers.get(0).pid());
        List<double[]> released;
        try {
            released = time(servers.get(1), kinds);
            Signals.stop(servers.get(1).pid());
        } finally {
            Signals.resume(servers.get(0).pid());
        }
        List<double[]> current;
        try {
            current = time(servers.get(0), kinds);
        } finally {
            Signals.resume(servers.get(1).pid());
        }
        for (int i = 0; i < kinds.size(); i++) {
            report(kinds.get(i), current.get(i), released.get(i));
        }
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, UTF_8);
    }

    private List<Query> ofRandomTraces(int count, LongFunction<Query> ofTrace) {
        return random.longs(count, 0, (long) rounds * AgentWorkload.TRACES_PER_ROUND)
                .mapToObj(ofTrace)
                .toList();
    }

    /** The milliseconds of each query, by kind. */
    private static List<double[]> time(TraceServer server, List<Kind> kinds) throws IOException, InterruptedException {
        // A daemon that has just been resumed runs all the timers that fell due meanwhile.
        Thread.sleep(1_000);
        List<double[]> times = new ArrayList<>();
        for (Kind kind : kinds) {
            double[] millis = new double[kind.queries().size()];
            for (int i = 0; i < millis.length; i++) {
                Query query = kind.queries().get(i);
                long start = System.nanoTime();
                String reply = server.get(query.path());
                millis[i] = (System.nanoTime() - start) / 1e6;
                if (!reply.contains(query.expected())) {
                    throw new IOException("Wrong answer to " + query.path() + ": " + reply);
                }
            }
            times.add(Arrays.copyOfRange(millis, Math.max(0, millis.length - LOOKUPS), millis.length));
        }
        return times;
    }

    private void report(Kind kind, double[] current, double[] released) {
        if (kind.queries().size() <= LOOKUPS) {
            put("first_" + kind.name() + "_ms", current[0], released[0]);
            figures.put("first_" + kind.name() + "_speedup", released[0] / current[0]);
        }
        put(kind.name() + "_ms", median(current), median(released));
        double speedup = median(released) / median(current);
        if (kind.hasTarget()) {
            figures.atLeast(kind.name() + "_speedup", speedup, 1);
        } else {
            figures.put(kind.name() + "_speedup", speedup);
        }
    }

    private static double median(double[] values) {
        return Arrays.stream(values).sorted().toArray()[values.length / 2];
    }

    /** Stopping a daemon flushes its write-ahead log, which would otherwise count. */
    private void size() throws IOException {
        put("peak_rss_mb", servers.get(0).peakRssMegabytes(), servers.get(1).peakRssMegabytes());
        daemons.forEach(DaemonProcess::terminate);
        put(
                "disk_bytes_per_span",
                daemons.stream()
                        .mapToDouble(daemon -> (double) TraceServer.storeBytes(daemon) / spans())
                        .toArray());
    }

    private void put(String name, double... bySide) {
        for (int side = 0; side < bySide.length; side++) {
            figures.put(SIDES.get(side) + "_" + name, bySide[side]);
        }
    }
}
