package io.gossamer.control.security;

import io.gossamer.control.security.SecurityConfig.PeerMode;
import io.gossamer.control.service.ReplicationModule;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.rpc.Fanout;
import io.gossamer.model.Capability;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.proto.GetPeerTransportRequest;
import io.gossamer.proto.NodeRef;
import io.gossamer.proto.PeerTlsStage;
import io.gossamer.proto.PeerTransportReply;
import io.gossamer.proto.SecurityPeerGrpc;
import io.gossamer.time.Clock;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves this node between plaintext and TLS without a leader. A node stops accepting a transport only after every live voter has stopped
 * dialing it, and goes back to plaintext only after every live voter accepts it. Runs on the files thread.
 */
final class TlsRollout {
    private static final Logger LOG = LoggerFactory.getLogger(TlsRollout.class);

    /** Time for gossip to bring the whole member list after a start. */
    private static final long SETTLE_NANOS = Duration.ofSeconds(8).toNanos();

    private long unsupportedNanos;
    private CompletableFuture<Optional<List<PeerTransportReply>>> poll =
            CompletableFuture.completedFuture(Optional.empty());
    private final Clock clock;
    private final MembershipModule membership;
    private final ReplicationModule replication;
    private final PeerTransport transport;
    private final SecurityStore store;

    TlsRollout(
            Clock clock,
            MembershipModule membership,
            ReplicationModule replication,
            PeerTransport transport,
            SecurityStore store) {
        this.clock = clock;
        this.membership = membership;
        this.replication = replication;
        this.transport = transport;
        this.store = store;
        unsupportedNanos = clock.monotonicNanos();
    }

    void tick() throws IOException {
        String mesh = replication.storedMesh().meshId().map(NodeId::toString).orElse("");
        PeerTlsStage before = store.get().getStage();
        // A node that has joined another mesh must adapt to that mesh's members.
        PeerTlsStage stage = mesh.equals(store.get().getMeshId()) ? next(before) : PeerTlsStage.PEER_TLS_MIXED;
        store.commit(state -> state.setStage(stage).setMeshId(mesh));
        if (stage != before) {
            poll = CompletableFuture.completedFuture(Optional.empty());
            unsupportedNanos = clock.monotonicNanos();
            LOG.info("Peer TLS is now {}", label(stage));
        }
    }

    static String label(PeerTlsStage stage) {
        return stage.name().replace("PEER_TLS_", "").toLowerCase(Locale.ROOT);
    }

    private PeerTlsStage next(PeerTlsStage stage) {
        if (transport.mode() == PeerMode.OPTIONAL) {
            boolean plaintext = stage == PeerTlsStage.PEER_TLS_MIXED
                    || !isSupported()
                    || allVoters(PeerTransportReply::getRollingBack);
            return plaintext ? PeerTlsStage.PEER_TLS_MIXED : PeerTlsStage.PEER_TLS_SWITCHING;
        }
        if (transport.isEnforced()) {
            return PeerTlsStage.PEER_TLS_ENFORCED;
        }
        boolean supported = isSupported();
        if (!supported
                || !Capability.SECURITY.onAllVoters(replication.consensus().view(), membership.view())) {
            unsupportedNanos = clock.monotonicNanos();
            return supported ? stage : PeerTlsStage.PEER_TLS_MIXED;
        }
        if (stage == PeerTlsStage.PEER_TLS_MIXED) {
            return clock.monotonicNanos() - unsupportedNanos >= SETTLE_NANOS ? PeerTlsStage.PEER_TLS_SWITCHING : stage;
        }
        return allVoters(voter -> !voter.getRaftPlaintext() && !voter.getRollingBack())
                ? PeerTlsStage.PEER_TLS_ENFORCED
                : stage;
    }

    private boolean isSupported() {
        return Capability.SECURITY.onAllMembers(membership.view());
    }

    /** Judges the previous poll of the voters and starts the next. */
    private boolean allVoters(Predicate<PeerTransportReply> condition) {
        if (!poll.isDone()) {
            return false;
        }
        boolean holds = condition.test(transport.report())
                && poll.join()
                        .filter(replies -> replies.stream().allMatch(condition))
                        .isPresent();
        MembershipView view = membership.view();
        List<NodeRef> voters = replication.consensus().view().voterNodes().stream()
                .filter(node -> !node.equals(view.self())
                        && view.member(node)
                                .filter(member -> member.state().isCounted())
                                .isPresent())
                .map(membership.directory()::ref)
                .toList();
        poll = membership
                .fanout()
                .all(
                        voters,
                        Fanout.call(
                                SecurityPeerGrpc.getGetPeerTransportMethod(),
                                GetPeerTransportRequest.getDefaultInstance()))
                .thenApply(all -> all.unreached().isEmpty()
                        ? Optional.of(List.copyOf(all.replies().values()))
                        : Optional.empty());
        return holds;
    }
}
