package io.gossamer.host.programs;

import io.gossamer.topology.Product;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Names programs by their commands. A program that is no {@link Product} is discovered too. */
public final class KnownPrograms {
    /** These start or wrap other programs, and own no sockets themselves. */
    private static final Set<String> WRAPPERS = Set.of(
            ("sh bash dash ash zsh fish sleep sudo su runuser setpriv nohup timeout env time tini docker-init dumb-init"
                            + " catatonit pause cron crond atd agetty login tail cat tee less watch logger tmux screen unshare nsenter runsv runsvdir s6-supervise (sd-pam)")
                    .split(" "));

    private KnownPrograms() {}

    /** The name of the server that a package contains. */
    public static Optional<String> ofPackage(String name) {
        return Product.ofPackage(name).map(Product::title);
    }

    static List<Integer> usualPorts(String name) {
        return Product.listedAs(name).map(Product::ports).orElse(List.of());
    }

    /** These run as root on most hosts, and open a TCP port only if they are set up to. */
    static boolean seldomListens(String command) {
        return command.matches("r?syslogd|syslog-ng|dhclient|udevd|dbus-daemon|auditd|irqbalance");
    }

    static boolean isWrapper(String command) {
        return WRAPPERS.contains(command) || command.endsWith(".sh");
    }

    static String ofUnit(String service) {
        return service.substring(0, service.length() - ".service".length());
    }

    static String name(String command, Scope scope) {
        if (!scope.unit().isEmpty() && !scope.isSession() && Product.isRuntime(command)) {
            return ofUnit(scope.unit());
        }
        return Product.ofCommand(command).map(Product::title).orElse(command.split(" -", 2)[0]);
    }
}
