package io.gossamer.bench.daemon;

import io.gossamer.bench.report.Call;
import io.gossamer.bench.report.Figures;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.platform.DockerHost;
import io.gossamer.cluster.platform.SystemdHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/** {@code docker-helper [--n CONTAINERS] [--seconds S]}: the helper's service beside containers that each log a line a second and have a health check. Needs root. */
@NullMarked
public final class DockerHelperBench {
    private static final String PROJECT = """
            services:
              web:
                image: busybox:local
                command: sh -c 'while sleep 1; do echo "finished job $$((n += 1)) of the queue default in 12 ms"; done'
                healthcheck: {test: "true", interval: 10s}
                scale: %d
            """;

    private DockerHelperBench() {}

    public static boolean run(Call call) throws Exception {
        int containers = call.number("n", 30);
        Path checkout = Path.of("").toAbsolutePath();
        Path directory = Files.createTempDirectory("gossamer-bench");
        try (DockerHost docker = DockerHost.boot(checkout, directory.resolve("web-1"), 1)) {
            SystemdHost host = docker.system();
            docker.composeUp("shop", PROJECT.formatted(containers));
            SystemdHost.run(
                    "cp",
                    "-a",
                    checkout + "/node/target/gossamer",
                    host.file("/opt").toString());
            host.sh("echo GOSSAMER_CDS=off >/etc/default/gossamer; /opt/gossamer/bin/gossamer init --service");
            host.await(
                    120, "echo =$(grep -rl finished /var/lib/gossamer-docker/logs | wc -l)=", "=" + containers + "=");
            return measure(host, containers, call.number("seconds", 120));
        } finally {
            DaemonProcess.deleteTree(directory);
        }
    }

    private static boolean measure(SystemdHost host, int containers, int seconds)
            throws IOException, InterruptedException {
        String process = "/proc/" + host.sh("systemctl show -P MainPID gossamer-docker");
        // One tick a second is a percent of a core.
        String ticks = "awk '{print $14 + $15}' " + process + "/stat";
        String lines = "cat /var/lib/gossamer-docker/logs/*/*.log | wc -l";
        long began = System.nanoTime();
        double ticksBefore = number(host, ticks);
        double linesBefore = number(host, lines);
        Thread.sleep(1000L * seconds);
        double elapsed = (System.nanoTime() - began) / 1e9;
        Figures figures = new Figures("docker-helper");
        figures.put("containers", containers);
        figures.atMost("core_percent", (number(host, ticks) - ticksBefore) / elapsed, 0.5);
        figures.put("lines_per_second", (number(host, lines) - linesBefore) / elapsed);
        figures.atMost("resident_megabytes", megabytes(host, process, "VmRSS"), 50);
        figures.put("anonymous_megabytes", megabytes(host, process, "RssAnon"));
        return figures.end();
    }

    private static double megabytes(SystemdHost host, String process, String field) throws IOException {
        return number(host, "awk '/^" + field + "/ {print $2}' " + process + "/status") * 1024 / 1e6;
    }

    private static double number(SystemdHost host, String script) throws IOException {
        return Double.parseDouble(host.sh(script));
    }
}
