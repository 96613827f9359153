package io.gossamer.calls.helper;

import io.gossamer.calls.observer.Observer;
import io.gossamer.core.os.Signals;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** {@code gossamer calls-helper}: runs the observer, with the options of its command line or those that the daemon has left for it. */
@SuppressWarnings("SystemOut") // It has no logging library, and its supervisor keeps what it prints.
public final class HelperMain {
    private static final String HELP = """
            Usage: gossamer calls-helper --directory DIR [--exclude-ports PORT,...] [--budget PACKETS] [--parent PID]
                   gossamer calls-helper --directory DIR --options FILE
            Measure the calls between programs from this host's packets. It needs CAP_NET_RAW.
            `gossamer init --add-calls` sets it up as a service, and an agent with calls.observe starts it itself.

              --directory DIR        Write reports for the daemon here.
              --exclude-ports PORTS  Never read the packets of these ports.
              --budget PACKETS       Read at most this many packets a second, and sample above that.
              --parent PID           End when this process ends.
              --options FILE         Wait until the daemon has written the ports and the budget here, and end when they change.""";
    private static final long POLL_MILLIS = 2_000;

    private HelperMain() {}

    public static void main(String[] given) throws InterruptedException {
        List<String> arguments = new ArrayList<>(List.of(given));
        if (arguments.contains("--help") || arguments.contains("-h")) {
            System.out.println(HELP);
            return;
        }
        if (arguments.contains("--options")) {
            if (given.length != 4 || !given[0].equals("--directory") || !given[2].equals("--options")) {
                exit(2, "--options FILE follows --directory DIR, and takes the place of the other options");
            }
            arguments.subList(2, 4).clear();
            try {
                markUntilStopped(new HelperMarker(Path.of(given[1])));
                arguments.addAll(follow(new HelperOptions(Path.of(given[3]))));
            } catch (IOException e) {
                exit(1, "cannot start: " + e);
            }
        }
        Observer.main(arguments.toArray(String[]::new));
    }

    private static void markUntilStopped(HelperMarker marker) throws IOException {
        marker.markStarted();
        Signals.onEach("TERM", () -> {
            try {
                marker.markStopped();
                System.exit(0);
            } catch (IOException e) {
                exit(1, "cannot record that it was stopped: " + e);
            }
        });
    }

    /** No packet is read before the excluded ports are known. After a change, the supervisor starts the helper again. */
    private static List<String> follow(HelperOptions options) throws IOException, InterruptedException {
        Optional<List<String>> found = options.read();
        if (found.isEmpty()) {
            System.err.println("Waiting for the daemon to write " + options.file());
        }
        while (found.isEmpty()) {
            Thread.sleep(POLL_MILLIS / 4);
            found = options.read();
        }
        List<String> first = found.get();
        Thread watcher = new Thread(() -> exitOnChange(options, first), "options");
        watcher.setDaemon(true);
        watcher.start();
        return first;
    }

    private static void exitOnChange(HelperOptions options, List<String> first) {
        try {
            while (options.read().orElse(first).equals(first)) {
                Thread.sleep(POLL_MILLIS);
            }
            exit(0, "the settings have changed; ending, to be started with the new ones");
        } catch (IOException | InterruptedException e) {
            exit(1, "cannot follow the settings: " + e);
        }
    }

    private static void exit(int status, String reason) {
        System.err.println("gossamer calls-helper: " + reason);
        System.exit(status);
    }
}
