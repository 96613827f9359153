package io.gossamer.cluster.hosts;

import io.gossamer.cluster.Await;
import io.gossamer.cluster.PreviousRelease;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A daemon without {@code LANG}, as in a container, watches its host with the shipped defaults. */
@Tag("extended")
class BareLocaleIT {
    @Test
    void namesBeyondAsciiAreFollowedAndAlertedOn() throws Exception {
        try (IsolatedHost host = new IsolatedHost("curl", "python3")) {
            run(host, "mkdir -m 755 /mnt/büro /mnt/logs; mount -t tmpfs -o size=64m tmpfs /mnt/büro");
            host.startDaemon("web-1", 7401, "host: {logs: {files: [{path: /mnt/logs/*.log}]}}");
            run(host, "head -c 64M /dev/zero >/mnt/büro/data");

            Await.until("the lines of both files", 60, () -> {
                run(host, "echo crème >>/mnt/logs/café.log; echo plain >>/mnt/logs/app.log; sleep 1");
                String logs = host.get("logs").toString();
                return logs.contains("crème") && logs.contains("café") && logs.contains("plain");
            });
            Await.until(
                    "the page about the full disk",
                    120,
                    () -> host.summaries("firing").stream().anyMatch(page -> page.contains("/mnt/büro")));
        }
    }

    @Test
    @Tag("soak")
    void aSecretBeyondAsciiInTheEnvironmentStillJoinsTheLastRelease() throws Exception {
        Path released = PreviousRelease.V0_7.home();
        try (IsolatedHost host = new IsolatedHost("curl", "python3")) {
            run(host, """
        export GOSSAMER_NETWORK__SECRET='das Geheimnis fürs Büro'
        GOSSAMER_CDS=off '%s/bin/gossamer' agent --name old --bind 127.0.0.1 --data-dir /mnt/old --port-base 7501 >/mnt/old.log 2>&1 </dev/null &
        /mnt/gossamer/bin/gossamer agent --name new --bind 127.0.0.1 --data-dir /mnt/new --join 127.0.0.1:7501 >/mnt/new.log 2>&1 </dev/null &
        """.formatted(released));

            Await.until(
                    "a link between the two",
                    120,
                    () -> host.read("/mnt/new.log").contains("link.up"));
        }
    }

    /** The script goes through a file, because this JVM's own locale may be unable to pass it. */
    private static void run(IsolatedHost host, String script) throws IOException {
        host.write("/mnt/script", script);
        host.run("sh -e /mnt/script");
    }
}
