package io.gossamer.cluster.hosts;

import static io.gossamer.cluster.platform.ObservedHost.number;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.Needs;
import io.gossamer.cluster.environment.NeedsRoot;
import io.gossamer.cluster.platform.ObservedHost;
import io.gossamer.cluster.platform.SystemdHost;
import io.gossamer.cluster.platform.TestCluster;
import io.gossamer.proto.CallCounts;
import io.gossamer.proto.CallFailures;
import io.gossamer.proto.CallReport;
import io.gossamer.topology.CallTotals;
import io.gossamer.topology.Latencies;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Compares the observer's reports with what real clients say of their own calls. */
@NeedsRoot
@NullMarked
class CallAgreementIT {
    private static final String SECRET = "planted";

    private static final String SERVERS = """
            bin=$(ls -d /usr/lib/postgresql/*/bin | tail -n 1)
            echo plantedpassword >password
            echo hello >page
            $nobody $bin/initdb -N -D pg-host -U app --pwfile password -A password
            cp -a pg-host pg-box
            echo 'host all all all password' | tee -a pg-box/pg_hba.conf
            for place in $places; do
                enter=; [ $place = host ] || enter='ip netns exec box'
                $enter $nobody $bin/postgres -D pg-$place -h '*' -k '' -c fsync=off -c shared_buffers=8MB -c shared_memory_type=mmap \\
                    -c dynamic_shared_memory_type=mmap >$place-pg.log 2>&1 &
                $enter redis-server --save '' --requirepass plantedpassword >$place-redis.log 2>&1 &
                $enter nginx -e stderr -p $PWD -c nginx.conf -g "pid $place.pid;" >$place-nginx.log 2>&1 &
                $enter dnsmasq -d -C /dev/null -R -h --local=/test/ --host-record=db.test,192.0.2.1 >$place-dns.log 2>&1 &
            done
            for place in $places; do
                until grep -q 'ready to accept' $place-pg.log && grep -q 'Ready to accept' $place-redis.log && [ -s $place.pid ]; do sleep 0.1; done
            done
            """;

    /** The limit makes each request take about 20 ms. */
    private static final String NGINX = """
            daemon off; master_process off; user root; events {}
            http {
                access_log off; root .;
                limit_req_zone $server_port zone=all:64k rate=100r/s;
                server { listen 80; listen [::]:80; limit_req zone=all burst=10; try_files $uri =503; }
            }
            """;

    private static final String EVERY_THIRD_FAILS = """
            wrk.headers["Cookie"] = "session=plantedcookie"
            wrk.headers["Authorization"] = "Bearer plantedtoken"
            n = 0
            function request()
                n = n + 1
                return wrk.format("GET", (n % 3 == 0 and "/planted" or "/page") .. "?q=plantedquery")
            end
            """;

    private static final String PODS = """
            kubectl run node --image busybox:local --overrides '{"spec": {"hostNetwork": true}}' -- sleep %1$s1
            kubectl run box --image busybox:local -- sleep %1$s2
            kubectl run out --image busybox:local -- sleep %1$s3
            kubectl apply -f - <<END
            apiVersion: v1
            kind: Service
            metadata: {name: box}
            spec:
              clusterIP: 10.96.0.99
              selector: {run: box}
              ports: [{name: a, port: 5432}, {name: b, port: 6379}, {name: c, port: 80}, {name: d, port: 53, protocol: UDP}]
            END
            kubectl wait --for condition=Ready --timeout 120s pod --all
            """;

    /** @param backend empty unless the port is published */
    private record Route(String address, String backend) {
        String run(ObservedHost host, String script) throws IOException {
            host.write(
                    "client",
                    "export PGPASSWORD=plantedpassword REDISCLI_AUTH=plantedpassword; h=" + address + "\n" + script);
            return host.sh((backend.isEmpty() ? "" : "ip netns exec out ") + "sh -e client");
        }

        CallCounts counts(List<CallReport> reports, int port) throws IOException {
            CallTotals totals = new CallTotals();
            for (CallReport report : reports) {
                for (CallReport.Row row : report.getRowsList()) {
                    if (row.getPort() == port && row.getServer().equals(canonical(address))) {
                        assertThat(row.getBackend())
                                .isEqualTo(backend.isEmpty() || port == 53 ? "" : canonical(backend));
                        totals.addEvents(row.getCounts(), 1);
                    }
                }
            }
            return totals.build();
        }
    }

    private record Outputs(String pgbench, String redis, String wrk, String dig) {}

    private static String canonical(String address) throws IOException {
        return InetAddress.getByName(address).getHostAddress();
    }

    @BeforeAll
    static void needsPrograms() {
        for (String program :
                List.of("nft", "pgbench", "redis-server", "redis-benchmark", "nginx", "wrk", "dnsmasq", "dig")) {
            Needs.that(
                    Path.of("/usr/bin", program).toFile().exists()
                            || Path.of("/usr/sbin", program).toFile().exists(),
                    program + " is installed");
        }
    }

    private static Path distribution() {
        return ClusterTest.launcher().resolveSibling("..");
    }

    @Test
    @Tag("extended")
    void onLoopbackAndThroughAPublishedPort() throws IOException {
        try (ObservedHost host = new ObservedHost(distribution())) {
            compare(
                    host,
                    "host box",
                    List.of(
                            new Route("127.0.0.1", ""),
                            new Route("::1", ""),
                            new Route(ObservedHost.PUBLISHED_IPV4, ObservedHost.CONTAINER_IPV4),
                            new Route(ObservedHost.PUBLISHED_IPV6, ObservedHost.CONTAINER_IPV6)));
        }
    }

    /** The servers and the clients are this machine's programs, in the network namespaces of two pods. */
    @Test
    @Tag("soak")
    @Timeout(900)
    void throughAKubernetesService(@TempDir Path work) throws IOException {
        Assumptions.assumeTrue(SystemdHost.isSupported(), "the machine has version 1 control groups");
        Needs.that(SystemdHost.hasTools(), "runc, debootstrap and micromamba are installed");
        try (TestCluster cluster = new TestCluster(ClusterTest.checkout(), work)) {
            cluster.start(1);
            String mark = String.valueOf(ThreadLocalRandom.current().nextInt(10_000_000, 100_000_000));
            cluster.sh(PODS.formatted(mark));
            String pod = cluster.sh("kubectl get pod box -o jsonpath={.status.podIP}");
            try (ObservedHost host = ObservedHost.inNetworksOf(
                    distribution(), sleeper(mark + 1), sleeper(mark + 2), sleeper(mark + 3))) {
                compare(host, "box", List.of(new Route("10.96.0.99", pod)));
            }
        }
    }

    private static long sleeper(String seconds) throws IOException {
        return Long.parseLong(SystemdHost.run("pgrep", "-xf", "sleep " + seconds));
    }

    /** @param places where the servers run */
    private static void compare(ObservedHost host, String places, List<Route> routes) throws IOException {
        host.write("nginx.conf", NGINX);
        host.write("requests.lua", EVERY_THIRD_FAILS);
        host.write("sleep.sql", "select pg_sleep(0.02), 'plantedvalue';");
        host.sh("nobody='" + ObservedHost.AS_NOBODY + "' places='" + places + "'\n" + SERVERS);
        for (Route route : routes) {
            route.run(host, "until timeout 3 redis-cli -h $h ping; do sleep 0.1; done");
        }
        String observer = host.startObserver("");
        assertThat(host.sh("cat /proc/" + observer + "/status")).contains("Uid:\t65534", "CapEff:\t0000000000002000");

        Map<Route, Outputs> outputs = new LinkedHashMap<>();
        for (Route route : routes) {
            outputs.put(route, call(host, route));
        }
        List<CallReport> reports = host.awaitReports(2);

        for (CallReport report : reports) {
            assertThat(report.getIncomplete()).isFalse();
            assertThat(report.getWatchedShare()).isEqualTo(1);
            assertThat(report.toByteString().toString(ISO_8859_1)).doesNotContain(SECRET);
        }
        assertThat(host.read("observer.log")).isEmpty();
        for (Map.Entry<Route, Outputs> each : outputs.entrySet()) {
            Route route = each.getKey();
            checkPostgres(route.counts(reports, 5432), each.getValue().pgbench());
            checkRedis(route.counts(reports, 6379), each.getValue().redis());
            checkHttp(route.counts(reports, 80), each.getValue().wrk());
            checkDns(route.counts(reports, 53), each.getValue().dig());
        }
    }

    private static Outputs call(ObservedHost host, Route route) throws IOException {
        return new Outputs(
                route.run(host, """
                        pgbench -h $h -U app -n -c 2 -t 20 -M prepared -P 60 -f sleep.sql postgres
                        insert="insert into users values ('planted@example.com')"
                        psql -X -h $h -U app postgres -c 'create temp table users (email text primary key)' -c "$insert" -c "$insert" \\
                            -c "$insert" -c "update users set email = 'plantedvalue'::int" || true
                        PGPASSWORD=plantedwrong psql -X -h $h -U app postgres -c 'select 1' || true
                        """),
                route.run(host, """
                        redis-benchmark -h $h -a plantedpassword -n 1000 -c 4 --csv set plantedkey plantedvalue
                        redis-cli -h $h -r 7 lpush plantedkey plantedvalue
                        redis-cli -h $h plantedcommand plantedvalue
                        """),
                route.run(host, "case $h in *:*) h=[$h] ;; esac; wrk -t 1 -c 2 -d 1s -s requests.lua http://$h/"),
                route.run(host, "dig -r @$h $(yes db.test | head -n 12) $(yes none.test | head -n 5)"));
    }

    private static Map<String, Integer> failures(CallCounts counts) {
        return counts.getFailuresList().stream()
                .collect(Collectors.toMap(
                        each -> each.getKind() + " " + each.getCode(), CallFailures::getCount, Integer::sum));
    }

    /** A client's time also includes its own work, and its wait for a processor. */
    private static void checkLatency(CallCounts counts, double clientsMillis) {
        assertThat(Latencies.of(counts.getLatency()).quantileMillis(0.5))
                .isBetween(0.6 * clientsMillis, 1.25 * clientsMillis);
    }

    private static void checkPostgres(CallCounts counts, String output) {
        int transactions = (int) number(output, "actually processed: (\\d+)");
        assertThat(counts.getProtocol()).isEqualTo("postgresql");
        assertThat(counts.getOperationsMap())
                .containsOnly(entry("SELECT", transactions), entry("CREATE", 1), entry("INSERT", 1));
        assertThat(counts.getSucceeded()).isEqualTo(transactions + 2);
        assertThat(failures(counts))
                .containsOnly(entry("REJECTED 23505", 2), entry("REJECTED 22P02", 1), entry("REJECTED 28P01", 1));
        assertThat(output.lines().filter(line -> line.contains("ERROR:") || line.contains("FATAL:")))
                .hasSize(4);
        checkLatency(counts, number(output, "latency average = ([\\d.]+) ms"));
    }

    private static void checkRedis(CallCounts counts, String output) {
        assertThat(counts.getProtocol()).isEqualTo("redis");
        assertThat(counts.getOperationsMap()).containsEntry("SET", 1_000);
        assertThat(failures(counts)).containsOnly(entry("REJECTED WRONGTYPE", 7), entry("REJECTED ERR", 1));
        assertThat(output.lines().filter(line -> line.startsWith("WRONGTYPE"))).hasSize(7);
        // The columns are the rate, and the mean, least and median latency.
        double median = number(output, "plantedvalue\"(?:,\"[\\d.]+\"){3},\"([\\d.]+)");
        assertThat(Latencies.of(counts.getLatency()).quantileMillis(0.5))
                .isPositive()
                .isLessThan(1.25 * median + 0.02);
    }

    /** When its time is over, wrk leaves a request on each of its two connections. */
    private static void checkHttp(CallCounts counts, String output) {
        int requests = (int) number(output, "(\\d+) requests in");
        int errors = (int) number(output, "Non-2xx or 3xx responses: (\\d+)");
        assertThat(counts.getProtocol()).isEqualTo("http");
        assertThat(counts.getSucceeded()).isBetween(requests - errors, requests - errors + 2);
        assertThat(counts.getOperationsMap()).containsOnlyKeys("GET /page", "GET /*");
        assertThat(failures(counts).get("ERROR 503")).isBetween(errors, errors + 2);
        assertThat(CallTotals.failed(counts)).isLessThanOrEqualTo(errors + 2);
        checkLatency(counts, number(output, "Latency +([\\d.]+)ms"));
    }

    private static void checkDns(CallCounts counts, String output) {
        assertThat(counts.getOperationsMap()).containsOnly(entry("db.test", 12));
        assertThat(output.lines().filter(line -> line.contains("status: NOERROR")))
                .hasSize(12);
        assertThat(failures(counts)).containsOnly(entry("REJECTED NXDOMAIN", 5));
        // The clock of dig ticks only every few milliseconds.
        double millisMax = output.lines()
                .filter(line -> line.contains("Query time"))
                .mapToDouble(line -> number(line, "(\\d+) msec") + 4)
                .sum();
        assertThat(counts.getLatency().getSumMicros() / 1e3).isPositive().isLessThan(millisMax);
    }
}
