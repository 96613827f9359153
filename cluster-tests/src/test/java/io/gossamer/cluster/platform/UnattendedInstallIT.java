package io.gossamer.cluster.platform;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.Needs;
import io.gossamer.cluster.environment.NeedsRoot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the manual's three commands for an unattended installation on three hosts with systemd. */
@Tag("soak")
@NeedsRoot
@Timeout(900)
class UnattendedInstallIT {
    /** Debian resolves a host's own name to a loopback address. */
    private static final String PREPARE = """
            printf '127.0.0.1 localhost\\n10.77.0.1 web-1\\n10.77.0.2 web-2\\n10.77.0.3 web-3\\n' |
              sed "s/.* $(cat /etc/hostname)$/127.0.1.1 $(cat /etc/hostname)/" >/etc/hosts
            ip route add default dev lan
            umask 077; echo 0123456789abcdef0123456789abcdef0123456789abcdef >/root/gossamer.secret
            """;

    @Test
    void theSameCommandsOnEveryHostFormOneMeshAndCanBeRepeated(@TempDir Path work) throws IOException {
        Assumptions.assumeTrue(SystemdHost.isSupported(), "the machine has version 1 control groups");
        Needs.that(SystemdHost.hasTools(), "runc, debootstrap and micromamba are installed");
        Path checkout = ClusterTest.checkout();
        List<String> commands = Files.readString(checkout.resolve("docs/install.md"))
                .lines()
                .dropWhile(line -> !line.equals("## Unattended installation"))
                .dropWhile(line -> !line.startsWith("```"))
                .skip(1)
                .takeWhile(line -> !line.startsWith("```"))
                .toList();
        assertThat(commands).hasSize(3);
        String install = commands.get(0).replace("VERSION", "*");
        String init = commands.get(1);

        try (SystemdHost first = SystemdHost.create(checkout, work.resolve("web-1"));
                SystemdHost second = SystemdHost.create(checkout, work.resolve("web-2"));
                SystemdHost third = SystemdHost.create(checkout, work.resolve("web-3"))) {
            List<SystemdHost> hosts = List.of(first, second, third);
            for (SystemdHost host : hosts) {
                Packages.DEB.copyTo(host);
                host.control("up", String.valueOf(hosts.indexOf(host) + 1));
                host.removeJava();
                host.sh(PREPARE);
            }
            first.control("link", second.directory().toString());
            first.control("link", third.directory().toString());
            for (SystemdHost host : hosts.reversed()) {
                host.sh(install + "\n" + init);
            }

            for (SystemdHost host : hosts) {
                // The machine that runs the test may have a problem of its own.
                assertThat(host.sh(commands.get(2) + " || [ $? = 1 ]")).contains("voters 3/3");
                assertThat(host.sh(install + "\n" + init)).contains("Nothing changed.");
            }
            second.await(60, "gossamer status", "all 6 links up");
        }
    }
}
