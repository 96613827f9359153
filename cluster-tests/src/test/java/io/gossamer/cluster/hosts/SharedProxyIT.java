package io.gossamer.cluster.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.gossamer.cluster.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two sites that share only their nginx fail at about the same time. Each has its own program, and only the shop uses Redis. */
@NullMarked
class SharedProxyIT {
    /** The share of requests that fail is in the file `share` beside it. Both programs then log the same words. */
    private static final String APPLICATION = """
            import http.server, logging, os, random, socket, sys
            logging.basicConfig(format="%(asctime)s %(levelname)s %(message)s")
            share = os.path.dirname(__file__) + "/share"
            class Handler(http.server.BaseHTTPRequestHandler):
                def do_GET(self):
                    status = 200
                    try:
                        if len(sys.argv) > 2:
                            with socket.create_connection(("127.0.0.1", int(sys.argv[2]))) as redis:
                                redis.sendall(b"*2\\r\\n$4\\r\\nINCR\\r\\n$1\\r\\na\\r\\n")
                                redis.recv(100)
                        if random.random() < float(open(share).read() or 0):
                            raise KeyError("price")
                    except Exception:
                        logging.exception("request failed")
                        status = 500
                    self.send_response(status)
                    self.send_header("Content-Length", "0")
                    self.end_headers()
                def log_message(self, *any): pass
            http.server.ThreadingHTTPServer(("127.0.0.1", int(sys.argv[1])), Handler).serve_forever()
            """;

    private static final String SITES = """
            mount -t tmpfs -o mode=755 tmpfs /var/log
            mkdir /var/log/nginx /mnt/shopapp /mnt/apiapp
            echo 0 | tee /mnt/shopapp/share >/mnt/apiapp/share
            cat >/mnt/nginx.conf <<END
            user www-data; error_log /var/log/nginx/error.log; events {}
            http {
                server { listen 80; server_name shop; access_log /var/log/nginx/shop.access.log; location / { proxy_pass http://127.0.0.1:8000; } }
                server { listen 80; server_name api; access_log /var/log/nginx/api.access.log; location / { proxy_pass http://127.0.0.1:8001; } }
            }
            END
            nginx -c /mnt/nginx.conf
            """;

    private IsolatedHost host;
    private String redis;

    @BeforeEach
    void start() throws IOException {
        host = new IsolatedHost("nginx", "python3", "curl", "redis-server");
        host.run(SITES);
        redis = host.start(6379, "redis-server --bind 127.0.0.1 --save '' --dir /mnt");
        serve("shopapp", 2000, "8000 6379");
        serve("apiapp", 2002, "8001");
        OutageSequenceIT.watch(host);
        for (String site : List.of("shop", "api")) {
            host.start(2001, "curl -s -m 4 --rate 6/s -H 'Host: " + site + "' 'http://127.0.0.1/?[1-9000]'");
        }
        OutageSequenceIT.awaitUsualCalls(host, 3, 60);
    }

    private void serve(String program, int uid, String ports) throws IOException {
        host.write("/mnt/" + program + "/app.py", APPLICATION);
        host.run(IsolatedHost.as(uid)
                + "python3 /mnt/%1$s/app.py %2$s >/var/log/%1$s.log 2>&1 </dev/null &".formatted(program, ports));
    }

    @AfterEach
    void stop() throws IOException {
        System.out.println(host.read("/mnt/pages"));
        host.close();
    }

    private void fail(String program, double share, int thenSeconds) throws IOException {
        host.run("echo " + share + " >/mnt/" + program + "/share");
        OutageSequenceIT.pause(host, Duration.ofSeconds(thenSeconds));
    }

    private List<String> pages() throws IOException {
        return OutageSequenceIT.pages(host).stream()
                .map(OutageSequenceIT::summary)
                .toList();
    }

    private void assertOnePageForEach(String one, String other) throws IOException {
        OutageSequenceIT.awaitPage(host, 2);
        OutageSequenceIT.pause(host, Duration.ofSeconds(30));
        assertThat(pages())
                .satisfiesExactlyInAnyOrder(
                        page -> assertThat(page).startsWith(one).doesNotContain("to api", other),
                        page -> assertThat(page).startsWith(other).doesNotContain("to shop", one));
    }

    @Test
    @Tag("soak")
    void twoProgramsThatBreakWithinSecondsHaveTwoIncidents() throws IOException {
        fail("shopapp", 1, 7);
        fail("apiapp", 1, 0);

        assertOnePageForEach("shopapp", "apiapp");
    }

    @Test
    @Tag("soak")
    void aStoppedStoreDoesNotExplainTheSiteThatNeverUsesIt() throws IOException {
        host.run("kill " + redis);
        fail("apiapp", 1, 0);

        assertOnePageForEach("Redis", "apiapp");
    }

    @Test
    @Tag("soak")
    void anAcknowledgedOutageThatBecomesMuchWorsePagesAfterAnotherHasComeAndGone() throws IOException {
        fail("apiapp", 0.4, 16);
        fail("shopapp", 1, 0);
        Await.until("the first page", 60, () -> !pages().isEmpty());
        JsonObject first = OutageSequenceIT.pages(host).getFirst();
        host.run(
                OutageSequenceIT.GOSSAMER + "alerts ack " + first.get("alertId").getAsString());
        OutageSequenceIT.pause(host, Duration.ofSeconds(40));
        fail("shopapp", 0, 100);
        Await.until("the shop's resolution", 60, () -> !host.pages("resolved").isEmpty());
        List<JsonObject> resolved = host.pages("resolved");
        int before = pages().size();
        fail("apiapp", 1, 0);

        assertThat(OutageSequenceIT.summary(OutageSequenceIT.awaitPage(host, before + 1)))
                .startsWith("apiapp");
        assertThat(before).isEqualTo(2);
        assertThat(resolved).singleElement().asString().contains("shop").doesNotContain("apiapp", "\"lapsed\":true");
    }
}
