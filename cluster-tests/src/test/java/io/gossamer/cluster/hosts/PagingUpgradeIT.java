package io.gossamer.cluster.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.PreviousRelease;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two sites share one nginx with its default log format. One fails under release 0.7 and is silenced, and the other after the upgrade. */
@Tag("soak")
class PagingUpgradeIT {
    private static final String GOSSAMER = "/mnt/gossamer/bin/gossamer ";
    private static final String SETTINGS = "host: {logs: {discover: true}}";
    private static final String SITES = """
            mount -t tmpfs -o mode=755 tmpfs /var/log
            mkdir /var/log/nginx /mnt/empty
            cat >/mnt/nginx.conf <<END
            user www-data; error_log /var/log/nginx/error.log; events {}
            http {
                server { listen 81; access_log /var/log/nginx/shop.access.log; location / { proxy_pass http://127.0.0.1:8081; } }
                server { listen 82; access_log /var/log/nginx/blog.access.log; location / { proxy_pass http://127.0.0.1:8082; } }
            }
            END
            nginx -c /mnt/nginx.conf
            for app in carts posts; do
                echo 'import http.server, os, sys; os.chdir("/mnt/empty"); sys.stderr = open(os.devnull, "w")
            http.server.ThreadingHTTPServer(("127.0.0.1", int(sys.argv[1])), http.server.SimpleHTTPRequestHandler).serve_forever()' >/mnt/$app.py
            done
            """;

    @Test
    void anOpenIncidentSurvivesTheUpgradeAndDoesNotHideTheNextOutage() throws Exception {
        try (IsolatedHost host = new IsolatedHost("nginx", "curl")) {
            host.run("mount --bind '" + PreviousRelease.V0_7.home() + "' /mnt/gossamer");
            host.run(SITES);
            String carts = host.start(2002, "python3 /mnt/carts.py 8081");
            String posts = host.start(2003, "python3 /mnt/posts.py 8082");
            String daemon = host.startDaemon("web", 7401, SETTINGS);
            host.start(
                    2001,
                    "sh -c 'for i in $(seq 2400); do curl -s -m 4 127.0.0.1:81 127.0.0.1:82 >/dev/null; sleep 0.25; done'");
            Await.until(
                    "healthy traffic",
                    120,
                    () -> host.read("/var/log/nginx/blog.access.log").lines().count() > 140);

            host.stop(carts);
            Instant minuteLater = Instant.now().plusSeconds(60);
            Await.until(
                    "the page of release 0.7", 120, () -> !host.pages("firing").isEmpty());
            String first = ids(host, "firing").get(0);
            host.run(GOSSAMER + "alerts silence service=shop --for 1h");
            host.stop(daemon);
            host.run("umount -l /mnt/gossamer");
            host.startDaemon("web", 7401, SETTINGS);
            Instant watched = Instant.now().plusSeconds(25);
            Await.until(
                    "a minute to pass",
                    90,
                    () -> Instant.now().isAfter(minuteLater) && Instant.now().isAfter(watched));
            assertThat(ids(host, "firing")).containsExactly(first);
            assertThat(ids(host, "resolved")).isEmpty();

            host.stop(posts);
            Await.until("a page about the blog", 120, () -> ids(host, "firing").size() > 1);
            JsonObject page = host.pages("firing").stream()
                    .filter(each -> !each.get("alertId").getAsString().equals(first))
                    .findFirst()
                    .orElseThrow();
            assertThat(page.get("severity").getAsString()).isEqualTo("critical");
            assertThat(page.get("summary").getAsString()).contains("blog").doesNotContain("carts", "8081");
            Await.until(
                    "the record of the decision",
                    30,
                    () -> host.run(GOSSAMER + "alerts why blog")
                            .contains("It is covered by " + page.get("alertId").getAsString()));

            host.start(2002, "python3 /mnt/carts.py 8081");
            host.start(2003, "python3 /mnt/posts.py 8082");
            Await.until("both to resolve", 300, () -> ids(host, "resolved").size() == 2);
            assertThat(ids(host, "firing")).hasSameElementsAs(ids(host, "resolved"));
        }
    }

    private static List<String> ids(IsolatedHost host, String status) throws IOException {
        return host.pages(status).stream()
                .map(page -> page.get("alertId").getAsString())
                .distinct()
                .toList();
    }
}
