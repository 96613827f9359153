package io.gossamer.cluster.platform;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import org.jspecify.annotations.NullMarked;

/** The manual's commands for removing a service. */
@NullMarked
final class Uninstall {
    private Uninstall() {}

    /** Expects that no process and no data remain. */
    static void stopAndClean(SystemdHost host, boolean hasHelper) throws IOException {
        String manual = Files.readString(host.checkout().resolve("docs/install.md"));
        int start = manual.indexOf("systemctl disable --now");
        String commands = manual.substring(start, manual.indexOf("```", start));
        host.sh(hasHelper ? commands : commands.replace(" gossamer-docker", ""));
        assertThat(host.sh("pgrep -f 'io[.]gossamer' || find /var/lib /var/cache -type f -path '*/gossamer*/*'"))
                .isEmpty();
    }
}
