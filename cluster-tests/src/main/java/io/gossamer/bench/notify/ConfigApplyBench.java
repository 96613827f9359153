package io.gossamer.bench.notify;

import io.gossamer.bench.report.Call;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.MeshProcesses;
import io.gossamer.proto.ApplyConfigRequest;
import io.gossamer.proto.MeshConfigurationGrpc;
import java.nio.file.Files;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** {@code config-apply [--n N] [--rounds R]}: the time from applying a receiver until the last of N daemons (6) has it in use. */
public final class ConfigApplyBench {

    private static final double SECONDS_MAX = 2;

    private ConfigApplyBench() {}

    /** True if every round met the target. */
    public static boolean run(Call call) throws Exception {
        int nodes = call.number("n", 6);
        try (MeshProcesses mesh = new MeshProcesses(call.launcher(), Files.createTempDirectory("gossamer-apply"))) {
            for (int i = 1; i <= nodes; i++) {
                mesh.add(
                                "n" + i,
                                mesh.daemons().stream()
                                        .limit(1)
                                        .map(DaemonProcess::gossipAddress)
                                        .toList(),
                                Map.of())
                        .start();
            }
            mesh.awaitVoters(MeshProcesses.votersFor(nodes), 300);

            mesh.awaitComplete(300);
            double worst = 0;
            for (int round = 0; round < call.number("rounds", 10); round++) {
                String name = "r" + round;
                long start = System.currentTimeMillis();
                MeshConfigurationGrpc.newBlockingStub(
                                mesh.daemons().get(round % nodes).api().getChannel())
                        .applyConfig(ApplyConfigRequest.newBuilder()
                                .setDocument("alerting: {receivers: [{name: " + name
                                        + ", type: webhook, url: 'http://127.0.0.1:9/'}]}")
                                .build());
                Pattern line = Pattern.compile("(\\S+) INFO .* version " + (round + 1) + " is in force");
                Await.until(
                        "the version on every node",
                        60,
                        () -> mesh.daemons().stream()
                                .allMatch(daemon -> loggedMillis(daemon, line).isPresent()));
                double seconds = (mesh.daemons().stream()
                                        .mapToLong(daemon ->
                                                loggedMillis(daemon, line).orElseThrow())
                                        .max()
                                        .orElseThrow()
                                - start)
                        / 1e3;
                worst = Math.max(worst, seconds);
                System.out.printf("round %d: %.2f s%n", round + 1, seconds);
            }
            System.out.printf("{\"id\":\"config-apply\",\"n\":%d,\"maxSeconds\":%.2f}%n", nodes, worst);
            return worst <= SECONDS_MAX;
        }
    }

    /** Polling the API would slow the daemons that are measured. */
    private static Optional<Long> loggedMillis(DaemonProcess daemon, Pattern line) {
        return daemon.logText()
                .lines()
                .map(line::matcher)
                .filter(Matcher::lookingAt)
                .findFirst()
                .map(found -> Instant.parse(found.group(1)).toEpochMilli());
    }
}
