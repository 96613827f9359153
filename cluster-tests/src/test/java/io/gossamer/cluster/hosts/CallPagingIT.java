package io.gossamer.cluster.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.gossamer.cluster.Await;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Stores with no log, no target and no spans page by their calls alone, with the defaults. */
class CallPagingIT {
    private static final String GOSSAMER = "/mnt/gossamer/bin/gossamer ";

    static final String POSTGRESQL = """
            bin=$(ls -d /usr/lib/postgresql/*/bin | tail -n 1)
            install -d -o postgres /mnt/pg
            owner='setpriv --reuid postgres --regid postgres --clear-groups'
            $owner $bin/initdb -N -D /mnt/pg -U app >/mnt/pg.log
            $owner $bin/pg_ctl -w -D /mnt/pg -o "-k '' -c shared_buffers=8MB -c dynamic_shared_memory_type=mmap" start >/mnt/pg.log 2>&1
            psql -h 127.0.0.1 -U app postgres -c 'create table items (id int)'
            echo 'select * from items' >/mnt/query.sql
            """;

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
    @Tag("extended")
    void aFullStoreAndALockedOneEachPageWithTheirReason() throws IOException {
        try (IsolatedHost host = new IsolatedHost("redis-server", "pgbench", "python3", "curl")) {
            OutageSequenceIT.startRedis(host);
            host.run(POSTGRESQL);
            host.run(
                    IsolatedHost.as(65_534) + GOSSAMER
                            + "init --calls --config /mnt/web.yaml --data-dir /mnt/web --bind 127.0.0.1 --set api.authentication=false");
            host.start(
                    0,
                    IsolatedHost.as(65_534) + "--inh-caps +net_raw --ambient-caps +net_raw " + GOSSAMER
                            + "agent --config /mnt/web.yaml");
            host.start(7000, "redis-cli -r 4000 -i 0.1 set order planted-secret");
            host.start(7001, "pgbench -h 127.0.0.1 -U app -n -c 4 -R 10 -T 400 -f /mnt/query.sql postgres");
            // A pair is judged once it has worked for a minute.
            Await.until(
                    "700 calls",
                    200,
                    () -> IsolatedHost.items(get(host, "calls"), "pairs").stream()
                            .anyMatch(pair ->
                                    pair.has("calls") && pair.get("calls").getAsLong() >= 700));
            assertThat(incidents(host)).isEmpty();

            host.start(7002, "sh -c \"(echo 'begin; lock items;'; sleep 200) | psql -X -h 127.0.0.1 -U app postgres\"");
            host.run("redis-cli config set maxmemory 1");
            try {
                Await.until(
                        "two incidents",
                        90,
                        () -> incidents(host).size() > 1
                                && incidents(host).toString().contains("psql on "));
            } catch (IllegalStateException timeout) {
                throw new AssertionError(
                        get(host, "calls") + "\n" + get(host, "alerts") + "\n" + host.read("/mnt/output-0"), timeout);
            }

            assertThat(incidents(host))
                    .allMatch(incident -> incident.get("severity").getAsString().equals("critical"))
                    .map(incident -> incident.get("summary").getAsString())
                    .satisfiesExactlyInAnyOrder(
                            full -> assertThat(full).contains("Redis", "OOM command not allowed", "% of calls from"),
                            locked -> assertThat(locked)
                                    .containsPattern("^PostgreSQL .*; psql on \\S+ likely holds the lock"));
            assertThat(incidents(host).toString()).contains("has been idle in transaction since");
            assertThat(get(host, "calls") + " " + get(host, "alerts")).doesNotContain("planted-secret");
            assertThat(runSuggestedCommands(host)).contains("pgbench", "psql");
        }
    }

    /** The helper ends with its agent, so no packet of the hang is ever seen. */
    @Test
    @Tag("soak")
    void aHangThatBeginsWhileTheDaemonRestartsPages() throws IOException {
        try (IsolatedHost host = new IsolatedHost("pgbench", "python3", "curl")) {
            host.run(POSTGRESQL);
            host.run(
                    GOSSAMER
                            + "init --calls --config /mnt/web.yaml --data-dir /mnt/web --bind 127.0.0.1 --set api.authentication=false");
            String agent = host.start(0, GOSSAMER + "agent --config /mnt/web.yaml");
            host.start(7001, "pgbench -h 127.0.0.1 -U app -n -c 4 -R 10 -T 400 -f /mnt/query.sql postgres");
            Await.until(
                    "800 calls",
                    200,
                    () -> IsolatedHost.items(get(host, "calls"), "pairs").stream()
                            .anyMatch(pair ->
                                    pair.has("calls") && pair.get("calls").getAsLong() >= 800));
            host.stop(agent);

            host.start(7002, "sh -c \"(echo 'begin; lock items;'; sleep 200) | psql -X -h 127.0.0.1 -U app postgres\"");
            Await.until(
                    "all clients to wait",
                    30,
                    () -> host.run(
                                    "psql -XAt -h 127.0.0.1 -U app postgres -c 'select count(*) from pg_locks where not granted'")
                            .equals("4"));
            host.start(0, GOSSAMER + "agent --config /mnt/web.yaml");

            Await.until("an incident", 120, () -> incidents(host).toString().contains("get no answer"));
        }
    }

    private static String runSuggestedCommands(IsolatedHost host) throws IOException {
        StringBuilder script =
                new StringBuilder("cd /mnt; PATH=$PATH:/mnt/gossamer/bin; export GOSSAMER_CONFIG=/mnt/web.yaml\n");
        IsolatedHost.items(get(host, "list-incidents"), "incidents").stream()
                .filter(incident -> incident.has("cause"))
                .forEach(incident -> incident.getAsJsonArray("commands")
                        .forEach(command -> script.append(command.getAsString()).append('\n')));
        return host.run(script.toString());
    }
}
