package io.gossamer.cluster.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.gossamer.cluster.Await;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A store with no log, no target and no spans pages by its calls alone, with the defaults. */
@Tag("extended")
class CallPagingIT {
    private static final String GOSSAMER = "/mnt/gossamer/bin/gossamer ";

    private static JsonObject get(IsolatedHost host, String path) throws IOException {
        return JsonParser.parseString(host.run("curl -fsk https://127.0.0.1:7405/api/v1/" + path + " || echo {}"))
                .getAsJsonObject();
    }

    private static List<JsonObject> incidents(IsolatedHost host) throws IOException {
        return IsolatedHost.items(get(host, "alerts"), "alerts").stream()
                .filter(alert -> alert.get("rule").getAsString().equals("root_cause"))
                .toList();
    }

    @Test
    void aStoreThatRejectsWritesPagesWithItsOwnWords() throws IOException {
        try (IsolatedHost host = new IsolatedHost("redis-server", "python3", "curl")) {
            host.start(6379, "redis-server --bind 127.0.0.1 --save '' --dir /mnt");
            host.run(
                    IsolatedHost.as(65_534) + GOSSAMER
                            + "init --calls --config /mnt/web.yaml --data-dir /mnt/web --bind 127.0.0.1 --set api.authentication=false");
            host.start(
                    0,
                    IsolatedHost.as(65_534) + "--inh-caps +net_raw --ambient-caps +net_raw " + GOSSAMER
                            + "agent --config /mnt/web.yaml");
            host.start(7000, "redis-cli -r 4000 -i 0.1 set order planted-secret");
            // A pair is judged once it has worked for a minute.
            Await.until("700 calls", 200, () -> IsolatedHost.items(get(host, "calls"), "pairs").stream()
                    .anyMatch(pair -> pair.has("calls") && pair.get("calls").getAsLong() >= 700));
            assertThat(incidents(host)).isEmpty();

            host.run("redis-cli config set maxmemory 1");
            try {
                Await.until("an incident", 90, () -> !incidents(host).isEmpty());
            } catch (IllegalStateException timeout) {
                throw new AssertionError(
                        get(host, "calls") + "\n" + get(host, "alerts") + "\n" + host.read("/mnt/output-0"), timeout);
            }

            assertThat(incidents(host)).singleElement().satisfies(incident -> {
                assertThat(incident.get("severity").getAsString()).isEqualTo("critical");
                assertThat(incident.get("summary").getAsString())
                        .contains("Redis", "OOM command not allowed", "% of calls from");
            });
            assertThat(get(host, "calls") + " " + get(host, "alerts")).doesNotContain("planted-secret");
        }
    }
}
