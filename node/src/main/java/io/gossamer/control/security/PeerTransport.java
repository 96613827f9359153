package io.gossamer.control.security;

import io.gossamer.control.security.SecurityConfig.PeerMode;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.rpc.Caller;
import io.gossamer.core.rpc.PeerChannels;
import io.gossamer.core.tls.IdentityProof;
import io.gossamer.core.tls.NodeTls;
import io.gossamer.core.tls.RaftSecurity;
import io.gossamer.core.tls.TlsNames;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.grpc.Metadata;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides how this node connects to members, and recognises members that connect to it. Thread-safe. */
final class PeerTransport implements RaftSecurity, PeerChannels.Security {
    private static final Logger LOG = LoggerFactory.getLogger(PeerTransport.class);
    private static final Metadata.Key<String> PROOF_HEADER =
            Metadata.Key.of("gossamer-peer", Metadata.ASCII_STRING_MARSHALLER);
    private static final int PROOFS_MAX = 1024;
    private static final long LOG_PERIOD_NANOS = Duration.ofMinutes(1).toNanos();

    private final Map<String, NodeId> verifiedProofs = new ConcurrentHashMap<>();
    private volatile long nextLogNanos;
    private final NodeContext context;
    private final Supplier<MembershipView> views;
    private final Predicate<NodeId> refused;
    private final SecurityReplica replica;
    private final MemberAddresses addresses;
    private final Optional<NodeTls> tls;

    PeerTransport(
            NodeContext context,
            Supplier<MembershipView> views,
            Predicate<NodeId> refused,
            SecurityReplica replica,
            MemberAddresses addresses,
            Optional<NodeTls> tls) {
        this.context = context;
        this.views = views;
        this.refused = refused;

        this.replica = replica;
        this.addresses = addresses;
        this.tls = tls;

        nextLogNanos = context.clock().monotonicNanos();
    }

    boolean isEnforced() {
        return tls.isPresent() && SecurityConfig.of(context.config()).peerMode() != PeerMode.OPTIONAL;
    }

    @Override
    public Optional<NodeTls> tls() {
        return tls;
    }

    @Override
    public boolean isEvicted(NodeId node) {
        return replica.evicted().contains(node);
    }

    @Override
    public boolean isRefused(NodeId node) {
        return refused.test(node);
    }

    @Override
    public boolean requiresTls() {
        return isEnforced();
    }

    @Override
    public boolean acceptsPlaintextRaft(InetAddress source) {
        return loggedIfRefused(!isEnforced() && addresses.isMember(source), source);
    }

    @Override
    public Optional<NodeTls.Material> credentials(NodeId peer) {
        return tls.map(NodeTls::material);
    }

    @Override
    public NettyChannelBuilder secure(NettyChannelBuilder channel, NodeId peer) {
        if (credentials(peer).isPresent()) {
            return channel.overrideAuthority(TlsNames.PEER)
                    .sslContext(tls.orElseThrow().clientFor(peer));
        }
        Metadata headers = new Metadata();
        headers.put(
                PROOF_HEADER, IdentityProof.PEER_CALL.sign(context.environment().keys(), peer.bytes()));
        return channel.usePlaintext().intercept(MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    /** The node that the caller's certificate identifies. */
    Optional<NodeId> certified(Caller caller) {
        return tls.flatMap(own -> caller.tls().flatMap(own::peer)).filter(node -> !isRefused(node));
    }

    /** Whether a caller without a certificate has signed its call as a member. */
    boolean acceptsPlaintext(Caller caller) {
        if (caller.tls().isPresent()
                || caller.isForwarded()
                || !(caller.remote() instanceof InetSocketAddress source)) {
            return false;
        }
        if (isEnforced()) {
            return loggedIfRefused(false, source.getAddress());
        }
        Optional<String> proof = caller.header(PROOF_HEADER.name());
        Optional<NodeId> member = proof.flatMap(this::signer)
                .filter(node -> !isEvicted(node)
                        && !isRefused(node)
                        && views.get().member(node).isPresent());
        member.ifPresent(node -> addresses.onSignedCall(node, source.getAddress()));
        return member.isPresent();
    }

    private Optional<NodeId> signer(String proof) {
        if (verifiedProofs.size() >= PROOFS_MAX) {
            verifiedProofs.clear();
        }
        return Optional.ofNullable(verifiedProofs.computeIfAbsent(
                proof,
                absent -> IdentityProof.PEER_CALL
                        .verify(proof, context.self().bytes())
                        .orElse(null)));
    }

    private boolean loggedIfRefused(boolean accepted, InetAddress source) {
        long now = context.clock().monotonicNanos();
        if (!accepted && now - nextLogNanos >= 0) {
            nextLogNanos = now + LOG_PERIOD_NANOS;
            LOG.info(
                    "Refused a plaintext peer call from {}: {}",
                    source.getHostAddress(),
                    isEnforced()
                            ? "this mesh requires TLS"
                            : "no member is known at that address yet; if one uses it, add it to network.peer_sources");
        }
        return accepted;
    }
}
