package io.gossamer.network.probe.reflector;

import io.gossamer.model.Tally;
import io.gossamer.network.probe.reflector.ReflectorSessions.Session;
import io.gossamer.time.Clock;
import io.gossamer.wire.MalformedPacketException;
import io.gossamer.wire.stamp.ErrorEstimate;
import io.gossamer.wire.stamp.NtpTime;
import io.gossamer.wire.stamp.StampExtensions;
import io.gossamer.wire.stamp.StampFormat;
import io.gossamer.wire.stamp.StampKey;
import io.gossamer.wire.stamp.StampPacket;
import io.gossamer.wire.stamp.StampTrust;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;

/**
 * The Session-Reflector of STAMP (RFC 8762 §4.3), stateful, in both modes: turns each good request into its answer, in the buffer
 * it came in, for the socket it came to. A repeated open request is answered again, as the RFC wants; a repeated authenticated one
 * may be a recording and is not; a bad one is counted and never answered. It has no socket of its own; one thread calls it.
 */
public final class StampReflector {
    /** The well-known port (RFC 8762 §4.1): reflectors live there, senders do not. */
    private static final int STAMP_PORT = 862;

    private static final int EPHEMERAL_PORT_MIN = 32_768;
    private static final int TWAMP_REPLY_BYTES = 41;
    private static final int AFTER_SESSION_ID = 16;

    /** RFC 3168 §5. */
    private static final int ECN_MASK = 3;

    private static final int ECT_0 = 2;

    private final Clock clock;
    private final InboundPeers peers;
    private final Tally tally;
    private final ReflectorSessions sessions = new ReflectorSessions();
    private final SourceLimiter limiter;
    private final Supplier<ReflectorConfig> config;
    private final SenderLog log = new SenderLog();
    private int ownPort;
    private StampTrust trust = StampTrust.OPEN;

    /** What is to be sent back, in the buffer that the request came in, once {@link #stamp} has been called. */
    public final class Answer {
        private final ByteBuffer packet;
        private final Optional<StampKey> key;
        private final Optional<Session> session;
        private final Receipt receipt;
        private final boolean toPeer;
        private final int trafficClass;
        private final int sequence;

        private Answer(
                ByteBuffer packet,
                Optional<StampKey> key,
                Optional<Session> session,
                Receipt receipt,
                boolean toPeer,
                int trafficClass) {
            this.packet = packet;
            this.key = key;
            this.session = session;
            this.receipt = receipt;
            this.toPeer = toPeer;
            this.trafficClass = trafficClass;
            this.sequence = session.map(Session::sequence).orElse(0);
        }

        /** It goes to a member of the mesh, whichever of its sessions it is of. */
        public boolean toPeer() {
            return toPeer;
        }

        /** With which DSCP and ECN, 8 bits; 0 where nothing else was asked for. */
        public int trafficClass() {
            return trafficClass;
        }

        /**
         * Writes T3, and the code of an authenticated reply, which takes some microseconds: send it right away. Returns the time of the
         * call, monotonic.
         *
         * @param egressNanos how long after this call it leaves, as far as is known
         */
        public long stamp(long egressNanos) {
            // from T2 and the monotonic clock, so that a step of the wall clock between the two makes no time
            long nowNanos = clock.monotonicNanos();
            long replied = wireTime(nowNanos + egressNanos);
            StampPacket.putTimestamp(StampTrust.format(key), replied, packet);
            if (key.isPresent()) {
                StampPacket.seal(key.get(), packet);
            }
            if (session.isPresent()) {
                session.get().replied(replied);
            }
            return nowNanos;
        }

        /**
         * The kernel has said when it left: the session's next answer tells, where that is asked for (RFC 8972 §4.7). Nothing where the
         * next one was sent in the meantime.
         *
         * @param nanos monotonic
         */
        public void left(long nanos) {
            if (session.isPresent()) {
                session.get().left(sequence, wireTime(nanos));
            }
        }

        private long wireTime(long nanos) {
            return NtpTime.ofUnixNanos(receipt.wallNanos() + nanos - receipt.monotonicNanos());
        }
    }

    /**
     * When a request came in, by both clocks (T2), and how far its packet had come.
     *
     * @param ttl as received, or {@link StampPacket#TTL_UNKNOWN}
     * @param trafficClass DSCP and ECN as received, 8 bits; empty where the system does not tell: then it cannot mark either
     */
    public record Receipt(long monotonicNanos, long wallNanos, int ttl, OptionalInt trafficClass) {}

    public StampReflector(Clock clock, InboundPeers peers, Tally tally, Supplier<ReflectorConfig> config) {
        this.config = config;
        this.clock = clock;
        this.peers = peers;
        this.tally = tally;
        this.limiter = new SourceLimiter(clock.monotonicNanos());
    }

    public void listensOn(int port) {
        ownPort = port;
    }

    /** From the next request on. */
    public void use(StampTrust wanted) {
        trust = wanted;
    }

    /** Empty for a request that is not to be answered, which is counted. The buffer needs room for a base packet: its limit may grow. */
    public Optional<Answer> reflect(ByteBuffer packet, InetSocketAddress source, Receipt receipt) {
        if (!limiter.admits(source.getAddress(), receipt.monotonicNanos())) {
            tally.count("reflector_dropped", "rate");
            return Optional.empty();
        }
        if (isReflector(source)) {
            tally.count("reflector_dropped", "from_reflector");
            log.dropped(source, "from_reflector", receipt.monotonicNanos());
            return Optional.empty();
        }
        try {
            return Optional.of(answer(packet, source, receipt));
        } catch (MalformedPacketException malformed) {
            tally.count("reflector_dropped", malformed.reason());
            log.dropped(source, malformed.reason(), receipt.monotonicNanos());
            return Optional.empty();
        }
    }

    private Answer answer(ByteBuffer packet, InetSocketAddress source, Receipt receipt)
            throws MalformedPacketException {
        Optional<StampKey> key = trust.vouchedBy(packet);
        StampFormat format = StampTrust.format(key);
        StampPacket.Request request = StampPacket.readRequest(format, packet);
        boolean twamp = key.isEmpty() && hasRandomPadding(packet) && !peers.isSender(source);
        Optional<Session> session = sessions.of(source, twamp ? 0 : request.sessionId(), receipt.monotonicNanos());
        if (session.isPresent()) {
            admit(session.get(), request, key.isPresent(), receipt.monotonicNanos());
        } else {
            tally.count("reflector_stateless");
        }
        // what follows the base is judged while the request is still as it came
        Optional<StampExtensions> extensions = extensions(packet, format, key);
        boolean peer = peers.requested(request.sessionId(), request.sequence(), source, receipt.monotonicNanos());
        boolean toPeer = peer || peers.isSender(source);
        if (!toPeer && session.isPresent()) {
            session.get().followRestart(request.sequence(), request.timestamp());
        }
        if (packet.remaining() < StampPacket.BYTES) {
            sizeShortReply(packet, source, receipt);
        }
        StampPacket.replaceByReply(
                format,
                new StampPacket.Reply(
                        session.map(Session::sequence).orElse(request.sequence()),
                        0,
                        ErrorEstimate.UNVOUCHED_MILLISECOND,
                        request.sessionId(),
                        NtpTime.ofUnixNanos(receipt.wallNanos()),
                        new StampPacket.Echo(request.sequence(), request.timestamp(), request.error(), receipt.ttl())),
                packet);
        OptionalInt dscp =
                extensions.isEmpty() ? OptionalInt.empty() : extensions.get().answer(facts(session, receipt, peer));
        tally.count("reflected");
        int trafficClass = dscp.isEmpty() ? 0 : dscp.getAsInt() << 2 | echoedEcn(receipt);
        return new Answer(packet, key, session, receipt, toPeer, trafficClass);
    }

    /** RFC 8762 §4.6 answers a short request with a base packet, which a forged source could use for amplification. */
    private void sizeShortReply(ByteBuffer packet, InetSocketAddress source, Receipt receipt) {
        if (config.get().trusts(source.getAddress())) {
            packet.limit(packet.position() + StampPacket.BYTES);
        } else if (packet.remaining() < TWAMP_REPLY_BYTES) {
            log.truncated(source, packet.remaining(), receipt.monotonicNanos());
        }
    }

    /** TWAMP Light may pad with random bytes, starting where STAMP has its session id. STAMP sends zeros after the id. */
    private static boolean hasRandomPadding(ByteBuffer packet) {
        return packet.remaining() >= AFTER_SESSION_ID + Long.BYTES
                && packet.getLong(packet.position() + AFTER_SESSION_ID) != 0;
    }

    /** A probe that came as able to bear congestion marks goes back so: each way shows by itself who clears them. */
    private static int echoedEcn(Receipt receipt) {
        return (receipt.trafficClass().orElse(0) & ECN_MASK) == 0 ? 0 : ECT_0;
    }

    private static void admit(Session session, StampPacket.Request request, boolean authenticated, long nowNanos)
            throws MalformedPacketException {
        if (!session.admits(nowNanos)) {
            throw new MalformedPacketException("session_rate");
        }
        if (authenticated && !session.isFresh(request.sequence(), request.timestamp())) {
            throw new MalformedPacketException("replayed");
        }
        session.requested(nowNanos);
    }

    private Optional<StampExtensions> extensions(ByteBuffer packet, StampFormat format, Optional<StampKey> key) {
        if (packet.remaining() <= format.bytes()) {
            return Optional.empty();
        }
        StampExtensions found = StampExtensions.of(packet, format.bytes(), key);
        if (found.count() > 0) {
            tally.count("reflected_extended");
        }
        return Optional.of(found);
    }

    /** A stateless answer knows of this one packet only. Of strangers nobody chooses in which class this host sends. */
    private static StampExtensions.Facts facts(Optional<Session> session, Receipt receipt, boolean peer) {
        return new StampExtensions.Facts(
                receipt.trafficClass(),
                peer && receipt.trafficClass().isPresent(),
                session.map(Session::requests).orElse(1),
                session.map(Session::sequence).orElse(0) + 1,
                session.flatMap(Session::lastReply));
    }

    public void writeFailed() {
        tally.count("reflector_dropped", "write_failed");
    }

    /** An ICMP error or a full buffer: one datagram's trouble, not the reflector's. */
    public void socketError() {
        tally.count("reflector_dropped", "socket_error");
    }

    /** Else a forged source would have two reflectors answer each other for ever. */
    private boolean isReflector(InetSocketAddress source) {
        int port = source.getPort();
        if (port == 0 || port == STAMP_PORT || peers.isReflector(source)) {
            return true;
        }
        return port == ownPort && ownPort < EPHEMERAL_PORT_MIN;
    }
}
