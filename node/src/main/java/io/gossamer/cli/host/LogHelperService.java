package io.gossamer.cli.host;

import io.gossamer.cli.exit.CommandException;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Sets up the systemd units of the helper that opens the logs of programs. */
@NullMarked
final class LogHelperService {
    static final String SOCKET = "gossamer-logs.socket";
    static final String ADD_LATER =
            "Logs that the daemon's user may not read are left out. `gossamer init --add-log-helper` adds them later.\n";

    private LogHelperService() {}

    /** Opens the helper's socket, and says what access it gives. The daemon's user must exist. */
    static void setUp(PrintStream out) throws IOException, InterruptedException {
        for (String unit : List.of("gossamer-logs.service", SOCKET)) {
            if (!SystemService.isInstalled(unit)) {
                SystemService.install(unit);
            }
        }
        try {
            out.println(
                    SystemService.start(SOCKET)
                            ? "Started " + SOCKET + " to read the logs of programs in /var/log, whoever owns them."
                            : "To read the logs of all programs, run `systemctl enable --now " + SOCKET + "`.");
        } catch (CommandException failed) {
            turnOff();
            throw failed;
        }
        out.println("Its helper opens no other file, no link and none of the system's own logs.");
        out.println("--no-log-helper leaves it out. To turn it off now:\n  systemctl disable --now " + SOCKET + "\n");
    }

    static void turnOff() throws IOException, InterruptedException {
        if (SystemService.isInstalled(SOCKET) && SystemService.isSystemdRunning()) {
            SystemService.run("systemctl", "disable", "--now", SOCKET);
        }
    }
}
