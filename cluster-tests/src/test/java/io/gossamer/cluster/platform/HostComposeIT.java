package io.gossamer.cluster.platform;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.Needs;
import io.gossamer.cluster.environment.NeedsRoot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code compose.host.yaml} as the manual says, on a host with its own network. */
@NullMarked
@Tag("soak")
@NeedsRoot
@Timeout(600)
class HostComposeIT {
    /** Like the image of the Dockerfile, but on this host's Java, because there is no registry. */
    private static final String IMAGE = """
            useradd --uid 7401 --user-group --no-create-home gossamer
            install -d -o 7401 -g 7401 -m 700 /var/lib/gossamer
            install -d -o 7402 -g 7401 -m 750 /var/lib/gossamer-docker
            cd /
            tar -c --exclude 'usr/bin/docker*' --exclude 'usr/bin/containerd*' --exclude usr/bin/ctr \\
                --no-recursion opt opt/gossamer run usr usr/lib var var/lib tmp --recursion \\
                bin lib lib64 etc usr/bin usr/lib64 usr/lib/jvm usr/lib/*-linux-gnu opt/gossamer/{bin,lib} var/lib/gossamer* |
              docker import -c 'USER 7401:7401' -c 'ENTRYPOINT ["gossamer"]' -c 'CMD ["agent"]' \\
                -c 'ENV PATH=/opt/gossamer/bin:/usr/bin GOSSAMER_CDS=off GOSSAMER_MEMORY=small' - gossamer:local
            """;

    private static final String COMPOSE =
            "DOCKER_GID=$(stat -c %g /run/docker.sock) docker compose -f /srv/compose.yaml ";
    private static final String STATUS = COMPOSE + "exec -T agent gossamer status";
    private static final String PACKET_SOCKETS = "tail -n +2 /proc/net/packet";

    @Test
    void oneProfileTurnsCallsOn(@TempDir Path work) throws IOException {
        Assumptions.assumeTrue(SystemdHost.isSupported(), "the machine has version 1 control groups");
        Needs.that(SystemdHost.hasTools(), "runc, debootstrap and micromamba are installed");
        try (DockerHost docker = DockerHost.boot(ClusterTest.checkout(), work.resolve("web-1"), 1)) {
            SystemdHost host = docker.system();
            SystemdHost.run(
                    "cp",
                    "-a",
                    ClusterTest.launcher().getParent().getParent().toString(),
                    host.file("/opt/gossamer").toString());
            Files.copy(ClusterTest.checkout().resolve("packaging/compose.host.yaml"), host.file("/srv/compose.yaml"));
            assertThat(host.sh(COMPOSE + "config")).doesNotContain("NET_RAW");
            assertThat(host.sh(COMPOSE + "--profile calls config")).contains("NET_RAW");

            host.sh(IMAGE);
            host.sh(COMPOSE + "run -T --rm agent init --advertise 10.77.0.1; " + COMPOSE + "up -d");
            host.await(90, STATUS, "not measured", "--profile calls");
            assertThat(host.sh(PACKET_SOCKETS)).isEmpty();

            host.sh(COMPOSE + "--profile calls up -d");
            host.await(60, STATUS + "; " + COMPOSE + "logs calls", "  measured from this host's packets");
            assertThat(host.sh("cat /proc/$(pgrep -f 'calls[.]helper[.]HelperMain')/status"))
                    .contains("Uid:\t7403\t7403\t7403", "CapPrm:\t0000000000002000", "NoNewPrivs:\t1");

            host.sh(COMPOSE + "rm -sf calls");
            assertThat(host.await(60, STATUS, "--profile calls")).doesNotContain("Calls are not measured");
            assertThat(host.sh(PACKET_SOCKETS)).isEmpty();
        }
    }
}
