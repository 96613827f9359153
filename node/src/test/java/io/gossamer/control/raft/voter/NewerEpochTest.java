package io.gossamer.control.raft.voter;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.control.raft.GroupHeader;
import io.gossamer.control.raft.GroupKey;
import io.gossamer.model.NodeId;
import io.gossamer.model.RaftView.Voter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class NewerEpochTest {
    private static final NodeId MESH = new NodeId(9, 9);
    private static final GroupKey OWN = new GroupKey(MESH, 1);
    private static final GroupKey NEWER = new GroupKey(MESH, 2);
    private static final NodeId A = new NodeId(1, 1);
    private static final NodeId B = new NodeId(2, 2);
    private static final NodeId C = new NodeId(3, 3);

    private static GroupHeader header(GroupKey key, NodeId leader, boolean quorum, NodeId... voters) {
        List<Voter> named = Stream.of(voters)
                .map(node -> new Voter(node, node.toString(), "h:1"))
                .toList();
        return new GroupHeader(key.groupId(), key.epoch(), 5, 1, Optional.of(leader), named, quorum, 5);
    }

    @Test
    void theLeaderAndMostOfItsVotersProveANewerGroup() {
        GroupHeader said = header(NEWER, A, true, A, B, C);
        assertThat(NewerEpoch.provenBy(OWN, Map.of(A, said, B, said))).contains(NEWER);
        GroupHeader alone = header(NEWER, A, true, A);
        assertThat(NewerEpoch.provenBy(OWN, Map.of(A, alone))).contains(NEWER);
    }

    @Test
    void oneOfThreeProvesNothing() {
        GroupHeader said = header(NEWER, A, true, A, B, C);
        assertThat(NewerEpoch.provenBy(OWN, Map.of(A, said))).isEmpty();
        assertThat(NewerEpoch.provenBy(OWN, Map.of(A, said, B, header(OWN, B, true, A, B, C))))
                .isEmpty();
    }

    @Test
    void followersWithoutTheirLeaderProveNothing() {
        GroupHeader said = header(NEWER, A, true, A, B, C);
        assertThat(NewerEpoch.provenBy(OWN, Map.of(B, said, C, said))).isEmpty();
    }

    @Test
    void aLeaderWithoutAQuorumProvesNothing() {
        GroupHeader said = header(NEWER, A, false, A, B);
        assertThat(NewerEpoch.provenBy(OWN, Map.of(A, said, B, said))).isEmpty();
    }

    @Test
    void neitherTheSameEpochNorAnOlderOneNorAnotherMeshIsNewer() {
        GroupHeader same = header(OWN, A, true, A);
        assertThat(NewerEpoch.provenBy(OWN, Map.of(A, same))).isEmpty();
        assertThat(NewerEpoch.provenBy(NEWER, Map.of(A, same))).isEmpty();
        GroupHeader elsewhere = header(new GroupKey(new NodeId(8, 8), 2), A, true, A);
        assertThat(NewerEpoch.provenBy(OWN, Map.of(A, elsewhere))).isEmpty();
    }
}
