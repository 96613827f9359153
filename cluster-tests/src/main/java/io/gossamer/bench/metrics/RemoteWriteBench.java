package io.gossamer.bench.metrics;

import io.gossamer.bench.history.PrometheusProcess;
import io.gossamer.bench.report.Call;
import io.gossamer.bench.report.Figures;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.MeshProcesses;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** {@code cluster-tests/bench remote-write [--rounds R]}: a daemon takes R samples of each series, and sends them to a distant Prometheus. */
public final class RemoteWriteBench {
    private static final int SERIES = 50_000;
    private static final long ROUND_TRIP_MILLIS = 250;

    private RemoteWriteBench() {}

    public static boolean run(Call call) throws Exception {
        Path directory = Files.createTempDirectory("gossamer-remote-write");
        try (MeshProcesses mesh = new MeshProcesses(call.launcher(), Files.createDirectory(directory.resolve("mesh")));
                PrometheusProcess store = new PrometheusProcess(directory, "{}");
                StoreGateway gateway = new StoreGateway(store.http().port())) {
            gateway.setGate(newConnection -> {
                // The handshakes of TCP and TLS would take a round trip each.
                TimeUnit.MILLISECONDS.sleep(ROUND_TRIP_MILLIS * (newConnection ? 3 : 1));
                return true;
            });
            DaemonProcess node = mesh.add("n1", List.of(), Map.of("metrics.remote_write", gateway.destination()))
                    .withShippedDefaults();
            return measure(new NodeClient(node.start()).awaitReady(), gateway, store, call.number("rounds", 30));
        } finally {
            DaemonProcess.deleteTree(directory);
        }
    }

    private static boolean measure(NodeClient node, StoreGateway gateway, PrometheusProcess store, int rounds)
            throws Exception {
        CounterLoad load = node.counters(0, SERIES, System.currentTimeMillis() - rounds * CounterLoad.INTERVAL_MILLIS);
        long startNanos = System.nanoTime();
        for (int round = 0; round < rounds; round++) {
            load.send(1);
        }
        Await.until(
                "all samples are sent",
                10 * rounds,
                () -> node.exported("gossamer_remote_write_samples") >= (double) load.acknowledged());
        Figures figures = new Figures("remote-write");
        figures.atLeast("samples_per_second", load.acknowledged() * 1e9 / (System.nanoTime() - startNanos), 50_000);
        figures.atLeast(
                "samples_stored",
                store.query("sum(count_over_time(x_total[1d]))").get(0),
                (double) load.acknowledged());
        figures.atMost("requests_rejected", gateway.rejected(), 0);
        figures.put("requests", gateway.accepted());
        figures.put("connections", gateway.connections());
        return figures.end();
    }
}
