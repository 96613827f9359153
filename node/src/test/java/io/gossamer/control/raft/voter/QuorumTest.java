package io.gossamer.control.raft.voter;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.control.raft.ratis.RatisDivision.Peer;
import io.gossamer.control.raft.ratis.RatisDivision.Status;
import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.model.NodePorts;
import io.gossamer.model.NodeProfile;
import io.gossamer.model.Zone;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class QuorumTest {
    private static final long FRESH = 3_000;
    private static final int VOTERS = 5;

    private static NodeId node(int number) {
        return new NodeId((long) number << 32, number);
    }

    private static String peer(int number) {
        return node(number) + "-1";
    }

    private static MembershipView members(MemberState... states) {
        List<Member> members = new ArrayList<>();
        for (int i = 0; i < states.length; i++) {
            NodeProfile profile = new NodeProfile(
                    "n" + i, Zone.NONE, "10.0.0.1", new NodePorts(1, 2, 3, 4, 5), Map.of(), "t", 0, Optional.empty());
            members.add(new Member(node(i), profile, states[i], 1, 0, List.of(), 1));
        }
        return new MembershipView(1, node(0), node(0), members, Optional.empty(), false, 0);
    }

    private static Status status(String role, Optional<String> leader, long silentMillis, Map<String, Long> followers) {
        List<Peer> voters = new ArrayList<>();
        for (int i = 0; i < VOTERS; i++) {
            voters.add(new Peer(peer(i), "10.0.0.1:" + (i + 1)));
        }
        return new Status(role, false, 3, leader, voters, true, 9, 9, -1, Optional.of(silentMillis), followers);
    }

    private static boolean followerSees(Optional<String> leader, long silentMillis, MemberState... states) {
        return Quorum.isSeen(status("FOLLOWER", leader, silentMillis, Map.of()), peer(0), members(states), FRESH);
    }

    /** Another candidate's calls count as its old leader's word, and it has not forgotten that one yet. */
    @Test
    void aFollowerOnTheSmallSideOfAPartitionSeesNone() {
        assertThat(followerSees(
                        Optional.of(peer(2)),
                        100,
                        MemberState.ALIVE,
                        MemberState.ALIVE,
                        MemberState.UNREACHABLE,
                        MemberState.DEAD,
                        MemberState.DEAD))
                .isFalse();
    }

    /** Only the datagrams of its host are blocked: it leads. */
    @Test
    void aLeaderThatMembersMissStillLeads() {
        assertThat(followerSees(
                        Optional.of(peer(2)),
                        100,
                        MemberState.ALIVE,
                        MemberState.ALIVE,
                        MemberState.UNREACHABLE,
                        MemberState.ALIVE,
                        MemberState.ALIVE))
                .isTrue();
    }

    @Test
    void aFollowerNeedsALeaderAndItsFreshWord() {
        assertThat(followerSees(Optional.of(peer(2)), 100)).as("just started").isTrue();
        assertThat(followerSees(Optional.of(peer(2)), FRESH)).isFalse();
        assertThat(followerSees(Optional.empty(), 100)).isFalse();
    }

    @Test
    void aLeaderNeedsFreshAnswersOfAMajority() {
        Map<String, Long> two = Map.of(peer(1), 10L, peer(2), 10L, peer(3), FRESH);
        assertThat(Quorum.isSeen(status("LEADER", Optional.of(peer(0)), 0, two), peer(0), members(), FRESH))
                .isTrue();
        assertThat(Quorum.isSeen(
                        status("LEADER", Optional.of(peer(0)), 0, Map.of(peer(1), 10L)), peer(0), members(), FRESH))
                .isFalse();
    }
}
