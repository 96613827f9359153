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
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Tells clients how to authenticate, and signs browsers in by putting a session id in a cookie that scripts cannot read. */
final class SessionService {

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
        registry.http().add(HttpMethod.POST, "/auth/logout", Permission.PUBLIC, this::logout);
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
                .filter(sent -> !sent.startsWith(Sessions.PREFIX))
                .orElseThrow(
                        () -> CallFailure.invalid("no valid token was sent", "send it as a bearer token over HTTPS"));
        endSession(call);
        return cookie(authenticator.sessions.open(call.caller().principal().orElseThrow(), token), Sessions.LIFETIME);
    }

    private CompletableFuture<HttpReply> logout(HttpCall call) {
        endSession(call);
        return cookie("", Duration.ZERO);
    }

    private void endSession(HttpCall call) {
        try {
            Optional<String> id = Authenticator.session(call.caller());
            if (id.isPresent()) {
                authenticator.sessions.close(id.get());
            }
        } catch (IOException e) {
            throw new CallFailure(
                    CallFailure.Kind.UNAVAILABLE,
                    "the session has ended, but a restart could revive it: " + e.getMessage(),
                    "revoke its token",
                    e);
        }
    }

    private static CompletableFuture<HttpReply> cookie(String value, Duration lifetime) {
        String cookie = Authenticator.COOKIE + "=" + value + "; Max-Age=" + lifetime.toSeconds()
                + "; Path=/; Secure; HttpOnly; SameSite=Strict";
        return CompletableFuture.completedFuture(
                new HttpReply(200, "application/json", "{}\n".getBytes(UTF_8), Map.of("set-cookie", cookie)));
    }
}
