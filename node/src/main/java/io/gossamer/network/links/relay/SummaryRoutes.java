package io.gossamer.network.links.relay;

import io.gossamer.core.rpc.RelayPlan;
import io.gossamer.model.Capability;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Chooses the relays through which a member sends its summaries to a voter. */
@NullMarked
public final class SummaryRoutes {
    private SummaryRoutes() {}

    /**
     * The relays of the member's group, then one of another group. Empty, for the direct path, in a small mesh, on voters, on a group's
     * first relay, and towards a voter of an older release.
     */
    public static List<NodeId> relays(RelayPlan plan, MembershipView view, NodeId self, NodeId voter) {
        List<NodeId> relays = new ArrayList<>(plan.relaysOf(self));
        boolean direct = plan.isDirect()
                || relays.indexOf(self) == 0
                || view.member(self)
                        .flatMap(member -> member.profile().raftSeat())
                        .isPresent()
                || view.member(voter)
                        .filter(member -> member.profile().supports(Capability.RELAY))
                        .isEmpty();
        if (direct) {
            return List.of();
        }
        plan.foreignRelaysOf(self).stream().findFirst().ifPresent(relays::add);
        relays.removeAll(List.of(self, voter));
        return relays;
    }
}
