package io.gossamer.control.security.oidc;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.oauth2.sdk.util.URLUtils;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.gossamer.core.identity.NodeKeys;
import io.gossamer.core.tls.CertifiedKey;
import io.gossamer.core.tls.MeshAuthority;
import io.gossamer.core.tls.Pem;
import io.gossamer.core.tls.Sha256;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** A small OpenID provider behind a private CA, which can issue the faulty tokens that a real one never does. */
public final class TestProvider implements AutoCloseable {
    public static final String CLIENT_ID = "gossamer";
    public static final String CLIENT_SECRET = "the-client-secret";

    static final RSAKey FIRST_KEY = newKey();

    private static final MeshAuthority AUTHORITY = new MeshAuthority("provider", "the secret of the provider's CA");

    /** Changes the claims of the next ID tokens. */
    public volatile UnaryOperator<JWTClaimsSet.Builder> claims = UnaryOperator.identity();

    volatile RSAKey key = FIRST_KEY;
    volatile Function<JWTClaimsSet, String> signer = claimed -> sign(claimed, key);
    volatile Map<String, Object> userInfo = Map.of("sub", "id-1");
    volatile String lastIdToken = "";
    final Map<String, Object> metadata = new ConcurrentHashMap<>();

    private final Map<String, Map<String, String>> requestsByCode = new ConcurrentHashMap<>();
    private final HttpsServer server;

    public TestProvider() throws IOException {
        CertifiedKey identity = AUTHORITY.issue(NodeKeys.generate(), List.of("127.0.0.1"));
        server = HttpsServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.setHttpsConfigurator(
                new HttpsConfigurator(((JdkSslContext) SslContextBuilder.forServer(identity.key(), identity.chain())
                                .build())
                        .context()));
        metadata.put("issuer", issuer());
        metadata.put("subject_types_supported", List.of("public"));
        List.of("authorization_endpoint", "token_endpoint", "userinfo_endpoint", "jwks_uri")
                .forEach(name -> metadata.put(name, issuer() + "/" + name));
        server.createContext("/realm/.well-known/openid-configuration", call -> reply(call, 200, metadata));
        server.createContext("/realm/jwks_uri", call -> reply(call, 200, new JWKSet(key).toJSONObject()));
        server.createContext("/realm/userinfo_endpoint", call -> reply(call, 200, userInfo));
        server.createContext("/realm/token_endpoint", this::token);
        server.start();
    }

    public String issuer() {
        return "https://127.0.0.1:" + server.getAddress().getPort() + "/realm";
    }

    public static String caPem() {
        return Pem.encode(AUTHORITY.certificate());
    }

    /** Plays the browser and the person: returns the query with which the provider sends the browser back. */
    public String authorize(String authorizationUrl) {
        Map<String, String> request = form(URI.create(authorizationUrl).getRawQuery());
        String code = UUID.randomUUID().toString();
        requestsByCode.put(code, request);
        return "state=" + request.get("state") + "&code=" + code;
    }

    private void token(HttpExchange call) throws IOException {
        Map<String, String> form = form(new String(call.getRequestBody().readAllBytes(), UTF_8));
        String basic = "Basic " + Base64.getEncoder().encodeToString((CLIENT_ID + ":" + CLIENT_SECRET).getBytes(UTF_8));
        boolean authenticated = metadata.containsKey("token_endpoint_auth_methods_supported")
                ? CLIENT_SECRET.equals(form.get("client_secret"))
                : basic.equals(call.getRequestHeaders().getFirst("Authorization"));
        if (!authenticated) {
            reply(call, 401, Map.of("error", "invalid_client"));
            return;
        }
        Map<String, String> request = requestsByCode.remove(form.get("code"));
        String challenge = Base64.getUrlEncoder().withoutPadding().encodeToString(Sha256.of(form.get("code_verifier")));
        if (request == null
                || !challenge.equals(request.get("code_challenge"))
                || !request.get("redirect_uri").equals(form.get("redirect_uri"))) {
            reply(call, 400, Map.of("error", "invalid_grant"));
            return;
        }
        lastIdToken = signer.apply(claims.apply(new JWTClaimsSet.Builder()
                        .issuer(issuer())
                        .audience(CLIENT_ID)
                        .subject("id-1")
                        .issueTime(inSeconds(0))
                        .expirationTime(inSeconds(300))
                        .claim("nonce", request.get("nonce"))
                        .claim("preferred_username", "ada")
                        .claim("groups", List.of("staff", "on-call")))
                .build());
        reply(call, 200, Map.of("token_type", "Bearer", "access_token", "opaque", "id_token", lastIdToken));
    }

    static Date inSeconds(int seconds) {
        return Date.from(Instant.now().plusSeconds(seconds));
    }

    static RSAKey newKey() {
        try {
            return new RSAKeyGenerator(2048).keyIDFromThumbprint(true).generate();
        } catch (JOSEException failure) {
            throw new IllegalStateException(failure);
        }
    }

    static String sign(JWTClaimsSet claims, RSAKey key) {
        SignedJWT token = new SignedJWT(
                new JWSHeader.Builder(JWSAlgorithm.RS256).keyID(key.getKeyID()).build(), claims);
        try {
            token.sign(new RSASSASigner(key));
        } catch (JOSEException failure) {
            throw new IllegalStateException(failure);
        }
        return token.serialize();
    }

    static Map<String, String> form(String encoded) {
        Map<String, String> fields = new HashMap<>();
        URLUtils.parseParameters(encoded).forEach((name, values) -> fields.put(name, values.get(0)));
        return fields;
    }

    private static void reply(HttpExchange call, int status, Map<String, ?> json) throws IOException {
        byte[] body = new Gson().toJson(json).getBytes(UTF_8);
        call.getResponseHeaders().set("Content-Type", "application/json");
        call.sendResponseHeaders(status, body.length);
        call.getResponseBody().write(body);
        call.close();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
