package io.gossamer.control.security;

import static io.gossamer.waiting.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import com.google.gson.JsonParser;
import io.gossamer.control.security.oidc.TestProvider;
import io.gossamer.core.tls.LocalCredential;
import io.gossamer.core.tls.MeshAuthority;
import io.gossamer.daemon.EmbeddedNode;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Signs in to a voter and a node without a vote, as a browser behind a proxy that rewrites Host. The last test stops the voter. */
@Tag("daemons")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SignInMeshTest {
    private static final String SECRET = "the secret of the test mesh";
    private static final String EXTERNAL = "https://mesh.example";
    private static final Map<String, String> SETTINGS =
            Map.of("network.cluster", "test", "network.secret", SECRET, "api.authentication", "true");

    @TempDir
    static Path directory;

    private static TestProvider provider;
    private static EmbeddedNode voter;
    private static EmbeddedNode follower;
    private static SSLContext tls;
    private static String admin;

    @BeforeAll
    static void start() throws Exception {
        provider = new TestProvider();
        voter = EmbeddedNode.start(directory, "n1", SETTINGS);
        Map<String, String> joining = new HashMap<>(SETTINGS);
        joining.put("network.join", "127.0.0.1:" + voter.ports().gossip());
        follower = EmbeddedNode.start(directory, "n2", joining);
        tls = ((JdkSslContext) SslContextBuilder.forClient()
                        .trustManager(new MeshAuthority("test", SECRET).certificate())
                        .build())
                .context();
        admin = LocalCredential.read(directory.resolve("n1/security/credential"))
                .token();
        applyRoles("operator");
    }

    @AfterAll
    static void stop() {
        follower.close();
        if (voter != null) {
            voter.close();
        }
        provider.close();
    }

    private static void applyRoles(String roleOfOnCall) throws Exception {
        Map<String, Object> oidc = Map.of(
                "issuer",
                provider.issuer(),
                "client_id",
                TestProvider.CLIENT_ID,
                "client_secret",
                TestProvider.CLIENT_SECRET,
                "ca",
                TestProvider.caPem(),
                "label",
                roleOfOnCall,
                "roles",
                Map.of(roleOfOnCall, List.of("on-call")));
        String document =
                new Gson().toJson(Map.of("alerting", Map.of("external_url", EXTERNAL), "api", Map.of("oidc", oidc)));
        await().untilAsserted(() -> ok(send(post(voter, "/api/v1/apply-config", Map.of("document", document))
                .header("authorization", "Bearer " + admin))));
        await().until(() ->
                field(get(follower, "/api/v1/session", ""), "singleSignOn").equals(roleOfOnCall));
    }

    private static HttpRequest.Builder request(EmbeddedNode node, String path) {
        return HttpRequest.newBuilder(
                URI.create("https://127.0.0.1:" + node.ports().http() + path));
    }

    private static HttpRequest.Builder post(EmbeddedNode node, String path, Map<String, ?> body) {
        return request(node, path)
                .header("content-type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(new Gson().toJson(body)));
    }

    /** On a new connection, because a node closes those that an ended session has used. */
    private static HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        return HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(tls)
                .build()
                .send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    private static HttpResponse<String> post(EmbeddedNode node, String path, Map<String, ?> body, String cookie)
            throws Exception {
        return send(post(node, path, body).header("origin", EXTERNAL).header("cookie", cookie));
    }

    private static HttpResponse<String> get(EmbeddedNode node, String path, String cookie) throws Exception {
        return send(request(node, path).header("cookie", cookie));
    }

    private static HttpResponse<String> ok(HttpResponse<String> reply) {
        assertThat(reply.statusCode()).as(reply.body()).isEqualTo(200);
        return reply;
    }

    private static String field(HttpResponse<String> reply, String name) {
        return JsonParser.parseString(ok(reply).body())
                .getAsJsonObject()
                .get(name)
                .getAsString();
    }

    private static String cookie(HttpResponse<String> reply) {
        return ok(reply).headers().firstValue("set-cookie").orElseThrow().replaceAll(";.*", "");
    }

    private static HttpResponse<String> signIn(EmbeddedNode first, EmbeddedNode second) throws Exception {
        HttpResponse<String> begun = post(first, "/auth/oidc/start", Map.of(), "");
        String query = provider.authorize(field(begun, "location"));
        return post(second, "/auth/oidc/finish", Map.of("attempt", field(begun, "attempt"), "query", query), "");
    }

    private static String signInWithToken(EmbeddedNode node, String token) throws Exception {
        return cookie(send(post(node, "/auth/login", Map.of()).header("authorization", "Bearer " + token)));
    }

    private static void awaitStatus(EmbeddedNode node, String cookie, int status) {
        await().until(() -> get(node, "/api/v1/members", cookie).statusCode() == status);
    }

    @Test
    @Order(1)
    void aPersonBeginsOnOneNodeFinishesOnAnotherAndChangesCarryTheirName() throws Exception {
        String ada = cookie(signIn(voter, follower));
        assertThat(get(voter, "/api/v1/session", ada).body()).contains("user:ada", "operator");

        await().untilAsserted(() -> ok(post(
                follower,
                "/api/v1/add-silence",
                Map.of("matchers", Map.of("node", "n1"), "forSeconds", 60, "by", "grace"),
                ada)));
        assertThat(get(voter, "/api/v1/silences", ada).body())
                .contains("\"ada\"")
                .doesNotContain("grace");
        await().untilAsserted(() -> assertThat(
                        get(voter, "/api/v1/audit?contains=user:ada", ada).body())
                .contains("sign-in", "id-1", "add-silence")
                .doesNotContain("grace"));
        assertThat(ok(get(voter, "/api/v1/mesh-config", ada)).body()
                        + ok(get(voter, "/api/v1/audit", ada)).body())
                .contains("client_secret")
                .doesNotContain(TestProvider.CLIENT_SECRET);

        applyRoles("reader");
        assertThat(post(follower, "/api/v1/drain", Map.of("forSeconds", 60), ada)
                        .statusCode())
                .isEqualTo(403);
    }

    @Test
    @Order(2)
    void refusesStrangersForeignPagesAndForgedAttempts() throws Exception {
        provider.claims = claims -> claims.claim("groups", List.of("sales"));
        HttpResponse<String> stranger = signIn(follower, follower);
        provider.claims = claims -> claims;
        assertThat(stranger.statusCode()).isEqualTo(403);
        assertThat(stranger.body()).contains("ada is in no group that has a role", "lists sales");
        assertThat(stranger.headers().firstValue("set-cookie")).isEmpty();

        assertThat(send(post(voter, "/auth/oidc/start", Map.of()).header("origin", "https://other.example"))
                        .body())
                .contains("is not allowed");
        assertThat(post(voter, "/auth/oidc/finish", Map.of("attempt", "x".repeat(80), "query", 7), "")
                        .body())
                .contains("was not begun here");
        assertThat(send(post(voter, "/auth/oidc/start", Map.of())
                                .uri(URI.create(
                                        "http://127.0.0.1:" + voter.ports().http() + "/auth/oidc/start"))
                                .header("x-forwarded-proto", "https"))
                        .body())
                .contains("make the proxy connect to the same port with HTTPS");
    }

    @Test
    @Order(3)
    void signingOutOrRevokingTheTokenEndsASessionOnEveryNode() throws Exception {
        String ada = cookie(signIn(voter, voter));
        String adasPhone = cookie(signIn(voter, voter));
        ok(post(follower, "/auth/logout", Map.of(), ada));
        awaitStatus(voter, ada, 401);
        awaitStatus(voter, adasPhone, 200);

        String local = signInWithToken(voter, admin);
        String token =
                field(post(voter, "/api/v1/create-token", Map.of("name", "ann", "role", "reader"), local), "token");
        String ann = signInWithToken(voter, token);
        awaitStatus(follower, ann, 200);
        ok(post(voter, "/api/v1/revoke-token", Map.of("name", "ann"), local));
        awaitStatus(follower, ann, 401);
    }

    @Test
    @Order(4)
    void signingInAndOutNeedsNoQuorumAndATokenNeedsNoProvider() throws Exception {
        String before = cookie(signIn(voter, voter));
        Map<String, String> again = new HashMap<>(SETTINGS);
        again.put("network.ports.gossip", String.valueOf(voter.ports().gossip()));
        again.put("network.ports.raft", String.valueOf(voter.ports().raft()));
        again.put("network.ports.grpc", String.valueOf(voter.ports().grpc()));
        voter.close();
        voter = null;

        String during = cookie(signIn(follower, follower));
        provider.close();
        HttpResponse<String> down = post(follower, "/auth/oidc/start", Map.of(), "");
        assertThat(down.statusCode()).isEqualTo(503);
        assertThat(down.body()).contains("connection refused", "sign in with a token");
        String token = LocalCredential.read(directory.resolve("n2/security/credential"))
                .token();
        awaitStatus(follower, signInWithToken(follower, token), 200);
        awaitStatus(follower, during, 200);
        ok(post(follower, "/auth/logout", Map.of(), before));
        awaitStatus(follower, before, 401);

        voter = EmbeddedNode.start(directory, "n1", again);
        awaitStatus(voter, before, 401);
        awaitStatus(voter, during, 200);
    }
}
