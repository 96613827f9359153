package io.gossamer.tracing.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.google.protobuf.TextFormat;
import io.gossamer.inventory.ProgramMap;
import io.gossamer.proto.ProgramsReply;
import io.gossamer.proto.ServiceDependenciesReply;
import io.gossamer.proto.ServiceDependency;
import io.gossamer.proto.ServiceMapNode;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProgramEdgesTest {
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
        ServiceDependenciesReply map = ProgramEdges.add(
                spans,
                new ProgramMap(TextFormat.parse(HOSTS, ProgramsReply.class).getHostsList()),
                "",
                0);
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
