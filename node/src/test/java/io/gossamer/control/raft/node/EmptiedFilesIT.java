package io.gossamer.control.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.control.raft.node.LoopbackMesh.Host;
import io.gossamer.control.raft.ratis.DivisionClosing;
import io.gossamer.control.raft.ratis.LogLimits;
import io.gossamer.waiting.Eventually;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What Ratis leaves of its small files when a disk is full: nothing. Real Raft servers on loopback. */
@Tag("soak")
class EmptiedFilesIT extends OnLoopback {
    @Test
    void whileTheProcessLivesTheVoterGoesOnInAHigherTerm() throws Exception {
        Host alone = mesh.host("n1", false).start();
        mesh.leader();
        LoopbackMesh.propose(alone, "before");
        String peer = alone.node.voterSeat().peerId();
        long term = alone.node.view().term();
        empty(alone, "raft-meta");
        empty(alone, "raft-meta.conf");
        DivisionClosing.close(alone.node.voterSeat().division().orElseThrow());
        LoopbackMesh.propose(alone, "after");
        assertThat(alone.state.commands()).containsExactly("before", "after");
        assertThat(alone.node.voterSeat().peerId()).isEqualTo(peer);
        assertThat(alone.node.view().term())
                .as("never again in a term that it may have voted in")
                .isGreaterThan(term);
    }

    /** One flood of logs, or one shared disk: were each to give its log up, all decisions would be gone. */
    @Test
    void allEmptiedAndRestartedAreTheSameGroupWithTheSameState() throws Exception {
        mesh.meshOf(3);
        mesh.awaitVoters(3);
        LoopbackMesh.propose(mesh.leader(), "kept");
        mesh.awaitEverywhere("kept");
        mesh.crashAll();
        for (Host host : mesh.hosts.values()) {
            empty(host, "raft-meta");
        }
        for (Host host : mesh.hosts.values()) {
            host.start();
        }
        LoopbackMesh.propose(mesh.leader(), "more");
        for (Host host : mesh.hosts.values()) {
            assertThat(host.dir().resolve("raft-quarantine")).doesNotExist();
        }
        assertThat(mesh.leader().state.commands()).containsExactly("kept", "more");
    }

    /** The log begins after the snapshot: to go on without it would be to wait for its first entries for ever. */
    @Test
    void aSnapshotWithoutItsChecksumIsReadAllTheSame() throws Exception {
        mesh.limits = new LogLimits(50, 1 << 20, 4 << 10, 0);
        Host alone = mesh.host("n1", false).start();
        mesh.leader();
        List<CompletableFuture<Long>> proposals = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            proposals.add(alone.node.propose(("command-" + i + "-".repeat(60)).getBytes(StandardCharsets.UTF_8)));
        }
        for (CompletableFuture<Long> proposal : proposals) {
            proposal.get(Eventually.LIMIT.toSeconds(), TimeUnit.SECONDS);
        }
        LoopbackMesh.awaitTrue(
                "a snapshot", () -> !named(alone, "snapshot.*md5").isEmpty());
        alone.crash();
        for (Path checksum : named(alone, "snapshot.*md5")) {
            Files.write(checksum, new byte[0]);
        }
        alone.start();
        LoopbackMesh.propose(alone, "after");
        assertThat(alone.state.commands()).hasSize(201);
    }

    private static List<Path> named(Host host, String pattern) {
        try (Stream<Path> files = Files.walk(host.dir())) {
            return files.filter(path -> path.getFileName().toString().matches(pattern))
                    .toList();
        } catch (IOException | UncheckedIOException changing) {
            return List.of();
        }
    }

    /** Ratis ends an election that cannot write, and begins no other. */
    @Test
    void votersThatCouldNotWriteElectAgainWhenTheyCan() throws Exception {
        mesh.meshOf(3);
        mesh.awaitVoters(3);
        LoopbackMesh.propose(mesh.leader(), "before");
        mesh.awaitEverywhere("before");
        List<Path> obstacles = new ArrayList<>();
        for (Host host : mesh.hosts.values()) {
            obstacles.add(Files.createDirectory(find(host, "raft-meta").resolveSibling("raft-meta.tmp")));
        }
        mesh.leader().crash();
        for (Host host : mesh.hosts.values()) {
            LoopbackMesh.awaitTrue(
                    "an election that " + host.name + " cannot win",
                    () -> !host.running() || host.node.tally().value("divisions_closed", "") > 0);
        }
        for (Path obstacle : obstacles) {
            Files.deleteIfExists(obstacle); // Ratis may have done so when it started again
        }
        LoopbackMesh.propose(mesh.leader(), "after");
        assertThat(mesh.leader().state.commands()).containsExactly("before", "after");
    }

    @Test
    void whoKnowsNoTermReturnsAsAnotherPeer() throws Exception {
        mesh.meshOf(3);
        mesh.awaitVoters(3);
        LoopbackMesh.propose(mesh.leader(), "kept");
        Host emptied = LoopbackMesh.await(
                "a follower",
                () -> mesh.find(host -> host.node.view().role() == io.gossamer.model.RaftView.Role.FOLLOWER));
        String peer = emptied.node.voterSeat().peerId();
        emptied.crash();
        empty(emptied, "raft-meta");
        Files.delete(find(emptied, "term"));
        emptied.seat = java.util.Optional.empty();
        emptied.start();
        LoopbackMesh.awaitTrue("a vote for the new peer", () -> emptied.seat.isPresent());
        assertThat(emptied.seat.orElseThrow().peerId()).isNotEqualTo(peer);
        assertThat(emptied.dir().resolve("raft-quarantine")).isNotEmptyDirectory();
        mesh.awaitEverywhere("kept");
    }

    private static void empty(Host host, String name) throws IOException {
        Files.write(find(host, name), new byte[0]);
    }

    static Path find(Host host, String name) throws IOException {
        try (Stream<Path> files = Files.walk(host.dir())) {
            return files.filter(path -> path.getFileName().toString().equals(name))
                    .findFirst()
                    .orElseThrow();
        }
    }
}
