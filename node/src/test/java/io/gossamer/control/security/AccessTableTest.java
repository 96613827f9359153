package io.gossamer.control.security;

import static io.gossamer.waiting.Eventually.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.gossamer.cli.client.MeshClient;
import io.gossamer.core.http.HttpRoute;
import io.gossamer.core.identity.NodeKeys;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.Rpc;
import io.gossamer.core.tls.CertifiedKey;
import io.gossamer.core.tls.IdentityProof;
import io.gossamer.core.tls.MeshAuthority;
import io.gossamer.daemon.EmbeddedNode;
import io.gossamer.model.Endpoint;
import io.gossamer.model.NodePorts;
import io.gossamer.proto.AuditRequest;
import io.gossamer.proto.ConsensusGrpc;
import io.gossamer.proto.CreateTokenRequest;
import io.gossamer.proto.Event;
import io.gossamer.proto.EventsRequest;
import io.gossamer.proto.IngestStatusRequest;
import io.gossamer.proto.MeshGrpc;
import io.gossamer.proto.RefusedSender;
import io.gossamer.proto.RevokeTokenRequest;
import io.gossamer.proto.SecurityGrpc;
import io.gossamer.proto.StatusRequest;
import io.gossamer.proto.TraceIngestGrpc;
import io.grpc.MethodDescriptor;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.reflection.v1.ServerReflectionGrpc;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.opentelemetry.proto.collector.trace.v1.TraceServiceGrpc;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Holds every registered RPC and route of a real node to the access table in docs/security.md. */
@Tag("daemons")
class AccessTableTest {
    private static final String SECRET = "the secret of the test mesh";

    @TempDir
    static Path directory;

    private static EmbeddedNode node;
    private static MeshAuthority authority;
    private static MeshClient cli;

    @BeforeAll
    static void start() throws Exception {
        node = EmbeddedNode.start(
                directory,
                "n1",
                Map.of(
                        "network.cluster",
                        "test",
                        "network.secret",
                        SECRET,
                        "api.authentication",
                        "true",
                        "tls.peer.mode",
                        "required"));
        authority = new MeshAuthority("test", SECRET);
        cli = MeshClient.to(new Endpoint("127.0.0.1", node.ports().grpc()), Duration.ofSeconds(60));
        await().ignoreExceptions()
                .until(() -> !token("first-" + System.nanoTime(), "reader").isEmpty());
    }

    @AfterAll
    static void stop() {
        cli.close();
        node.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "none",
                "reader",
                "ingest",
                "operator",
                "admin",
                "revoked token",
                "token without TLS",
                "member's certificate",
                "another mesh's certificate"
            })
    void everyRpcAndRouteGivesTheDocumentedResult(String credential) throws Exception {
        Map<Permission, String> overGrpc = documented(credential);
        Map<Permission, String> overHttp = documented(credential.endsWith("certificate") ? "none" : credential);
        try (TestClient client = client(credential)) {
            assertThat(node.registry().rpcs().all()).hasSizeGreaterThan(40);
            for (Rpc<?, ?> rpc : node.registry().rpcs().all()) {
                assertThat(client.grpc(rpc.method()))
                        .as(rpc.method().getFullMethodName())
                        .isEqualTo(overGrpc.get(rpc.permission()));
            }
            assertThat(client.grpc(HealthGrpc.getCheckMethod())).isEqualTo(overGrpc.get(Permission.PUBLIC));
            assertThat(client.grpc(ServerReflectionGrpc.getServerReflectionInfoMethod()))
                    .isEqualTo(overGrpc.get(Permission.READ));
            assertThat(node.registry().http().all()).hasSizeGreaterThan(40);
            for (HttpRoute route : node.registry().http().all()) {
                assertThat(client.http(route.method().name(), route.pattern().replaceAll("\\{\\w+}|\\*", "x")))
                        .as(route.method() + " " + route.pattern())
                        .isEqualTo(overHttp.get(route.permission()));
            }
        }
    }

    @Test
    void turningAuthenticationOnEndsAnonymousStreams() throws Exception {
        try (EmbeddedNode open = EmbeddedNode.start(directory, "reloaded", Map.of("network.secret", SECRET));
                Socket http = new Socket("127.0.0.1", open.ports().http())) {
            Iterator<Event> events = open.mesh()
                    .events(EventsRequest.newBuilder().setFollow(true).build());
            CompletableFuture<Event> first = CompletableFuture.supplyAsync(events::next);
            await().until(() -> {
                open.context().events().add("test", "stream", "open");
                return first.isDone();
            });
            assertThat(first).isCompleted();
            http.setSoTimeout(60_000);
            http.getOutputStream()
                    .write("GET /api/v1/events?follow=true HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(UTF_8));
            assertThat(http.getInputStream().readNBytes(12)).asString(UTF_8).endsWith("200");

            open.reload("api.authentication", "true");

            assertThatThrownBy(() -> events.forEachRemaining(event -> {})).hasMessageContaining("UNAVAILABLE");
            assertThat(assertTimeoutPreemptively(Duration.ofSeconds(60), http.getInputStream()::readAllBytes))
                    .asString(UTF_8)
                    .contains("text/event-stream");
        }
    }

    @Test
    void signingOutEndsTheSessionAndTheCookieIsNotTheToken() throws Exception {
        String token = token("browser", "reader");
        HttpClient browser = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(((JdkSslContext) tls().orElseThrow().build()).context())
                .build();
        String cookie = browser.send(
                        HttpRequest.newBuilder(URI.create(
                                        "https://127.0.0.1:" + node.ports().http() + "/auth/login"))
                                .header("authorization", "Bearer " + token)
                                .header("content-type", "application/json")
                                .POST(HttpRequest.BodyPublishers.ofString("{}"))
                                .build(),
                        HttpResponse.BodyHandlers.discarding())
                .headers()
                .firstValue("set-cookie")
                .orElseThrow()
                .replaceAll(";.*", "");
        assertThat(cookie).doesNotContain(token);
        try (TestClient client = new TestClient(node.ports(), tls(), Map.of("cookie", cookie))) {
            assertThat(client.http("GET", "/api/v1/members", "")).isEqualTo("200");
            assertThat(client.http("POST", "/auth/logout", "{}")).isEqualTo("200");
            assertThat(client.http("GET", "/api/v1/members", "")).isEqualTo("401");
        }
    }

    @Test
    void aSenderWithoutATokenIsShownWithTheFix() throws Exception {
        try (TestClient client =
                new TestClient(node.ports(), Optional.empty(), Map.of("x-gossamer-sender", "checkout"))) {
            assertThat(client.http("POST", "/v1/traces", "{}")).isEqualTo("401");
            assertThat(client.grpc(TraceServiceGrpc.getExportMethod())).isEqualTo("401");
        }
        RefusedSender sender = cli.call(
                        TraceIngestGrpc.getIngestStatusMethod(), IngestStatusRequest.getDefaultInstance())
                .getRefusedSenders(0);
        assertThat(List.of(sender.getSender(), sender.getReason(), sender.getRequests()))
                .isEqualTo(List.of("127.0.0.1 checkout", "unauthenticated", 2L));
        assertThat(sender.getMessage()).contains("requires TLS and a token", "`gossamer connect SERVICE`");
    }

    @Test
    void onlyTheDocumentedEndpointsArePublic() {
        assertThat(node.registry().http().only(Permission.PUBLIC).all())
                .filteredOn(route -> !route.method().equals(HttpMethod.OPTIONS))
                .extracting(HttpRoute::pattern)
                .containsOnly(
                        "/",
                        "/*",
                        "/livez",
                        "/readyz",
                        "/api/v1/session",
                        "/auth/logout",
                        "/auth/oidc/start",
                        "/auth/oidc/finish");
        assertThat(node.registry().rpcs().all())
                .filteredOn(rpc -> rpc.permission() == Permission.PUBLIC)
                .extracting(Rpc::path)
                .containsOnly("session");
    }

    @Test
    void changesByRpcAndByPlainRouteReachTheAuditLogOnce() throws Exception {
        assertThat(node.registry().rpcs().all())
                .filteredOn(rpc -> rpc.permission().isChange())
                .allMatch(Rpc.Unary.class::isInstance);
        try (TestClient client = new TestClient(node.ports(), tls(), bearer(token("audited", "operator")))) {
            assertThat(client.http("POST", "/api/v1/drain", "{\"forSeconds\": 60}"))
                    .isEqualTo("200");
            assertThat(client.http("POST", "/api/v2/silences", "{\"comment\": \"incomplete\"}"))
                    .isEqualTo("400");
        }
        await().untilAsserted(() -> assertThat(cli.call(
                                SecurityGrpc.getAuditMethod(),
                                AuditRequest.newBuilder()
                                        .setContains("token:audited")
                                        .build())
                        .getEntriesList())
                .extracting(entry ->
                        String.join(" ", entry.getAddress(), entry.getAction(), entry.getDetail(), entry.getOutcome()))
                .containsExactly(
                        "127.0.0.1 POST /api/v2/silences comment=incomplete http_400",
                        "127.0.0.1 drain for_seconds=60.0 ok"));
    }

    @Test
    void theRaftPortAcceptsOnlyMembersAndOnlyTheServerProtocol() throws Exception {
        NodePorts ports = node.ports();
        MethodDescriptor<?, ?> vote = named("ratis.grpc.RaftServerProtocolService/requestVote");
        try (TestClient plaintext = new TestClient(ports, ports.raft(), Optional.empty(), Map.of());
                TestClient anonymous = new TestClient(ports, ports.raft(), tls(), Map.of());
                TestClient foreign = new TestClient(
                        ports,
                        ports.raft(),
                        certified(new MeshAuthority("test", "the secret of another mesh")),
                        Map.of());
                TestClient member = new TestClient(ports, ports.raft(), certified(authority), Map.of())) {
            assertThat(List.of(plaintext.grpc(vote), anonymous.grpc(vote), foreign.grpc(vote), member.grpc(vote)))
                    .containsExactly("closed", "closed", "closed", "yes");
            assertThat(member.grpc(named("ratis.grpc.AdminProtocolService/setConfiguration")))
                    .isEqualTo("403");
        }
    }

    @Test
    void revokingATokenEndsItsStream() throws Exception {
        try (TestClient client = new TestClient(node.ports(), tls(), bearer(token("streaming", "reader")))) {
            assertThat(client.grpc(MeshGrpc.getEventsMethod())).isEqualTo("yes");
            Iterator<Event> events = MeshGrpc.newBlockingStub(client.channel)
                    .withDeadlineAfter(60, TimeUnit.SECONDS)
                    .events(EventsRequest.newBuilder().setFollow(true).build());
            assertThat(client.grpc(MeshGrpc.getStatusMethod())).isEqualTo("yes");
            revoke("streaming");
            assertThatThrownBy(() -> events.forEachRemaining(event -> {})).hasMessageContaining("UNAVAILABLE");
        }
    }

    @Test
    void withoutASecretPeersMustBeMembersAndProxiesAreNotLocal() throws Exception {
        try (EmbeddedNode open = EmbeddedNode.start(directory, "open", Map.of());
                TestClient local = new TestClient(open.ports(), Optional.empty(), Map.of());
                TestClient stranger = new TestClient(
                        open.ports(),
                        Optional.empty(),
                        Map.of(
                                "gossamer-peer",
                                IdentityProof.PEER_CALL.sign(
                                        NodeKeys.generate(), open.id().bytes())));
                TestClient proxied =
                        new TestClient(open.ports(), Optional.empty(), Map.of("x-forwarded-for", "192.0.2.1"))) {
            assertThat(List.of(
                            local.grpc(ConsensusGrpc.getProposeMethod()),
                            stranger.grpc(ConsensusGrpc.getProposeMethod())))
                    .containsOnly("403");
            assertThat(List.of(local.http("POST", "/api/v1/drain"), proxied.http("GET", "/api/v1/status")))
                    .containsOnly("yes");
            assertThat(List.of(proxied.http("POST", "/api/v1/drain"), proxied.grpc(MeshGrpc.getDrainMethod())))
                    .containsOnly("403");
            assertThatThrownBy(() -> SecurityGrpc.newBlockingStub(local.channel)
                            .createToken(CreateTokenRequest.getDefaultInstance()))
                    .hasMessageContaining("needs an admin credential");
            assertThat(open.mesh().status(StatusRequest.getDefaultInstance()).getSecurityWarningsList())
                    .singleElement()
                    .asString()
                    .startsWith("no secret: this node listens only on loopback");
        }
    }

    private static MethodDescriptor<?, ?> named(String name) {
        return MeshGrpc.getStatusMethod().toBuilder().setFullMethodName(name).build();
    }

    private static TestClient client(String credential) throws IOException {
        return switch (credential) {
            case "none" -> new TestClient(node.ports(), tls(), Map.of());
            case "token without TLS" ->
                new TestClient(node.ports(), Optional.empty(), bearer(token("plaintext", "admin")));
            case "member's certificate" -> new TestClient(node.ports(), certified(authority), Map.of());
            case "another mesh's certificate" ->
                new TestClient(
                        node.ports(), certified(new MeshAuthority("test", "the secret of another mesh")), Map.of());
            case "revoked token" -> {
                String token = token("revoked", "admin");
                revoke("revoked");
                yield new TestClient(node.ports(), tls(), bearer(token));
            }
            default -> new TestClient(node.ports(), tls(), bearer(token(credential, credential)));
        };
    }

    private static Optional<SslContextBuilder> tls() {
        return Optional.of(SslContextBuilder.forClient().trustManager(authority.certificate()));
    }

    private static Optional<SslContextBuilder> certified(MeshAuthority issuer) {
        CertifiedKey key = issuer.issue(node.context().environment().keys(), List.of());
        return tls().map(builder -> builder.keyManager(key.key(), key.chain()));
    }

    private static Map<String, String> bearer(String token) {
        return Map.of("authorization", "Bearer " + token);
    }

    private static String token(String name, String role) {
        return cli.call(
                        SecurityGrpc.getCreateTokenMethod(),
                        CreateTokenRequest.newBuilder()
                                .setName(name)
                                .setRole(role)
                                .build())
                .getToken();
    }

    private static void revoke(String name) {
        cli.call(
                SecurityGrpc.getRevokeTokenMethod(),
                RevokeTokenRequest.newBuilder().setName(name).build());
    }

    private static Map<Permission, String> documented(String credential) throws IOException {
        List<String> permissions = row("credential");
        List<String> results = row(credential);
        return Arrays.stream(Permission.values())
                .collect(Collectors.toMap(
                        permission -> permission, permission -> results.get(permissions.indexOf(permission.name()))));
    }

    private static List<String> row(String firstCell) throws IOException {
        return List.of(Files.readAllLines(Path.of("../docs/security.md")).stream()
                .filter(line -> line.startsWith("| " + firstCell + " |"))
                .findFirst()
                .orElseThrow()
                .split(" *\\| *"));
    }
}
