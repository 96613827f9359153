package io.gossamer.cluster.platform;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.Needs;
import io.gossamer.cluster.environment.NeedsRoot;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code init --service} on a host with Debian 12's Podman. The rules wait less than by default. */
@Tag("soak")
@NeedsRoot
@Timeout(600)
@NullMarked
class PodmanIT {
    private static final int WAIT_SECONDS = 90;
    private static final String PODMAN =
            "apt-get install -y --no-install-recommends -o DPkg::Options::=--force-unsafe-io podman";
    private static final String RUN = "podman run -d --network none --pull never --restart always --name ";

    @Test
    void aCrashPagesAndAStopDoesNot(@TempDir Path work) throws IOException {
        Assumptions.assumeTrue(SystemdHost.isSupported(), "the machine has version 1 control groups");
        Needs.that(SystemdHost.hasTools(), "runc, debootstrap and micromamba are installed");
        try (SystemdHost host = SystemdHost.create(ClusterTest.checkout(), work.resolve("web-1"))) {
            host.download(PODMAN);
            host.control("up");
            try {
                install(host);
                host.sh(RUN + "mail busybox sh -c 'printf %040000d 0; echo end; exec sleep 999'");
                host.sh(RUN + "web busybox httpd -f -p 80; " + RUN + "feed busybox sleep 999");
                host.await(WAIT_SECONDS, "gossamer logs --service mail -o json", '"' + "0".repeat(40_000) + "end\"");

                host.sh("podman stop -t 1 mail web; podman restart -t 1 feed");
                host.sh(RUN + "cart busybox sh -c 'sleep 5; echo no such table; exit 3'");

                assertThat(
                                host.awaitPages(
                                        WAIT_SECONDS,
                                        List.of(
                                                "workload_crash_loop: cart on web-1 crash-loops: exit code 3.*no such table.*")))
                        .noneMatch(line -> line.startsWith("workload_") || line.startsWith("program_"));
                assertThat(host.sh("gossamer logs --service mail -o json | grep -oE '0{100,}' | wc -l"))
                        .as("records of the long line, which is also in the journal")
                        .isEqualTo("1");
            } finally {
                System.out.println(
                        host.sh(
                                "journalctl -n 30 -u gossamer-docker -u gossamer; cat /var/lib/gossamer-docker/containers.json || true"));
            }
        }
    }

    private static void install(SystemdHost host) throws IOException {
        SystemdHost.run(
                "cp",
                "-a",
                ClusterTest.launcher().getParent().getParent().toString(),
                host.file("/opt/gossamer").toString());
        host.sh(PODMAN);
        host.receivePages();
        assertThat(host.sh("""
                # This host may not raise its limits.
                printf '[containers]\\ndefault_ulimits = ["nofile=1024:1024", "nproc=4096:4096"]\\n' >/etc/containers/containers.conf
                install -D /bin/busybox /srv/image/bin/busybox
                for name in sh sleep httpd; do ln -s busybox /srv/image/bin/$name; done
                tar -C /srv/image -c . | podman import - busybox
                ln -s /opt/gossamer/bin/gossamer /usr/local/bin
                printf 'GOSSAMER_CDS=off\\nGOSSAMER_JAVA_OPTS=-XX:TieredStopAtLevel=1\\n' >/etc/default/gossamer
                gossamer init --service --no-calls --set 'alerting.receivers=[{name: ops, type: webhook, url: "%s"}]' \\
                  --set 'alerting.rules={host_oom_kill: {enabled: false}, workload_unavailable: {parameters: {sustain_seconds: 2}}, workload_crash_loop: {parameters: {sustain_seconds: 8}}}'
                """.formatted(SystemdHost.WEBHOOK))).contains("to watch Podman's containers");
        host.await(WAIT_SECONDS, "ls /var/lib/gossamer/", "log-positions");
        assertThat(host.sh("stat -c '%U %a' /run/gossamer-podman.sock")).isEqualTo("gossamer-docker 600");
    }
}
