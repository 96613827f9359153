package io.gossamer.cluster.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.gossamer.cluster.Await;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A daemon without privileges finds the logs of real nginx, and reads real journald and Python's syslog handler. */
@Tag("extended")
class StandardLogsIT {
    private static final String CLI = "/mnt/gossamer/bin/gossamer ";
    private static final String CONFIG =
            "host: {ignored_mounts: ['*'], logs: {discover: false, journal: always, syslog: '127.0.0.1:5514'}}";

    private IsolatedHost host;

    @Test
    void logsAreReadWithoutBeingListed() throws Exception {
        try (IsolatedHost opened = new IsolatedHost("nginx", "journalctl", "systemd-cat", "curl", "python3")) {
            host = opened;
            host.run("""
                    mount -t tmpfs tmpfs /var/log; mount -t tmpfs tmpfs /var/lib/nginx
                    install -d -m 750 -o 2001 -g adm /var/log/nginx
                    mkdir -p /run/systemd/journal /run/systemd/journald.conf.d /var/log/journal
                    printf '[Journal]\\nStorage=volatile\\nReadKMsg=no\\nAudit=\\n' >/run/systemd/journald.conf.d/test.conf
                    tr -d - </proc/sys/kernel/random/uuid >/mnt/machine-id; mount --bind /mnt/machine-id /etc/machine-id
                    """);
            String journald = startJournald();
            host.write(
                    "/mnt/nginx.conf",
                    "pid /mnt/nginx.pid; daemon off; events {} http { server { listen 8080; return 503; } }");
            host.start(2001, "nginx -c /mnt/nginx.conf");
            String daemon = host.startDaemon("web-1", 7401, CONFIG);

            followNginxAfterAReload(daemon);
            receivePythonsSyslog();
            readTheJournalAcrossAReboot(daemon, journald);
        }
    }

    private void followNginxAfterAReload(String daemon) throws IOException {
        awaitInPrograms("Set host.logs.discover: true");
        host.run(
                "curl -s 127.0.0.1:8080/history; sed -i 's/discover: false/discover: true/' /mnt/web-1.yaml; kill -HUP "
                        + daemon);
        awaitInPrograms("to the group adm, and restart the daemon.");
        host.run("chmod -R o+rX /var/log/nginx");
        awaitInPrograms("/var/log/nginx/access.log");
        host.run("curl -s '127.0.0.1:8080/test[1-3]'");
        assertThat(awaitLogs("nginx", 3))
                .allMatch(log -> log.get("severity").getAsString().equals("ERROR"))
                .map(log -> log.getAsJsonObject("attributes").get("url.path").getAsString())
                .containsExactly("/test3", "/test2", "/test1");
        assertThat(host.run(CLI + "programs"))
                .contains("nginx on web-1: Its access log has no durations", "$request_time");
        assertThat(host.run(CLI + "logs test /var/log/nginx/access.log")).contains("access (4)", "url.path=/history");
    }

    private void receivePythonsSyslog() throws IOException {
        host.write("/mnt/sender.py", """
                import logging, logging.handlers, socket, time
                logging.root.addHandler(logging.handlers.SysLogHandler(('127.0.0.1', 5514), socktype=socket.SOCK_STREAM))
                logging.error('shop: two\\nlines')
                logging.error('Mar  1 10:00:00 switch-7 shop: test')
                time.sleep(300)
                """);
        host.start(2002, "python3 /mnt/sender.py");
        assertThat(awaitLogs("shop", 2))
                .map(log -> log.get("body").getAsString())
                .containsExactly("test", "two\nlines");
        assertThat(host.run(CLI + "logs test --service shop"))
                .contains("switch-7")
                .doesNotContain("web-1");
    }

    /** To the journal, a reboot is a new boot id. */
    private void readTheJournalAcrossAReboot(String daemon, String journald) throws IOException {
        host.stop(daemon);
        host.run("systemd-cat -t job python3 -c 'import json; json.loads(\"{\")' || sleep 0.5");
        host.stop(journald);
        host.run(
                "cat /proc/sys/kernel/random/uuid >/mnt/boot-id; mount --bind /mnt/boot-id /proc/sys/kernel/random/boot_id");
        startJournald();
        host.startDaemon("web-1", 7401, CONFIG);
        assertThat(awaitLogs("job", 1).get(0).get("body").getAsString())
                .startsWith("Traceback")
                .contains("JSONDecodeError: Expecting");
        host.run("systemd-cat -t job echo booted");
        assertThat(awaitLogs("job", 2)).hasSize(2).first().asString().contains("booted");
    }

    private String startJournald() throws IOException {
        String pid = host.start(0, "/lib/systemd/systemd-journald");
        host.run(
                "until journalctl -q _PID=" + pid + " | grep -q .; do sleep 0.1; done; chmod -R o+rX /run/log/journal");
        return pid;
    }

    private void awaitInPrograms(String text) {
        Await.until(
                text,
                40,
                () -> host.attempt("sleep 0.3; curl -s 127.0.0.1:7405/api/v1/programs")
                        .text()
                        .contains(text));
    }

    private List<JsonObject> awaitLogs(String service, int count) throws IOException {
        String path = "logs?service=" + service;
        Await.until(
                count + " logs of " + service,
                30,
                () -> IsolatedHost.items(host.get(path), "logs").size() >= count);
        return IsolatedHost.items(host.get(path), "logs");
    }
}
