package io.gossamer.wire.gossip;

import io.gossamer.model.Endpoint;
import io.gossamer.model.NodeId;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * Seals and opens what travels on the gossip port, datagrams and stream frames alike.
 *
 * <pre>
 *  0        1         2        3              7           8             16           20         28
 *  | 'G'    | version | flags  | cluster hash | key epoch | sender hash | boot epoch | counter  | body and what vouches for it |
 *
 *  flags: bit 0 REFUSED (ends after the cluster hash), bit 1 stream, bit 2 open
 *
 *  stream frame: | length of the rest (4) | the layout above with bit 1 set |
 * </pre>
 *
 * <p>With a secret the body is sealed ({@link CipherSeal}); without one it is open and only checked for damage ({@link Checksum}).
 *
 * <p>Thread-safe. Opening changes nothing but the replay windows, and those only for a good seal.
 */
public final class Envelope {
    /** 1 was sealed otherwise, and 2 was sealed without a secret, too. */
    public static final int VERSION = 3;

    public static final int DATAGRAM_MAX = 1200;
    public static final int HEADER_BYTES = 28;
    /** Of a sealed packet; an open one has less. */
    public static final int OVERHEAD_BYTES = HEADER_BYTES + CipherSeal.TAG_BYTES;
    /** A frame without its length field. */
    public static final int FRAME_MAX = SyncCodec.BODY_MAX + OVERHEAD_BYTES;

    public static final int REFUSAL_BYTES = 7;

    private static final byte MAGIC = 'G';
    private static final int FLAG_REFUSED = 1;
    private static final int FLAG_STREAM = 2;
    static final int FLAG_OPEN = 4;

    /** Datagrams and frames have keys, counters and windows of their own: they overtake each other freely. */
    enum Channel {
        DATAGRAM(0),
        STREAM(1);

        private final int code;

        Channel(int code) {
            this.code = code;
        }

        /** Goes into the key: may not change. */
        int code() {
            return code;
        }
    }

    private final ClusterKey cluster;
    private final long selfHash;
    private int bootEpoch;
    private final long[] counters = new long[Channel.values().length];
    private final ReplayGuard[] replayGuards = new ReplayGuard[Channel.values().length];
    private final int sendersMax;
    private volatile Seal seal;
    private List<Seal> alsoAccepted = List.of();
    private volatile SenderFilter senders = (senderHash, source) -> true;

    /** Decides about the sender of each packet that has a valid seal and is not a replay. Must not block. */
    public interface SenderFilter {
        boolean admits(long senderHash, Endpoint source);
    }

    private volatile LongFunction<Optional<Endpoint>> homes = unknown -> Optional.empty();

    /**
     * @param bootEpoch of this boot, never used before by this node: counters start anew with it
     * @param sendersMax how many senders' keys and windows are kept
     */
    public Envelope(ClusterKey cluster, NodeId self, long bootEpoch, int sendersMax) {
        this.cluster = cluster;
        this.sendersMax = sendersMax;
        this.selfHash = self.high();
        for (Channel channel : Channel.values()) {
            replayGuards[channel.code()] = new ReplayGuard(sendersMax, this::isHome);
        }
        this.seal =
                cluster.isSecret() ? new CipherSeal(cluster, selfHash, sendersMax) : new Checksum(cluster.openKey());
        begin((int) bootEpoch);
    }

    /**
     * Whom nobody who speaks in its name can keep out.
     *
     * @param known the gossip address in the record that this sender signed, by the first eight bytes of its id; on any thread, and seldom asked
     */
    public void homes(LongFunction<Optional<Endpoint>> known) {
        homes = known;
    }

    /** Packets of senders that the filter rejects are treated as having a bad seal. */
    public void filter(SenderFilter filter) {
        senders = filter;
    }

    /** Seals with {@code active} from now on, and opens with it or any of {@code accepted}. Counters continue, so no nonce repeats. */
    public synchronized void rotate(ClusterKey active, List<ClusterKey> accepted) {
        if (!cluster.isSecret() || !active.isSecret() || !accepted.stream().allMatch(ClusterKey::isSecret)) {
            throw new IllegalArgumentException("only secret keys can be rotated");
        }
        seal = new CipherSeal(active, selfHash, sendersMax);
        seal.begin(bootEpoch);
        alsoAccepted = accepted.stream()
                .<Seal>map(key -> new CipherSeal(key, selfHash, sendersMax))
                .toList();
    }

    private boolean isHome(long senderHash, Endpoint source) {
        // Of a stream, which has a port of its own, the host counts.
        return homes.apply(senderHash)
                .filter(home ->
                        home.host().equals(source.host()) && (source.port() == 0 || source.port() == home.port()))
                .isPresent();
    }

    /**
     * Seals under this epoch from now on, when it is the higher one: a node that rises above a process with its own identity
     * leaves the windows behind that the other has pushed ahead, and the keys that the two shared.
     */
    public synchronized void rise(long epoch) {
        if (Integer.compareUnsigned((int) epoch, bootEpoch) > 0) {
            begin((int) epoch);
        }
    }

    private void begin(int epoch) {
        bootEpoch = epoch;
        seal.begin(epoch);
        Arrays.fill(counters, 0);
    }

    /** A datagram of at most {@value #DATAGRAM_MAX} bytes. */
    public byte[] seal(byte[] body) {
        if (body.length > GossipCodec.BODY_MAX) {
            throw new IllegalArgumentException("a body of " + body.length + " bytes does not fit a datagram");
        }
        return seal(body, Channel.DATAGRAM, 0);
    }

    /** A stream frame with its length field in front. */
    public byte[] sealFrame(byte[] body) {
        if (body.length > SyncCodec.BODY_MAX) {
            throw new IllegalArgumentException("a body of " + body.length + " bytes does not fit a frame");
        }
        byte[] frame = seal(body, Channel.STREAM, Integer.BYTES);
        ByteBuffer.wrap(frame).putInt(0, frame.length - Integer.BYTES);
        return frame;
    }

    public Opened open(Endpoint source, byte[] datagram) {
        return datagram.length > DATAGRAM_MAX
                ? new Opened.Malformed("oversized")
                : open(source, datagram, Channel.DATAGRAM);
    }

    /** {@code frame} is without its length field; the driver has checked the length against {@link #FRAME_MAX}. */
    public Opened openFrame(Endpoint source, byte[] frame) {
        // Each connection has a port of its own; the window belongs to the host.
        return frame.length > FRAME_MAX
                ? new Opened.Malformed("oversized")
                : open(source.withPort(0), frame, Channel.STREAM);
    }

    /**
     * The unsealed answer to a packet of another cluster or version. Smaller than any packet that opens as WrongCluster or
     * WrongVersion; to be sent through {@link Refusals}, which limits the rate.
     */
    byte[] refusal() {
        return ByteBuffer.allocate(REFUSAL_BYTES)
                .put(MAGIC)
                .put((byte) VERSION)
                .put((byte) FLAG_REFUSED)
                .putInt(cluster.clusterHash())
                .array();
    }

    private synchronized byte[] seal(byte[] body, Channel channel, int reserved) {
        long counter = ++counters[channel.code()];
        byte[] packet = new byte[reserved + HEADER_BYTES + body.length + seal.tagBytes()];
        ByteBuffer.wrap(packet, reserved, HEADER_BYTES)
                .put(MAGIC)
                .put((byte) VERSION)
                .put((byte) flags(channel))
                .putInt(cluster.clusterHash())
                .put((byte) 0)
                .putLong(selfHash)
                .putInt(bootEpoch)
                .putLong(counter);
        seal.close(packet, reserved, body, channel, counter);
        return packet;
    }

    private int flags(Channel channel) {
        return (channel == Channel.STREAM ? FLAG_STREAM : 0) | seal.flag();
    }

    private Opened open(Endpoint source, byte[] packet, Channel channel) {
        if (packet.length < REFUSAL_BYTES || packet[0] != MAGIC) {
            return new Opened.Malformed(packet.length < REFUSAL_BYTES ? "truncated" : "magic");
        }
        ByteBuffer header = ByteBuffer.wrap(packet);
        int version = header.get(1) & 0xff;
        int flags = header.get(2);
        int clusterHash = header.getInt(3);
        if ((flags & FLAG_REFUSED) != 0) {
            return packet.length == REFUSAL_BYTES
                    ? new Opened.Refused(clusterHash, version)
                    : new Opened.Malformed("refusal");
        }
        if (packet.length < HEADER_BYTES) {
            return new Opened.Malformed("truncated");
        }
        if (version != VERSION) {
            return new Opened.WrongVersion(version);
        }
        if (clusterHash != cluster.clusterHash()) {
            return new Opened.WrongCluster(clusterHash);
        }
        if (flags == (flags(channel) ^ FLAG_OPEN)) {
            return new Opened.BadSeal(); // one side has a secret and the other has none
        }
        if (flags != flags(channel)) {
            return new Opened.Malformed("flags");
        }
        if (packet.length < HEADER_BYTES + seal.tagBytes()) {
            return new Opened.Malformed("truncated");
        }
        return unseal(source, packet, header, channel);
    }

    private synchronized Opened unseal(Endpoint source, byte[] packet, ByteBuffer header, Channel channel) {
        long senderHash = header.getLong(8);
        int boot = header.getInt(16);
        long counter = header.getLong(20);
        Optional<byte[]> body = seal.open(packet, channel, senderHash, boot, counter);
        for (int i = 0; body.isEmpty() && i < alsoAccepted.size(); i++) {
            body = alsoAccepted.get(i).open(packet, channel, senderHash, boot, counter);
        }
        if (body.isEmpty()) {
            return new Opened.BadSeal();
        }
        boolean isNew = replayGuards[channel.code()].admit(senderHash, source, boot, counter);
        if (isNew && !senders.admits(senderHash, source)) {
            return new Opened.BadSeal();
        }
        return isNew ? new Opened.Ok(senderHash, Integer.toUnsignedLong(boot), body.get()) : new Opened.Replayed();
    }
}
