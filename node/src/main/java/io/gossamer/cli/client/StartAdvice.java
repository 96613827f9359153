package io.gossamer.cli.client;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Says how to start the daemon on a host that has its systemd unit. One that is started by hand there would be another node, on the same ports. */
@NullMarked
public final class StartAdvice {
    private static final String UNIT = "gossamer.service";

    private StartAdvice() {}

    /** @param byHand the advice for a host without the unit */
    public static String or(String byHand) {
        return forService(Path.of("/")).orElse(byHand);
    }

    /** Whether this host starts a daemon when it boots. */
    public static boolean isServiceEnabled() {
        return isEnabled(Path.of("/"));
    }

    private static boolean isEnabled(Path root) {
        return Files.isSymbolicLink(root.resolve("etc/systemd/system/multi-user.target.wants/" + UNIT));
    }

    static Optional<String> forService(Path root) {
        if (Stream.of("etc", "lib", "usr/lib")
                .noneMatch(directory -> Files.exists(root.resolve(directory + "/systemd/system/" + UNIT)))) {
            return Optional.empty();
        }
        return Optional.of(
                isEnabled(root)
                        ? "start it with `sudo systemctl start gossamer` (`journalctl -u gossamer` says why it stopped)"
                        : "set up the service with `sudo gossamer init --service`");
    }
}
