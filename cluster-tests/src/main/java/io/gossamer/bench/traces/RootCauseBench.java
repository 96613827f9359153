package io.gossamer.bench.traces;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.protobuf.util.JsonFormat;
import io.gossamer.bench.report.Call;
import io.gossamer.bench.report.Figures;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.MeshProcesses;
import io.gossamer.proto.CauseSuspect;
import io.gossamer.proto.RootCauseReply;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/**
 * {@code bench root-cause [--file DIRECTORY] [--n 2] [--only score|cost]}: imports labelled faults through OTLP, each pod to one of n
 * daemons, and scores {@code GET /api/v1/root-cause}. Each subdirectory holds one system: {@code cases.json} and gzipped OTLP JSON Lines.
 */
public final class RootCauseBench {
    private final Figures figures = new Figures("root-cause");
    private final List<TraceServer> servers = new ArrayList<>();
    private int queries;
    private int cases;
    private int first;
    private int amongThree;
    private int firstByDefault;
    private int amongThreeByDefault;
    private int periods;
    private int periodsPaging;
    private int periodsMedium;

    private RootCauseBench() {}

    public static boolean run(Call call) throws Exception {
        RootCauseBench bench = new RootCauseBench();
        String only = call.options().getOrDefault("only", "");
        Path faults = Path.of(System.getenv().getOrDefault("TEST_DATA_DIR", ""), "faults");
        Path data = Path.of(call.options().getOrDefault("file", faults.toString()));
        if (!only.equals("cost") && !Files.isDirectory(data)) {
            throw new IllegalArgumentException(
                    "no labelled faults in " + data + "; set TEST_DATA_DIR, or give --file DIRECTORY or --only cost");
        }
        try (MeshProcesses mesh =
                new MeshProcesses(call.launcher(), Files.createTempDirectory("gossamer-root-cause"))) {
            List<String> join = List.of();
            for (int i = 1; i <= call.number("n", 2); i++) {
                DaemonProcess daemon = mesh.add("n" + i, join, Map.of()).start();
                bench.servers.add(TraceServer.of(daemon));
                join = List.of(daemon.gossipAddress());
            }
            mesh.awaitComplete(120);
            if (!only.equals("cost")) {
                bench.score(data);
            }
            if (!only.equals("score")) {
                new RootCauseCost(bench.servers, bench.figures).run();
            }
        }
        return bench.figures.end();
    }

    private void score(Path data) throws IOException {
        for (Path system : list(data)) {
            if (Files.exists(system.resolve("cases.json"))) {
                for (Path file : list(system)) {
                    if (file.toString().endsWith(".jsonl.gz")) {
                        load(file);
                    }
                }
                scoreSystem(system);
            }
        }
        figures.put("cases", cases);
        figures.atLeast("top_1", first, Math.ceil(cases * 42 / 48.0));
        figures.atLeast("top_3", amongThree, Math.ceil(cases * 45 / 48.0));
        figures.put("top_1_default_baseline", firstByDefault);
        figures.put("top_3_default_baseline", amongThreeByDefault);
        figures.put("fault_free_periods", periods);
        figures.atMost("periods_that_would_page", periodsPaging, Math.floor(0.05 * periods));
        figures.put("periods_with_a_medium_suspect_at_most", periodsMedium);
    }

    private static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.sorted().toList();
        }
    }

    private void load(Path file) throws IOException {
        try (BufferedReader lines = new BufferedReader(
                new InputStreamReader(new GZIPInputStream(Files.newInputStream(file)), StandardCharsets.UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                // The resource comes first, so a pod's spans and logs all go to one daemon.
                String resource = line.substring(line.indexOf("\"resource\""), line.indexOf("\"scope"));
                post(
                        servers.get(Math.floorMod(resource.hashCode(), servers.size())),
                        line.startsWith("{\"resourceLogs\"") ? "/v1/logs" : "/v1/traces",
                        line.getBytes(StandardCharsets.UTF_8));
            }
        }
    }

    /** Repeats the request while the daemon asks the sender to slow down. */
    static void post(TraceServer server, String path, byte[] body) {
        Await.until("an accepted import", 120, () -> {
            int status = server.post(path, "bench", body);
            if (status != 200 && status != 429 && status != 503) {
                throw new AssertionError("The import was refused with status " + status);
            }
            return status == 200;
        });
    }

    private void scoreSystem(Path system) throws IOException {
        JsonObject index = JsonParser.parseString(Files.readString(system.resolve("cases.json")))
                .getAsJsonObject();
        String baseline = range("&baseline_", index.get("baseline"));
        for (JsonElement each : index.getAsJsonArray("cases")) {
            String service = each.getAsJsonObject().get("service").getAsString();
            List<CauseSuspect> suspects = ask(range("&", each) + baseline);
            int rank = rank(suspects, service);
            // The default baseline holds the earlier cases, which no alert marks as unhealthy.
            int byDefault = rank(ask(range("&", each)), service);
            firstByDefault += byDefault == 1 ? 1 : 0;
            amongThreeByDefault += byDefault >= 1 && byDefault <= 3 ? 1 : 0;
            cases++;
            first += rank == 1 ? 1 : 0;
            amongThree += rank >= 1 && rank <= 3 ? 1 : 0;
            System.out.printf(
                    "%s/%s %s: rank %s (%s with the default baseline); %s%n",
                    system.getFileName(),
                    each.getAsJsonObject().get("file").getAsString(),
                    service,
                    rank == 0 ? "none" : rank,
                    byDefault == 0 ? "none" : byDefault,
                    suspects.isEmpty() ? "nothing stands out" : suspects.get(0).getSummary());
        }
        for (JsonElement period : index.getAsJsonArray("periods")) {
            // The API leaves the range out of its baseline.
            List<CauseSuspect> suspects = ask(range("&", period) + baseline);
            List<String> confidences =
                    suspects.stream().map(CauseSuspect::getConfidence).toList();
            periods++;
            periodsPaging += confidences.contains("high") ? 1 : 0;
            periodsMedium += confidences.contains("medium") && !confidences.contains("high") ? 1 : 0;
            suspects.stream()
                    .filter(suspect -> suspect.getConfidence().equals("high"))
                    .forEach(suspect -> System.out.println(
                            system.getFileName() + " without a labelled fault: " + suspect.getSummary()));
        }
    }

    /** From 1; 0 if the service is not among the suspects. */
    private static int rank(List<CauseSuspect> suspects, String service) {
        return 1 + suspects.stream().map(CauseSuspect::getService).toList().indexOf(service);
    }

    private static String range(String prefix, JsonElement range) {
        return prefix + "start=" + range.getAsJsonObject().get("start").getAsString() + prefix + "end="
                + range.getAsJsonObject().get("end").getAsString();
    }

    private List<CauseSuspect> ask(String parameters) throws IOException {
        return ask(servers.get(queries++ % servers.size()), parameters.substring(1));
    }

    static List<CauseSuspect> ask(TraceServer server, String query) throws IOException {
        RootCauseReply.Builder reply = RootCauseReply.newBuilder();
        JsonFormat.parser().merge(server.get("/api/v1/root-cause?" + query), reply);
        if (reply.getCoverage().getMissingCount() > 0) {
            System.out.println("Incomplete answer: " + reply.getCoverage().getMissingList());
        }
        return reply.getSuspectsList();
    }
}
