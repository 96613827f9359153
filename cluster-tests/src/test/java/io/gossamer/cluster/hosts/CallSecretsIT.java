package io.gossamer.cluster.hosts;

import static io.gossamer.cluster.hosts.ObservedClients.POSTGRESQL;
import static io.gossamer.cluster.hosts.ObservedClients.REDIS;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.cluster.environment.NeedsRoot;
import io.gossamer.cluster.hosts.ObservedClients.Run;
import io.gossamer.proto.CallFailures;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Real servers repeat secrets that look like ordinary words. */
@NeedsRoot
@NullMarked
@Tag("extended")
class CallSecretsIT {
    private static final String DAEMON = """
            export JAVA_HOME=$PWD/java GOSSAMER_CONFIG=$PWD/node.yaml PATH=$PATH:$PWD/gossamer/bin
            """;

    private static final String SERVERS = """
            gossamer init --config node.yaml --data-dir $PWD/data --bind 127.0.0.1 --set api.authentication=false \\
                --set calls.directory=$PWD/reports
            gossamer agent --config node.yaml >agent.log 2>&1 &
            echo 'daemon off; master_process off; user root; events {} http { access_log off; server { return 200 ok; } }' >nginx.conf
            nginx -e /dev/null -p $PWD -c nginx.conf -g 'pid nginx.pid;' >/dev/null 2>&1 &
            dnsmasq -d -C /dev/null -R -h --address=/listed.test/127.0.0.2 --local=/test/ >/dev/null 2>&1 &
            until gossamer status | grep -q 'measured'; do sleep 0.5; done
            """;

    private static final String CLIENTS = """
            psql -h 127.0.0.1 <<'END'
            do $$ begin raise exception 'card of plantedname' using errcode = '53000', detail = repeat('x', 900); end $$;
            do $$ begin raise exception 'plantedname' using errcode = '23505', detail = repeat('x', 90000); end $$;
            set role plantedtoken;
            select plantedtoken;
            select * from orders;
            END
            redis-cli xreadgroup group plantedgroup consumer streams plantedkey '>'
            redis-cli eval 'return redis.error_reply("OOM plantedname")' 0
            for i in 1 2 3 4 5 6; do
                dig -r +short @127.0.0.1 9.113.0.203.plantedkey.listed.test 9.113.0.203.plantedkey.clean.test
                curl -s http://127.0.0.2/reset/plantedtoken http://127.0.0.2/users/planted.name
            done
            """;

    @Test
    void neitherTheHelperNorTheDaemonWritesThem() throws IOException {
        try (ObservedClients clients = new ObservedClients("psql", "redis-server", "nginx", "dnsmasq", "dig", "curl")) {
            clients.sh(POSTGRESQL + REDIS);
            clients.host.startObserver("");
            clients.sh(DAEMON + SERVERS);
            clients.host.restartReports();

            Run run = clients.run(CLIENTS);

            assertThat(run.output()).contains("card of plantedname", "role \"plantedtoken\"", "key 'plantedkey'");
            assertThat(run.counts(5432).getFailuresList())
                    .map(CallFailures::getText)
                    .containsExactlyInAnyOrder(
                            "",
                            "",
                            "role \"…\" does not exist",
                            "column \"…\" does not exist",
                            "relation \"orders\" does not exist");
            assertThat(run.counts(80).getOperationsMap()).containsKeys("GET /reset/{id}", "GET /users/{id}");
            assertThat(run.counts(53).getOperationsMap()).containsKey("*.listed.test");
            assertThat(run.reports())
                    .allSatisfy(report -> assertThat(report.toByteString().toString(ISO_8859_1))
                            .doesNotContain("planted", "113.0.203"));
            assertThat(clients.sh(DAEMON + "gossamer calls -o json"))
                    .contains("53000", "*.clean.test")
                    .doesNotContain("planted", "113.0.203");
            assertThat(clients.sh("grep -rlE 'planted|113[.]0[.]203' data reports agent.log || true"))
                    .isEmpty();
        }
    }
}
