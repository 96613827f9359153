package io.gossamer.cluster.environment;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.cluster.Command;
import io.gossamer.cluster.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The mode used on macOS and Alpine, as far as Debian can show it: BusyBox tools, and no native code but RocksDB's from its jar. */
@NeedsRoot
@Tag("extended")
class PortableModeIT {
    private static final String SETUP = """
            mount -t tmpfs tmpfs /mnt/gossamer/lib/native
            mount -t tmpfs tmpfs /tmp
            mount -t tmpfs tmpfs /mnt/tools
            busybox --install -s /mnt/tools
            ln -sf /usr/bin/cksum /mnt/tools
            mount --bind /bin/busybox /bin/sh
            """;

    @Test
    void daemonsMeasureWithoutNativeNetworking() throws IOException {
        try (Sandbox host = portableHost()) {
            startAgent(host, "n1", "");
            Process n2 = startAgent(host, "n2", "--port-base 7411 --join 127.0.0.1");
            host.awaitLog("n2", "link.up", 180);

            assertThat(Files.readString(Path.of("/proc/" + n2.pid() + "/maps")))
                    .contains("/tmp/librocksdbjni")
                    .doesNotContain("jnidispatch", "epoll", "tcnative");
            assertThat(host.run(Sandbox.lean(), Sandbox.LAUNCHER, "status", "--timeout", "60s", "-o", "json")
                            .text())
                    .contains("\"stampMethod\": \"user");
            assertThat(host.log("n1") + host.log("n2")).doesNotContain("\tat ", "ERROR");
        }
    }

    @Test
    @Tag("soak")
    void demoSucceeds() throws IOException {
        try (Sandbox host = portableHost()) {
            Command.Outcome demo = host.run(Sandbox.bare(), 600, Sandbox.LAUNCHER, "demo");
            assertThat(demo.code()).as(demo.text()).isZero();
        }
    }

    private static Process startAgent(Sandbox host, String name, String options) throws IOException {
        String command =
                "%s agent --bind 127.0.0.1 --name %s --data-dir /tmp/%<s %s".formatted(Sandbox.LAUNCHER, name, options);
        return host.start(name, Sandbox.lean(), command.split(" "));
    }

    private static Sandbox portableHost() throws IOException {
        Needs.that(Files.isExecutable(Path.of("/bin/busybox")), "busybox is installed");
        return Sandbox.withOwnNetwork(SETUP);
    }
}
