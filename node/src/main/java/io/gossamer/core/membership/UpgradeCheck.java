package io.gossamer.core.membership;

import io.gossamer.core.environment.NodeEnvironment;
import io.gossamer.core.environment.StartupException;
import io.gossamer.core.environment.Version;
import io.gossamer.core.identity.DataDirectoryException;
import io.gossamer.model.Endpoint;
import io.gossamer.model.NodeId;
import io.gossamer.model.NodeProfile;
import io.gossamer.model.Releases;
import io.gossamer.proto.KnownMembers;
import io.gossamer.wire.MalformedPacketException;
import io.gossamer.wire.gossip.ClusterKey;
import io.gossamer.wire.gossip.Envelope;
import io.gossamer.wire.gossip.Gossip;
import io.gossamer.wire.gossip.GossipCodec;
import io.gossamer.wire.gossip.Opened;
import io.gossamer.wire.record.MemberRecord;
import io.gossamer.wire.record.Update;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops the first start of this version while members of a release that is too old still run. It comes before any store is opened, so
 * the host can go back to its former release.
 */
@NullMarked
public final class UpgradeCheck {
    private static final Logger LOG = LoggerFactory.getLogger(UpgradeCheck.class);
    private static final int ROUNDS = 3;
    private static final int ROUND_MILLIS = 500;
    private static final int ASKED_MAX = 256;

    /** Supplies the key only if it is needed, because deriving it takes time. */
    public interface Key {
        ClusterKey get() throws StartupException;
    }

    private final Map<NodeId, NodeProfile> running = new HashMap<>();
    private final Envelope envelope;
    private final byte[] ping;

    /** It asks as a stranger, so that no member takes this node for started. */
    private UpgradeCheck(ClusterKey key) {
        SecureRandom random = new SecureRandom();
        NodeId stranger = new NodeId(random.nextLong(), random.nextLong());
        envelope = new Envelope(key, stranger, 1, ASKED_MAX);
        ping = GossipCodec.encode(new Gossip(
                new Gossip.Sender(stranger, 1L << 32, 1, Optional.empty(), false),
                Gossip.Kind.PING,
                1,
                Optional.empty(),
                true,
                List.of()));
    }

    /** Blocks for up to two seconds if the node remembers such members. */
    public static void run(NodeEnvironment environment, Key key) throws StartupException {
        List<Endpoint> suspects = rememberedOldMembers(environment);
        if (suspects.isEmpty()) {
            return;
        }
        UpgradeCheck check = new UpgradeCheck(key.get());
        try (DatagramSocket socket = new DatagramSocket()) {
            for (int round = 0; round < ROUNDS && check.running.isEmpty(); round++) {
                suspects.forEach(member -> check.ask(socket, member));
                check.listen(socket);
            }
        } catch (IOException e) {
            LOG.warn("Failed to ask the other members for their releases: {}", e.toString());
        }
        if (!check.running.isEmpty()) {
            throw new StartupException(RefusedNodes.describe(check.running.values())
                    + ". This node's data is unchanged, and its former release still opens it");
        }
    }

    private static List<Endpoint> rememberedOldMembers(NodeEnvironment environment) {
        Optional<KnownMembers> known;
        try {
            known = environment.membersFile().read();
        } catch (DataDirectoryException unreadable) {
            return List.of();
        }
        return known.filter(members -> !members.getWrittenBy().equals(Version.get())).stream()
                .flatMap(members -> MemberMemory.records(members).stream())
                .filter(UpgradeCheck::isTooOld)
                .map(MemberRecord::gossip)
                .limit(ASKED_MAX)
                .toList();
    }

    private static boolean isTooOld(MemberRecord record) {
        return Releases.isTooOld(record.profile().version(), Version.get());
    }

    @SuppressWarnings("AddressSelection") // a record holds an IP literal
    private void ask(DatagramSocket socket, Endpoint member) {
        byte[] packet = envelope.seal(ping);
        try {
            socket.send(new DatagramPacket(packet, packet.length, new InetSocketAddress(member.host(), member.port())));
        } catch (IOException noRoute) {
            LOG.debug("Failed to ask {} for its release", member, noRoute);
        }
    }

    private void listen(DatagramSocket socket) throws IOException {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ROUND_MILLIS);
        for (long left = ROUND_MILLIS; left > 0; left = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime())) {
            DatagramPacket packet = new DatagramPacket(new byte[Envelope.DATAGRAM_MAX], Envelope.DATAGRAM_MAX);
            socket.setSoTimeout((int) left);
            try {
                socket.receive(packet);
                read(packet);
            } catch (SocketTimeoutException silence) {
                return;
            } catch (MalformedPacketException malformed) {
                LOG.debug("Ignored a malformed reply: {}", malformed.reason());
            }
        }
    }

    private void read(DatagramPacket packet) throws MalformedPacketException {
        Endpoint source = new Endpoint(packet.getAddress().getHostAddress(), packet.getPort());
        if (envelope.open(source, Arrays.copyOf(packet.getData(), packet.getLength())) instanceof Opened.Ok opened) {
            Gossip reply = GossipCodec.decode(opened.senderHash(), opened.body());
            for (Update update : reply.updates()) {
                if (update instanceof MemberRecord record
                        && record.id().equals(reply.sender().from())
                        && isTooOld(record)) {
                    running.put(record.id(), record.profile());
                }
            }
        }
    }
}
