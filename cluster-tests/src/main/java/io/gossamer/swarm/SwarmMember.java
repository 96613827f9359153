package io.gossamer.swarm;

import com.google.protobuf.ByteString;
import io.gossamer.core.environment.Version;
import io.gossamer.core.identity.NodeKeys;
import io.gossamer.linkstate.LinkRow;
import io.gossamer.linkstate.LinkRowSigning;
import io.gossamer.model.LinkState;
import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.model.NodeId;
import io.gossamer.model.NodePorts;
import io.gossamer.model.NodeProfile;
import io.gossamer.model.Zone;
import io.gossamer.proto.SummaryBatch;
import io.gossamer.proto.SummaryContent;
import io.gossamer.wire.Ed25519;
import io.gossamer.wire.Signer;
import io.gossamer.wire.gossip.ClusterKey;
import io.gossamer.wire.gossip.Envelope;
import io.gossamer.wire.gossip.Gossip;
import io.gossamer.wire.record.Lifecycle;
import io.gossamer.wire.record.MemberRecord;
import io.gossamer.wire.record.Notice;
import io.gossamer.wire.record.SignedRow;
import io.gossamer.wire.summary.SignedSummaries;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;

/** One member that says of itself what a daemon would say, and does nothing else. Any thread, once it has its links. */
final class SwarmMember {
    static final long EPOCH = 1;
    private static final int BOOT_NONCE = 1;
    private static final int KEYS_HELD = 8;

    private final NodeKeys keys = NodeKeys.generate();
    private final Signer signer;
    private final Envelope envelope;
    private final NodeProfile profile;
    private final NodeId id;
    private final NodeId meshId;
    private List<NodeId> targets = List.of();
    private List<NodeId> observers = List.of();
    private volatile MemberRecord record;
    private long rowVersion;

    SwarmMember(
            String name, String zone, int port, ClusterKey cluster, NodeId meshId, long capabilities, int grpcPort) {
        this.signer = signerOf(keys);
        this.id = Ed25519.nodeId(signer.publicKey());
        this.envelope = new Envelope(cluster, id, EPOCH, KEYS_HELD);
        this.meshId = meshId;
        // Raft at a port where nobody answers: these have no vote.
        this.profile = new NodeProfile(
                name,
                new Zone(zone),
                "127.0.0.1",
                new NodePorts(port, port, 1, grpcPort, 1),
                Map.of("rack", "r" + port % 40),
                Version.get(),
                1_700_000_000_000L,
                Optional.empty(),
                capabilities);
        this.record = MemberRecord.sign(signer, EPOCH << 32 | 1, Lifecycle.RUNNING, BOOT_NONCE, profile);
    }

    private static Signer signerOf(NodeKeys keys) {
        return new Signer() {
            @Override
            public ByteString publicKey() {
                return ByteString.copyFrom(keys.publicKey());
            }

            @Override
            public ByteString sign(ByteString content) {
                return ByteString.copyFrom(keys.sign(content.toByteArray()));
            }
        };
    }

    NodeKeys keys() {
        return keys;
    }

    NodeProfile profile() {
        return profile;
    }

    Member member() {
        return new Member(id, profile, MemberState.ALIVE, record.incarnation(), 0, List.of(), 0);
    }

    String zone() {
        return profile.zone().path();
    }

    List<NodeId> observers() {
        return observers;
    }

    Notice accuse(SwarmMember subject) {
        return Notice.sign(
                signer,
                Notice.Kind.ACCUSATION,
                id,
                subject.id(),
                subject.record().incarnation());
    }

    /**
     * Its place in the probe plan, before it says anything.
     *
     * @param measures whom it measures
     * @param measuredBy who measures it
     */
    void link(List<NodeId> measures, List<NodeId> measuredBy) {
        targets = List.copyOf(measures);
        observers = List.copyOf(measuredBy);
    }

    NodeId id() {
        return id;
    }

    List<NodeId> targets() {
        return targets;
    }

    Envelope envelope() {
        return envelope;
    }

    MemberRecord record() {
        return record;
    }

    Gossip.Sender sender() {
        return new Gossip.Sender(id, record.incarnation(), record.bootNonce(), Optional.of(meshId), false);
    }

    SummaryBatch sign(SummaryContent.Builder summaries) {
        return SignedSummaries.sign(summaries, signer);
    }

    /** An accusation of the present life is answered with the next one (SWIM §4.2). */
    boolean refute(long accusedIncarnation) {
        if (accusedIncarnation != record.incarnation()) {
            return false;
        }
        record = MemberRecord.sign(signer, accusedIncarnation + 1, Lifecycle.RUNNING, BOOT_NONCE, profile);
        return true;
    }

    /** A newer row than any before: every link to a member that is not down is up, in bands that wobble. */
    synchronized SignedRow nextRow(Random random, Faults faults) {
        List<LinkRow.Outbound> outbound = targets.stream()
                .map(to -> new LinkRow.Outbound(
                        to,
                        faults.isDown(to) ? LinkState.DOWN : LinkState.UP,
                        OptionalInt.of(10 + random.nextInt(12)),
                        OptionalInt.of(0),
                        OptionalInt.of(2 + random.nextInt(4))))
                .toList();
        List<LinkRow.Inbound> inbound = observers.stream()
                .map(from -> new LinkRow.Inbound(from, !faults.isDown(from)))
                .toList();
        LinkRow row = new LinkRow(id, EPOCH, ++rowVersion, outbound, inbound);
        return LinkRowSigning.sign(row, signer, reference -> false);
    }
}
