package io.gossamer.bench.traces;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.google.protobuf.util.JsonFormat;
import io.gossamer.cluster.Await;
import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.cluster.MeshProcesses;
import io.gossamer.cluster.PreviousRelease;
import io.gossamer.proto.RequestStats;
import io.gossamer.proto.ServiceDependenciesReply;
import io.gossamer.proto.ServiceDependency;
import io.gossamer.proto.ServiceStatsReply;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A store that release 0.2.0 wrote is summarized after an upgrade, and gives the same statistics while another node still runs 0.2.0. */
@Tag("extended")
final class SummaryUpgradeIT {
    private static final int ROUNDS = 60;

    @Test
    void anUpgradedNodeAnswersAsTheReleaseDid(@TempDir Path directory) throws Exception {
        try (MeshProcesses mesh = new MeshProcesses(PreviousRelease.V0_2.launcher(), directory.resolve("mesh"))) {
            DaemonProcess upgraded = mesh.add("n1", List.of(), Map.of()).start();
            DaemonProcess released =
                    mesh.add("n2", List.of(upgraded.gossipAddress()), Map.of()).start();
            List<TraceServer> servers = List.of(TraceServer.of(upgraded), TraceServer.of(released));
            AgentWorkload workload = new AgentWorkload(ROUNDS);
            for (int round = 0; round < ROUNDS; round++) {
                List<byte[]> requests = workload.round(round);
                for (int i = 0; i < requests.size(); i++) {
                    assertThat(servers.get(i / 2).post("/v1/traces", "test", requests.get(i)))
                            .isEqualTo(200);
                }
            }
            List<RequestStats> expected = withoutRates(statsOfBoth(servers.get(1)));
            List<ServiceDependency> exact = map(servers.get(1)).getDependenciesList();

            upgraded.kill();
            upgraded.addJoin(released.gossipAddress());
            TraceServer server =
                    TraceServer.of(upgraded.useLauncher(ClusterTest.launcher()).start());
            Await.until(
                    "a summary file",
                    60,
                    () -> Files.isDirectory(upgraded.dataDir().resolve("traces/summaries")));

            ServiceStatsReply stats = statsOfBoth(server);
            assertThat(stats.getSummarized()).isTrue();
            assertThat(withoutRates(stats)).hasSize(8).isEqualTo(expected);
            assertThat(withoutRates(statsOfBoth(servers.get(1)))).isEqualTo(expected);
            ServiceDependenciesReply map = map(server);
            assertThat(map.hasEstimate()).isTrue();
            assertThat(exact).isNotEmpty().allSatisfy(edge -> assertThat(map.getDependenciesList())
                    .filteredOn(found -> found.getCaller().equals(edge.getCaller())
                            && found.getCallee().equals(edge.getCallee()))
                    .singleElement()
                    .satisfies(found -> assertThat(found.getCalls()).isCloseTo(edge.getCalls(), withinPercentage(25))));
        }
    }

    private static ServiceStatsReply statsOfBoth(TraceServer server) {
        ServiceStatsReply.Builder reply = ServiceStatsReply.newBuilder();
        Await.until("an answer from both nodes", 60, () -> {
            try {
                JsonFormat.parser().merge(server.get("/api/v1/services"), reply.clear());
            } catch (IOException starting) {
                return false;
            }
            return reply.getCoverage().getAsked() == 2 && reply.getCoverage().getMissingCount() == 0;
        });
        return reply.build();
    }

    private static ServiceDependenciesReply map(TraceServer server) throws IOException {
        ServiceDependenciesReply.Builder reply = ServiceDependenciesReply.newBuilder();
        JsonFormat.parser().merge(server.get("/api/v1/dependencies"), reply);
        return reply.build();
    }

    private static List<RequestStats> withoutRates(ServiceStatsReply reply) {
        return reply.getServicesList().stream()
                .map(row -> row.toBuilder().clearPerSecond().build())
                .toList();
    }
}
