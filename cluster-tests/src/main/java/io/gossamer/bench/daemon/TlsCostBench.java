package io.gossamer.bench.daemon;

import io.gossamer.bench.report.Call;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.MeshProcesses;
import io.gossamer.control.security.Secrets;
import io.gossamer.proto.DrainRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * {@code tls-cost [--settle S] [--seconds S] [--rounds R]}: runs two meshes of three side by side, one without a secret and one with TLS.
 * Compares their idle CPU time over the same period, then the time from killing the leader to the next committed write.
 */
public final class TlsCostBench {
    private static final double CPU_RATIO_MAX = 1.15;
    private static final double FAILOVER_RATIO_MAX = 1.20;
    private static final int WAIT_SECONDS = 240;

    private TlsCostBench() {}

    /** True if both targets are met. */
    public static boolean run(Call call) throws IOException, InterruptedException {
        try (MeshProcesses plain = new MeshProcesses(call.launcher(), Files.createTempDirectory("gossamer-plain"));
                MeshProcesses tls = new MeshProcesses(call.launcher(), Files.createTempDirectory("gossamer-tls"))) {
            start(plain, Map.of());
            start(tls, Map.of("network.secret", Secrets.generate(), "tls.peer.mode", "required"));
            plain.awaitVoters(3, WAIT_SECONDS);
            tls.awaitVoters(3, WAIT_SECONDS);
            TimeUnit.SECONDS.sleep(call.number("settle", 120));
            double plainCpu = -cpuSeconds(plain);
            double tlsCpu = -cpuSeconds(tls);
            TimeUnit.SECONDS.sleep(call.number("seconds", 120));
            plainCpu += cpuSeconds(plain);
            tlsCpu += cpuSeconds(tls);
            System.out.printf(Locale.ROOT, "idle CPU of three nodes: plaintext %.2f s, TLS %.2f s%n", plainCpu, tlsCpu);
            int rounds = Math.max(1, call.number("rounds", 15));
            double[] plainFailover = new double[rounds];
            double[] tlsFailover = new double[rounds];
            for (int round = 0; round < rounds; round++) {
                plainFailover[round] = failoverSeconds(plain);
                tlsFailover[round] = failoverSeconds(tls);
                System.out.printf(
                        Locale.ROOT,
                        "failover: plaintext %.2f s, TLS %.2f s%n",
                        plainFailover[round],
                        tlsFailover[round]);
            }
            double failoverRatio = median(tlsFailover) / median(plainFailover);
            System.out.printf(
                    Locale.ROOT,
                    "{\"id\":\"tls-cost\",\"cpuRatio\":%.3f,\"plainFailoverSeconds\":%.2f,\"tlsFailoverSeconds\":%.2f,\"failoverRatio\":%.3f}%n",
                    tlsCpu / plainCpu,
                    median(plainFailover),
                    median(tlsFailover),
                    failoverRatio);
            return tlsCpu / plainCpu <= CPU_RATIO_MAX && failoverRatio <= FAILOVER_RATIO_MAX;
        }
    }

    private static void start(MeshProcesses mesh, Map<String, String> settings) throws IOException {
        List<String> seed = List.of(mesh.add("n1", List.of(), settings).start().gossipAddress());
        mesh.add("n2", seed, settings).start();
        mesh.add("n3", seed, settings).start();
    }

    private static double cpuSeconds(MeshProcesses mesh) {
        return mesh.running().stream()
                        .mapToLong(daemon -> ProcessHandle.of(daemon.pid())
                                .orElseThrow()
                                .info()
                                .totalCpuDuration()
                                .orElseThrow()
                                .toMillis())
                        .sum()
                / 1e3;
    }

    private static double failoverSeconds(MeshProcesses mesh) throws IOException {
        mesh.awaitVoters(3, WAIT_SECONDS);
        mesh.running().forEach(TlsCostBench::awaitWrite);
        DaemonProcess leader = mesh.leader().orElseThrow();
        leader.kill();
        double seconds = awaitWrite(mesh.running().get(0));
        leader.start();
        mesh.awaitComplete(WAIT_SECONDS);
        return seconds;
    }

    private static double awaitWrite(DaemonProcess node) {
        return Await.until(
                "a committed write",
                WAIT_SECONDS,
                () -> !node.api()
                        .drain(DrainRequest.getDefaultInstance())
                        .getText()
                        .isEmpty());
    }

    private static double median(double[] values) {
        return Arrays.stream(values).sorted().toArray()[values.length / 2];
    }
}
