package io.gossamer.control.security;

import io.gossamer.config.GossamerConfig;
import io.gossamer.core.rpc.AccessPolicy;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Caller;
import io.gossamer.core.rpc.LocalAccessPolicy;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.tls.NodeTls;
import io.gossamer.model.NodeId;
import io.gossamer.model.Tally;
import io.gossamer.text.Url;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Implements the access table of docs/security.md. A caller gets a principal only from a credential that grants the permission. */
final class MeshAccessPolicy implements AccessPolicy {
    private final LocalAccessPolicy local;
    private final Supplier<GossamerConfig> configs;
    private final PeerTransport transport;
    private final Authenticator authenticator;
    private final Tally tally;

    MeshAccessPolicy(
            Supplier<GossamerConfig> configs, PeerTransport transport, Authenticator authenticator, Tally tally) {
        this.configs = configs;
        this.transport = transport;
        this.authenticator = authenticator;
        this.tally = tally;
        local = new LocalAccessPolicy(() -> configs.get().api().allowRemoteChanges());
    }

    @Override
    public Optional<NodeTls> tls() {
        return transport.tls();
    }

    @Override
    public Optional<Url> externalUrl() {
        return SignInConfig.of(configs.get()).externalUrl();
    }

    @Override
    public Caller authorize(Caller caller, Permission permission) {
        if (permission == Permission.PUBLIC) {
            return caller;
        }
        Optional<NodeId> member = transport.certified(caller);
        if (member.isPresent() && (permission == Permission.PEER || permission == Permission.READ)) {
            return caller.withPrincipal("node:" + member.get());
        }
        if (permission == Permission.PEER) {
            if (transport.acceptsPlaintext(caller)) {
                return caller;
            }
            throw denied("not_member", CallFailure.Kind.FORBIDDEN, "this method accepts mesh members only", "");
        }
        Optional<Authenticator.Identity> identity = authenticator.identify(caller);
        if (identity.isPresent() && identity.get().role().allows(permission)) {
            return caller.withPrincipal(identity.get().principal());
        }
        if (!SecurityConfig.of(configs.get()).authentication()) {
            return withoutAuthentication(caller, permission);
        }
        if (permission == Permission.INGEST && mayIngestAnonymously(caller)) {
            return caller;
        }
        if (identity.isPresent() || member.isPresent()) {
            String roles = Arrays.stream(Role.values())
                    .filter(role -> role.allows(permission))
                    .map(Role::label)
                    .collect(Collectors.joining(" or "));
            throw denied(
                    "role",
                    CallFailure.Kind.FORBIDDEN,
                    "the role " + identity.map(known -> known.role().label()).orElse("member")
                            + " does not allow this request",
                    (identity.filter(known -> known.principal().startsWith(Caller.PERSON_PREFIX))
                                            .isPresent()
                                    ? "ask an administrator for the role "
                                    : "use a token with the role ")
                            + roles);
        }
        throw unauthenticated(caller);
    }

    /** The receivers check {@code tracing.allow_from} for every caller that has no principal. */
    private boolean mayIngestAnonymously(Caller caller) {
        return switch (SecurityConfig.of(configs.get()).anonymousIngest()) {
            case OFF -> false;
            case LOCAL -> caller.isLocal() && !caller.isForwarded();
            case ALLOW_FROM -> true;
        };
    }

    private Caller withoutAuthentication(Caller caller, Permission permission) {
        GossamerConfig config = configs.get();
        if (permission.isChange()
                && caller.isForwarded()
                && !config.api().allowRemoteChanges()
                && !SecurityConfig.of(config).trustProxy()) {
            throw denied(
                    "forwarded",
                    CallFailure.Kind.FORBIDDEN,
                    "a request forwarded by a proxy is not local and may not make changes",
                    "turn on api.authentication, or set api.trust_proxy if the proxy authenticates its users");
        }
        // Ends this caller's streams if a reload turns authentication on.
        tls().ifPresent(own -> own.connections()
                .require(
                        caller.remote(),
                        caller.local(),
                        "",
                        () -> !SecurityConfig.of(configs.get()).authentication()));
        return local.authorize(caller, permission);
    }

    @Override
    public boolean hasIssuedToken(Caller caller) {
        return authenticator.hasIssuedToken(caller);
    }

    private CallFailure unauthenticated(Caller caller) {
        if (caller.tls().isEmpty()) {
            return denied(
                    "plaintext",
                    CallFailure.Kind.UNAUTHENTICATED,
                    "this node requires TLS and a token",
                    tlsHint(caller));
        }
        if (Authenticator.token(caller).filter(Sessions::isCookie).isPresent()) {
            return denied("invalid_token", CallFailure.Kind.UNAUTHENTICATED, "the session has ended", "sign in again");
        }
        return Authenticator.token(caller).isEmpty()
                ? denied(
                        "no_token",
                        CallFailure.Kind.UNAUTHENTICATED,
                        "this node requires a token",
                        "create one with `gossamer token create` and send it as a bearer token")
                : denied(
                        "invalid_token",
                        CallFailure.Kind.UNAUTHENTICATED,
                        "the token is unknown, expired or revoked",
                        "`gossamer token ls` lists the tokens");
    }

    static String tlsHint(Caller caller) {
        return caller.isForwarded()
                ? "make the proxy connect to the same port with HTTPS"
                : "connect to the same port with TLS";
    }

    private CallFailure denied(String reason, CallFailure.Kind kind, String text, String hint) {
        tally.count("denied", reason);
        return new CallFailure(kind, text, hint);
    }

    /** Guards calls that would turn anonymous access into a lasting credential, even while authentication is off. */
    static String requireCredential(Caller caller) {
        return caller.principal()
                .orElseThrow(() -> new CallFailure(
                        CallFailure.Kind.FORBIDDEN,
                        "this request needs an admin credential even when api.authentication is off",
                        "set network.secret, and run the command on a node as the daemon's user"));
    }
}
