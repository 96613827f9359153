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

    @Test
    void aDegradedArrayAlertsAndIsListedAsUpcoming(@TempDir Path directory) throws Exception {
        new KernelTree(directory)
                .cpu(0, 0, 0)
                .write(
                        "proc/mdstat",
                        "md0 : active raid1 sdb1[1](F) sda1[0]\n      1046528 blocks super 1.2 [2/1] [U_]")
                .write("proc/spl/kstat/zfs/scratch/state", "DEGRADED");
        Map<String, String> settings = Map.of(
                "host.procfs", directory + "/proc",
                "host.sysfs", directory + "/sys",
                "host.watch", "true",
                "host.ignored_mounts", "[scratch]",
                "alerting.rules", "{host_array_degraded: {parameters: {sustain_seconds: 0}}}");
        String summary = "The array /dev/md0 on n1 is degraded: it has 1 of its 2 disks; sdb1 failed";
        try (EmbeddedNode n1 = EmbeddedNode.start(directory, "n1", settings)) {
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> get(n1, "/api/v1/alerts").contains(summary));

            assertThat(get(n1, "/api/v1/upcoming"))
                    .contains(summary, "mdadm --detail /dev/md0")
                    .doesNotContain("scratch");
        }
    }
}
