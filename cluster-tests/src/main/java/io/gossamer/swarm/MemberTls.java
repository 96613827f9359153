package io.gossamer.swarm;

import io.gossamer.core.identity.NodeKeys;
import io.gossamer.core.rpc.PeerChannels;
import io.gossamer.core.tls.CertifiedKey;
import io.gossamer.core.tls.MeshAuthority;
import io.gossamer.core.tls.NodeTls;
import io.gossamer.core.tls.PeerTrust;
import io.gossamer.core.tls.TlsNames;
import io.gossamer.model.NodeId;
import io.grpc.netty.NettyChannelBuilder;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** A simulated member's mutual TLS, with the automatic certificate that a daemon would have. */
@NullMarked
final class MemberTls implements PeerChannels.Security {
    private final NodeTls tls;

    MemberTls(NodeKeys keys, String cluster, String secret) {
        MeshAuthority authority = new MeshAuthority(cluster, secret);
        CertifiedKey own = authority.issue(keys, List.of("127.0.0.1"));
        PeerTrust trust = new PeerTrust(List.of(authority.certificate()), List.of());
        this.tls = new NodeTls(new NodeTls.Material(own, own, own, trust), node -> false);
    }

    @Override
    public Optional<NodeTls.Material> credentials(NodeId peer) {
        return Optional.of(tls.material());
    }

    @Override
    public NettyChannelBuilder secure(NettyChannelBuilder channel, NodeId peer) {
        return channel.overrideAuthority(TlsNames.PEER).sslContext(tls.clientFor(peer));
    }
}
