package io.gossamer.control.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.daemon.status.StatusFormatter;
import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.model.NodePorts;
import io.gossamer.model.NodeProfile;
import io.gossamer.model.RaftView;
import io.gossamer.model.RaftView.Role;
import io.gossamer.model.RaftView.Voter;
import io.gossamer.model.Zone;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What a person may say, and is told to say, of voters that are gone for good. */
class LostVoterTest {
    private static final NodeId SELF = new NodeId(0x1000_0000_0000_0000L, 1);
    private static final NodeId FORGOTTEN = new NodeId(0x25a6_930f_3a8e_3778L, 2);
    private static final List<Voter> VOTERS =
            List.of(new Voter(SELF, "a", "127.0.0.1:3"), new Voter(FORGOTTEN, "b", "127.0.0.1:4"));

    private static Member member(NodeId id, String name) {
        NodeProfile profile = new NodeProfile(
                name, Zone.NONE, "10.0.0.1", new NodePorts(1, 2, 3, 4, 5), Map.of(), "t", 0, Optional.empty());
        return new Member(id, profile, MemberState.DEAD, 1, 0, List.of(), 1);
    }

    private static RaftView raft(boolean quorum) {
        return new RaftView(
                Role.FOLLOWER,
                1,
                Optional.empty(),
                VOTERS,
                Optional.empty(),
                1,
                "",
                0,
                0,
                0,
                Optional.empty(),
                quorum,
                "");
    }

    @Test
    void aForgottenVoterIsNamedByItsId() {
        MembershipView view =
                new MembershipView(1, SELF, SELF, List.of(member(SELF, "n1")), Optional.empty(), false, 0);
        assertThat(RaftService.voter(view, VOTERS, "n1")).hasValue(SELF);
        assertThat(RaftService.voter(view, VOTERS, FORGOTTEN.shortText())).hasValue(FORGOTTEN);
        assertThat(RaftService.voter(view, VOTERS, "25a")).isEmpty();
        assertThat(RaftService.voter(view, VOTERS, "ffffffff")).isEmpty();
    }

    @Test
    void nobodyIsToldToForgetAVoterThatIsMissed() {
        assertThat(StatusFormatter.forgetHint(raft(false), member(FORGOTTEN, "n3")))
                .isEmpty();
        assertThat(StatusFormatter.forgetHint(raft(true), member(FORGOTTEN, "n3")))
                .contains("gossamer forget n3");
        assertThat(StatusFormatter.forgetHint(raft(false), member(new NodeId(0, 9), "n9")))
                .contains("gossamer forget n9");
    }

    @Test
    void whoHearsNobodyDoesNotSayThatTheLostOnesAnswer() {
        Member alive = new Member(FORGOTTEN, member(FORGOTTEN, "n3").profile(), MemberState.ALIVE, 1, 0, List.of(), 1);
        MembershipView alone = new MembershipView(1, SELF, SELF, List.of(alive), Optional.of(5L), false, 0);
        MembershipView well = new MembershipView(1, SELF, SELF, List.of(alive), Optional.empty(), false, 0);
        assertThat(MemberService.whyNotForgotten(alone, alive, false).orElseThrow())
                .startsWith("this node is isolated")
                .endsWith("gossamer forget n3 --yes");
        assertThat(MemberService.whyNotForgotten(well, alive, false).orElseThrow())
                .startsWith("n3 is still responding");
    }

    @Test
    void whoHearsNobodyTakesAPersonsWordThatTheOthersAreGone() {
        Member alive = new Member(FORGOTTEN, member(FORGOTTEN, "n3").profile(), MemberState.ALIVE, 1, 0, List.of(), 1);
        MembershipView alone = new MembershipView(1, SELF, SELF, List.of(alive), Optional.of(5L), false, 0);
        MembershipView well = new MembershipView(1, SELF, SELF, List.of(alive), Optional.empty(), false, 0);
        assertThat(MemberService.whyNotForgotten(alone, alive, true)).isEmpty();
        assertThat(MemberService.whyNotForgotten(well, alive, true))
                .as("who hears others goes by them")
                .isPresent();
    }
}
