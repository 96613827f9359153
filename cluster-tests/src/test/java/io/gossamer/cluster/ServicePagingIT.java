package io.gossamer.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.bench.blame.ServiceLab;
import io.gossamer.lab.Lab;
import io.gossamer.proto.AddSilenceRequest;
import io.gossamer.proto.AlertNotification;
import io.gossamer.proto.MeshGrpc;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An outage of front, which calls middle and back on other hosts, is critical whatever else is going on. Alerts have their defaults. */
@Tag("soak")
final class ServicePagingIT {
    private final ExecutorService users = Executors.newCachedThreadPool();
    private ServiceLab lab;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        Needs.that(Lab.obstacle().isEmpty(), "the lab can run");
        Needs.that(SteppableClock.in(directory).isPresent(), "there is a C compiler");
        lab = new ServiceLab(
                ClusterTest.launcher(),
                1,
                Map.of("probe.window", "2s", "probe.period", "100ms", "api.allow_remote_changes", "true"));
        lab.start();
        lab.send("healthy", 40);
    }

    @AfterEach
    void stop() throws IOException {
        users.shutdownNow();
        if (lab != null) {
            lab.close();
        }
    }

    @Test
    void aSilencedServiceDoesNotSilenceTheSiteThatItTakesDown() throws Exception {
        lab.client()
                .call(
                        MeshGrpc.getAddSilenceMethod(),
                        AddSilenceRequest.newBuilder()
                                .putMatchers("service", "middle")
                                .setForSeconds(3_600)
                                .setBy("test")
                                .build());

        assertThat(await("middle=fail", ServicePagingIT::isCritical).getSummary())
                .contains("front");
    }

    @Test
    void aLinksWarningDoesNotHideThatEveryCallOverItTimesOut() throws Exception {
        lab.order("loss n2->n3 10% udp");
        assertThat(await("healthy", message -> message.getRule().endsWith("_loss"))
                        .getSeverity())
                .isEqualTo("warning");

        lab.order("cut n2->n3 tcp");

        assertThat(await("healthy", ServicePagingIT::isCritical).getSummary()).contains("front");
    }

    private static boolean isCritical(AlertNotification message) {
        return message.getSeverity().equals("critical");
    }

    /** Sends three requests a second, however long they take, until a message arrives. */
    private AlertNotification await(String query, Predicate<AlertNotification> wanted) throws InterruptedException {
        List<AlertNotification> sent = List.of();
        for (int request = 0; request < 3 * 180 && sent.stream().noneMatch(wanted); request++) {
            var unused = users.submit(() -> lab.send(query, 0));
            Thread.sleep(333);
            sent = lab.messages();
        }
        assertThat(sent).anyMatch(wanted);
        sent.forEach(message -> System.out.printf(
                "%s %s %s: %s%n",
                message.getStartsAt(), message.getSeverity(), message.getRule(), message.getSummary()));
        return sent.stream().filter(wanted).findFirst().orElseThrow();
    }
}
