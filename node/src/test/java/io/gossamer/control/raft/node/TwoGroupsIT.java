package io.gossamer.control.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.gossamer.control.raft.GroupKey;
import io.gossamer.control.raft.node.LoopbackMesh.Host;
import io.gossamer.model.NodeId;
import io.gossamer.model.NodeProfile.RaftSeat;
import io.gossamer.proto.ConsensusGrpc;
import io.gossamer.proto.PrepareVoterReply;
import io.gossamer.proto.PrepareVoterRequest;
import io.gossamer.waiting.Eventually;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two epochs of one mesh that meet: real Raft servers and gRPC on loopback. */
@Tag("extended")
class TwoGroupsIT extends OnLoopback {
    @Test
    void aMajorityThatReturnsAfterARecoveryJoinsTheNewerGroup() throws Exception {
        mesh.meshOf(5);
        mesh.awaitVoters(5);
        LoopbackMesh.propose(mesh.leader(), "decided");
        mesh.awaitEverywhere("decided");
        Host survivor = mesh.hosts.get("n1");
        List<Host> lost = Stream.of("n3", "n4", "n5").map(mesh.hosts::get).toList();
        lost.forEach(Host::crash);
        LoopbackMesh.awaitTrue("loss of the quorum", () -> !survivor.node.view().quorum());
        survivor.node
                .recover(lost.stream().map(host -> host.id).toList())
                .get(Eventually.LIMIT.toSeconds(), TimeUnit.SECONDS);
        LoopbackMesh.awaitTrue("a leader again", () -> survivor.node.view().isLeader());
        LoopbackMesh.propose(survivor, "recovered");
        Set<String> warned = ConcurrentHashMap.newKeySet();
        listen(survivor, warned);
        for (Host host : lost) {
            listen(host.start(), warned);
        }
        mesh.awaitEverywhere("recovered");
        mesh.awaitVoters(5);
        LoopbackMesh.awaitTrue("one group", () -> mesh.groups() == 1);
        for (Host host : mesh.hosts.values()) {
            LoopbackMesh.awaitTrue(
                    "nothing more to say at " + host.name,
                    () -> host.node.view().problem().isEmpty());
            assertThat(host.node.view().raftEpoch()).isEqualTo(2);
            assertThat(host.state.commands()).containsExactly("decided", "recovered");
        }
        assertThat(warned).contains("n1", "n3", "n4", "n5");
        for (Host host : lost) {
            assertThat(host.dir().resolve("raft-archive/epoch-1-00001/log")).isNotEmptyDirectory();
            assertThat(prepared(host, 1).getProblem()).isEqualTo("epoch 2 has replaced that group");
        }
    }

    /** Notes who says that there are two groups. */
    private static void listen(Host host, Set<String> warned) {
        host.node.onViewChanged(view -> {
            if (view.problem().startsWith("more than one Raft group: epoch 1 (")) {
                warned.add(host.name);
            }
        });
    }

    /** What a leader that is left of that epoch would ask for. */
    private static PrepareVoterReply prepared(Host candidate, long epoch) {
        PrepareVoterRequest request = PrepareVoterRequest.newBuilder()
                .setGroupId(ByteString.copyFrom(
                        new GroupKey(candidate.mesh, epoch).groupId().bytes()))
                .setRaftEpoch(epoch)
                .setLeaderId(ByteString.copyFrom(new NodeId(1, 1).bytes()))
                .build();
        return ConsensusGrpc.newBlockingStub(candidate.channel(candidate.id).orElseThrow())
                .withDeadlineAfter(Eventually.LIMIT.toSeconds(), TimeUnit.SECONDS)
                .prepareVoter(request);
    }

    @Test
    void aFalseClaimOfANewerEpochMovesNobody() throws Exception {
        mesh.meshOf(4);
        mesh.awaitVoters(3);
        LoopbackMesh.propose(mesh.leader(), "before");
        mesh.awaitEverywhere("before");
        List<Host> voters = mesh.hosts.values().stream()
                .filter(host -> host.seat.isPresent())
                .toList();
        assertThat(voters).hasSize(3);
        Host liar = mesh.find(host -> host.seat.isEmpty()).orElseThrow();
        liar.seat = Optional.of(new RaftSeat(new GroupKey(liar.mesh, 9).groupId(), 9, "peer"));
        for (Host voter : voters) {
            LoopbackMesh.awaitTrue(
                    "four questions of " + voter.name, () -> voter.node.tally().value("newer_epochs_asked", "") >= 4);
        }
        for (Host voter : voters) {
            assertThat(voter.node.view().raftEpoch()).isEqualTo(1);
            assertThat(voter.node.voterSeat().isVoter()).isTrue();
            // A node that was voted out while the mesh formed has an empty one.
            assertThat(voter.dir().resolve("raft-archive"))
                    .satisfiesAnyOf(
                            archive -> assertThat(archive).doesNotExist(),
                            archive -> assertThat(archive).isEmptyDirectory());
        }
        LoopbackMesh.propose(voters.get(0), "after");
        mesh.awaitEverywhere("after");
    }
}
