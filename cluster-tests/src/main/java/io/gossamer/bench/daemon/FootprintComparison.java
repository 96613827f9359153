package io.gossamer.bench.daemon;

import io.gossamer.bench.report.Call;
import io.gossamer.bench.report.Figures;
import io.gossamer.bench.report.Releases;
import io.gossamer.bench.traces.AgentWorkload;
import io.gossamer.bench.traces.TraceServer;
import io.gossamer.cluster.DaemonProcess;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * {@code footprint --against RELEASE [--settle T] [--seconds S]}: three voters and two non-voters of this build run beside those of
 * another release. After T seconds (600), their memory and CPU time are measured over S idle seconds (120). Then each mesh's voters
 * receive the spans of 2.5 requests a second for S seconds.
 */
@NullMarked
final class FootprintComparison {
    private static final int VOTERS = 3;
    private static final int SMALL = VOTERS + 1;
    private static final int SAMPLE_SECONDS = 2;
    private static final int REQUESTS_PER_SAMPLE = 5;
    private static final String CORE_PERCENT = "core_percent";

    private final InitialisedMesh current;
    private final InitialisedMesh released;
    private final Map<DaemonProcess, Map<String, Double>> readings = new HashMap<>();

    private FootprintComparison(InitialisedMesh current, InitialisedMesh released) {
        this.current = current;
        this.released = released;
    }

    static boolean run(Call call, String release) throws Exception {
        try (InitialisedMesh current = new InitialisedMesh(call.launcher());
                InitialisedMesh released = new InitialisedMesh(Releases.launcher(release))) {
            FootprintComparison comparison = new FootprintComparison(current, released);
            int seconds = call.number("seconds", 120);
            comparison.start();
            Thread.sleep(call.number("settle", 600) * 1_000L);
            comparison.measureIdle(seconds);
            current.awaitRole(VOTERS, false, VOTERS);
            released.awaitRole(VOTERS, false, VOTERS);
            comparison.measureBusy(seconds);
            return comparison.report();
        }
    }

    /** The last two members do not vote, and the last has the small setting, which older releases ignore. */
    private void start() throws IOException {
        for (int node = 0; node <= SMALL; node++) {
            for (InitialisedMesh mesh : List.of(current, released)) {
                if (node == VOTERS) {
                    mesh.awaitRole(0, true, VOTERS);
                }
                double seconds = mesh.grow(Map.of(
                        "GOSSAMER_RAFT__NEVER_VOTE",
                        String.valueOf(node >= VOTERS),
                        "GOSSAMER_MEMORY",
                        node == SMALL ? "small" : "normal"));
                readings(mesh.daemons().get(node)).put("start_seconds", seconds);
            }
        }
    }

    private void measureIdle(int seconds) throws IOException, InterruptedException {
        List<DaemonProcess> all = Stream.concat(current.daemons().stream(), released.daemons().stream())
                .toList();
        double[] before = new double[all.size()];
        for (int i = 0; i < before.length; i++) {
            before[i] = FootprintBench.cpuSeconds(all.get(i).pid());
        }
        long start = System.nanoTime();
        int samples = Math.max(1, seconds / SAMPLE_SECONDS);
        for (int i = 0; i < samples; i++) {
            Thread.sleep(SAMPLE_SECONDS * 1_000L);
            for (DaemonProcess daemon : all) {
                ResidentMemory.of(daemon.pid())
                        .forEach((name, megabytes) -> readings(daemon).merge(name, megabytes / samples, Double::sum));
            }
        }
        double elapsed = (System.nanoTime() - start) / 1e9;
        for (int i = 0; i < before.length; i++) {
            double used = FootprintBench.cpuSeconds(all.get(i).pid()) - before[i];
            readings(all.get(i)).put(CORE_PERCENT, 100 * used / elapsed);
        }
    }

    private void measureBusy(int seconds) throws IOException, InterruptedException {
        List<DaemonProcess> voters =
                Stream.concat(voters(current), voters(released)).toList();
        for (int i = 0; i < seconds / SAMPLE_SECONDS; i++) {
            List<byte[]> requests = AgentWorkload.recent((long) i * REQUESTS_PER_SAMPLE, REQUESTS_PER_SAMPLE);
            for (int node = 0; node < voters.size(); node++) {
                int status = TraceServer.of(voters.get(node)).post("/v1/traces", "bench", requests.get(node % VOTERS));
                if (status != 200) {
                    throw new IOException("Spans were refused with status " + status);
                }
            }
            Thread.sleep(SAMPLE_SECONDS * 1_000L);
        }
        for (DaemonProcess voter : voters) {
            readings(voter).put("busy_rss_mb", value(ResidentMemory.of(voter.pid()), ResidentMemory.TOTAL));
        }
    }

    private boolean report() {
        Figures figures = new Figures("footprint");
        Map<String, Double> ourVoter = medianVoter(current);
        Map<String, Double> theirVoter = medianVoter(released);
        Map<String, Double> ours = readings(current.daemons().get(VOTERS));
        Map<String, Double> theirs = readings(released.daemons().get(VOTERS));
        ourVoter.forEach((name, value) -> figures.put("current_" + name, value));
        theirVoter.forEach((name, value) -> figures.put("released_" + name, value));
        ours.forEach((name, value) -> figures.put("current_nonvoter_" + name, value));
        theirs.forEach((name, value) -> figures.put("released_nonvoter_" + name, value));
        figures.atMost("rss_ratio", ratio(ourVoter, theirVoter, ResidentMemory.TOTAL), 1);
        figures.put("nonvoter_rss_ratio", ratio(ours, theirs, ResidentMemory.TOTAL));
        figures.put("nonvoter_private_ratio", ratio(ours, theirs, ResidentMemory.PRIVATE));
        figures.atMost("current_nonvoter_rss_mb", value(ours, ResidentMemory.TOTAL), 165);
        Map<String, Double> small = readings(current.daemons().get(SMALL));
        small.forEach((name, value) -> figures.put("small_nonvoter_" + name, value));
        figures.atMost("small_nonvoter_rss_mb", value(small, ResidentMemory.TOTAL), 150);
        return figures.end();
    }

    private Map<String, Double> medianVoter(InitialisedMesh mesh) {
        Map<String, Double> medians = new TreeMap<>();
        for (String name : readings(mesh.daemons().get(0)).keySet()) {
            double[] values = voters(mesh)
                    .mapToDouble(voter -> value(readings(voter), name))
                    .sorted()
                    .toArray();
            medians.put(name, values[VOTERS / 2]);
        }
        return medians;
    }

    private Map<String, Double> readings(DaemonProcess daemon) {
        return readings.computeIfAbsent(daemon, unused -> new TreeMap<>());
    }

    private static Stream<DaemonProcess> voters(InitialisedMesh mesh) {
        return mesh.daemons().stream().limit(VOTERS);
    }

    private static double ratio(Map<String, Double> ours, Map<String, Double> theirs, String name) {
        return value(ours, name) / value(theirs, name);
    }

    private static double value(Map<String, Double> readings, String name) {
        return Objects.requireNonNull(readings.get(name), name);
    }
}
