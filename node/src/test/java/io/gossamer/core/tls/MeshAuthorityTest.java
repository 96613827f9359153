package io.gossamer.core.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.core.identity.NodeKeys;
import io.gossamer.model.NodeId;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslHandler;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MeshAuthorityTest {
    private static final MeshAuthority AUTHORITY = new MeshAuthority("test", "the secret of the test mesh");
    private final NodeKeys client = NodeKeys.generate();
    private final NodeKeys server = NodeKeys.generate();

    /** The expected value was computed with Python's hashlib and OpenSSL. Changing it splits a mesh during an upgrade. */
    @Test
    void theDerivationIsFixed() {
        assertThat(AUTHORITY.fingerprint()).isEqualTo("5ce75005a458a78a");
        X509Certificate leaf = AUTHORITY.issue(server, List.of("a")).chain().get(0);
        assertThat(AUTHORITY.issue(server, List.of("a")).chain()).containsExactly(leaf);
        assertThat(leaf.getNotBefore().toInstant()).isEqualTo(Instant.EPOCH);
        assertThat(leaf.getNotAfter().toInstant()).hasToString("9999-12-31T23:59:59Z");
    }

    @Test
    void aHandshakeNeedsTheIntendedNodeAndNoEviction() {
        assertThat(handshake(server.id(), Set.of())).hasValue(client.id());
        assertThat(handshake(new NodeId(1, 2), Set.of())).isEmpty();
        assertThat(handshake(server.id(), Set.of(client.id()))).isEmpty();
        assertThat(handshake(server.id(), Set.of(server.id()))).isEmpty();
    }

    @Test
    void aProofHoldsForOneSubjectAndPurpose() {
        String proof = IdentityProof.TLS_KEY.sign(server, new byte[] {1});
        assertThat(IdentityProof.TLS_KEY.verify(proof, new byte[] {1})).hasValue(server.id());
        assertThat(IdentityProof.TLS_KEY.verify(proof, new byte[] {2})).isEmpty();
        assertThat(IdentityProof.LOCAL_CREDENTIAL.verify(proof, new byte[] {1})).isEmpty();
        assertThat(IdentityProof.TLS_KEY.verify(proof.substring(1), new byte[] {1}))
                .isEmpty();
    }

    /** The node that the server sees. */
    private Optional<NodeId> handshake(NodeId expected, Set<NodeId> evicted) {
        NodeTls serving = tls(server, evicted);
        SslHandler accepted = serving.grpcServer().newHandler(ByteBufAllocator.DEFAULT);
        EmbeddedChannel[] ends = {
            new EmbeddedChannel(
                    tls(client, evicted).clientFor(expected).newHandler(ByteBufAllocator.DEFAULT, TlsNames.PEER, 7404)),
            new EmbeddedChannel(accepted)
        };
        for (int flight = 0; flight < 4; flight++) {
            for (Object bytes = ends[flight % 2].readOutbound();
                    bytes != null;
                    bytes = ends[flight % 2].readOutbound()) {
                ends[1 - flight % 2].pipeline().fireChannelRead(bytes).fireChannelReadComplete();
            }
        }
        return accepted.handshakeFuture().isSuccess()
                ? serving.peer(accepted.engine().getSession())
                : Optional.empty();
    }

    private static NodeTls tls(NodeKeys node, Set<NodeId> evicted) {
        CertifiedKey key = AUTHORITY.issue(node, List.of());
        return new NodeTls(
                new NodeTls.Material(key, key, key, new PeerTrust(List.of(AUTHORITY.certificate()), List.of())),
                evicted::contains);
    }
}
