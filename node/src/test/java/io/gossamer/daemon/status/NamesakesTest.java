package io.gossamer.daemon.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.model.NodePorts;
import io.gossamer.model.NodeProfile;
import io.gossamer.model.Zone;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NamesakesTest {
    private static final NodeId SELF = new NodeId(0x1000_0000_0000_0000L, 1);
    private static final NodeId CLONE = new NodeId(0x25a6_930f_3a8e_3778L, 2);

    private static Member member(NodeId id, String name, MemberState state) {
        NodeProfile profile = new NodeProfile(
                name, Zone.NONE, "10.0.0.1", new NodePorts(1, 2, 3, 4, 5), Map.of(), "t", 0, Optional.empty());
        return new Member(id, profile, state, 1, 0, List.of(), 1);
    }

    private static List<String> said(Member... members) {
        return StatusFormatter.namesakes(
                new MembershipView(1, SELF, SELF, List.of(members), Optional.empty(), false, 0));
    }

    @Test
    void twoLivingNodesOfOneNameAreToldApartByTheirIds() {
        assertThat(said(member(SELF, "web", MemberState.ALIVE), member(CLONE, "web", MemberState.ALIVE)))
                .singleElement()
                .asString()
                .startsWith("2 live nodes are named web (")
                .contains(SELF.shortText(), CLONE.shortText())
                .endsWith("give each its own node.name");
    }

    @Test
    void aHostThatWasReinstalledIsNoNamesakeOfItself() {
        assertThat(said(member(SELF, "web", MemberState.ALIVE), member(CLONE, "web", MemberState.DEAD)))
                .isEmpty();
        assertThat(said(member(SELF, "web", MemberState.ALIVE), member(CLONE, "db", MemberState.ALIVE)))
                .isEmpty();
    }
}
