package io.gossamer.cluster.environment;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.bench.traces.TracingTools;
import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.Kernel;
import io.gossamer.cluster.Needs;
import io.gossamer.cluster.platform.DockerHost;
import io.gossamer.cluster.platform.SystemdHost;
import io.gossamer.core.environment.Version;
import io.gossamer.text.Escape;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An unprivileged user follows the manual on two hosts that both run a Compose project, so their bridges have the same addresses. */
@NeedsRoot
@Tag("soak")
@Timeout(1_200)
class DockerQuickStartIT {
    private static final int WAIT_SECONDS = 120;
    private static final String PROJECT = """
            services:
              web: {image: "busybox:local", command: httpd -f -p 8080, ports: ["8080:8080"]}
            """;

    @Test
    void twoComposeHostsFormAMeshAndPage(@TempDir Path work) throws IOException {
        Assumptions.assumeTrue(SystemdHost.isSupported(), "the machine has version 1 control groups");
        Needs.that(SystemdHost.hasTools(), "runc, debootstrap and micromamba are installed");
        Needs.that(Files.exists(TracingTools.JAVA_AGENT), "cluster-tests/tracing-tools has been run");
        List<String> steps = QuickStart.withoutRoot();
        Path tarball = packDistribution(work);
        try (DockerHost one = DockerHost.boot(ClusterTest.checkout(), work.resolve("web-1"), 1);
                DockerHost two = DockerHost.boot(ClusterTest.checkout(), work.resolve("web-2"), 2)) {
            one.link(two);
            SystemdHost first = install(one, tarball, steps.get(0));
            SystemdHost second = install(two, tarball, steps.get(0));
            first.receivePages();

            String printed = start(first, steps.get(1));
            assertThat(printed).contains("This node's address is 10.77.0.1, on the default route.");
            assertThat(start(second, QuickStart.joinLine(printed))).contains("This node's address is 10.77.0.2");
            second.await(WAIT_SECONDS, asUser("gossamer status"), "2/2 alive", "all 2 links up");

            second.sh(asUser(steps.get(2)));
            first.await(WAIT_SECONDS, asUser(steps.get(3)), "shop");

            second.sh(asUser(steps.get(4).replace(QuickStart.WEBHOOK_IN_MANUAL, SystemdHost.WEBHOOK)));
            second.sh(asUser(steps.get(5)));
            first.await(WAIT_SECONDS, "cat /srv/pages/got/*", "firing");
        }
    }

    /** {@link QuickStartIT} covers the released tarball, which takes longer to build. */
    private static Path packDistribution(Path directory) throws IOException {
        String name = "gossamer-" + Version.get();
        Path tarball = directory.resolve(name + ".tar.gz");
        String distribution = ClusterTest.launcher().getParent().getParent().toString();
        SystemdHost.run(
                "tar",
                "-C",
                distribution,
                "--transform=s,^," + name + "/,S",
                "-I",
                "gzip -1",
                "-cf",
                tarball.toString(),
                "bin",
                "lib");
        return tarball;
    }

    private static SystemdHost install(DockerHost docker, Path tarball, String command) throws IOException {
        docker.composeUp("site", PROJECT);
        SystemdHost host = docker.system();
        host.sh("useradd --create-home user; ip route add default via 10.77.0.254");
        assertThat(host.sh("ip -brief address")).containsPattern("br-\\w+ +UP +172.18.0.1/");
        Path home = host.file("/home/user");
        Files.copy(tarball, home.resolve(tarball.getFileName()));
        SystemdHost.run("sh", "-ec", QuickStart.installShop(Path.of(System.getProperty("java.home")), home));
        host.sh("chown -R user /home/user");
        host.sh(asUser(command + "\necho \"export PATH=$PATH GOSSAMER_CDS=off GOSSAMER_JAVA_OPTS=" + Kernel.USUAL
                + "\" >.profile"));
        return host;
    }

    /** Leaves a command running, and returns what it has printed when its daemon is up. */
    private static String start(SystemdHost host, String command) throws IOException {
        host.sh("systemd-run --quiet -p StandardOutput=file:/root/terminal " + asUser(command));
        return host.await(WAIT_SECONDS, "cat /root/terminal", "Started node");
    }

    private static String asUser(String command) {
        return "setpriv --reuid user --regid user --clear-groups --reset-env sh -lec " + Escape.shell("cd; " + command);
    }
}
