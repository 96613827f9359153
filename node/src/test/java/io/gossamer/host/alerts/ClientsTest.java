package io.gossamer.host.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.TextFormat;
import io.gossamer.inventory.ProgramDirectory;
import io.gossamer.inventory.ProgramMap;
import io.gossamer.proto.HostCondition;
import io.gossamer.proto.ProgramsReply;
import io.gossamer.time.ManualClock;
import io.grpc.Context;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ClientsTest {
    private static final String HOSTS = """
            hosts { node: "web-1" addresses: "10.0.0.1"
              programs { node: "web-1" name: "orders" service: "orders"
                calls { address: "10.0.0.3" port: 5432 } calls { address: "10.0.0.3" port: 6379 } }
              programs { node: "web-1" name: "php-fpm" calls { address: "10.0.0.3" port: 6380 } }
              programs { node: "web-1" name: "reports" calls { address: "10.0.0.4" port: 5432 } } }
            hosts { node: "db-1" addresses: "10.0.0.3"
              programs { node: "db-1" name: "PostgreSQL" listeners { address: "0.0.0.0" port: 5432 } }
              programs { node: "db-1" name: "Redis" listeners { address: "0.0.0.0" port: 6379 } }
              programs { node: "db-1" name: "Redis" listeners { address: "0.0.0.0" port: 6380 } } }
            hosts { node: "db-2" addresses: "10.0.0.4"
              programs { node: "db-2" name: "PostgreSQL" listeners { address: "0.0.0.0" port: 5432 } } }
            """;

    private static HostCondition condition(String... labels) {
        HostCondition.Builder condition = HostCondition.newBuilder();
        for (int i = 0; i < labels.length; i += 2) {
            condition.putLabels(labels[i], labels[i + 1]);
        }
        return condition.build();
    }

    private static String summary(String reported, String... labels) throws Exception {
        ProgramMap map =
                new ProgramMap(TextFormat.parse(HOSTS, ProgramsReply.class).getHostsList());
        ClientLookup lookup = (node, condition) -> CompletableFuture.completedFuture(map.clientsOf(node, condition));
        return new Clients(lookup, "db-1", condition(labels)).addTo(reported);
    }

    @Test
    void aServerNamesOnlyItsOwnClients() throws Exception {
        assertThat(summary("down", "program", "PostgreSQL", "ports", "5432")).isEqualTo("down; used by orders");
        assertThat(summary("down", "program", "Redis", "ports", "6380")).isEqualTo("down; used by php-fpm on web-1");
    }

    @Test
    void aFileSystemNamesTheClientsOfAllItsServers() throws Exception {
        assertThat(summary("full", "mount", "/srv", "programs", "PostgreSQL, Redis"))
                .isEqualTo("full; used by orders, php-fpm on web-1");
        assertThat(summary("full", "mount", "/srv")).isEqualTo("full");
    }

    @Test
    void theProgramThatUsesMostOfAResourceHasNoClientsNamed() throws Exception {
        assertThat(summary("busy", "program", "PostgreSQL")).isEqualTo("busy");
    }

    @Test
    void aResumedAlertDoesNotRepeatThem() throws Exception {
        assertThat(summary("down; used by orders", "program", "PostgreSQL", "ports", "5432"))
                .isEqualTo("down; used by orders");
    }

    @Test
    void theLookupOutlivesTheReportThatStartedIt() throws Exception {
        List<Context> contexts = new ArrayList<>();
        ProgramDirectory directory = new ProgramDirectory(new ManualClock(), () -> {
            contexts.add(Context.current());
            return new CompletableFuture<>();
        });
        try (Context.CancellableContext report = Context.current().withCancellation()) {
            assertThat(report.call(directory::map)).isNotDone();
        }
        assertThat(contexts).singleElement().matches(context -> !context.isCancelled());
    }

    @Test
    void aLookupThatFailsOrHangsDoesNotHoldThePage() throws Exception {
        HostCondition down = condition("program", "Redis", "ports", "6379");
        Clients failed =
                new Clients((node, each) -> CompletableFuture.failedFuture(new IllegalStateException()), "db-1", down);
        assertThat(failed.areKnown()).isTrue();

        Clients hanging = new Clients((node, each) -> new CompletableFuture<List<String>>(), "db-1", down);
        for (int i = 0; i < 300 && !hanging.areKnown(); i++) {
            Thread.sleep(100);
        }
        assertThat(hanging.areKnown()).isTrue();
        assertThat(hanging.addTo("down")).isEqualTo("down");
    }
}
