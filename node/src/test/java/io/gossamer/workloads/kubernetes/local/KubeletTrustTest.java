package io.gossamer.workloads.kubernetes.local;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.gossamer.core.identity.NodeKeys;
import io.gossamer.core.outbound.ClientTls;
import io.gossamer.core.tls.CertifiedKey;
import io.gossamer.core.tls.MeshAuthority;
import io.gossamer.core.tls.Pem;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class KubeletTrustTest {
    private final MeshAuthority cluster = new MeshAuthority("cluster", "the secret of the cluster's CA");
    private final MeshAuthority other = new MeshAuthority("other", "the secret of another CA");
    private final ClientTls tls = ClientTls.pinning(Pem.encode(cluster.certificate()));

    @Test
    void theTokenGoesOnlyToTheFirstKeyOrToACertificateOfTheCluster() throws IOException {
        CertifiedKey first = other.issue(NodeKeys.generate(), List.of("node-1"));
        assertThat(getsToken(first)).isTrue();
        assertThat(getsToken(other.issue(NodeKeys.generate(), List.of("127.0.0.1"))))
                .as("another key")
                .isFalse();
        assertThat(getsToken(cluster.issue(NodeKeys.generate(), List.of("127.0.0.1"))))
                .as("a renewal by the cluster")
                .isTrue();
        assertThat(getsToken(first)).isTrue();
    }

    private boolean getsToken(CertifiedKey identity) throws IOException {
        AtomicBoolean asked = new AtomicBoolean();
        HttpsServer server = HttpsServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.setHttpsConfigurator(
                new HttpsConfigurator(((JdkSslContext) SslContextBuilder.forServer(identity.key(), identity.chain())
                                .sslProvider(SslProvider.JDK)
                                .build())
                        .context()));
        server.createContext("/", exchange -> {
            asked.set(exchange.getRequestHeaders().containsKey("Authorization"));
            exchange.sendResponseHeaders(200, 2);
            exchange.getResponseBody().write("{}".getBytes(UTF_8));
            exchange.close();
        });
        server.start();
        try (KubeletStats stats = new KubeletStats(tls)) {
            stats.refresh("127.0.0.1:" + server.getAddress().getPort());
            await().until(() -> asked.get() || stats.problem().isPresent());
            return asked.get();
        } finally {
            server.stop(0);
        }
    }
}
