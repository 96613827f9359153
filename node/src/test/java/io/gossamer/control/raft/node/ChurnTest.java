package io.gossamer.control.raft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossamer.control.raft.PeerCalls;
import io.gossamer.control.raft.node.LoopbackMesh.Host;
import io.gossamer.control.raft.voter.VoterSeat;
import io.gossamer.control.service.VoterShortage;
import io.gossamer.model.MemberState;
import io.gossamer.model.NodeId;
import io.gossamer.proto.PrepareVoterReply;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Hosts stop, leave, crash and return, on real Raft servers. */
class ChurnTest extends OnLoopback {
    private final List<String> committed = new ArrayList<>();

    @BeforeEach
    void onlyADepartureMovesAVote() {
        mesh.replaceAfter = Duration.ofMinutes(10);
    }

    private List<Host> running() {
        return mesh.hosts.values().stream().filter(Host::running).toList();
    }

    /** What {@code status --wait} asks of Raft. */
    private static boolean isSafe(Host asked) {
        return asked.node.view().voters().size() >= VoterShortage.wanted(asked.view())
                && asked.node.stopRisk().join().isEmpty();
    }

    private static void awaitSafe(Host asked) {
        LoopbackMesh.awaitTrue("safe stop at " + asked.name, () -> isSafe(asked));
    }

    private Host join() throws IOException {
        return mesh.joined("n" + (mesh.hosts.size() + 1), running().get(0));
    }

    private void commit() {
        String command = "decision " + committed.size();
        LoopbackMesh.propose(running().get(0), command);
        committed.add(command);
    }

    private void assertNothingIsLost() {
        commit();
        mesh.awaitEverywhere(committed.get(committed.size() - 1));
        assertThat(running())
                .allSatisfy(host -> assertThat(host.state.commands()).containsSubsequence(committed));
        LoopbackMesh.awaitTrue("single group", () -> mesh.groups() == 1);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void everyHostIsReplaced(int size) throws Exception {
        awaitSafe(mesh.meshOf(size));
        for (Host old : running()) {
            commit();
            awaitSafe(join());
            old.stop();
        }
        awaitSafe(running().get(0));
        assertNothingIsLost();
        assertThat(mesh.leader().node.view().voterNodes())
                .containsExactlyInAnyOrderElementsOf(
                        running().stream().map(host -> host.id).toList());
    }

    @Test
    void withoutASpareAVoterKeepsItsVoteUntilOneArrives() throws Exception {
        awaitSafe(mesh.meshOf(3));
        Host old = mesh.leader();
        old.stop();
        commit();
        assertThat(mesh.leader().node.stopRisk().join().orElseThrow()).contains("of 3 voters are ready", old.name);
        awaitSafe(join());
        assertThat(mesh.leader().node.view().voterNodes()).hasSize(3).doesNotContain(old.id);
        old.start();
        assertNothingIsLost();
    }

    @Test
    void aCrashThatGossipHasNotNoticedMakesAStopUnsafe() throws Exception {
        awaitSafe(mesh.meshOf(3));
        Host leader = mesh.leader();
        Host crashed = mesh.find(host -> host != leader).orElseThrow();
        crashed.crash();
        crashed.becomes(MemberState.ALIVE);
        assertThat(isSafe(leader)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"2, 0", "2, 60", "2, 200", "4, 0", "4, 60"})
    void aMeshThatWasShutDownWholeStartsInAnyOrder(int size, int gapMillis) throws Exception {
        awaitSafe(mesh.meshOf(size));
        commit();
        List<Host> all = new ArrayList<>(running());
        List<Thread> stopping = all.stream().map(host -> new Thread(host::stop)).toList();
        for (Thread thread : stopping) {
            thread.start();
            Thread.sleep(gapMillis);
        }
        for (Thread thread : stopping) {
            thread.join();
        }
        Collections.shuffle(all, new Random(gapMillis));
        for (Host host : all) {
            host.start();
        }
        assertNothingIsLost();
    }

    @Test
    void theLeaderAndThenAFollowerLeaveWithSlowElections() throws Exception {
        mesh.electionMin = Duration.ofSeconds(10);
        mesh.electionMax = Duration.ofSeconds(12);
        awaitSafe(mesh.meshOf(3));
        commit();
        mesh.leader().leave();
        Host leader = mesh.leader();
        mesh.find(host -> host.running() && host != leader).orElseThrow().leave();
        assertNothingIsLost();
    }

    /** The first departure removes the third node's vote too, and the second one gives it back at once. */
    @RepeatedTest(3)
    void twoLeadersLeaveOneRightAfterTheOther() throws Exception {
        mesh.electionMin = Duration.ofSeconds(2);
        mesh.electionMax = Duration.ofSeconds(3);
        awaitSafe(mesh.meshOf(3));
        commit();
        mesh.leader().leave();
        mesh.leader().leave();
        assertNothingIsLost();
    }

    @Test
    void aNodeWhoseServerHasJustClosedAcceptsAVote() throws Exception {
        awaitSafe(mesh.meshOf(3));
        commit();
        Host leader = mesh.leader();
        Host other = mesh.find(host -> host != leader).orElseThrow();
        VoterSeat seat = other.node.voterSeat();
        String peerId = seat.peerId();
        seat.division().orElseThrow().close();
        PrepareVoterReply reply = new PeerCalls(leader.id, leader::channel)
                .prepare(other.id, seat.key().orElseThrow())
                .join();
        assertThat(reply.getProblem()).isEmpty();
        assertThat(reply.getPeerId()).as("the peer keeps its log").isEqualTo(peerId);
        assertNothingIsLost();
    }

    @Test
    void theOnlyVoterAsksAgainWhenTheSpareFailsOnce() throws Exception {
        Host voter = mesh.meshOf(2);
        commit();
        Host spare = mesh.hosts.get("n2");
        spare.mesh = null;
        ConsensusNode leader = voter.node;
        Thread stopping = new Thread(voter::stop);
        stopping.start();
        LoopbackMesh.await("refusal", leader::promotionFailure);
        spare.mesh = voter.mesh;
        stopping.join();
        assertNothingIsLost();
    }

    @Test
    void theOnlyVoterRefusesToLeaveWhileNobodyCanTakeOver() throws Exception {
        Host voter = mesh.meshOf(2);
        commit();
        Host other = mesh.hosts.get("n2");
        other.stop();
        assertThatThrownBy(voter::leave).hasMessageContaining("no other member can take");
        commit();
        awaitSafe(other.start());
        voter.leave();
        assertNothingIsLost();
    }

    @Test
    void randomChurnKeepsTheQuorumAndEveryDecision() throws Exception {
        churn(1, 15);
    }

    @Tag("soak")
    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4, 5})
    void longChurn(int seed) throws Exception {
        churn(seed, 40);
    }

    private void churn(int seed, int steps) throws Exception {
        Random random = new Random(seed);
        mesh.replaceAfter = Duration.ofSeconds(2);
        awaitSafe(mesh.meshOf(3));
        Optional<NodeId> group = mesh.leader().node.view().groupId();
        for (int step = 0; step < steps; step++) {
            commit();
            List<Host> up = running();
            Host chosen = up.get(random.nextInt(up.size()));
            int action = random.nextInt(5);
            // With a voter away, three hosts may be all that is left of five voters.
            boolean mayRemove = up.size() > 3 || (up.size() > 1 && up.containsAll(voters()));
            System.out.printf("seed %d, step %d: action %d, %s of %d%n", seed, step, action, chosen.name, up.size());
            if (mayRemove && (action < 3 || up.size() > 5)) {
                awaitSafe(chosen);
                remove(chosen, action);
            } else {
                add(random);
            }
        }
        assertNothingIsLost();
        assertThat(mesh.leader().node.view().groupId()).isEqualTo(group);
    }

    private List<Host> voters() {
        List<NodeId> ids = mesh.leader().node.view().voterNodes();
        return mesh.hosts.values().stream()
                .filter(host -> ids.contains(host.id))
                .toList();
    }

    private void remove(Host host, int action) throws Exception {
        if (action == 0) {
            host.leave();
        } else if (action == 1 && running().size() > 2) {
            host.crash();
            host.becomes(MemberState.DEAD);
        } else {
            host.stop();
        }
    }

    private void add(Random random) throws IOException {
        List<Host> down =
                mesh.hosts.values().stream().filter(host -> !host.running()).toList();
        if (down.isEmpty() || random.nextBoolean()) {
            join();
        } else {
            down.get(random.nextInt(down.size())).start();
        }
    }
}
