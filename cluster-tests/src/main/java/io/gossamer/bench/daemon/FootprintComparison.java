package io.gossamer.bench.daemon;

import io.gossamer.bench.report.Call;
import io.gossamer.bench.report.Figures;
import io.gossamer.bench.report.Releases;
import io.gossamer.bench.traces.AgentWorkload;
import io.gossamer.bench.traces.TraceServer;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.MeshProcesses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * {@code footprint --against RELEASE [--settle T] [--seconds S]}: three voters of this build, which watch their host, run beside three of
 * another release. Both meshes have a secret. After T seconds (600), their memory and CPU time are measured over S idle seconds (120). Then
 * each mesh receives the spans of 2.5 requests a second for S seconds.
 */
@NullMarked
final class FootprintComparison {
    private static final int VOTERS = 3;
    private static final int SAMPLE_SECONDS = 2;
    private static final int REQUESTS_PER_SAMPLE = 5;
    private static final List<String> SIDES = List.of("current", "released");

    private final Figures figures = new Figures("footprint");
    private final List<MeshProcesses> meshes;

    private FootprintComparison(List<MeshProcesses> meshes) {
        this.meshes = meshes;
    }

    static boolean run(Call call, String release) throws Exception {
        try (MeshProcesses ours = mesh(call.launcher());
                MeshProcesses theirs = mesh(Releases.launcher(release))) {
            FootprintComparison comparison = new FootprintComparison(List.of(ours, theirs));
            comparison.start(!release.matches("0\\.[123]\\.0"));
            Thread.sleep(call.number("settle", 600) * 1_000L);
            comparison.measureIdle(call.number("seconds", 120));
            comparison.measureBusy(call.number("seconds", 120));
            return comparison.figures.end();
        }
    }

    private static MeshProcesses mesh(Path launcher) throws IOException, InterruptedException {
        return new MeshProcesses(Releases.withArchive(launcher), Files.createTempDirectory("gossamer-footprint"));
    }

    private void start(boolean bothWatch) throws IOException {
        double[][] seconds = new double[2][VOTERS];
        for (int node = 0; node < VOTERS; node++) {
            for (int side = 0; side < 2; side++) {
                MeshProcesses mesh = meshes.get(side);
                Map<String, String> settings =
                        new HashMap<>(Map.of("network.secret", "the secret of one benchmark's mesh"));
                if (side == 0 || bothWatch) {
                    settings.put("host.watch", "true");
                }
                List<String> seeds =
                        node == 0 ? List.of() : List.of(mesh.daemons().get(0).gossipAddress());
                long start = System.nanoTime();
                TraceServer.of(mesh.add("n" + (node + 1), seeds, settings).start());
                seconds[side][node] = (System.nanoTime() - start) / 1e9;
            }
        }
        put("start_seconds", seconds);
        meshes.forEach(mesh -> mesh.awaitVoters(VOTERS, 120));
    }

    private void measureIdle(int seconds) throws IOException, InterruptedException {
        double[][] before = read(FootprintBench::cpuSeconds);
        long start = System.nanoTime();
        List<double[][]> samples = new ArrayList<>();
        for (int i = 0; i < seconds / SAMPLE_SECONDS; i++) {
            Thread.sleep(SAMPLE_SECONDS * 1_000L);
            samples.add(read(FootprintComparison::rssMegabytes));
        }
        double[][] percent = read(FootprintBench::cpuSeconds);
        double elapsed = (System.nanoTime() - start) / 1e9;
        double[][] rss = new double[2][VOTERS];
        for (int side = 0; side < 2; side++) {
            for (int node = 0; node < VOTERS; node++) {
                percent[side][node] = 100 * (percent[side][node] - before[side][node]) / elapsed;
                for (double[][] sample : samples) {
                    rss[side][node] += sample[side][node] / samples.size();
                }
            }
        }
        put("rss_mb", rss);
        figures.atMost("rss_ratio", median(rss[0]) / median(rss[1]), 1);
        figures.atMost("current_core_percent", median(percent[0]), 1);
        figures.put("released_core_percent", median(percent[1]));
    }

    private void measureBusy(int seconds) throws IOException, InterruptedException {
        for (int i = 0; i < seconds / SAMPLE_SECONDS; i++) {
            List<byte[]> requests = AgentWorkload.recent((long) i * REQUESTS_PER_SAMPLE, REQUESTS_PER_SAMPLE);
            for (int node = 0; node < VOTERS; node++) {
                byte[] request = requests.get(node);
                for (MeshProcesses mesh : meshes) {
                    int status = TraceServer.of(mesh.daemons().get(node)).post("/v1/traces", "bench", request);
                    if (status != 200) {
                        throw new IOException("Spans were refused with status " + status);
                    }
                }
            }
            Thread.sleep(SAMPLE_SECONDS * 1_000L);
        }
        put("busy_rss_mb", read(FootprintComparison::rssMegabytes));
    }

    private interface Reading {
        double of(long pid) throws IOException;
    }

    private double[][] read(Reading reading) throws IOException {
        double[][] values = new double[2][VOTERS];
        for (int side = 0; side < 2; side++) {
            List<DaemonProcess> daemons = meshes.get(side).daemons();
            for (int node = 0; node < VOTERS; node++) {
                values[side][node] = reading.of(daemons.get(node).pid());
            }
        }
        return values;
    }

    private static double rssMegabytes(long pid) throws IOException {
        String line = Files.readAllLines(Path.of("/proc/" + pid + "/status")).stream()
                .filter(each -> each.startsWith("VmRSS"))
                .findFirst()
                .orElseThrow();
        return (double) Long.parseLong(line.replaceAll("\\D", "")) * 1024 / 1e6;
    }

    private void put(String name, double[][] bySide) {
        for (int side = 0; side < 2; side++) {
            figures.put(SIDES.get(side) + "_" + name, median(bySide[side]));
        }
    }

    private static double median(double[] values) {
        return Arrays.stream(values).sorted().toArray()[values.length / 2];
    }
}
