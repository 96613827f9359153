package io.gossamer.bench.metrics;

import io.gossamer.bench.report.Call;
import io.gossamer.bench.report.Figures;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.MeshProcesses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/**
 * {@code cluster-tests/bench mirror [--seconds S] [--n NODES]}: two meshes of two daemons run side by side, one with copies and one without.
 * They idle, take samples and take logs, each for S seconds. Then the one with copies grows to N nodes under a load per node.
 */
public final class MirrorBench {
    private static final int SERIES = 50_000;
    private static final int LINES = 5_000;

    private final Figures figures = new Figures("mirror");
    private final MeshProcesses with;
    private final MeshProcesses without;
    private final int seconds;

    private interface Load {
        void send(NodeClient node, int second) throws Exception;
    }

    private MirrorBench(MeshProcesses with, MeshProcesses without, int seconds) {
        this.with = with;
        this.without = without;
        this.seconds = seconds;
    }

    public static boolean run(Call call) throws Exception {
        try (MeshProcesses with = new MeshProcesses(call.launcher(), Files.createTempDirectory("gossamer-mirror"));
                MeshProcesses without =
                        new MeshProcesses(call.launcher(), Files.createTempDirectory("gossamer-mirror"))) {
            return new MirrorBench(with, without, call.number("seconds", 60)).measure(call.number("n", 6));
        }
    }

    private boolean measure(int nodes) throws Exception {
        grow(with, 2, true);
        grow(without, 2, false);
        TimeUnit.SECONDS.sleep(seconds);
        figures.atMost("idle_mb_more", (megabytes(with) - megabytes(without)) / 2, 10);

        long start = System.currentTimeMillis() - 2L * seconds * CounterLoad.INTERVAL_MILLIS;
        Map<NodeClient, CounterLoad> counters = new HashMap<>();
        compare(
                "samples",
                "series",
                15,
                (node, second) -> counters.computeIfAbsent(node, first -> node.counters(0, SERIES, start))
                        .send(1));
        figures.put(
                "sent_bytes_per_sample",
                first(with).exported("gossamer_mirror_sent_bytes")
                        / counters.values().iterator().next().acknowledged());
        compare("logs", "errors", 2, (node, second) -> {
            for (int part = 0; part < 5; part++) {
                node.log(
                        9,
                        new Random(second * 5L + part)
                                .ints(LINES / 5, 0, Integer.MAX_VALUE)
                                .mapToObj(id -> "GET /orders/" + id + " answered 200 to customer " + id % 9_973 + " in "
                                        + id % 97 + " ms")
                                .toList());
            }
            node.log(17, List.of("payment " + second + " failed"));
        });

        without.daemons().forEach(DaemonProcess::kill);
        double few = figures.put("bytes_per_second_and_node_of_2", traffic());
        grow(with, nodes, true);
        figures.atMost("traffic_ratio_of_larger_mesh", traffic() / few, 1.2);
        return figures.end();
    }

    private static void grow(MeshProcesses mesh, int size, boolean copies) throws IOException {
        while (mesh.daemons().size() < size) {
            List<String> seeds = mesh.daemons().stream()
                    .limit(1)
                    .map(DaemonProcess::gossipAddress)
                    .toList();
            mesh.add(
                            "n" + mesh.daemons().size(),
                            seeds,
                            Map.of("mirror.enabled", Boolean.toString(copies), "host.watch", "true"))
                    .start();
        }
        mesh.awaitComplete(180);
    }

    private static NodeClient first(MeshProcesses mesh) {
        return new NodeClient(mesh.daemons().get(0));
    }

    /** The first half warms up. The lag is read at both meshes, so that reading it costs them the same. */
    private void compare(String name, String feed, int lagSecondsMax, Load load) throws Exception {
        double withBefore = 0;
        double withoutBefore = 0;
        double lag = 0;
        String gauge = "gossamer_mirror_lag_seconds{feed=\"" + feed;
        for (int second = 0; second < 2 * seconds; second++) {
            long began = System.nanoTime();
            if (second == seconds) {
                withBefore = cpuSeconds(with);
                withoutBefore = cpuSeconds(without);
            }
            load.send(first(without), second);
            load.send(first(with), second);
            if (second < seconds) {
                first(without).exported(gauge);
                lag = Math.max(lag, first(with).exported(gauge));
            }
            TimeUnit.NANOSECONDS.sleep(1_000_000_000 - (System.nanoTime() - began));
        }
        double base = figures.put(name + "_cpu_seconds_without", cpuSeconds(without) - withoutBefore);
        figures.atMost(name + "_cpu_ratio", (cpuSeconds(with) - withBefore) / base, 1.3);
        figures.atMost(feed + "_lag_seconds", lag, lagSecondsMax);
    }

    /** The mean of all nodes, each of which takes 2,000 samples a second. */
    private double traffic() throws Exception {
        List<NodeClient> nodes = with.daemons().stream().map(NodeClient::new).toList();
        long start = System.currentTimeMillis() - seconds * CounterLoad.INTERVAL_MILLIS;
        List<CounterLoad> loads =
                nodes.stream().map(node -> node.counters(SERIES, 2_000, start)).toList();
        double before = 0;
        for (int second = 0; second <= seconds / 2; second++) {
            for (CounterLoad load : loads) {
                load.send(1);
            }
            before = second == 0 ? sentBytes(nodes) : before;
            TimeUnit.SECONDS.sleep(1);
        }
        return (sentBytes(nodes) - before) / nodes.size() / (seconds / 2.0);
    }

    private static double sentBytes(List<NodeClient> nodes) throws Exception {
        long now = System.nanoTime();
        double bytes = 0;
        for (NodeClient node : nodes) {
            node.awaitCopied(now);
            bytes += node.exported("gossamer_mirror_sent_bytes");
        }
        return bytes;
    }

    private static double cpuSeconds(MeshProcesses mesh) {
        return mesh.daemons().stream()
                .mapToDouble(node -> ProcessHandle.of(node.pid())
                                .flatMap(process -> process.info().totalCpuDuration())
                                .orElseThrow()
                                .toMillis()
                        / 1e3)
                .sum();
    }

    private static double megabytes(MeshProcesses mesh) throws IOException {
        double total = 0;
        for (DaemonProcess node : mesh.daemons()) {
            total += MetricsBench.number(Files.readString(Path.of("/proc/" + node.pid() + "/status")), "VmRSS:")
                    * 1024
                    / 1e6;
        }
        return total;
    }
}
