package io.gossamer.cluster.failure;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.cluster.Await;
import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.DaemonProcess;
import io.gossamer.control.ControlLimits;
import io.gossamer.proto.MeshGrpc;
import io.gossamer.proto.RaftReply;
import io.gossamer.proto.RaftRequest;
import io.gossamer.proto.SilencesRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A voter is down while the log is purged: the leader survives, and the voter catches up from a snapshot. */
@Tag("soak")
class SnapshotCatchUpIT extends ClusterTest {
    /** Longer than the 24 s for which Ratis keeps each snapshot chunk that it sent. */
    private static final int OUTAGE_SECONDS = 26;

    @Test
    void silencesAtTheirLimitFitASmallHeap() throws Exception {
        DaemonProcess voter = startMeshAndKillAVoter("-Xmx128m -XX:MaxDirectMemorySize=32m");
        StateFiller filler = new StateFiller(mesh.running(), voter);
        filler.fillSilences();
        filler.overflowLog();

        surviveOutageAndCatchUp(voter, 4_000_000);
    }

    @Test
    void largestStateFitsTheShippedHeap() throws Exception {
        DaemonProcess voter = startMeshAndKillAVoter("");
        StateFiller filler = new StateFiller(mesh.running(), voter);
        filler.fillSilences();
        filler.fillOtherTables();
        filler.overflowLog();

        surviveOutageAndCatchUp(voter, 75_000_000);
        awaitCatchUp(
                mesh.add("observer", List.of(voter.gossipAddress()), Map.of()).start());
    }

    private DaemonProcess startMeshAndKillAVoter(String javaOptions) throws IOException {
        DaemonProcess first = mesh.add("n1", List.of(), Map.of());
        mesh.add("n2", List.of(first.gossipAddress()), Map.of());
        mesh.add("n3", List.of(first.gossipAddress()), Map.of());
        for (DaemonProcess daemon : mesh.daemons()) {
            daemon.addVariable("GOSSAMER_JAVA_OPTS", javaOptions);
            daemon.start();
        }
        mesh.awaitVoters(3, 180);
        DaemonProcess voter = mesh.daemons().stream()
                .filter(daemon -> !raft(daemon).getSummary().getRole().equals("leader"))
                .findFirst()
                .orElseThrow();
        voter.kill();
        return voter;
    }

    private void surviveOutageAndCatchUp(DaemonProcess voter, long snapshotBytesMin) throws Exception {
        Await.until(
                "both survivors have a snapshot",
                60,
                () -> mesh.running().stream().allMatch(daemon -> raft(daemon).getSnapshotIndex() > 0));
        for (int second = 0; second < OUTAGE_SECONDS; second++) {
            assertThat(mesh.running()).hasSize(2);
            Thread.sleep(1_000);
        }

        awaitCatchUp(voter.start());

        assertThat(largestSnapshotBytes(voter)).isGreaterThan(snapshotBytesMin);
        mesh.awaitVoters(3, 60);
    }

    private void awaitCatchUp(DaemonProcess daemon) {
        Await.until(daemon.name() + " has every silence", 180, () -> {
            mesh.daemons().forEach(DaemonProcess::checkRuns);
            MeshGrpc.MeshBlockingStub api = daemon.api().withMaxInboundMessageSize(16 << 20);
            return api.silences(SilencesRequest.getDefaultInstance()).getSilencesCount()
                    == ControlLimits.SHIPPED.silencesMax();
        });
        assertThat(mesh.daemons()).noneMatch(any -> any.logText().contains("OutOfMemoryError"));
    }

    private static long largestSnapshotBytes(DaemonProcess daemon) throws IOException {
        try (Stream<Path> files = Files.walk(daemon.dataDir().resolve("raft"))) {
            return files.filter(file -> file.getFileName().toString().startsWith("snapshot."))
                    .mapToLong(file -> file.toFile().length())
                    .max()
                    .orElse(0);
        }
    }

    private static RaftReply raft(DaemonProcess daemon) {
        return daemon.api().raft(RaftRequest.getDefaultInstance());
    }
}
