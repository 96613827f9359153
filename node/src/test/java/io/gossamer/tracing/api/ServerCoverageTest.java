package io.gossamer.tracing.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.TextFormat;
import io.gossamer.inventory.MeasuredCalls;
import io.gossamer.proto.ProgramsReply;
import io.gossamer.proto.RequestStats;
import io.gossamer.proto.ServerCoverageReply;
import io.gossamer.tracing.query.LoggedProgram;
import io.gossamer.tracing.query.RequestSources;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ServerCoverageTest {
    private static final String HOSTS = """
            hosts { node: "web" calls { fix: "Turn it on." }
              programs { name: "nginx" logs_requests: true listeners { port: 80 } }
              programs { name: "Apache" logs_requests: true listeners { port: 81 } blind_spots { kind: "unreadable" fix: "Let it read." } }
              programs { name: "java" service: "orders" listeners { port: 8080 } }
              programs { name: "cart" listeners { port: 8081 } }
              programs { name: "Redis" listeners { port: 6379 } blind_spots { kind: "no_log" fix: "Add it." } }
              programs { name: "celery" node: "web" state: "running" }
              programs { name: "memcached" node: "web" listeners { port: 11211 } }
              programs { name: "cron job" state: "running" }
              programs { name: "sshd" command: "sshd" listeners { port: 22 } }
              programs { name: "gossamer" listeners { port: 7405 } }
              programs { name: "toy" watch: "ignored" listeners { port: 9 } }
              programs { name: "retired" state: "stopped" listeners { port: 10 } } }
            hosts { node: "db" observes_calls: true calls { excluded_ports: 8200 }
              programs { name: "PostgreSQL" listeners { port: 5432 } }
              programs { name: "vault" listeners { port: 8200 } }
              programs { name: "sidecar" addresses: "172.17.0.2" listeners { address: "127.0.0.1" port: 9000 } } }
            hosts { node: "old" programs { name: "MySQL" command: "mysqld" listeners { port: 3306 } } }
            hosts { node: "unwatched" }
            """;

    @Test
    void eachServerIsMeasuredOrHasAStep() throws Exception {
        ServerCoverageReply reply = new ServerCoverage(
                        new RequestSources(
                                Set.of("Cart"),
                                List.of(new LoggedProgram(
                                        "celery", "web", Set.of("jobs"), RequestStats.getDefaultInstance()))),
                        List.of(new MeasuredCalls.Pair("app", "db", "memcached", "web")))
                .of(
                        TextFormat.parse(HOSTS, ProgramsReply.class).getHostsList(),
                        List.of("web", "db", "old", "unwatched", "silent"));

        assertThat(reply.getServersList())
                .map(server -> server.getName() + ": " + server.getMeasuredBy()
                        + String.join(
                                " ",
                                server.getGapsList().stream()
                                        .map(ServerCoverageReply.Gap::getFix)
                                        .toList()))
                .containsExactly(
                        "sidecar: Let it send spans, or add it to host.programs.ignored.",
                        "vault: Remove them from calls.exclude_ports, and restart the daemon.",
                        "MySQL: To measure calls, upgrade Gossamer on that host. Set host.logs.discover: true and reload.",
                        "Apache: Turn it on. Let it read.",
                        "Redis: Turn it on. Add it.",
                        "PostgreSQL: packets",
                        "cart: spans",
                        "celery: log",
                        "java: spans",
                        "memcached: packets",
                        "nginx: log");
        assertThat(List.of(reply.getTotal(), reply.getMeasured(), reply.getWithoutLog()))
                .containsExactly(11, 6, 3);
        assertThat(reply.getUnlistedList()).containsExactly("silent", "unwatched");
    }
}
