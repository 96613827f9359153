package io.gossamer.core.membership;

import io.gossamer.core.identity.DataDirectoryException;
import io.gossamer.core.module.NodeContext;
import io.gossamer.model.Endpoint;
import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.proto.DepartureRecord;
import io.gossamer.proto.KnownMembers;
import io.gossamer.wire.record.MemberRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Saves known members to the data directory, so that a restarted node can rejoin and notice who is missing. Runs on the file thread. */
final class PeerPersistence {
    private static final Logger LOG = LoggerFactory.getLogger(PeerPersistence.class);

    private final NodeContext context;
    private final MembershipNode membership;
    private final MemberMemory memory;
    private volatile Map<NodeId, DepartureRecord> departures = Map.of();
    private long rememberedVersion = -1;

    PeerPersistence(NodeContext context, MembershipNode membership) {
        this.context = context;
        this.membership = membership;
        this.memory =
                new MemberMemory(membership, context.environment().membersFile(), this::isDeparted, context.clock());
    }

    void setDepartures(Map<NodeId, DepartureRecord> latest) {
        departures = latest;
    }

    private boolean isDeparted(MemberRecord record) {
        DepartureRecord departure = departures.get(record.id());
        return departure != null && Long.compareUnsigned(departure.getIncarnation(), record.incarnation()) >= 0;
    }

    void save() {
        MembershipView view = membership.view();
        boolean left = view.member(view.self())
                .filter(self -> self.state() == MemberState.LEFT)
                .isPresent();
        if (left) {
            return; // who left for good forgets the mesh
        }
        try {
            memory.tend();
        } catch (DataDirectoryException full) {
            LOG.debug("Failed to save members: {}", full.getMessage());
        }
        if (view.version() == rememberedVersion) {
            return;
        }
        rememberedVersion = view.version();
        List<Endpoint> peers = new ArrayList<>();
        for (Member member : view.members()) {
            if (member.state() != MemberState.LEFT
                    && !member.id().equals(context.environment().self())) {
                peers.add(member.profile().gossip());
            }
        }
        try {
            if (!peers.isEmpty()) {
                context.environment().peersFile().write(peers);
            }
        } catch (DataDirectoryException full) {
            rememberedVersion = -1;
            LOG.debug("Failed to save peers: {}", full.getMessage());
        }
    }

    void erase() {
        try {
            context.environment().peersFile().write(List.of());
            context.environment().membersFile().write(KnownMembers.getDefaultInstance());
            context.environment().meshFile().remove();
        } catch (DataDirectoryException unwritable) {
            LOG.warn("Failed to clear the state of the previous mesh: {}", unwritable.getMessage());
        }
    }
}
