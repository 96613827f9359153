package io.gossamer.control.raft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossamer.control.raft.CommandLog;
import io.gossamer.control.raft.node.LoopbackMesh.Host;
import io.gossamer.control.raft.ratis.LogLimits;
import io.gossamer.model.MemberState;
import io.gossamer.model.RaftView.Role;
import io.gossamer.waiting.Eventually;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Real Raft servers and gRPC on loopback, several nodes in one process. */
class ConsensusNodeTest extends OnLoopback {
    @Test
    void fiveVoteOthersFollowAndACommandFromAnyoneReachesAll() throws Exception {
        mesh.meshOf(6);
        mesh.awaitVoters(5);
        Host observer = LoopbackMesh.await(
                "an observer with a leader",
                () -> mesh.find(host -> host.node.view().role() == Role.OBSERVER
                        && host.node.view().leader().isPresent()
                        && mesh.leader().node.view().voters().stream()
                                .noneMatch(voter -> voter.node().equals(host.id))));
        Host follower = LoopbackMesh.await(
                "a follower", () -> mesh.find(host -> host.node.view().role() == Role.FOLLOWER));
        LoopbackMesh.propose(observer, "from the observer");
        LoopbackMesh.propose(follower, "from a follower");
        mesh.awaitEverywhere("from the observer");
        mesh.awaitEverywhere("from a follower");
        assertThat(mesh.groups()).isEqualTo(1);
        assertThat(observer.seat).isEmpty();
    }

    @Test
    void followersLearnOfADecisionBeforeTheNextHeartbeat() throws Exception {
        Host leader = leaderOfThree(Duration.ofSeconds(4), Duration.ofSeconds(6));
        Host follower = mesh.find(host -> host != leader).orElseThrow();
        int[] tries = {0};
        // Between two quiet heartbeats are two seconds; a busy machine may need some tries to be faster than half of
        // that.
        LoopbackMesh.awaitTrue("a decision that was there at once", () -> {
            String command = "decision " + tries[0]++;
            LoopbackMesh.propose(leader, command);
            long decided = System.nanoTime();
            LoopbackMesh.awaitTrue(command, () -> follower.state.commands().contains(command));
            return System.nanoTime() - decided < 1_000_000_000L;
        });
    }

    @Test
    void aLeaderThatDiesIsReplacedWithinFiveSecondsAndNothingIsLost() throws Exception {
        mesh.electionMin = Duration.ofSeconds(2);
        mesh.electionMax = Duration.ofSeconds(3);
        mesh.meshOf(5);
        mesh.awaitVoters(5);
        Host old = mesh.leader();
        LoopbackMesh.propose(old, "before");
        Host next;
        try (Lateness lateness = new Lateness()) {
            long killed = System.nanoTime();
            old.crash();
            next = mesh.leader();
            long failoverMillis = (System.nanoTime() - killed) / 1_000_000;
            System.out.println("failover took " + failoverMillis + " ms, " + lateness.millis() + " ms of it stopped");
            assertThat(failoverMillis - lateness.millis()).isLessThan(5_000);
        }
        LoopbackMesh.propose(next, "after");
        mesh.awaitEverywhere("after");
        assertThat(next.state.commands()).containsSubsequence("before", "after");
    }

    @Test
    void aFollowerStandsOnceTheMeshHasConcludedThatTheLeaderIsGone() throws Exception {
        Host old = leaderOfThree(Duration.ofSeconds(1), Duration.ofMinutes(10)); // Raft alone would take minutes
        LoopbackMesh.propose(old, "before");
        mesh.awaitEverywhere("before");
        old.crash();
        LoopbackMesh.propose(mesh.leader(), "after");
        mesh.awaitEverywhere("after");
        assertThat(successions()).isPositive();
    }

    @Test
    void whoSeesNoMajorityDoesNotStand() throws Exception {
        Host old = leaderOfThree(Duration.ofSeconds(1), Duration.ofMinutes(10));
        Host left = mesh.find(host -> host != old).orElseThrow();
        mesh.find(host -> host != old && host != left).orElseThrow().crash();
        old.crash();
        int looks = left.looks.get();
        LoopbackMesh.awaitTrue(
                "a silent leader",
                () -> left.node
                        .view()
                        .leaderContactNanos()
                        .filter(at -> System.nanoTime() - at > 2_000_000_000L)
                        .isPresent());
        LoopbackMesh.awaitTrue("some more looks", () -> left.looks.get() > looks + 8);
        assertThat(successions()).isZero();
    }

    private Host leaderOfThree(Duration electionMin, Duration electionMax) throws IOException {
        mesh.electionMin = electionMin;
        mesh.electionMax = electionMax;
        mesh.meshOf(3);
        mesh.awaitVoters(3);
        return mesh.leader();
    }

    private long successions() {
        return mesh.hosts.values().stream()
                .filter(Host::running)
                .mapToLong(host -> host.node.tally().value("successions", ""))
                .sum();
    }

    @Test
    void aStoppingLeaderHandsOverFirst() throws Exception {
        mesh.meshOf(3);
        mesh.awaitVoters(3);
        Host old = mesh.leader();
        LoopbackMesh.awaitTrue("followers that are heard", () -> old.node.view().quorum());
        // A transfer that a stopped machine made too late is said to have failed, and may be tried again.
        LoopbackMesh.awaitTrue(
                "a hand-over", () -> old.node.handOver("test", node -> true).join());
        LoopbackMesh.awaitTrue("another leader", () -> mesh.leader() != old);
    }

    @Test
    void whoJoinsAfterAPurgeGetsASnapshotAndCanVote() throws Exception {
        mesh.limits = new LogLimits(50, 1 << 20, 4 << 10, 0);
        Host first = mesh.host("n1", false).start();
        mesh.leader();
        List<CompletableFuture<Long>> proposals = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            proposals.add(first.node.propose(("command-" + i + "-".repeat(60)).getBytes(StandardCharsets.UTF_8)));
        }
        for (CompletableFuture<Long> proposal : proposals) {
            proposal.get(Eventually.LIMIT.toSeconds(), TimeUnit.SECONDS);
        }
        LoopbackMesh.awaitTrue("a purge of the first entries", () -> !hasFirstEntries(first));
        mesh.joined("n2", first);
        mesh.joined("n3", first);
        mesh.awaitVoters(3);
        LoopbackMesh.propose(mesh.hosts.get("n3"), "after");
        mesh.awaitEverywhere("after");
        for (Host host : mesh.hosts.values()) {
            assertThat(host.state.commands()).isEqualTo(first.state.commands()).hasSize(201);
        }
        Host old = mesh.leader();
        old.crash();
        LoopbackMesh.propose(mesh.leader(), "the new ones can lead");
    }

    private static boolean hasFirstEntries(Host host) {
        try (Stream<Path> files = Files.walk(host.dir())) {
            return files.anyMatch(file -> file.getFileName().toString().startsWith("log_0-")
                    || file.getFileName().toString().equals("log_inprogress_0"));
        } catch (IOException | UncheckedIOException moving) {
            return true;
        }
    }

    @Test
    void aLeaderThatLeavesForGoodIsNotCountedOn() throws Exception {
        mesh.meshOf(2);
        Host old = mesh.leader();
        LoopbackMesh.propose(old, "kept");
        old.node.prepareToLeave();
        old.crash();
        old.becomes(MemberState.LEFT);
        Host heir = mesh.leader();
        assertThat(heir).isNotSameAs(old);
        LoopbackMesh.propose(heir, "after");
        assertThat(heir.state.commands()).containsExactly("kept", "after");
        mesh.awaitVoters(1);
    }

    /** Two of three would be left to decide, one of them not there: nobody could, until it is back. */
    @Test
    void aLeaderThatLeavesTakesAStoppedVoterOutWithIt() throws Exception {
        mesh.meshOf(3);
        mesh.awaitVoters(3);
        Host old = mesh.leader();
        LoopbackMesh.propose(old, "kept");
        Host stopped = LoopbackMesh.await(
                "a follower", () -> mesh.find(host -> host.node.view().role() == Role.FOLLOWER));
        stopped.crash();
        stopped.becomes(MemberState.STOPPED);
        old.node.prepareToLeave();
        old.crash();
        old.becomes(MemberState.LEFT);
        LoopbackMesh.propose(mesh.leader(), "after");
        mesh.awaitVoters(1);
    }

    @Test
    void aVoterThatLeftIsReplacedAtOnce() throws Exception {
        mesh.meshOf(4);
        mesh.awaitVoters(3);
        // Three are seen before they are decided, and until then the group of two that it was needs both.
        LoopbackMesh.propose(mesh.leader(), "three are decided");
        Host gone = LoopbackMesh.await(
                "a follower", () -> mesh.find(host -> host.node.view().role() == Role.FOLLOWER));
        gone.crash();
        gone.becomes(MemberState.LEFT);
        LoopbackMesh.awaitTrue(
                "its replacement",
                () -> mesh.leader().node.view().voters().stream()
                        .noneMatch(voter -> voter.node().equals(gone.id)));
        mesh.awaitVoters(3);
    }

    @Test
    void tooLargeACommandIsRefused() throws Exception {
        Host alone = mesh.host("n1", false).start();
        mesh.leader();
        assertThatThrownBy(() -> alone.node
                        .propose(new byte[(256 << 10) + 1])
                        .get(Eventually.LIMIT.toSeconds(), TimeUnit.SECONDS))
                .hasCauseInstanceOf(CommandLog.NotAppliedException.class);
        alone.node.propose(new byte[256 << 10]).get(Eventually.LIMIT.toSeconds(), TimeUnit.SECONDS);
    }
}
