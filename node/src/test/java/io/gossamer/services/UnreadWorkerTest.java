package io.gossamer.services;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.proto.SocketSample;
import io.gossamer.services.requests.JobEvent;
import io.gossamer.services.requests.LoggedRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class UnreadWorkerTest {
    @Test
    void aWorkerStallsOnlyWhileItsLogCanBeRead() throws Exception {
        Services services = new Services(Map.of());
        AtomicBoolean unread = new AtomicBoolean();
        RequestCounter counter = services.nodes.get(0);
        counter.useUnreadLogs(program -> unread.get() && program.equals("shop/worker"));
        counter.addSockets(SocketSample.newBuilder()
                .addInstances(SocketSample.Instance.newBuilder().setName("shop/worker"))
                .build());
        for (int id = 0; id < 300; id++) {
            counter.addLogged(List.of(job(JobEvent.Stage.SUCCEEDED, id), job(JobEvent.Stage.RECEIVED, id + 1)));
            assertThat(services.run(1)).isEqualTo(-1);
        }

        assertThat(services.run(60)).as("until the helper is missed").isEqualTo(-1);
        unread.set(true);
        assertThat(services.run(600)).isEqualTo(-1);
        unread.set(false);
        assertThat(services.run(60)).isPositive();
        assertThat(services.monitor.symptoms()).singleElement().asString().contains("finishes no jobs");
    }

    @Test
    void aSiteFallsSilentOnlyWhileItsLogCanBeRead() throws Exception {
        Services services = new Services(Map.of());
        AtomicBoolean unread = new AtomicBoolean();
        RequestCounter counter = services.nodes.get(0);
        counter.useUnreadLogs(program -> unread.get());
        for (int second = 0; second < 1_800; second++) {
            counter.addLogged(IntStream.range(0, 10)
                    .mapToObj(client -> new LoggedRequest(
                            "web",
                            "shop/web",
                            "GET /",
                            200,
                            OptionalDouble.empty(),
                            "c" + client,
                            "",
                            Optional.empty()))
                    .toList());
            assertThat(services.run(1)).isEqualTo(-1);
        }

        assertThat(services.run(14)).as("until the helper is missed").isEqualTo(-1);
        unread.set(true);
        assertThat(services.run(600)).isEqualTo(-1);
        unread.set(false);
        assertThat(services.run(120)).isPositive();
        unread.set(true);
        services.run(60);
        assertThat(services.monitor.symptoms())
                .as("a later gap resolves nothing")
                .hasSize(1);
    }

    private static LoggedRequest job(JobEvent.Stage stage, int id) {
        return new LoggedRequest(
                "worker",
                "shop/worker",
                "mail",
                200,
                OptionalDouble.empty(),
                "",
                "",
                Optional.of(new JobEvent("celery", stage, "j" + id, "mail")));
    }
}
