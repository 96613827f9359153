package io.gossamer.cluster.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.gossamer.cluster.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One outage after another on real servers, with the defaults. The daemon knows them only by their calls and their access log. */
@NullMarked
class OutageSequenceIT {
    static final String GOSSAMER = "/mnt/gossamer/bin/gossamer ";

    /** The share of requests that fail is in /mnt/share. */
    private static final String APPLICATION = """
            import http.server, random
            class Handler(http.server.BaseHTTPRequestHandler):
                def do_GET(self):
                    fails = random.random() < float(open("/mnt/share").read() or 0)
                    self.send_response(500 if fails else 200)
                    self.send_header("Content-Length", "0")
                    self.end_headers()
                def log_message(self, *any): pass
            http.server.ThreadingHTTPServer(("127.0.0.1", 8000), Handler).serve_forever()
            """;

    private static final String SITE = """
            mount -t tmpfs -o mode=755 tmpfs /var/log
            mkdir /var/log/nginx
            echo 0 >/mnt/share
            cat >/mnt/nginx.conf <<END
            user www-data; error_log /var/log/nginx/error.log; events {}
            http { server { listen 80; access_log /var/log/nginx/shop.access.log; location / { proxy_pass http://127.0.0.1:8000; } } }
            END
            nginx -c /mnt/nginx.conf
            """;

    /** Returns its pid once it answers, because redis-cli ends at a refused connection. */
    static String startRedis(IsolatedHost host) throws IOException {
        String pid = host.start(6379, "redis-server --bind 127.0.0.1 --save '' --dir /mnt");
        Await.until("Redis", 60, () -> host.attempt("redis-cli ping").text().contains("PONG"));
        return pid;
    }

    static void watch(IsolatedHost host) throws IOException {
        host.write("/mnt/web.yaml", """
                calls: {observe: true}
                host: {logs: {discover: true}}
                alerting:
                  webhooks: [{name: pager, url: 'http://127.0.0.1:9099/'}]
                  rules: {host_oom_kill: {enabled: false}}
                """);
        host.start(
                0,
                IsolatedHost.as(65_534)
                        + "--inh-caps +net_raw --ambient-caps +net_raw /mnt/gossamer/bin/gossamer agent --config /mnt/web.yaml"
                        + " --name web --bind 127.0.0.1 --data-dir /mnt/web");
    }

    /** A pair is judged once it has worked for a minute, and a single call that hangs after two. Each makes ten calls a second. */
    static void awaitUsualCalls(IsolatedHost host, int pairs, int seconds) {
        Await.until("a leader", 120, () -> host.read("/mnt/output-0").contains("is the leader in term"));
        Await.until(
                "the usual calls",
                240,
                () -> IsolatedHost.items(host.get("calls"), "pairs").stream()
                                .filter(pair ->
                                        pair.has("calls") && pair.get("calls").getAsLong() >= 10L * seconds)
                                .count()
                        >= pairs);
    }

    /** The first message of each alert. */
    static List<JsonObject> pages(IsolatedHost host) throws IOException {
        return host.pages("firing").stream()
                .filter(page -> page.get("sequence").getAsInt() == 1)
                .toList();
    }

    static JsonObject awaitPage(IsolatedHost host, int number) throws IOException {
        try {
            Await.until("page " + number, 100, () -> pages(host).size() >= number);
        } catch (IllegalStateException timeout) {
            throw new AssertionError(host.summaries("firing") + "\n" + host.get("alerts"), timeout);
        }
        JsonObject page = pages(host).get(number - 1);
        assertThat(page.get("severity").getAsString()).as("%s", page).isEqualTo("critical");
        return page;
    }

    static String summary(JsonObject page) {
        return page.get("summary").getAsString();
    }

    /** The scenario itself lets this time pass. */
    static void pause(IsolatedHost host, Duration time) throws IOException {
        for (long left = time.toSeconds(); left > 0; left -= 10) {
            host.run("sleep " + Math.min(10, left));
        }
    }

    @Test
    @Tag("soak")
    void aFullRedisThatHangsAfterItsRepairPagesAgainAndAMaintenanceMutesIt() throws IOException {
        try (IsolatedHost host = new IsolatedHost("redis-server", "python3", "curl")) {
            String redis = startRedis(host);
            watch(host);
            host.start(7000, "redis-cli -r 9000 -i 0.1 set order 1");
            awaitUsualCalls(host, 1, 120);

            host.run("redis-cli config set maxmemory 1");
            assertThat(summary(awaitPage(host, 1))).contains("OOM");
            host.run("redis-cli config set maxmemory 0");
            pause(host, Duration.ofSeconds(30));
            assertThat(host.run(GOSSAMER + "alerts")).contains("recovering");
            assertThat(host.attempt(GOSSAMER + "status").text())
                    .contains("0 firing, 2 recovering", "recovering: Redis");

            assertThat(host.run(GOSSAMER + "maintenance web --for 10m")).startsWith("web is in maintenance for 10m");
            assertThat(host.attempt(GOSSAMER + "status").text())
                    .containsPattern("maintenance +web for another (10|9)m");
            host.run("kill -STOP " + redis);
            Await.until(
                    "the muted outage",
                    100,
                    () -> IsolatedHost.items(host.get("alerts"), "alerts").stream()
                            .anyMatch(alert -> alert.toString().contains("frozen")
                                    && alert.get("silenced").getAsBoolean()));
            assertThat(pages(host)).hasSize(1);
            host.run(GOSSAMER + "maintenance web --end");
            assertThat(summary(awaitPage(host, 2))).contains("frozen").doesNotContain("OOM");
            assertThat(host.run(GOSSAMER + "diagnose --since 3m"))
                    .containsPattern("• redis-cli on web → Redis on web: \\d+ of \\d+ calls failed.*OOM")
                    .doesNotContainPattern("As usual.*Redis");
        }
    }

    @Test
    @Tag("soak")
    void aSiteThatFailsAnewAndThenBecomesMuchWorsePagesEachTime() throws IOException {
        try (IsolatedHost host = new IsolatedHost("nginx", "python3", "curl")) {
            host.run(SITE);
            host.write("/mnt/app.py", APPLICATION);
            String application = host.start(2000, "python3 /mnt/app.py");
            watch(host);
            host.start(2001, "curl -s -m 4 --rate 10/s 'http://127.0.0.1/?[1-9000]'");
            awaitUsualCalls(host, 1, 70);

            host.run("kill " + application);
            awaitPage(host, 1);
            host.start(2000, "python3 /mnt/app.py");
            pause(host, Duration.ofSeconds(30));
            host.run("echo 0.4 >/mnt/share");
            JsonObject partial = awaitPage(host, 2);

            host.run(GOSSAMER + "alerts ack " + partial.get("alertId").getAsString());
            pause(host, Duration.ofSeconds(60));
            assertThat(pages(host)).hasSize(2);
            host.run("echo 1 >/mnt/share");
            // The page does not wait until its window holds only the worse time.
            assertThat(summary(awaitPage(host, 3))).containsPattern("([6-9]\\d|100)(\\.\\d)?% of");
            System.out.println(host.summaries("firing"));
        }
    }

    @Test
    @Tag("soak")
    void twoUnconnectedStoresHaveTwoIncidentsAndAShortStopWakesNobody() throws IOException {
        try (IsolatedHost host = new IsolatedHost("redis-server", "pgbench", "python3", "curl")) {
            String redis = startRedis(host);
            host.run(CallPagingIT.POSTGRESQL);
            watch(host);
            host.start(7000, "redis-cli -r 9000 -i 0.1 set order 1");
            host.start(
                    7001,
                    "sh -c 'for i in $(seq 900); do pgbench -h 127.0.0.1 -U app -n -c 4 -R 10 -T 900 -f /mnt/query.sql postgres; sleep 0.5; done'");
            awaitUsualCalls(host, 2, 120);

            host.run("kill -STOP " + redis);
            pause(host, Duration.ofSeconds(15));
            host.start(7002, "sh -c \"(echo 'begin; lock items;'; sleep 150) | psql -X -h 127.0.0.1 -U app postgres\"");
            awaitPage(host, 2);
            assertThat(pages(host))
                    .map(OutageSequenceIT::summary)
                    .satisfiesExactlyInAnyOrder(
                            first -> assertThat(first).startsWith("Redis"),
                            second -> assertThat(second).startsWith("PostgreSQL"));
            host.run("kill -CONT " + redis);
            Await.until("the first to end", 130, () -> !host.pages("resolved").isEmpty());
            assertThat(summary(host.pages("resolved").get(0))).startsWith("Redis");
            Await.until("the second to end", 240, () -> host.pages("resolved").size() == 2);
            assertThat(host.summaries("firing")).noneMatch(text -> text.contains("Also"));

            host.run("""
                    control() { setpriv --reuid postgres --regid postgres --clear-groups /usr/lib/postgresql/*/bin/pg_ctl -w -D /mnt/pg "$@"; }
                    cd /; control stop -m fast; sleep 4
                    control -o "-k '' -c shared_buffers=8MB -c dynamic_shared_memory_type=mmap" start >/mnt/pg.log 2>&1""");
            pause(host, Duration.ofSeconds(50));
            System.out.println(host.summaries("firing"));
            assertThat(pages(host).stream().skip(2))
                    .allMatch(page -> page.get("severity").getAsString().equals("warning"));
        }
    }
}
