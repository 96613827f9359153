package io.gossamer.core.tls;

import io.gossamer.model.NodeId;
import io.grpc.netty.GrpcSslContexts;
import io.netty.handler.codec.http2.Http2SecurityUtil;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * This node's current certificates and trust, replaceable while connections are open. Each replacement starts a new generation with new
 * server contexts, so that no TLS session is resumed across it. Thread-safe.
 */
public final class NodeTls {
    public static final String PEER_PROTOCOL = "TLSv1.3";

    /** The first byte of a TLS connection. No HTTP request starts with it. */
    public static final byte HANDSHAKE_RECORD = 22;

    private static final String[] API_PROTOCOLS = {"TLSv1.3", "TLSv1.2"};
    private static final int SESSIONS_MAX = 256;
    private static final ApplicationProtocolConfig HTTP_2 = new ApplicationProtocolConfig(
            ApplicationProtocolConfig.Protocol.ALPN,
            ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
            ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
            "h2");

    /** The certificates derived from the secret, shown to peers and shown to API clients. They are the same unless the operator supplies some. */
    public record Material(CertifiedKey automatic, CertifiedKey peer, CertifiedKey api, PeerTrust trust) {
        private CertifiedKey forName(String serverName) {
            return switch (serverName) {
                case TlsNames.ANY_NODE -> automatic;
                case TlsNames.PEER -> peer;
                default -> api;
            };
        }
    }

    private final Predicate<NodeId> evicted;
    private final OpenConnections connections = new OpenConnections();
    private volatile Material material;
    private @Nullable SslContext grpcServer;
    private @Nullable SslContext httpServer;

    public NodeTls(Material material, Predicate<NodeId> evicted) {
        this.material = material;
        this.evicted = evicted;
    }

    public Material material() {
        return material;
    }

    public void replace(Material next) {
        synchronized (this) {
            material = next;
            grpcServer = null;
            httpServer = null;
        }
        connections.recheck();
    }

    public OpenConnections connections() {
        return connections;
    }

    /** The node at the other end, if its certificate is trusted now. */
    public Optional<NodeId> peer(SSLSession session) {
        List<X509Certificate> chain = chain(session);
        try {
            return chain.isEmpty() || !session.getProtocol().equals(PEER_PROTOCOL)
                    ? Optional.empty()
                    : Optional.of(identify(chain));
        } catch (CertificateException untrusted) {
            return Optional.empty();
        }
    }

    /** True if the other end presented a certificate that is no longer trusted. */
    public boolean isRevoked(SSLSession session) {
        return !chain(session).isEmpty() && peer(session).isEmpty();
    }

    private static List<X509Certificate> chain(SSLSession session) {
        try {
            return Arrays.stream(session.getPeerCertificates())
                    .map(X509Certificate.class::cast)
                    .toList();
        } catch (SSLPeerUnverifiedException anonymous) {
            return List.of();
        }
    }

    private NodeId identify(List<X509Certificate> chain) throws CertificateException {
        NodeId node = material.trust().identify(chain);
        if (evicted.test(node)) {
            throw new CertificateException("node " + node.shortText() + " was evicted");
        }
        return node;
    }

    public KeyManager peerKeyManager() {
        return new NodeKeyManager(name -> material.peer());
    }

    /** Accepts any node of the mesh. */
    public TrustManager peerTrustManager() {
        return new NodeTrustManager(this::identify);
    }

    /** For a connection that only the given node may answer. */
    public SslContext clientFor(NodeId expected) {
        return build(GrpcSslContexts.forClient()
                .protocols(PEER_PROTOCOL)
                .keyManager(peerKeyManager())
                .trustManager(new NodeTrustManager(chain -> {
                    NodeId actual = identify(chain);
                    if (!actual.equals(expected)) {
                        throw new CertificateException(
                                "expected node " + expected.shortText() + " but reached " + actual.shortText());
                    }
                })));
    }

    /** Peers present a certificate; API clients do not. */
    public synchronized SslContext grpcServer() {
        if (grpcServer == null) {
            grpcServer = server(ClientAuth.OPTIONAL, Http2SecurityUtil.CIPHERS, HTTP_2);
        }
        return grpcServer;
    }

    public synchronized SslContext httpServer() {
        if (httpServer == null) {
            httpServer = server(ClientAuth.NONE, null, ApplicationProtocolConfig.DISABLED);
        }
        return httpServer;
    }

    /** Avoids Netty's builder, whose self-test for servers loads Bouncy Castle's whole provider. Null means Netty's default ciphers. */
    private SslContext server(ClientAuth clientAuth, @Nullable List<String> ciphers, ApplicationProtocolConfig alpn) {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(
                    new KeyManager[] {new NodeKeyManager(material::forName)},
                    new TrustManager[] {peerTrustManager()},
                    null);
            context.getServerSessionContext().setSessionCacheSize(SESSIONS_MAX);
            return new JdkSslContext(
                    context,
                    false,
                    ciphers,
                    SupportedCipherSuiteFilter.INSTANCE,
                    alpn,
                    clientAuth,
                    API_PROTOCOLS,
                    false);
        } catch (GeneralSecurityException failure) {
            throw new IllegalStateException("Failed to set up TLS", failure);
        }
    }

    private static SslContext build(SslContextBuilder builder) {
        try {
            return builder.sessionCacheSize(SESSIONS_MAX).build();
        } catch (SSLException failure) {
            throw new IllegalStateException("Failed to set up TLS", failure);
        }
    }
}
