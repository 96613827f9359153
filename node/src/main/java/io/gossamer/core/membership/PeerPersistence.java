package io.gossamer.core.membership;

import io.gossamer.core.environment.OwnAddress;
import io.gossamer.core.identity.AddressFile;
import io.gossamer.core.identity.DataDirectoryException;
import io.gossamer.core.identity.MeshFile;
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
import java.util.Optional;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Saves known members and this node's address, so that a restarted node can rejoin and notice who is missing. Writes on the file thread. */
final class PeerPersistence {
    private static final Logger LOG = LoggerFactory.getLogger(PeerPersistence.class);

    private final NodeContext context;
    private final MembershipNode membership;
    private final MemberMemory memory;
    private final AddressFile addressFile;
    private volatile Map<NodeId, DepartureRecord> departures = Map.of();
    private long rememberedVersion = -1;

    PeerPersistence(NodeContext context, MembershipNode membership) {
        this.context = context;
        this.membership = membership;
        this.addressFile = new AddressFile(context.dataDirectory());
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

    synchronized void save() {
        MembershipView view = membership.view();
        boolean left = view.member(view.self())
                .filter(self -> self.state() == MemberState.LEFT)
                .isPresent();
        if (left || context.environment().meshFile().hasLeft()) {
            return; // the saved peers are the way back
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
        savePeers(view);
    }

    private void savePeers(MembershipView view) {
        List<Endpoint> peers = new ArrayList<>();
        for (Member member : view.members()) {
            if (member.state() != MemberState.LEFT
                    && !member.id().equals(context.environment().self())) {
                peers.add(member.profile().gossip());
            }
        }
        try {
            if (!peers.isEmpty()) {
                saveAddress(view);
                context.environment().peersFile().write(peers);
            }
        } catch (DataDirectoryException full) {
            rememberedVersion = -1;
            LOG.debug("Failed to save peers: {}", full.getMessage());
        }
    }

    /** A saved address that the host lacks is kept, because its interface, such as a VPN's, may only be late. */
    private void saveAddress(MembershipView view) throws DataDirectoryException {
        Optional<String> current =
                view.member(view.self()).map(self -> self.profile().host());
        Optional<String> saved = savedAddress();
        if (current.isPresent()
                && !current.equals(saved)
                && saved.map(OwnAddress::isStillHere).orElse(true)) {
            addressFile.write(current.get());
        }
    }

    Optional<String> savedAddress() {
        return addressFile.read().filter(OwnAddress::isLiteral);
    }

    /** The saved peers, unless this node left their mesh and has been given other seeds since. */
    synchronized List<Endpoint> peersToCall() {
        MeshFile mesh = context.environment().meshFile();
        try {
            if (mesh.hasLeft() && !seeds().isEmpty() && !mesh.seedsWhenLeft().equals(Optional.of(seeds()))) {
                return List.of();
            }
        } catch (DataDirectoryException unreadable) {
            LOG.warn("Calling the peers of the previous mesh: {}", unreadable.getMessage());
        }
        return context.environment().rememberedPeers();
    }

    private String seeds() {
        return context.config().network().join().stream()
                .map(seed -> seed + "\n")
                .sorted()
                .collect(Collectors.joining());
    }

    synchronized void leave(boolean meshEnds) {
        try {
            if (meshEnds) {
                context.environment().peersFile().write(List.of());
            } else {
                savePeers(membership.view());
                context.environment().meshFile().markLeft(seeds());
            }
            context.environment().membersFile().write(KnownMembers.getDefaultInstance());
            context.environment().meshFile().remove();
        } catch (DataDirectoryException unwritable) {
            LOG.warn("Failed to clear the state of the previous mesh: {}", unwritable.getMessage());
        }
    }
}
