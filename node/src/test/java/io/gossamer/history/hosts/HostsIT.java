package io.gossamer.history.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.gossamer.daemon.EmbeddedNode;
import io.gossamer.proto.HostFindingsReply;
import io.gossamer.proto.HostFindingsRequest;
import io.gossamer.proto.HostHistoryRequest;
import io.gossamer.proto.HostSample;
import io.gossamer.proto.HostsGrpc;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("extended")
class HostsIT {
    private static String get(EmbeddedNode node, String path) throws Exception {
        URI uri = URI.create("http://127.0.0.1:" + node.ports().http() + path);
        return HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString())
                .body();
    }

    @Test
    void anyNodeReportsAHostsShortageAndARestartKeepsItsSamples(@TempDir Path directory) throws Exception {
        KernelTree kernel = new KernelTree(directory).cpu(0, 0, 0).write("proc/vmstat", "oom_kill 0");
        Map<String, String> settings = Map.of("host.procfs", directory + "/proc", "host.sysfs", directory + "/sys");
        HostHistoryRequest history =
                HostHistoryRequest.newBuilder().setNode("n1").build();
        HostSample first;
        try (EmbeddedNode n1 = EmbeddedNode.start(directory, "n1", settings)) {
            await().until(() -> get(n1, "/metrics").contains("gossamer_host_oom_kills_total 0.0"));
            kernel.write("proc/vmstat", "oom_kill 2");
            try (EmbeddedNode n2 = EmbeddedNode.start(
                    directory,
                    "n2",
                    Map.of(
                            "host.enabled",
                            "false",
                            "network.join",
                            "127.0.0.1:" + n1.ports().gossip()))) {
                HostsGrpc.HostsBlockingStub hosts = HostsGrpc.newBlockingStub(n2.channel());
                HostFindingsReply reply = await().atMost(Duration.ofSeconds(40))
                        .until(
                                () -> hosts.hostFindings(HostFindingsRequest.getDefaultInstance()),
                                each -> each.getFindingsCount() > 0);
                assertThat(reply.getFindings(0).getSummary())
                        .isEqualTo("The kernel killed 2 processes on n1 for lack of memory.");
                assertThat(reply.getUnreached(0).getReason()).isEqualTo("it has no samples for this range");
                assertThat(get(n1, "/metrics"))
                        .contains("gossamer_host_oom_kills_total 2.0")
                        .doesNotContain("gossamer_host_cpu_pressure");
                assertThat(get(n2, "/api/v1/host-history?node=n1&since=5m&step=1m"))
                        .contains("\"oomKills\":\"2\"");
                assertThatThrownBy(() -> hosts.hostHistory(history.toBuilder()
                                .setSince("30d")
                                .setStep("10s")
                                .build()))
                        .hasMessageContaining("use a longer step");
                first = hosts.hostHistory(history).getSamples(0);
            }
        }
        try (EmbeddedNode n1 = EmbeddedNode.start(directory, "n1", settings)) {
            assertThat(HostsGrpc.newBlockingStub(n1.channel())
                            .hostHistory(history)
                            .getSamples(0))
                    .isEqualTo(first);
        }
    }
}
