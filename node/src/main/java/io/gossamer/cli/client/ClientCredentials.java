package io.gossamer.cli.client;

import io.gossamer.cli.exit.CommandException;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.config.ConfigException;
import io.gossamer.config.ConfigLoader;
import io.gossamer.config.GossamerConfig;
import io.gossamer.control.security.SecurityConfig;
import io.gossamer.core.tls.HostAuthorities;
import io.gossamer.core.tls.LocalCredential;
import io.gossamer.core.tls.Pem;
import io.gossamer.core.tls.TlsNames;
import io.gossamer.proto.SessionReply;
import io.gossamer.text.Escape;
import io.gossamer.text.TextFiles;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * What a command authenticates with. A token is only ever sent over TLS to a server that the authorities vouch for.
 *
 * @param authorities empty: the local credential's if there is one, else the system's
 */
public record ClientCredentials(
        Optional<String> token, List<X509Certificate> authorities, Map<String, String> environment) {
    /** Only what the daemon on this host offers. */
    public static final ClientCredentials AUTOMATIC = new ClientCredentials(Optional.empty(), List.of(), Map.of());

    private static final Metadata.Key<String> AUTHORIZATION =
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

    /** From the options, which may be null, or else from the environment. */
    public static ClientCredentials of(
            @Nullable Path tokenOption, @Nullable Path caOption, Map<String, String> environment) {
        Optional<Path> tokenFile = Optional.ofNullable(tokenOption)
                .or(() -> variable(environment, "GOSSAMER_TOKEN_FILE").map(Path::of));
        Optional<Path> caFile = Optional.ofNullable(caOption)
                .or(() -> variable(environment, "GOSSAMER_CA_FILE").map(Path::of));
        Optional<String> token =
                tokenFile.map(ClientCredentials::firstLine).or(() -> variable(environment, "GOSSAMER_TOKEN"));
        if (token.isPresent() && !token.get().matches("gs[mn]_[A-Za-z0-9_-]{1,256}")) {
            throw new CommandException(
                    ExitCode.USAGE,
                    tokenFile.map(Path::toString).orElse("$GOSSAMER_TOKEN")
                            + " does not contain a token; tokens start with gsm_");
        }
        try {
            ClientCredentials given = new ClientCredentials(
                    token, caFile.isPresent() ? Pem.certificates(caFile.get()) : List.of(), environment);
            return tokenFile
                    .flatMap(ClientCredentials::readable)
                    .map(given::filledFrom)
                    .orElse(given);
        } catch (IOException unusable) {
            throw new CommandException(ExitCode.USAGE, unusable.getMessage(), unusable);
        }
    }

    private static Optional<String> variable(Map<String, String> environment, String name) {
        return Optional.ofNullable(environment.get(name)).map(String::strip).filter(value -> !value.isEmpty());
    }

    private static String firstLine(Path file) {
        try {
            return TextFiles.read(file).strip().lines().findFirst().orElse("").strip();
        } catch (IOException unreadable) {
            throw new CommandException(ExitCode.USAGE, file + ": " + unreadable.getMessage(), unreadable);
        }
    }

    boolean usesTls() {
        return token.isPresent() || !authorities.isEmpty();
    }

    boolean isComplete() {
        return token.isPresent() && !authorities.isEmpty();
    }

    /**
     * Fills in what is missing from this host's credential file. The session is unauthenticated, but a false path gains nothing: the
     * file's token goes only to servers that the same file's CA vouches for.
     */
    ClientCredentials completedFor(SessionReply session) {
        if (!authorities.isEmpty()) {
            return localCredential(session)
                    .filter(local -> !Collections.disjoint(local.authorities(), authorities))
                    .map(local -> new ClientCredentials(Optional.of(local.token()), local.authorities(), environment))
                    .orElse(this);
        }
        ClientCredentials completed =
                localCredential(session).map(this::filledFrom).orElse(this);
        if (session.getAuthenticationRequired() && !completed.usesTls()) {
            String local = session.getCredentialFile().isEmpty()
                    ? ""
                    : "run as a user who can read " + Escape.line(session.getCredentialFile()) + ", or ";
            throw Status.UNAUTHENTICATED
                    .withDescription("this node requires authentication: " + local + "pass --token-file and --api-ca")
                    .asRuntimeException();
        }
        return completed;
    }

    /** On a host whose node requires authentication, its credential, so that an answer from the network cannot turn TLS off. */
    ClientCredentials forOtherHost() {
        if (usesTls()) {
            return this;
        }
        try {
            GossamerConfig config = ConfigLoader.load(ConfigLoader.find(environment), environment, Map.of());
            return Optional.of(SecurityConfig.of(config))
                    .filter(SecurityConfig::authentication)
                    .flatMap(security ->
                            readable(security.credentialPath(config.node().dataDir())))
                    .map(this::filledFrom)
                    .orElse(this);
        } catch (ConfigException unusable) {
            return this;
        }
    }

    private Optional<LocalCredential> localCredential(SessionReply session) {
        try {
            Path offered = Path.of(session.getCredentialFile());
            // Another user could plant a file with their own CA, to collect a token that does not come from that file.
            if (offered.isAbsolute() && (token.isEmpty() || isOwnedByThisUser(offered))) {
                return readable(offered);
            }
            if (!session.getAuthenticationRequired() && token.isEmpty()) {
                return Optional.empty();
            }
            GossamerConfig config = ConfigLoader.load(ConfigLoader.find(environment), environment, Map.of());
            return readable(
                    SecurityConfig.of(config).credentialPath(config.node().dataDir()));
        } catch (ConfigException | InvalidPathException unusable) {
            return Optional.empty();
        }
    }

    private static boolean isOwnedByThisUser(Path file) {
        try {
            return Files.getOwner(file).getName().equals(System.getProperty("user.name"));
        } catch (IOException inaccessible) {
            return false;
        }
    }

    private static Optional<LocalCredential> readable(Path file) {
        try {
            return Optional.of(LocalCredential.read(file));
        } catch (IOException notForThisUser) {
            return Optional.empty();
        }
    }

    private ClientCredentials filledFrom(LocalCredential local) {
        return new ClientCredentials(
                Optional.of(token.orElse(local.token())),
                authorities.isEmpty() ? local.authorities() : authorities,
                environment);
    }

    NettyChannelBuilder secure(NettyChannelBuilder channel) {
        SslContextBuilder tls = GrpcSslContexts.forClient();
        if (!authorities.isEmpty()) {
            tls.trustManager(authorities);
            // Any node of the mesh will do, so that tunnels and unlisted addresses work.
            if (authorities.stream()
                    .allMatch(ca -> ca.getSubjectX500Principal().getName().startsWith(TlsNames.CA_SUBJECT))) {
                channel.overrideAuthority(TlsNames.ANY_NODE);
            }
        }
        Metadata headers = new Metadata();
        token.ifPresent(bearer -> headers.put(AUTHORIZATION, "Bearer " + bearer));
        try {
            if (authorities.isEmpty()) {
                tls.trustManager(HostAuthorities.unless(null));
            }
            return channel.sslContext(tls.build()).intercept(MetadataUtils.newAttachHeadersInterceptor(headers));
        } catch (SSLException | GeneralSecurityException unusable) {
            throw Status.UNAVAILABLE.withCause(unusable).asRuntimeException();
        }
    }

    @Override
    public String toString() {
        return "ClientCredentials[***]";
    }
}
