package io.gossamer.control.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossamer.core.http.message.HttpCall;
import io.gossamer.core.http.message.HttpReply;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.module.Registry;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Caller;
import io.gossamer.core.rpc.Permission;
import io.gossamer.proto.SecurityGrpc;
import io.gossamer.proto.SessionReply;
import io.netty.handler.codec.http.HttpMethod;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Tells clients how to authenticate, and signs browsers in by putting their token in a cookie that scripts cannot read. */
final class SessionService {
    private static final Duration COOKIE_LIFETIME = Duration.ofDays(7);

    private final NodeContext context;
    private final NodeSecurity security;
    private final Authenticator authenticator;

    SessionService(NodeContext context, NodeSecurity security, Authenticator authenticator) {
        this.context = context;
        this.security = security;
        this.authenticator = authenticator;
    }

    void register(Registry registry) {
        registry.rpcs().unary(SecurityGrpc.getSessionMethod(), Permission.PUBLIC, (request, caller) -> session(caller));
        registry.http().add(HttpMethod.POST, "/auth/login", Permission.READ, this::login);
        registry.http().add(HttpMethod.POST, "/auth/logout", Permission.PUBLIC, call -> cookie("", Duration.ZERO));
    }

    private SessionReply session(Caller caller) {
        SecurityConfig config = SecurityConfig.of(context.config());
        SessionReply.Builder reply = SessionReply.newBuilder().setAuthenticationRequired(config.authentication());
        if (security.certificates.isPresent() && caller.isLocal() && !caller.isForwarded()) {
            reply.setCredentialFile(
                    config.credentialPath(context.dataDirectory()).toString());
        }
        authenticator.identify(caller).ifPresent(identity -> reply.setPrincipal(identity.principal())
                .setRole(identity.role().label()));
        return reply.build();
    }

    private CompletableFuture<HttpReply> login(HttpCall call) {
        String token = call.caller()
                .principal()
                .flatMap(verified -> Authenticator.token(call.caller()))
                .orElseThrow(
                        () -> CallFailure.invalid("no valid token was sent", "send it as a bearer token over HTTPS"));
        return cookie(token, COOKIE_LIFETIME);
    }

    private static CompletableFuture<HttpReply> cookie(String value, Duration lifetime) {
        String cookie = Authenticator.COOKIE + "=" + value + "; Max-Age=" + lifetime.toSeconds()
                + "; Path=/; Secure; HttpOnly; SameSite=Strict";
        return CompletableFuture.completedFuture(
                new HttpReply(200, "application/json", "{}\n".getBytes(UTF_8), Map.of("set-cookie", cookie)));
    }
}
