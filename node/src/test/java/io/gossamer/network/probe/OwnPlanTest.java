package io.gossamer.network.probe;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.config.GossamerConfig;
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

class OwnPlanTest {
    private static final NodeId SELF = new NodeId(1, 1);
    private static final GossamerConfig.Probe CONFIG = LiveMeters.config(false);
    private static final int MANY = CONFIG.fullMeshMax() + 40;
    private static final long PAUSE_NANOS = MANY * OwnPlan.PAUSE_NANOS_PER_MEMBER;

    private final OwnPlan plan = new OwnPlan(SELF);

    private static Member member(int index, MemberState state, String host) {
        NodeProfile profile = new NodeProfile(
                "n" + index, Zone.NONE, host, new NodePorts(1, 2, 3, 4, 5), Map.of(), "0.1", 0, Optional.empty());
        return new Member(new NodeId(index, index), profile, state, 1, 0, List.of(), 1);
    }

    private static List<Member> members(int count) {
        List<Member> members = new ArrayList<>();
        for (int i = 1; i <= count; i++) {
            members.add(member(i, MemberState.ALIVE, "10.0.0." + i));
        }
        return members;
    }

    private static MembershipView view(long version, List<Member> members) {
        return new MembershipView(version, SELF, SELF, members, Optional.empty(), false, 0);
    }

    @Test
    void aSuspicionChangesNoPlan() {
        List<Member> members = members(MANY);
        OwnPlan.Part before = plan.of(0, view(1, members), CONFIG);
        members.set(5, member(6, MemberState.SUSPECT, "10.0.0.6"));
        assertThat(plan.of(PAUSE_NANOS, view(2, members), CONFIG)).isSameAs(before);
    }

    @Test
    void inALargeMeshANewPlanWaitsUntilTheLastOneIsSomeTimeAgo() {
        OwnPlan.Part before = plan.of(0, view(1, members(MANY)), CONFIG);
        MembershipView grown = view(2, members(MANY + 1));
        assertThat(plan.of(PAUSE_NANOS - 1, grown, CONFIG)).isSameAs(before);
        OwnPlan.Part after = plan.of(PAUSE_NANOS, grown, CONFIG);
        assertThat(after.targets().size() + after.leftOut(grown).size()).isEqualTo(MANY);
        assertThat(after).isNotSameAs(before);
    }

    /** It knows nobody but itself at first. */
    @Test
    void whoHasJustStartedInALargeMeshHasNeighboursAtOnce() {
        assertThat(plan.of(0, view(1, members(1)), CONFIG).targets()).isEmpty();
        assertThat(plan.of(1, view(2, members(MANY)), CONFIG).targets()).isNotEmpty();
    }

    @Test
    void inASmallMeshWhoComesOrMovesIsInThePlanAtOnce() {
        assertThat(plan.of(0, view(1, members(3)), CONFIG).targets()).hasSize(2);
        List<Member> members = members(4);
        assertThat(plan.of(0, view(2, members), CONFIG).targets()).hasSize(3);
        members.set(3, member(4, MemberState.ALIVE, "10.0.1.4"));
        assertThat(plan.of(0, view(3, members), CONFIG).targets())
                .extracting(target -> target.stamp().host())
                .contains("10.0.1.4");
    }
}
