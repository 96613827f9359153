package io.gossamer.core.rpc;

import io.grpc.Context;
import java.net.SocketAddress;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * The origin of a gRPC or HTTP request.
 *
 * @param local the address of this node that was called
 * @param headers looks up a request header by its lower-case name
 * @param principal the authenticated name, set by the {@link AccessPolicy}
 */
public record Caller(
        @Nullable SocketAddress remote,
        @Nullable SocketAddress local,
        Function<String, Optional<String>> headers,
        Optional<SSLSession> tls,
        Optional<String> principal) {
    /** Holds the authorised caller while a gRPC handler runs. */
    public static final Context.Key<Caller> CURRENT = Context.key("caller");

    /** Starts the principal of a person who used single sign-on. */
    public static final String PERSON_PREFIX = "user:";

    public static final String TOKEN_PREFIX = "token:";

    /** An anonymous caller on a plaintext connection that sent no headers. */
    public static Caller of(@Nullable SocketAddress remote, @Nullable SocketAddress local) {
        return new Caller(remote, local, name -> Optional.empty(), Optional.empty(), Optional.empty());
    }

    public Optional<String> header(String name) {
        return headers.apply(name);
    }

    public Caller withPrincipal(String name) {
        return new Caller(remote, local, headers, tls, Optional.of(name));
    }

    /** The caller's name, if an identity provider has vouched for it. */
    public Optional<String> person() {
        return nameAfter(PERSON_PREFIX);
    }

    /** The name of the caller's API token. */
    public Optional<String> tokenName() {
        return nameAfter(TOKEN_PREFIX);
    }

    private Optional<String> nameAfter(String prefix) {
        return principal.filter(name -> name.startsWith(prefix)).map(name -> name.substring(prefix.length()));
    }

    /** Whether the connection comes from this node's own host. */
    public boolean isLocal() {
        return LocalAccessPolicy.isThisHost(remote, local);
    }

    /** Whether a proxy has marked the request as coming from somewhere else. */
    public boolean isForwarded() {
        return Stream.of("forwarded", "x-forwarded-for", "x-forwarded-host", "x-forwarded-proto", "x-real-ip", "via")
                .anyMatch(name -> header(name).isPresent());
    }
}
