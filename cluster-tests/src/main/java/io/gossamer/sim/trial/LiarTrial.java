package io.gossamer.sim.trial;

import io.gossamer.model.Endpoint;
import io.gossamer.model.NodeId;
import io.gossamer.model.NodeProfile;
import io.gossamer.sim.Meshes;
import io.gossamer.sim.SimNode;
import io.gossamer.sim.SimSettings;
import io.gossamer.sim.SimWitness;
import io.gossamer.sim.Simulation;
import io.gossamer.sim.watch.Invariants;
import io.gossamer.sim.watch.Verdicts;
import io.gossamer.swim.MembershipEvent;
import io.gossamer.wire.Signer;
import io.gossamer.wire.gossip.Gossip;
import io.gossamer.wire.gossip.SyncRequest;
import io.gossamer.wire.record.Lifecycle;
import io.gossamer.wire.record.MemberRecord;
import io.gossamer.wire.record.Notice;
import io.gossamer.wire.record.Update;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One member that holds the group's key lies as hard as it can: it accuses everybody, also in others' names, says that others
 * have moved to its own address, and floods all with ever new records of itself. Members that it makes up are not among
 * its lies: whoever holds the group's key may add members.
 */
public final class LiarTrial implements SimWitness {
    private static final long ROUND_NANOS = 100 * Simulation.MILLI;
    private static final int PACKETS_PER_ROUND = 10;

    /** Of its own in a frame over a stream. */
    private static final int RECORDS_PER_FRAME = 20;

    private final Simulation simulation;
    private final Verdicts verdicts;
    private final SimNode liar;
    private final Signer forger;
    private final boolean hasStreams;
    private int addressesMoved;
    private int forgotten;
    private int rounds;

    /** @param hasStreams it lies in comparisons, too, where a frame has room for lies about everybody */
    public LiarTrial(SimSettings settings, int count, boolean hasStreams) {
        this.hasStreams = hasStreams;
        this.simulation = Meshes.whole(settings, count);
        this.verdicts = new Verdicts(simulation);
        this.liar = simulation.nodes().get(0);
        this.forger = liar.signer();
        verdicts.excuse(liar);
        simulation.witness(this);
        new Invariants(simulation, liar);
    }

    @Override
    public void onEvent(SimNode node, MembershipEvent event) {
        if (event instanceof MembershipEvent.AddressChanged changed
                && !changed.member().equals(liar.id())) {
            addressesMoved++;
        } else if (event instanceof MembershipEvent.Forgotten gone
                && !gone.member().equals(liar.id())) {
            forgotten++;
        }
    }

    public void run(long lengthNanos) {
        long end = simulation.nowNanos() + lengthNanos;
        lie(end);
        simulation.run(lengthNanos);
    }

    private void lie(long endNanos) {
        if (simulation.nowNanos() >= endNanos) {
            return;
        }
        rounds++;
        for (int i = 0; i < PACKETS_PER_ROUND; i++) {
            SimNode to = any();
            liar.inject(to.endpoint(), gossip(to, i));
        }
        if (hasStreams) {
            // Its machine counts its own exchanges upwards.
            liar.inject(any().endpoint(), new SyncRequest(sender(), rounds, Optional.empty(), frame()), -rounds);
        }
        simulation.at(ROUND_NANOS, () -> lie(endNanos));
    }

    private SimNode any() {
        return simulation
                .nodes()
                .get(1 + simulation.random().nextInt(simulation.nodes().size() - 1));
    }

    private Gossip gossip(SimNode to, int number) {
        return new Gossip(sender(), Gossip.Kind.NEWS, 0, Optional.empty(), false, lies(to, number));
    }

    private Gossip.Sender sender() {
        MemberRecord own = liar.swim().record();
        return new Gossip.Sender(
                own.id(), own.incarnation(), own.bootNonce(), liar.swim().meshId(), false);
    }

    /** Either forged or signed well: after the first forgery nobody reads on. */
    private List<Update> frame() {
        List<Update> lies = new ArrayList<>();
        List<SimNode> others = others();
        if (rounds % 2 == 0) {
            others.forEach(victim -> lies.add(impersonation(victim.swim().record())));
            return lies;
        }
        for (SimNode victim : others) {
            long incarnation = victim.swim().record().incarnation();
            lies.add(Notice.sign(forger, Notice.Kind.ACCUSATION, liar.id(), victim.id(), incarnation));
            lies.add(Notice.sign(forger, Notice.Kind.FORGOTTEN, liar.id(), victim.id(), incarnation));
        }
        for (int i = 0; i < RECORDS_PER_FRAME; i++) {
            lies.add(ownRecord(i));
        }
        return lies;
    }

    /** Newer than all of earlier rounds; in one round the higher nonce is. */
    private MemberRecord ownRecord(int bootNonce) {
        MemberRecord own = liar.swim().record();
        return MemberRecord.sign(
                forger,
                own.incarnation() + ((long) rounds << 32) + rounds,
                Lifecycle.RUNNING,
                bootNonce,
                profile(own.profile(), liar.endpoint()));
    }

    private List<Update> lies(SimNode to, int number) {
        List<Update> lies = new ArrayList<>();
        SimNode victim = number % 6 == 0 ? to : any(); // to its face, too: it answers, and everybody passes that on
        MemberRecord record = victim.swim().record();
        switch (number % 3) {
            case 0 -> {
                lies.add(Notice.sign(forger, Notice.Kind.ACCUSATION, liar.id(), victim.id(), record.incarnation()));
                for (int i = 0; i < 4; i++) {
                    // In another one's name: the signature is the liar's own.
                    NodeId other = any().id();
                    lies.add(Notice.sign(forger, Notice.Kind.ACCUSATION, other, victim.id(), record.incarnation()));
                }
                lies.add(Notice.sign(forger, Notice.Kind.FORGOTTEN, liar.id(), victim.id(), record.incarnation()));
            }
            case 1 -> lies.add(impersonation(record));
            case 2 -> lies.add(ownRecord(to.index()));
        }
        return lies;
    }

    private MemberRecord impersonation(MemberRecord record) {
        MemberRecord signedByLiar = MemberRecord.sign(
                forger,
                record.incarnation() + 1,
                Lifecycle.RUNNING,
                record.bootNonce(),
                profile(record.profile(), liar.endpoint()));
        return MemberRecord.of(
                record.id(),
                signedByLiar.incarnation(),
                Lifecycle.RUNNING,
                record.bootNonce(),
                withKey(signedByLiar, record),
                signedByLiar.signature());
    }

    /** The liar's content with the victim's key in the place of its own. */
    private static com.google.protobuf.ByteString withKey(MemberRecord lie, MemberRecord victim) {
        byte[] content = lie.content().toByteArray();
        byte[] own = lie.publicKey().toByteArray();
        for (int at = 0; at + own.length <= content.length; at++) {
            if (java.util.Arrays.equals(content, at, at + own.length, own, 0, own.length)) {
                victim.publicKey().copyTo(content, at);
                return com.google.protobuf.ByteString.copyFrom(content);
            }
        }
        throw new IllegalStateException("a record's content must contain its key");
    }

    private static NodeProfile profile(NodeProfile of, Endpoint at) {
        return new NodeProfile(
                of.name(),
                of.zone(),
                at.host(),
                of.ports(),
                of.tags(),
                of.version(),
                of.startedUnixMillis(),
                of.raftSeat());
    }

    /** How often a healthy member was taken for somewhere else. */
    public int addressesMoved() {
        return addressesMoved;
    }

    /** How often somebody let go of a healthy member since an operator, it was told, had said so. */
    public int forgotten() {
        return forgotten;
    }

    /** All but the liar. */
    public List<SimNode> others() {
        return simulation.nodes().subList(1, simulation.nodes().size());
    }

    public long bytesOfOthers() {
        return others().stream().mapToLong(node -> node.traffic().total()).sum();
    }

    public Verdicts verdicts() {
        return verdicts;
    }

    public Simulation simulation() {
        return simulation;
    }
}
