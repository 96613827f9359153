package io.gossamer.control.security;

import io.gossamer.config.ConfigKey;
import io.gossamer.config.ConfigSection;
import io.gossamer.config.ConfigValues;
import io.gossamer.config.GossamerConfig;
import io.gossamer.config.value.Plurals;
import io.gossamer.config.value.Scalars;
import io.gossamer.config.value.ValueType.WrongValueException;
import io.gossamer.text.Subnet;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** The {@code tls} section, and the keys under {@code api} and {@code network} that control access. */
public record SecurityConfig(
        boolean authentication,
        AnonymousIngest anonymousIngest,
        boolean trustProxy,
        Optional<Path> credentialFile,
        PeerMode peerMode,
        List<Subnet> peerSources,
        List<String> names,
        Optional<KeyFiles> apiCertificate,
        Optional<KeyFiles> peerCertificate,
        Optional<Path> peerCa,
        boolean trustSecret,
        boolean authenticationSet,
        boolean allowNoSecret) {
    /** When plaintext peers are refused. */
    public enum PeerMode {
        AUTO,
        REQUIRED,
        OPTIONAL
    }

    /** Who may send telemetry without a token while authentication is on. */
    public enum AnonymousIngest {
        OFF,
        LOCAL,
        ALLOW_FROM
    }

    /** A certificate chain and its key. */
    public record KeyFiles(Path certificate, Path key) {}

    static final ConfigKey<Boolean> AUTHENTICATION = ConfigKey.of(
                    "api.authentication",
                    Scalars.toggle(),
                    "false",
                    "Require TLS and a token on gRPC, HTTP, ingest and the web UI. Needs network.secret.")
            .reloadable();
    private static final ConfigKey<String> ANONYMOUS_INGEST = ConfigKey.of(
                    "api.anonymous_ingest",
                    Scalars.word(List.of("off", "local", "allow_from")),
                    "off",
                    "Accept telemetry without a token or TLS from this host (local), or also from tracing.allow_from.")
            .reloadable();
    private static final ConfigKey<Boolean> TRUST_PROXY = ConfigKey.of(
                    "api.trust_proxy",
                    Scalars.toggle(),
                    "false",
                    "Without authentication, let requests forwarded by a proxy on this host make changes.")
            .reloadable();
    private static final ConfigKey<Path> CREDENTIAL_FILE = file(
            "api.credential_file",
            "Write the local CLI's admin credential here, readable by the file's group, instead of in the data directory.");
    private static final ConfigKey<List<Subnet>> PEER_SOURCES = ConfigKey.of(
                    "network.peer_sources",
                    Plurals.list(Scalars.of(
                            "an IP address or CIDR range", Subnet::parse, subnet -> Scalars.quote(subnet.toString()))),
                    "[]",
                    "Further source addresses of members that connect without TLS, such as a NAT gateway.")
            .reloadable();
    private static final ConfigKey<Boolean> ALLOW_NO_SECRET = ConfigKey.of(
            "network.allow_no_secret",
            Scalars.toggle(),
            "false",
            "Without a secret, listen beyond loopback, where any host can join and read. Also lets a node drop its secret.");
    private static final ConfigKey<List<String>> NAMES = ConfigKey.of(
                    "tls.names",
                    Plurals.list(Scalars.text("a DNS name or IP address", "(\\*\\.)?[A-Za-z0-9_.:-]{1,253}")),
                    "[]",
                    "Further names and addresses for this node's automatic certificate.")
            .reloadable();
    private static final ConfigKey<Path> API_CERT = file(
            "tls.api.cert_file",
            "PEM certificate chain shown to API clients and browsers, instead of the automatic one.");
    private static final ConfigKey<Path> API_KEY = file("tls.api.key_file", "PEM private key of tls.api.cert_file.");
    private static final ConfigKey<String> PEER_MODE = ConfigKey.of(
                    "tls.peer.mode",
                    Scalars.word(List.of("auto", "required", "optional")),
                    "auto",
                    "auto: refuse plaintext peers if there is a secret; required: the same, and do not start without one; optional: accept them.")
            .reloadable();
    private static final ConfigKey<Path> PEER_CA =
            file("tls.peer.ca_file", "PEM certificates of your own CA for peers.");
    private static final ConfigKey<Path> PEER_CERT =
            file("tls.peer.cert_file", "PEM certificate chain shown to peers, with the URI name urn:gossamer:node:ID.");
    private static final ConfigKey<Path> PEER_KEY = file("tls.peer.key_file", "PEM private key of tls.peer.cert_file.");
    private static final ConfigKey<Boolean> TRUST_SECRET = ConfigKey.of(
                    "tls.peer.trust_secret",
                    Scalars.toggle(),
                    "true",
                    "Accept peers with automatic certificates. Turn off once every node has a certificate of your CA.")
            .reloadable();

    public static final ConfigSection<SecurityConfig> SECTION = ConfigSection.of(
            List.of(
                    AUTHENTICATION,
                    ANONYMOUS_INGEST,
                    TRUST_PROXY,
                    CREDENTIAL_FILE,
                    PEER_SOURCES,
                    ALLOW_NO_SECRET,
                    NAMES,
                    API_CERT,
                    API_KEY,
                    PEER_MODE,
                    PEER_CA,
                    PEER_CERT,
                    PEER_KEY,
                    TRUST_SECRET),
            SecurityConfig::bind);

    private static ConfigKey<Path> file(String path, String help) {
        return ConfigKey.optional(path, Scalars.path(), help).reloadable();
    }

    private static SecurityConfig bind(ConfigValues values, ConfigSection.Context context) throws WrongValueException {
        SecurityConfig config = new SecurityConfig(
                values.get(AUTHENTICATION),
                AnonymousIngest.valueOf(values.get(ANONYMOUS_INGEST).toUpperCase(Locale.ROOT)),
                values.get(TRUST_PROXY),
                values.find(CREDENTIAL_FILE),
                PeerMode.valueOf(values.get(PEER_MODE).toUpperCase(Locale.ROOT)),
                values.get(PEER_SOURCES),
                values.get(NAMES),
                pair(values, API_CERT, API_KEY),
                pair(values, PEER_CERT, PEER_KEY),
                values.find(PEER_CA),
                values.get(TRUST_SECRET),
                values.isSet(AUTHENTICATION),
                values.get(ALLOW_NO_SECRET));
        Optional<ConfigKey<?>> dependent = config.keyNeedingSecret();
        if (dependent.isPresent() && context.core().network().secret().isEmpty()) {
            throw values.error(
                    dependent.get(),
                    "needs network.secret; if it was lost, restore it with `gossamer invite` on another node; for a new mesh, `gossamer init` generates one");
        }
        if (config.peerCertificate.isPresent() && config.peerCa.isEmpty()) {
            throw values.error(PEER_CERT, "needs " + PEER_CA.path());
        }
        if (!config.trustSecret && config.peerCertificate.isEmpty()) {
            throw values.error(TRUST_SECRET, "can be false only with " + PEER_CERT.path());
        }
        return config;
    }

    Optional<ConfigKey<?>> keyNeedingSecret() {
        if (authentication) {
            return Optional.of(AUTHENTICATION);
        }
        if (peerMode == PeerMode.REQUIRED) {
            return Optional.of(PEER_MODE);
        }
        return apiCertificate.isPresent() ? Optional.of(API_CERT) : peerCa.map(file -> PEER_CA);
    }

    private static Optional<KeyFiles> pair(ConfigValues values, ConfigKey<Path> certificate, ConfigKey<Path> key)
            throws WrongValueException {
        Optional<Path> certificateFile = values.find(certificate);
        Optional<Path> keyFile = values.find(key);
        if (certificateFile.isPresent() != keyFile.isPresent()) {
            throw certificateFile.isPresent()
                    ? values.error(certificate, "needs " + key.path())
                    : values.error(key, "needs " + certificate.path());
        }
        return certificateFile.map(file -> new KeyFiles(file, keyFile.orElseThrow()));
    }

    public static SecurityConfig of(GossamerConfig config) {
        return config.section(SECTION);
    }

    public Path credentialPath(Path dataDirectory) {
        return credentialFile
                .orElse(dataDirectory.resolve("security/credential"))
                .toAbsolutePath();
    }

    /** Whether this node has no secret, and other hosts cannot reach it. */
    public static boolean isLocalOnly(GossamerConfig config) {
        return config.network().secret().isEmpty() && !of(config).allowNoSecret;
    }

    /** What a configuration leaves unprotected, each with its remedy. */
    public static List<String> exposures(GossamerConfig config) {
        List<String> open = new ArrayList<>();
        SecurityConfig security = of(config);
        if (isLocalOnly(config)) {
            return List.of(
                    "no secret: this node listens only on loopback, where any local user can read, make changes and join; `gossamer init` sets up a mesh for other hosts");
        }
        if (config.network().secret().isEmpty()) {
            open.add(
                    "no secret: traffic is unencrypted and any host can join; set network.secret, or start with `gossamer init`");
        }
        if (!security.authentication) {
            String changers = config.api().allowRemoteChanges()
                    ? "anyone"
                    : security.trustProxy ? "any local user or proxy client" : "any local user";
            open.add("no API authentication: anyone can read, and " + changers
                    + " can make changes; set api.authentication");
        }
        if (!config.probe().authentication().stage().equals("require")) {
            open.add("probes can be forged; raise probe.authentication.stage step by step to require");
        }
        return open;
    }

    /** Registers the section. */
    public static final class Provider implements ConfigSection.Provider {
        @Override
        public ConfigSection<?> section() {
            return SECTION;
        }

        @Override
        public Set<String> otherVariables() {
            return Set.of("GOSSAMER_TOKEN", "GOSSAMER_TOKEN_FILE", "GOSSAMER_CA_FILE");
        }
    }
}
