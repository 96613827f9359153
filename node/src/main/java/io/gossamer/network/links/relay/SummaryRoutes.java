package io.gossamer.network.links.relay;

import io.gossamer.core.rpc.RelayPlan;
import io.gossamer.model.Capability;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Chooses the relays through which a member sends its summaries to a voter. */
@NullMarked
public final class SummaryRoutes {
    private SummaryRoutes() {}

    /** The member's {@linkplain RelayPlan#uplinks uplinks}; none towards a voter of an older release, which takes no bundles. */
    public static List<NodeId> relays(RelayPlan plan, MembershipView view, NodeId self, NodeId voter) {
        return view.member(voter)
                .filter(member -> member.profile().supports(Capability.RELAY))
                .flatMap(current -> view.member(self))
                .map(member -> plan.uplinks(member, voter))
                .orElse(List.of());
    }
}
