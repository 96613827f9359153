package io.gossamer.cluster.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.cluster.Await;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The daemon restarts while the server behind a real nginx is stopped. */
@Tag("soak")
class RestartDuringIncidentIT {
    private static final String GOSSAMER = "/mnt/gossamer/bin/gossamer ";
    private static final String CONFIG =
            "host: {ignored_mounts: ['*'], logs: {discover: true}, programs: {established_after: 9s}}";

    @Test
    void theIncidentKeepsItsCauseAndSendsNothingMore() throws Exception {
        try (IsolatedHost host = new IsolatedHost("nginx", "python3", "curl")) {
            host.write("/mnt/nginx.conf", """
                    user www-data; pid /mnt/nginx.pid; daemon off; error_log /var/log/nginx/error.log; events {}
                    http { server { listen 8080; location / { proxy_pass http://127.0.0.1:8000; } } }
                    """);
            host.run("mount -t tmpfs -o mode=755 tmpfs /var/log/nginx; mount -t tmpfs tmpfs /var/lib/nginx");
            host.start(0, "nginx -c /mnt/nginx.conf");
            String server = host.start(2001, "python3 -m http.server -b 127.0.0.1 -d /mnt 8000");
            host.start(
                    2100,
                    "sh -c 'sleep 3; for i in $(seq 1200); do curl -s -m 4 -o /dev/null 127.0.0.1:8080; sleep 0.3; done'");
            String daemon = host.startDaemon("web", 7401, CONFIG);
            Await.until("a leader", 60, () -> host.read("/mnt/output-65534").contains("is the leader in term"));
            host.run(GOSSAMER + "targets add http://127.0.0.1:8080/ --name home");
            Thread.sleep(30_000);

            host.stop(server);
            Await.until("a page", 120, () -> !host.pages("firing").isEmpty());
            Thread.sleep(10_000);
            host.stop(daemon);
            host.startDaemon("web", 7401, CONFIG);
            Thread.sleep(90_000);

            assertThat(host.summaries("firing")).singleElement().asString().contains("on web has stopped");
            assertThat(host.pages("resolved")).isEmpty();
            assertThat(host.attempt(GOSSAMER + "alerts").text())
                    .contains("has stopped")
                    .doesNotContain("nothing answers");
        }
    }
}
