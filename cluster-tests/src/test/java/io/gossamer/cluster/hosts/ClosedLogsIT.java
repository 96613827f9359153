package io.gossamer.cluster.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.cluster.Await;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The commands that {@code programs} prints open logs with Red Hat's modes to a daemon without privileges, also after logrotate has run. */
@Tag("extended")
class ClosedLogsIT {
    private static final List<String> SERVICES = List.of("nginx", "Apache", "HAProxy");

    /** nginx is real. The other two are only named like their servers, and the test writes their lines. */
    private static final String SETUP = """
            mount -t tmpfs -o mode=755 tmpfs /var/log; mount -t tmpfs tmpfs /var/lib/nginx
            cd /var/log
            install -d -m 711 nginx; install -m 640 -o www-data /dev/null nginx/access.log
            install -d -m 700 httpd; install -m 644 /dev/null httpd/error_log
            install -m 600 /dev/null haproxy.log; install -m 600 /dev/null secure
            cp /usr/bin/python3 /mnt/httpd; cp /usr/bin/python3 /mnt/haproxy
            echo 'user www-data; pid /mnt/nginx.pid; daemon off; events {} http { server { listen 8080; return 503; } }' >/mnt/nginx.conf
            install -m 644 /dev/stdin /mnt/logrotate.conf <<'END'
            rotate 4
            create
            /var/log/nginx/*.log {
              create 0640 www-data root
              postrotate
                kill -USR1 $(cat /mnt/nginx.pid)
              endscript
            }
            /var/log/httpd/*log /var/log/haproxy.log {
            }
            END
            """;

    @Test
    void thePrintedCommandsOutlastRotation() throws IOException {
        try (IsolatedHost host = new IsolatedHost("nginx", "logrotate", "setfacl", "curl", "python3")) {
            host.run(SETUP);
            host.start(0, "nginx -c /mnt/nginx.conf");
            host.start(2002, "/mnt/httpd -m http.server -b 127.0.0.1 8081");
            host.start(2003, "/mnt/haproxy -m http.server -b 127.0.0.1 8082");
            host.startDaemon("web-1", 7401, "host: {ignored_mounts: ['*'], logs: {discover: true}}");
            awaitInPrograms(
                    host, "logs in /var/log/nginx.", "logs in /var/log/httpd.", "logs in /var/log/haproxy.log.");

            String printed = host.run("/mnt/gossamer/bin/gossamer programs");
            List<String> commands = printed.lines()
                    .filter(line -> line.contains("Run: "))
                    .map(line -> line.replaceFirst(".*Run: ", ""))
                    .toList();
            assertThat(commands).as(printed).hasSameSizeAs(SERVICES);
            host.run("sudo() { \"$@\"; }\n" + String.join("\n", commands));
            awaitInPrograms(
                    host, "\"/var/log/nginx/access.log\"", "\"/var/log/httpd/error_log\"", "\"/var/log/haproxy.log\"");
            writeAndFind(host, "before-rotation");

            // nginx has reopened its log once a request appears in the new file.
            host.run("""
                    logrotate --force --state /mnt/logrotate.state /mnt/logrotate.conf
                    until [ -s /var/log/nginx/access.log ]; do curl -s 127.0.0.1:8080; sleep 0.1; done
                    rm /var/log/*.1 /var/log/*/*.1""");
            writeAndFind(host, "after-rotation");

            assertThat(host.attempt(IsolatedHost.as(65_534) + "cat /var/log/secure")
                            .text())
                    .contains("Permission denied");
            assertThat(host.attempt(IsolatedHost.as(2002) + "cat /var/log/nginx/access.log")
                            .text())
                    .contains("Permission denied");
        }
    }

    private static void writeAndFind(IsolatedHost host, String word) throws IOException {
        host.run("curl -s 127.0.0.1:8080/%1$s; echo %1$s | tee -a /var/log/httpd/error_log /var/log/haproxy.log"
                .formatted(word));
        for (String service : SERVICES) {
            Await.until(
                    word + " from " + service,
                    40,
                    () -> host.get("logs?service=" + service).toString().contains(word));
        }
    }

    private static void awaitInPrograms(IsolatedHost host, String... parts) {
        Await.untilEmpty("programs to have " + List.of(parts), 60, () -> {
            String reply = host.get("programs").toString();
            return List.of(parts).stream().allMatch(reply::contains) ? List.of() : List.of(reply);
        });
    }
}
