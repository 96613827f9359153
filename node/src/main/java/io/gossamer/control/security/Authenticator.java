package io.gossamer.control.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossamer.control.SecurityTable;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.rpc.Caller;
import io.gossamer.core.tls.IdentityProof;
import io.gossamer.core.tls.LocalCredential;
import io.gossamer.model.NodeId;
import io.gossamer.proto.BrowserSession;
import io.netty.handler.codec.http.cookie.Cookie;
import io.netty.handler.codec.http.cookie.ServerCookieDecoder;
import java.util.Base64;
import java.util.Optional;

/** Finds the token in a request and verifies it against local state only. Thread-safe; never blocks. */
final class Authenticator {
    static final String TOKEN_PREFIX = "gsm_";
    static final String COOKIE = "__Host-gossamer";

    /** The holder of a valid token or session. */
    record Identity(String principal, Role role) {}

    private final NodeContext context;
    private final MembershipModule membership;
    private final NodeSecurity security;
    private final Sessions sessions;

    Authenticator(NodeContext context, MembershipModule membership, NodeSecurity security, Sessions sessions) {
        this.context = context;
        this.membership = membership;
        this.security = security;
        this.sessions = sessions;
    }

    /** A bearer token, the password of basic authentication, or the cookie of a web UI session. Credentials meant for a proxy are ignored. */
    static Optional<String> token(Caller caller) {
        return caller.header("authorization")
                .map(Authenticator::fromAuthorization)
                .filter(token -> token.startsWith(TOKEN_PREFIX) || token.startsWith(LocalCredential.TOKEN_PREFIX))
                .or(() -> session(caller));
    }

    static Optional<String> session(Caller caller) {
        return caller.header("cookie")
                .flatMap(cookies -> ServerCookieDecoder.LAX.decodeAll(cookies).stream()
                        .filter(cookie -> cookie.name().equals(COOKIE))
                        .map(Cookie::value)
                        .filter(Sessions::isCookie)
                        .findFirst());
    }

    private static String fromAuthorization(String header) {
        String[] parts = header.strip().split(" +", 2);
        if (parts.length < 2) {
            return "";
        }
        if (!parts[0].equalsIgnoreCase("basic")) {
            return parts[0].equalsIgnoreCase("bearer") ? parts[1] : "";
        }
        try {
            String pair = new String(Base64.getDecoder().decode(parts[1]), UTF_8);
            return pair.substring(pair.indexOf(':') + 1);
        } catch (IllegalArgumentException malformed) {
            return "";
        }
    }

    /** A token counts only over TLS. Its connection is closed when it stops being valid, which ends open streams. */
    Optional<Identity> identify(Caller caller) {
        Optional<String> token = caller.tls().flatMap(session -> token(caller));
        Optional<Identity> identity = token.flatMap(this::verify);
        identity.ifPresent(valid -> security.transport
                .tls()
                .orElseThrow()
                .connections()
                .require(
                        caller.remote(),
                        caller.local(),
                        token.orElseThrow(),
                        () -> verify(token.orElseThrow()).isPresent()));
        return identity;
    }

    boolean hasIssuedToken(Caller caller) {
        return token(caller).flatMap(security.replica::token).isPresent();
    }

    Optional<Identity> verify(String token) {
        if (Sessions.isCookie(token)) {
            return sessions.find(token)
                    .flatMap(session -> session.getToken().isEmpty() ? person(session) : verify(session.getToken()));
        }
        if (token.startsWith(LocalCredential.TOKEN_PREFIX)) {
            String proof = token.substring(LocalCredential.TOKEN_PREFIX.length());
            return security.fingerprints().stream()
                    .flatMap(fingerprint ->
                            IdentityProof.LOCAL_CREDENTIAL.verify(proof, fingerprint.getBytes(UTF_8)).stream())
                    .filter(this::acceptsCredentialOf)
                    .findFirst()
                    .map(node -> new Identity(
                            "local:" + membership.directory().ref(node).getName(), Role.ADMIN));
        }
        return security.replica
                .token(token)
                .filter(stored -> SecurityTable.isActive(stored, context.clock().wallMillis()))
                .flatMap(stored -> Role.named(stored.getRole())
                        .map(role -> new Identity(Caller.TOKEN_PREFIX + stored.getName(), role)));
    }

    /** The role is looked up on every request, so that a change of the settings applies to open sessions. */
    private Optional<Identity> person(BrowserSession session) {
        return SignInConfig.of(context.config())
                .singleSignOn()
                .flatMap(settings -> settings.role(session.getGroup()))
                .map(role -> new Identity(Caller.PERSON_PREFIX + session.getPerson(), role));
    }

    /** The secret is enough to join gossip, so where peers need an operator's certificate, membership must not grant admin rights. */
    private boolean acceptsCredentialOf(NodeId node) {
        return node.equals(context.self())
                || (SecurityConfig.of(context.config()).trustSecret()
                        && membership.node().isMember(node)
                        && !security.transport.isEvicted(node));
    }
}
