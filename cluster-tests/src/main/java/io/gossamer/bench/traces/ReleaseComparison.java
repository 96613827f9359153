package io.gossamer.bench.traces;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.gossamer.bench.report.Call;
import io.gossamer.bench.report.Figures;
import io.gossamer.bench.report.Releases;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.MeshProcesses;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Two meshes of three daemons, this build's and release 0.2.0's, receive the same {@link AgentWorkload}. Compares ingest cost, size, and
 * the time and traffic of first queries. Each first query goes to another node, so that none profits from another's cache.
 */
final class ReleaseComparison {
    static final String RELEASE = "0.2.0";

    private static final String SERVICES = "/api/v1/services";
    private static final String DEPENDENCIES = "/api/v1/dependencies";
    private static final Pattern RECEIVED = Pattern.compile("bytes_received:(\\d+)");

    /** {@code cpuMillis} is that of all three daemons; {@code bytes} is what the queried node received from the others. */
    private record Cost(double millis, double cpuMillis, double bytes, String reply) {}

    private record Mesh(String name, List<DaemonProcess> daemons, List<TraceServer> servers) {
        double cpuSeconds() {
            return servers.stream().mapToDouble(TraceServer::cpuSeconds).sum();
        }
    }

    private final Figures figures;
    private final Mesh current;
    private final Mesh released;

    private ReleaseComparison(Figures figures, Mesh current, Mesh released) {
        this.figures = figures;
        this.current = current;
        this.released = released;
    }

    static void run(Call call, Figures figures) throws Exception {
        Path launcher = Releases.launcher(RELEASE);
        try (MeshProcesses ours = new MeshProcesses(call.launcher(), Files.createTempDirectory("gossamer-traces"));
                MeshProcesses theirs = new MeshProcesses(launcher, Files.createTempDirectory("gossamer-traces"))) {
            start(ours);
            start(theirs);
            ReleaseComparison comparison =
                    new ReleaseComparison(figures, await("current", ours), await("released", theirs));
            long spans = comparison.ingest(Math.max(2, call.number("n", 2_000_000) / AgentWorkload.SPANS_PER_ROUND));
            comparison.queries();
            comparison.size(spans);
        }
    }

    private static void start(MeshProcesses mesh) throws IOException {
        String seed = mesh.add("n1", List.of(), Map.of()).start().gossipAddress();
        for (int node = 2; node <= AgentWorkload.NODES; node++) {
            mesh.add("n" + node, List.of(seed), Map.of()).start();
        }
    }

    private static Mesh await(String name, MeshProcesses mesh) {
        List<TraceServer> servers = mesh.daemons().stream().map(TraceServer::of).toList();
        Await.until(
                "three members",
                120,
                () -> mesh.daemons().stream()
                        .allMatch(daemon -> MeshProcesses.memberNames(daemon).size() == AgentWorkload.NODES));
        return new Mesh(name, mesh.daemons(), servers);
    }

    /** Ingest cost includes background work and leaves out the first quarter, which warms up the JIT. Returns the spans sent. */
    private long ingest(int rounds) throws Exception {
        AgentWorkload workload = new AgentWorkload(rounds);
        int warmUp = rounds / 4;
        send(workload, 0, warmUp);
        double ours = current.cpuSeconds();
        double theirs = released.cpuSeconds();
        send(workload, warmUp, rounds);
        Thread.sleep(3_000);
        double millions = (rounds - warmUp) * (double) AgentWorkload.SPANS_PER_ROUND / 1e6;
        ours = figures.put("current_ingest_cpu_us_per_span", (current.cpuSeconds() - ours) / millions);
        theirs = figures.put("released_ingest_cpu_us_per_span", (released.cpuSeconds() - theirs) / millions);
        figures.atMost("ingest_cost_ratio", ours / theirs, 1.1);
        return (long) rounds * AgentWorkload.SPANS_PER_ROUND;
    }

    private void send(AgentWorkload workload, int from, int to) throws IOException {
        for (int round = from; round < to; round++) {
            List<byte[]> requests = workload.round(round);
            for (Mesh mesh : List.of(current, released)) {
                for (int node = 0; node < requests.size(); node++) {
                    int status = mesh.servers().get(node).post("/v1/traces", "bench", requests.get(node));
                    if (status != 200) {
                        throw new IOException("The " + mesh.name() + " mesh refused spans with status " + status);
                    }
                }
            }
        }
    }

    private void queries() throws Exception {
        for (Mesh mesh : List.of(current, released)) {
            for (TraceServer server : mesh.servers()) {
                // Opens the connections between the nodes and loads the classes that all queries share.
                server.get("/api/v1/service-names");
            }
        }
        Cost services = measure(current, 0, "services", SERVICES);
        Cost oldServices = measure(released, 0, "services", SERVICES);
        compare("services", services, oldServices, 20);
        Cost dependencies = measure(current, 1, "dependencies", DEPENDENCIES);
        Cost oldDependencies = measure(released, 1, "dependencies", DEPENDENCIES);
        compare("dependencies", dependencies, oldDependencies, 10);
        // The shards have run the code before. Statistics are never cached; the dependencies are.
        measure(current, 2, "services_again", SERVICES + "?lookback_seconds=7200");
        measure(current, 1, "dependencies_again", DEPENDENCIES + "?lookback_seconds=7200");

        quantiles(oldServices);

        Map<String, Double> counts = counts(complete(released, 0, SERVICES), "services", "count");
        figures.atMost("services_count_error", error(counts(services.reply(), "services", "count"), counts), 0);
        Map<String, Double> calls = counts(complete(released, 1, DEPENDENCIES), "dependencies", "calls");
        figures.put(
                "dependencies_worst_error_percent",
                error(counts(dependencies.reply(), "dependencies", "calls"), calls));
    }

    /** A quantile by a span attribute, first and with warm code; by a resource attribute; and over an eighth of the spans. */
    private void quantiles(Cost oldServices) throws Exception {
        compare("quantile", quantile(2, "quantile", "{}", "span.http.route"), oldServices, 10);
        Cost again = quantile(0, "quantile_again", "{}", "span.server.address");
        figures.put("quantile_again_speedup", oldServices.millis() / again.millis());
        quantile(1, "quantile_by_resource", "{}", "resource.service.version");
        Cost eighth = quantile(0, "quantile_of_an_eighth", "{ span.thread.id < 42 }", "span.server.address");
        figures.put("quantile_bytes_ratio_for_8_times_the_spans", again.bytes() / eighth.bytes());
    }

    private Cost quantile(int node, String name, String filter, String field) throws Exception {
        String query = filter + " | quantile_over_time(duration, 0.99) by(" + field + ")";
        Cost cost = measure(current, node, name, "/api/v1/traceql?instant=true&q=" + URLEncoder.encode(query, UTF_8));
        if (!cost.reply().contains("\"missing\":[],\"warnings\":[]")) {
            throw new IOException("The quantile is incomplete: " + cost.reply());
        }
        return cost;
    }

    private void compare(String name, Cost ours, Cost theirs, double target) {
        figures.atLeast(name + "_speedup", theirs.millis() / ours.millis(), target);
        figures.put(name + "_cpu_ratio", theirs.cpuMillis() / Math.max(10, ours.cpuMillis()));
    }

    private Cost measure(Mesh mesh, int node, String name, String path) throws Exception {
        long bytes = receivedBytes(mesh, node);
        double cpu = mesh.cpuSeconds();
        long start = System.nanoTime();
        String reply = mesh.servers().get(node).get(path);
        double millis = (System.nanoTime() - start) / 1e6;
        String prefix = mesh.name() + "_" + name;
        return new Cost(
                figures.put(prefix + "_ms", millis),
                figures.put(prefix + "_cpu_ms", (mesh.cpuSeconds() - cpu) * 1e3),
                figures.put(prefix + "_bytes_between_nodes", (double) (receivedBytes(mesh, node) - bytes)),
                reply);
    }

    /** The release stops a query after 15 s, and continues when it is repeated. */
    private static String complete(Mesh mesh, int node, String path) throws IOException {
        String reply = mesh.servers().get(node).get(path);
        for (int attempt = 0; attempt < 10 && reply.contains("Repeat the query"); attempt++) {
            reply = mesh.servers().get(node).get(path);
        }
        return reply;
    }

    private static Map<String, Double> counts(String reply, String list, String field) {
        Map<String, Double> counts = new HashMap<>();
        for (JsonElement element :
                JsonParser.parseString(reply).getAsJsonObject().getAsJsonArray(list)) {
            JsonObject row = element.getAsJsonObject();
            String key =
                    row.has("service") ? row.get("service").toString() : row.get("caller") + ">" + row.get("callee");
            counts.put(key, row.get(field).getAsDouble());
        }
        return counts;
    }

    /** The largest difference from an exact count, in percent. */
    private static double error(Map<String, Double> found, Map<String, Double> exact) {
        return exact.entrySet().stream()
                .mapToDouble(row -> 100 * Math.abs(found.getOrDefault(row.getKey(), 0.0) / row.getValue() - 1))
                .max()
                .orElseThrow();
    }

    /** What the kernel has received on a node's connections to the gRPC ports of the others. */
    private static long receivedBytes(Mesh mesh, int node) throws Exception {
        long bytes = 0;
        String owner = "pid=" + mesh.daemons().get(node).pid() + ",";
        for (DaemonProcess peer : mesh.daemons()) {
            bytes += output("ss", "-tinpHO", "dport", "=", ":" + peer.port(3))
                    .lines()
                    .filter(line -> line.contains(owner))
                    .flatMap(line -> RECEIVED.matcher(line).results())
                    .mapToLong(match -> Long.parseLong(match.group(1)))
                    .sum();
        }
        return bytes;
    }

    /** Stopping a daemon flushes its write-ahead log, which would otherwise count. */
    private void size(long spans) {
        List<Double> perSpan = new ArrayList<>();
        for (Mesh mesh : List.of(current, released)) {
            mesh.daemons().forEach(DaemonProcess::terminate);
            double bytes =
                    mesh.daemons().stream().mapToDouble(TraceServer::storeBytes).sum();
            perSpan.add(figures.put(mesh.name() + "_disk_bytes_per_span", bytes / (double) spans));
        }
        figures.atMost("disk_ratio", perSpan.get(0) / perSpan.get(1), 1.1);
    }

    private static String output(String... command) throws Exception {
        Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        if (process.waitFor() != 0) {
            throw new IOException(String.join(" ", command) + " failed with exit code " + process.exitValue());
        }
        return output;
    }
}
