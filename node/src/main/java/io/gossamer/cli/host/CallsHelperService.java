package io.gossamer.cli.host;

import io.gossamer.cli.exit.CommandException;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/** Sets up the systemd service of the helper that measures calls. */
@NullMarked
final class CallsHelperService {
    /** What a host's owner is told when the helper is turned on. */
    static final String NOTICE = """
            The helper reads this host's TCP and DNS packets, including those of containers. It stores none of them.
            Only counts, timings, addresses, server names, routes, status codes and known error texts leave it.
            Ports in calls.exclude_ports are never read.""";

    static final String ADD_LATER =
            "The calls between programs are not measured. `gossamer init --add-calls` adds that later.\n";

    private static final String NAME = "gossamer-calls";
    static final String UNIT = NAME + ".service";

    private CallsHelperService() {}

    /** The daemon leaves the helper's options in its runtime directory, which the units of the first releases lack. */
    static void prepareDaemon() throws IOException {
        Path unit = Path.of("/etc/systemd/system/gossamer.service");
        if (Files.isRegularFile(unit) && !Files.readString(unit).contains("\nRuntimeDirectory=")) {
            Files.writeString(
                    Files.createDirectories(Path.of(unit + ".d")).resolve("calls.conf"),
                    "[Service]\nRuntimeDirectory=gossamer\n");
        }
    }

    /** Starts the helper, and says what it reads. Restart the daemon first, so that the helper gets the current excluded ports. */
    static void setUp(PrintStream out) throws IOException, InterruptedException {
        if (!SystemService.isInstalled(UNIT)) {
            SystemService.install(UNIT);
        }
        SystemService.addHelperUser(NAME, "/nonexistent");
        try {
            out.println(
                    SystemService.start(UNIT)
                            ? "Started " + UNIT + " to measure the calls between programs."
                            : "To measure the calls between programs, run `systemctl enable --now " + NAME + "`.");
        } catch (CommandException failed) {
            turnOff();
            throw failed;
        }
        out.println(NOTICE);
        out.println("--no-calls leaves it out. To turn it off now:\n  systemctl disable --now " + NAME + "\n");
    }

    static void turnOff() throws IOException, InterruptedException {
        if (SystemService.isInstalled(UNIT) && SystemService.isSystemdRunning()) {
            SystemService.run("systemctl", "disable", "--now", UNIT);
        }
    }
}
