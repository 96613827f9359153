package io.gossamer.cluster.hosts;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.Needs;
import io.gossamer.cluster.environment.NeedsRoot;
import io.gossamer.cluster.platform.ObservedHost;
import io.gossamer.proto.CallCounts;
import io.gossamer.proto.CallReport;
import io.gossamer.topology.CallTotals;
import io.gossamer.topology.Latencies;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Compares the observer's reports with what the clients of brokers, MongoDB and Memcached say of their own calls. The scripts are in the
 * resource directory {@code brokers}.
 */
@NeedsRoot
@NullMarked
@Timeout(300)
class BrokerAgreementIT {
    private static final String CACHE =
            System.getenv().getOrDefault("XDG_CACHE_HOME", System.getProperty("user.home") + "/.cache");
    private static final Path CI_TOOLS = Path.of(System.getenv().getOrDefault("CI_TOOLS", CACHE + "/gossamer-ci"));
    private static final Path TOOLS = CI_TOOLS.resolve("brokers");
    private static final Path MONGOD = CI_TOOLS.resolve("conda/mongodb/bin/mongod");
    private static final String PYTHON = "/usr/lib/python3/dist-packages/";

    // The clients reach the server at these addresses one call at a time, with many at once, and as a consumer without
    // work.
    private static final String PACED = "127.0.1.1";
    private static final String BURST = "127.0.1.2";
    private static final String IDLE = "127.0.1.3";

    @Test
    @Tag("extended")
    void mqtt() throws IOException {
        needs("/usr/sbin/mosquitto", PYTHON + "paho");
        compare("mqtt");
    }

    @Test
    @Tag("soak")
    void amqp() throws IOException {
        needs("/usr/lib/rabbitmq/bin/rabbitmq-server", PYTHON + "pika");
        compare("amqp");
    }

    @Test
    @Tag("soak")
    void nats() throws IOException {
        needs("/usr/sbin/nats-server", TOOLS + "/python/nats");
        compare("nats");
    }

    @Test
    @Tag("soak")
    void memcached() throws IOException {
        needs("/usr/bin/memcached", PYTHON + "pymemcache", PYTHON + "pylibmc");
        compare("memcached");
    }

    @Test
    @Tag("soak")
    void mongodb() throws IOException {
        needs(MONGOD.toString(), TOOLS + "/python/pymongo");
        compare("mongodb");
    }

    /** The burst is that of Kafka's own clients. */
    @Test
    @Tag("soak")
    void kafka() throws IOException {
        needs(TOOLS + "/kafka", PYTHON + "confluent_kafka");
        compare("kafka", "kafka_produce", "kafka_consume");
    }

    private static void needs(String... files) {
        for (String file : files) {
            Needs.that(Files.exists(Path.of(file)), file + " is installed");
        }
    }

    private static void compare(String protocol, String... moreClients) throws IOException {
        try (ObservedHost host = new ObservedHost(ClusterTest.launcher().resolveSibling(".."))) {
            for (String file : List.of("servers.sh", "tally.py", protocol + "_client.py")) {
                try (InputStream text =
                        Objects.requireNonNull(BrokerAgreementIT.class.getResourceAsStream("/brokers/" + file))) {
                    host.write(file, new String(text.readAllBytes(), UTF_8));
                }
            }
            String shell = "export TOOLS='%s' MONGOD='%s'; . ./servers.sh; ".formatted(TOOLS, MONGOD);
            host.sh(shell + protocol);
            host.startObserver("");
            StringBuilder output =
                    new StringBuilder(host.sh(shell + "PYTHONPATH=$TOOLS/python python3 " + protocol + "_client.py"));
            for (String client : moreClients) {
                output.append('\n').append(host.sh(shell + client));
            }
            List<CallReport> reports = host.awaitReports(2);

            assertThat(host.read("observer.log")).isEmpty();
            assertThat(reports)
                    .noneMatch(CallReport::getIncomplete)
                    .noneMatch(
                            report -> report.toByteString().toString(ISO_8859_1).contains("s3cret"));
            check(protocol, reports, output.toString());
        }
    }

    private static void check(String protocol, List<CallReport> reports, String output) {
        CallCounts paced = counts(reports, PACED);
        assertThat(paced.getProtocol()).isEqualTo(protocol);
        Map<String, Integer> measured = tally(paced);
        measured.remove("FETCH"); // a client does not say how many it took
        assertThat(measured).isNotEmpty().isEqualTo(tally(output, PACED));

        CallCounts burst = counts(reports, BURST);
        Map<String, Integer> estimated = tally(burst);
        estimated.put("calls", burst.getSucceeded() + burst.getUnknown());
        System.out.println(protocol + " in a burst: " + estimated + ", and its client " + tally(output, BURST));
        assertThat(burst.getFailuresList()).isEmpty();
        tally(output, BURST)
                .forEach((thing, count) -> assertThat(
                                estimated.getOrDefault(thing, 0) + (thing.equals("DELIVER") ? burst.getUnknown() : 0))
                        .as(thing)
                        .isCloseTo(count, withinPercentage(burst.getMessagesEstimated() > 0 ? 5 : 0)));
        assertThat(tally(output, BURST).isEmpty()).isEqualTo(protocol.equals("mongodb"));

        CallCounts idle = counts(reports, IDLE);
        assertThat(idle.getSentBytes() == 0).isEqualTo(protocol.equals("memcached"));
        assertThat(idle.getFailuresList()).isEmpty();
        assertThat(idle.getMessagesOut()).isZero();
        assertThat(Latencies.countOver(idle.getLatency(), 400)).isZero();
        assertThat(idle.getWaitedMicros())
                .as("of two seconds or more without work")
                .isLessThan(600_000);
    }

    private static CallCounts counts(List<CallReport> reports, String address) {
        CallTotals totals = new CallTotals();
        reports.stream()
                .flatMap(report -> report.getRowsList().stream())
                .filter(row -> row.getServer().equals(address))
                .forEach(row -> totals.addEvents(row.getCounts(), 1));
        return totals.build();
    }

    private static Map<String, Integer> tally(CallCounts counts) {
        Map<String, Integer> tally = new TreeMap<>(counts.getOperationsMap());
        counts.getFailuresList()
                .forEach(each -> tally.merge(each.getKind() + " " + each.getCode(), each.getCount(), Integer::sum));
        tally.putAll(
                Map.of("in", counts.getMessagesIn(), "out", counts.getMessagesOut(), "unknown", counts.getUnknown()));
        tally.values().removeIf(count -> count == 0);
        return tally;
    }

    /** A client prints lines such as {@code saw 127.0.1.1 6 PUBLISH}. */
    private static Map<String, Integer> tally(String output, String address) {
        Map<String, Integer> tally = new TreeMap<>();
        output.lines()
                .filter(line -> line.startsWith("saw " + address + " "))
                .map(line -> line.split(" ", 4))
                .forEach(parts -> tally.merge(parts[3], Integer.parseInt(parts[2]), Integer::sum));
        return tally;
    }
}
