package io.gossamer.control.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossamer.core.http.message.HttpCall;
import io.gossamer.core.http.message.HttpReply;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.module.Registry;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Caller;
import io.gossamer.core.rpc.Permission;
import io.gossamer.proto.BrowserSession;
import io.gossamer.proto.SecurityGrpc;
import io.gossamer.proto.SessionReply;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells clients how to authenticate, and signs browsers in by putting a session in a cookie that scripts cannot read. */
final class SessionService {
    private static final Logger LOG = LoggerFactory.getLogger(SessionService.class);

    private final NodeContext context;
    private final NodeSecurity security;
    private final Authenticator authenticator;
    private final Sessions sessions;
    private final Runnable onSignOut;

    SessionService(
            NodeContext context,
            NodeSecurity security,
            Authenticator authenticator,
            Sessions sessions,
            Runnable onSignOut) {
        this.context = context;
        this.security = security;
        this.authenticator = authenticator;
        this.sessions = sessions;
        this.onSignOut = onSignOut;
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
        SignInConfig.of(context.config())
                .singleSignOn()
                .ifPresent(settings -> reply.setSingleSignOn(settings.label())
                        .setExternalUrl(settings.client().redirectUri().toString()));
        authenticator
                .identify(caller)
                .ifPresent(identity -> reply.setPrincipal(identity.principal())
                        .setRole(identity.role().label()));
        return reply.build();
    }

    private CompletableFuture<HttpReply> login(HttpCall call) {
        String token = call.caller()
                .principal()
                .flatMap(verified -> Authenticator.token(call.caller()))
                .filter(sent -> !Sessions.isCookie(sent))
                .orElseThrow(
                        () -> CallFailure.invalid("no valid token was sent", "send it as a bearer token over HTTPS"));
        return CompletableFuture.completedFuture(replaceSession(
                call.caller(), sessions.openForToken(call.caller().principal().orElseThrow(), token)));
    }

    private CompletableFuture<HttpReply> logout(HttpCall call) {
        return CompletableFuture.completedFuture(replaceSession(call.caller(), Sessions.Cookie.NONE));
    }

    /** Ends the caller's session, if it has one, and returns the reply that sets the next cookie. Blocks on the disk. */
    HttpReply replaceSession(Caller caller, Sessions.Cookie next) {
        Optional<BrowserSession> previous = Authenticator.session(caller).flatMap(sessions::find);
        if (previous.isPresent()) {
            try {
                sessions.close(previous.get());
            } catch (IOException e) {
                // A full disk must keep nobody from signing in or out. SecurityModule retries, and reports it in
                // `status`.
                LOG.warn("Failed to save a sign-out; retrying: {}", e.getMessage());
            }
            onSignOut.run();
        }
        String cookie = Authenticator.COOKIE + "=" + next.value() + "; Max-Age="
                + next.lifetime().toSeconds() + "; Path=/; Secure; HttpOnly; SameSite=Strict";
        return new HttpReply(200, "application/json", "{}\n".getBytes(UTF_8), Map.of("set-cookie", cookie));
    }
}
