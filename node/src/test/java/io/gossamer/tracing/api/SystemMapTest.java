package io.gossamer.tracing.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.google.protobuf.TextFormat;
import io.gossamer.calls.query.Windows;
import io.gossamer.inventory.ProgramMap;
import io.gossamer.proto.ProgramsReply;
import io.gossamer.proto.RequestStats;
import io.gossamer.proto.ServiceDependenciesReply;
import io.gossamer.proto.ServiceDependency;
import io.gossamer.proto.ServiceMapNode;
import io.gossamer.tracing.query.LoggedProgram;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SystemMapTest {
    private static final String HOSTS = """
            hosts { node: "web-1" addresses: ["10.0.0.1", "172.17.0.1"]
              programs { node: "web-1" name: "nginx" type: "service" calls { address: "127.0.0.1" port: 8080 connections: 2 } }
              programs { node: "web-1" name: "orders" service: "orders" type: "service" listeners { address: "::" port: 8080 }
                calls { address: "10.0.0.3" port: 5432 connections: 9 } calls { address: "10.0.0.3" port: 6379 connections: 1 }
                calls { address: "172.17.0.1" port: 5432 connections: 1 } calls { address: "10.0.0.3" port: 9000 connections: 1 } } }
            hosts { node: "db-1" addresses: ["10.0.0.3", "172.17.0.1"]
              programs { node: "db-1" name: "PostgreSQL" type: "database" problem: "it exited" listeners { address: "0.0.0.0" port: 5432 } }
              programs { node: "db-1" name: "private" listeners { address: "127.0.0.1" port: 9000 } }
              programs { node: "db-1" name: "Redis" type: "cache" listeners { address: "10.0.0.3" port: 6379 } } }
            """;

    private static ProgramMap programs() throws TextFormat.ParseException {
        return new ProgramMap(TextFormat.parse(HOSTS, ProgramsReply.class).getHostsList());
    }

    /** A party is {@code name@node}, or just its name outside the mesh. Each pair has ten calls. */
    private static SystemMap join(String spans, List<LoggedProgram> logs, String... pairs) throws Exception {
        SystemMap map = new SystemMap(
                TextFormat.parse(spans, ServiceDependenciesReply.class),
                logs,
                programs(),
                Optional.of(Windows.measured(pairs)));
        map.addSockets(0);
        return map;
    }

    private static List<String> edges(ServiceDependenciesReply map) {
        return map.getDependenciesList().stream()
                .map(edge -> edge.getCaller() + " > " + edge.getCallee() + ": "
                        + (edge.hasMeasuredBy() ? edge.getCalls() + " " + edge.getMeasuredBy() : "sockets"))
                .toList();
    }

    @Test
    void aProxyWithALogSocketsAndPacketsIsOneNode() throws Exception {
        SystemMap joined = join(
                "",
                List.of(new LoggedProgram(
                        "nginx",
                        "web-1",
                        Set.of("shop"),
                        RequestStats.newBuilder()
                                .setCount(9)
                                .setErrors(4)
                                .setUntimed(true)
                                .build())),
                "outside > nginx@web-1",
                "nginx@web-1 > orders@web-1",
                "web-1@web-1 > pay.example");
        ServiceDependenciesReply map = joined.reply("");
        assertThat(edges(map))
                .containsExactlyInAnyOrder(
                        "outside clients > nginx on web-1: 10 packets",
                        "nginx on web-1 > orders: 10 packets",
                        "other programs on web-1 > pay.example: 10 packets",
                        "orders > PostgreSQL on db-1: sockets",
                        "orders > Redis on db-1: sockets");
        assertThat(map.getDependenciesList()).allMatch(edge -> edge.hasPerSecond() != edge.hasConnections());
        assertThat(map.getNodesList())
                .filteredOn(node -> node.getName().matches("nginx.*|shop"))
                .singleElement()
                .satisfies(node -> {
                    assertThat(node.getSitesList()).containsExactly("shop");
                    assertThat(node.getRequests().getErrors())
                            .as("from the log")
                            .isEqualTo(4);
                    assertThat(node.getRequests().getP95Seconds())
                            .as("from the packets")
                            .isPositive();
                });
        assertThat(map.getNodesList())
                .filteredOn(node -> node.getName().startsWith("Redis"))
                .noneMatch(ServiceMapNode::hasRequests);
        assertThat(edges(joined.reply("Shop"))).hasSize(2).allMatch(edge -> edge.contains("nginx"));
    }

    @ParameterizedTest
    @CsvSource({
        "redis://10.0.0.3:6379, cache, Redis@db-1",
        "redis, cache, Redis@db-1",
        "redis://db-1, cache, 10.0.0.3:6379",
        "redis://db-1, cache, db-1:6379@db-1",
        "pay.example, external, pay.example",
        "pay.example:8443, external, pay.example",
        "postgresql://192.0.2.4/shop, database, 192.0.2.4:5432"
    })
    void aCallThatSpansAndPacketsShowCountsOnce(String peer, String type, String callee) throws Exception {
        SystemMap joined =
                join("""
                dependencies { caller: "orders" callee: "%1$s" calls: 5 measured_by: "spans" }
                nodes { name: "orders" type: "service" state: "up" nodes: "web-1" } nodes { name: "%1$s" type: "%2$s" }
                """.formatted(peer, type), List.of(), "orders@web-1 > " + callee, "orders@gone > " + callee);
        assertThat(edges(joined.reply("")))
                .filteredOn(edge -> !edge.endsWith("sockets"))
                .containsExactly("orders > " + peer + ": 5 spans");
        assertThat(joined.tracedBetween("orders", peer)).hasSize(1);
    }

    @Test
    void socketsNameTheOnlyCallerOnAHostWithoutAnObserver() throws Exception {
        assertThat(edges(join("", List.of(), "web-1@web-1 > Redis@db-1").reply("Redis")))
                .containsExactly("orders > Redis on db-1: 10 packets");
    }

    @Test
    void aProgramsNameSelectsAllItsHosts() throws Exception {
        SystemMap joined =
                join("", List.of(), "nginx@web-1 > Redis@db-1", "nginx@web-2 > Redis@db-1", "nginx@web-2 > Redis@db-2");
        assertThat(joined.pairsBetween("nginx", "Redis on db-1")).hasSize(2);
        assertThat(joined.pairsBetween("nginx on web-2", "Redis")).hasSize(2);
        assertThat(joined.pairsBetween("Redis", "nginx")).isEmpty();
    }

    @Test
    void aLogOfNoKnownProgramIsItsSite() throws Exception {
        RequestStats two =
                RequestStats.newBuilder().setCount(2).setP95Seconds(1).build();
        List<LoggedProgram> logs = Stream.of("web-1", "db-1")
                .map(node -> new LoggedProgram("blog", node, Set.of("blog"), two))
                .toList();
        assertThat(join("", logs).reply("blog").getNodesList())
                .extracting(
                        ServiceMapNode::getName,
                        ServiceMapNode::getNodesCount,
                        node -> node.getRequests().getCount())
                .containsExactly(tuple("blog", 2, 4L));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "postgresql://10.0.0.3:5432/shop",
                "postgresql://db-1.example.org/shop",
                "postgresql://[::ffff:10.0.0.3]:5432"
            })
    void socketsNameTheProgramBehindAPeerAndAddOnlyWhatSpansDoNotShow(String peer) throws Exception {
        ServiceDependenciesReply spans = TextFormat.parse("""
                dependencies { caller: "orders" callee: "%1$s" calls: 5 }
                nodes { name: "orders" type: "service" state: "up" nodes: "web-1" } nodes { name: "%1$s" type: "database" }
                """.formatted(peer), ServiceDependenciesReply.class);
        SystemMap joined = new SystemMap(spans, List.of(), programs(), Optional.empty());
        joined.addSockets(0);
        ServiceDependenciesReply map = joined.reply("");
        assertThat(map.getDependenciesList())
                .extracting(
                        ServiceDependency::getCaller, ServiceDependency::getCallee, ServiceDependency::getConnections)
                .containsExactly(
                        tuple("orders", peer, 0),
                        tuple("nginx on web-1", "orders", 2),
                        tuple("orders", "Redis on db-1", 1));
        assertThat(map.getNodes(1))
                .extracting(ServiceMapNode::getProgram, ServiceMapNode::getNodesList, ServiceMapNode::getProblem)
                .containsExactly("PostgreSQL", List.of("db-1"), "it exited");
    }
}
