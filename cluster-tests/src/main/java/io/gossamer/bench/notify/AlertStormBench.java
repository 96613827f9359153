package io.gossamer.bench.notify;

import io.gossamer.bench.report.Call;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.MeshProcesses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** {@code alert-storm [--n N] [--rounds R]}: N alerts (1,000) fire at once on three voters with the shipped heap and go to three receivers. */
public final class AlertStormBench {
    private static final int GROUP_WAIT_SECONDS = 5;
    private static final double SECONDS_MAX = 10;

    private AlertStormBench() {}

    /** True if every round was delivered within the target. */
    public static boolean run(Call call) throws Exception {
        int alerts = call.number("n", 1_000);
        Path directory = Files.createTempDirectory("gossamer-storm");
        try (HttpSink sink = new HttpSink();
                MeshProcesses mesh = new MeshProcesses(call.launcher(), directory)) {
            FileFaults faults = new FileFaults(directory);
            for (int i = 0; i < 3; i++) {
                faults.addNode(
                                mesh,
                                Map.of(
                                        "alerting.receivers",
                                        "[{name: a, type: webhook, url: 'URL/hook'}, {name: b, type: slack, url: 'URL/slack'}, {name: c, type: teams, url: 'URL/teams'}]"
                                                .replace("URL", sink.url()),
                                        "alerting.route",
                                        "{receiver: log, group_wait: %ds, group_interval: 5s, routes: [{matchers: [rule=fault*], routes: [{receiver: a, continue: true}, {receiver: b, continue: true}, {receiver: c}]}]}"
                                                .formatted(GROUP_WAIT_SECONDS)))
                        .start();
            }
            mesh.awaitVoters(3, 300);
            double worst = 0;
            for (int round = 1; round <= call.number("rounds", 3); round++) {
                String prefix = "round" + round + "-host";
                int before = sink.accepted("/").size();
                double cpuBefore = cpuSeconds(mesh);
                long start = System.currentTimeMillis();
                faults.set(IntStream.range(0, alerts).mapToObj(i -> prefix + i).toList());
                awaitDelivered(mesh, sink, "firing", alerts * round);
                double seconds = (sink.accepted("/").stream()
                                                .mapToLong(HttpSink.Received::unixMillis)
                                                .max()
                                                .orElseThrow()
                                        - start)
                                / 1e3
                        - GROUP_WAIT_SECONDS;
                worst = Math.max(worst, seconds);
                System.out.printf(
                        "round %d: %d alerts in %d messages, the last %.1f s after the group wait; %.1f s of CPU; leader %s%n",
                        round,
                        alerts,
                        sink.accepted("/").size() - before,
                        seconds,
                        cpuSeconds(mesh) - cpuBefore,
                        peakMemory(mesh));
                faults.set(List.of());
                awaitDelivered(mesh, sink, "resolved", alerts * round);
            }
            System.out.printf("{\"id\":\"alert-storm\",\"n\":%d,\"maxSeconds\":%.2f}%n", alerts, worst);
            return worst <= SECONDS_MAX;
        }
    }

    private static void awaitDelivered(MeshProcesses mesh, HttpSink sink, String status, int total) {
        Await.until(
                total + " " + status + " alerts",
                120,
                () -> OutboxCrashBench.queued(mesh) == 0
                        && sink.alerts("/hook", status).stream()
                                        .map(alert -> alert.get("alertId"))
                                        .distinct()
                                        .count()
                                == total);
    }

    /** Of all daemons. Unlike the elapsed time, it hardly depends on what else the machine does. */
    private static double cpuSeconds(MeshProcesses mesh) {
        return mesh.daemons().stream()
                        .flatMap(daemon -> ProcessHandle.of(daemon.pid()).stream())
                        .flatMap(process -> process.info().totalCpuDuration().stream())
                        .mapToLong(Duration::toMillis)
                        .sum()
                / 1e3;
    }

    private static String peakMemory(MeshProcesses mesh) throws IOException {
        return Files.readAllLines(Path.of("/proc/" + mesh.leader().orElseThrow().pid() + "/status")).stream()
                .filter(line -> line.startsWith("VmHWM"))
                .findFirst()
                .orElse("")
                .replaceAll("\\s+", " ");
    }
}
