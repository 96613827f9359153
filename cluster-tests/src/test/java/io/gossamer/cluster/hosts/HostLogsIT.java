package io.gossamer.cluster.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.gossamer.cluster.Await;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Real logger, rsyslog, logrotate and journald feed a daemon without privileges, which is stopped and killed meanwhile. */
@Tag("soak")
class HostLogsIT {
    private static final int LINES = 900;
    private static final String CONFIG = """
            host:
              ignored_mounts: ['*']
              logs:
                journal: always
                syslog: 127.0.0.1:5514
                files: [{path: /mnt/logs/*.log}, {path: /mnt/private/*.log}]
            """;

    private IsolatedHost host;

    private List<JsonObject> logs(String service) throws IOException {
        return IsolatedHost.items(host.get("logs?limit=1000&service=" + service), "logs");
    }

    private List<String> bodies(String service) throws IOException {
        return logs(service).stream().map(log -> log.get("body").getAsString()).toList();
    }

    @Test
    void everyLineArrivesOnce() throws Exception {
        try (IsolatedHost opened =
                new IsolatedHost("logger", "rsyslogd", "logrotate", "journalctl", "curl", "python3")) {
            host = opened;
            host.write("/mnt/rsyslog.conf", """
                    module(load="imuxsock" SysSock.Name="/mnt/rsyslog.socket")
                    if $programname == "renamed" then action(type="omfile" file="/mnt/logs/renamed.log" fileCreateMode="0644")
                    if $programname == "relayed" then action(type="omfwd" target="127.0.0.1" port="5514" protocol="tcp")
                    """);
            host.write("/mnt/logrotate.conf", """
                    rotate 5
                    /mnt/logs/renamed.log {
                      create 644
                      postrotate
                        kill -HUP $(cat /mnt/rsyslog.pid)
                      endscript
                    }
                    /mnt/logs/copied.log {
                      copytruncate
                    }
                    """);
            host.run("""
                    mkdir -m 755 /mnt/logs; install -d -m 750 -g adm /mnt/private; touch /mnt/logs/renamed.log /mnt/logs/copied.log
                    mount -t tmpfs tmpfs /var/log; mkdir -p /run/systemd/journal /run/systemd/journald.conf.d
                    printf '[Journal]\\nStorage=volatile\\nReadKMsg=no\\nAudit=\\n' >/run/systemd/journald.conf.d/test.conf
                    tr -d - </proc/sys/kernel/random/uuid >/mnt/machine-id; mount --bind /mnt/machine-id /etc/machine-id
                    rsyslogd -f /mnt/rsyslog.conf -i /mnt/rsyslog.pid </dev/null >/mnt/output-0 2>&1
                    """);
            host.start(0, "/lib/systemd/systemd-journald");
            String daemon = host.startDaemon("web-1", 7401, CONFIG);
            Await.until(
                    "the missing permissions",
                    30,
                    () -> host.get("status")
                            .toString()
                            .contains(
                                    "Cannot read the journal. Add the daemon's user to the group systemd-journal, and restart the daemon."));
            assertThat(host.get("status").toString())
                    .contains(
                            "Cannot read the logs in /mnt/private. Add the daemon's user to the group adm, and restart the daemon.");
            host.run("chmod -R o+rX /run/log/journal");

            // The three parts are rotated while the daemon runs, is stopped, and was killed.
            write(0);
            Thread.sleep(2_500);
            host.stop(daemon);
            write(1);
            daemon = host.startDaemon("web-1", 7401, CONFIG);
            Await.until(
                    "journalctl to run",
                    30,
                    () -> host.attempt("grep -qx journalctl /proc/[0-9]*/comm").code() == 0);
            Thread.sleep(3_000);
            host.run("echo before | logger -u /run/systemd/journal/dev-log -t journaled -p err; sleep 3");
            host.run(
                    "seq 1 50000 | sed 's/^/bulk /' >>/mnt/logs/bulk.log; while ! curl -s 127.0.0.1:7405/api/v1/logs?service=bulk | grep -q bulk; do :; done; kill -9 "
                            + daemon);
            write(2);
            host.run("echo meanwhile | logger -u /run/systemd/journal/dev-log -t journaled");
            host.startDaemon("web-1", 7401, CONFIG);
            host.run("""
                    logger -n 127.0.0.1 -P 5514 -d -t direct -p err udp
                    logger -n 127.0.0.1 -P 5514 -d --rfc3164 -t direct old
                    logger -n 127.0.0.1 -P 5514 -T --octet-count -t direct counted
                    logger -u /mnt/rsyslog.socket -t relayed '{"msg": "login", "password": "hunter2"}'
                    """);

            List<String> expected =
                    IntStream.rangeClosed(1, LINES).mapToObj(n -> "line " + n).toList();
            long total = 2 * LINES + 50_000;
            Await.untilEmpty("all lines", 40, () -> {
                Thread.sleep(1_000);
                List<Integer> counts = List.of(
                        bodies("renamed").size(),
                        bodies("copied").size(),
                        bodies("journaled").size(),
                        host.get("ingest-status").get("logs").getAsInt());
                return counts.get(0) >= LINES && counts.get(1) >= LINES && counts.get(2) >= 2 && counts.get(3) >= total
                        ? List.of()
                        : counts;
            });
            Thread.sleep(3_000);
            assertThat(bodies("renamed").stream().map(body -> body.replaceFirst(".*renamed: ", "")))
                    .containsExactlyInAnyOrderElementsOf(expected);
            assertThat(bodies("copied")).containsExactlyInAnyOrderElementsOf(expected);
            assertThat(bodies("journaled")).containsExactly("meanwhile", "before");
            assertThat(bodies("direct")).containsExactlyInAnyOrder("udp", "old", "counted");
            assertThat(logs("relayed"))
                    .singleElement()
                    .asString()
                    .contains("login", "password")
                    .doesNotContain("hunter2");
            assertThat(host.get("ingest-status").get("logs").getAsLong())
                    .isEqualTo(total + 6 + logs("systemd-journald").size());
            assertThat(host.summaries("firing")).isEmpty();
        }
    }

    private void write(int part) throws IOException {
        String lines =
                "seq %d %d | sed 's/^/line /' | tee -a /mnt/logs/copied.log | logger -u /mnt/rsyslog.socket -t renamed; sleep 0.3\n";
        int first = part * LINES / 3;
        host.run(lines.formatted(first + 1, first + 100) + (part == 0 ? "sleep 3\n" : "")
                + "logrotate -f -s /mnt/logrotate.state /mnt/logrotate.conf\n"
                + lines.formatted(first + 101, first + LINES / 3));
    }
}
