package io.gossamer.control.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossamer.core.http.HostName;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.tls.CertifiedKey;
import io.gossamer.core.tls.IdentityProof;
import io.gossamer.core.tls.LocalCredential;
import io.gossamer.core.tls.MeshAuthority;
import io.gossamer.core.tls.NodeTls;
import io.gossamer.core.tls.PeerTrust;
import io.gossamer.core.tls.Pem;
import io.gossamer.core.tls.TlsNames;
import io.gossamer.model.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps {@link NodeTls} and the exported CA and credential in line with the secrets, this node's addresses and the operator's files. */
final class Certificates {
    private static final Logger LOG = LoggerFactory.getLogger(Certificates.class);
    private static final Duration EXPIRY_WARNING = Duration.ofDays(7);

    private record Supplied(
            Optional<CertifiedKey> api,
            Optional<CertifiedKey> peer,
            List<X509Certificate> authorities,
            boolean trustSecret) {}

    private final NodeContext context;
    private final Keyring keyring;
    private final String cluster;
    private final List<String> ownNames;
    private final Map<String, MeshAuthority> derived = new HashMap<>();
    private final NodeTls tls;
    private volatile List<MeshAuthority> authorities = List.of();
    private volatile Supplied supplied;
    private volatile String problem = "";
    private List<Object> issuedFor = List.of();
    private List<Object> exportedFor = List.of();
    private List<Object> readFor = List.of();

    Certificates(NodeContext context, Keyring keyring, Predicate<NodeId> evicted) throws IOException {
        this.context = context;
        this.keyring = keyring;
        this.cluster = context.config().network().cluster();
        this.ownNames = HostName.with(context.config().node().name());
        this.supplied = read(SecurityConfig.of(context.config()));
        this.tls = new NodeTls(issue("localhost"), evicted);
        try {
            // Before any port opens, or a command that waits for the first start is refused.
            export(SecurityConfig.of(context.config()));
        } catch (IOException unwritable) {
            LOG.debug("Failed to save the local CLI credential; the first refresh tries again", unwritable);
        }
    }

    NodeTls tls() {
        return tls;
    }

    /** Of the active secret first. */
    List<String> fingerprints() {
        return authorities.stream().map(MeshAuthority::fingerprint).toList();
    }

    /** Of the active secret first. */
    List<byte[]> sharedKeys(String purpose) {
        return authorities.stream().map(each -> each.sharedKey(purpose)).toList();
    }

    /** Throws if the files that a new configuration names cannot be used. */
    void validate(SecurityConfig config) throws IOException {
        read(config);
    }

    /** Blocks on the disk. A file that cannot be used leaves its predecessor in force and is reported by {@link #problems}. */
    synchronized void refresh(String advertisedHost) {
        SecurityConfig config = SecurityConfig.of(context.config());
        String failure = "";
        try {
            List<Object> versions = List.of(config, fileVersions(config));
            if (!versions.equals(readFor)) {
                supplied = read(config);
                readFor = versions;
            }
        } catch (IOException unusable) {
            failure = "Failed to reload certificates; the previous ones stay in use: " + unusable.getMessage();
        }
        List<Object> inputs = List.of(keyring.secrets(), advertisedHost, config.names(), supplied);
        if (!inputs.equals(issuedFor)) {
            tls.replace(issue(advertisedHost));
            issuedFor = inputs;
        }
        try {
            export(config);
        } catch (IOException unwritable) {
            failure = "Failed to save the local CLI credential: " + unwritable.getMessage();
        }
        if (!failure.isEmpty() && !failure.equals(problem)) {
            LOG.warn("{}", failure);
        }
        problem = failure;
    }

    private static List<Long> fileVersions(SecurityConfig config) {
        Stream<Path> pairs = Stream.concat(config.apiCertificate().stream(), config.peerCertificate().stream())
                .flatMap(files -> Stream.of(files.certificate(), files.key()));
        return Stream.concat(pairs, config.peerCa().stream())
                .map(Path::toFile)
                .flatMap(file -> Stream.of(file.lastModified(), file.length()))
                .toList();
    }

    private Supplied read(SecurityConfig config) throws IOException {
        List<X509Certificate> trusted =
                config.peerCa().isPresent() ? Pem.certificates(config.peerCa().get()) : List.of();
        Optional<CertifiedKey> peer = readPair(config.peerCertificate());
        try {
            if (peer.isPresent()
                    && !new PeerTrust(List.of(), trusted)
                            .identify(peer.get().chain())
                            .equals(context.self())) {
                throw new CertificateException("it names another node");
            }
        } catch (CertificateException invalid) {
            throw new IOException(
                    "tls.peer.cert_file must be valid under tls.peer.ca_file and have the URI name " + TlsNames.NODE_URI
                            + context.self() + ": " + invalid.getMessage(),
                    invalid);
        }
        return new Supplied(readPair(config.apiCertificate()), peer, trusted, config.trustSecret());
    }

    private static Optional<CertifiedKey> readPair(Optional<SecurityConfig.KeyFiles> files) throws IOException {
        return files.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        CertifiedKey.read(files.get().certificate(), files.get().key()));
    }

    private NodeTls.Material issue(String advertisedHost) {
        List<String> secrets = keyring.secrets();
        derived.keySet().retainAll(secrets);
        authorities = secrets.stream()
                .map(secret -> derived.computeIfAbsent(secret, absent -> new MeshAuthority(cluster, secret)))
                .toList();
        List<String> hosts = new ArrayList<>(List.of("localhost", "127.0.0.1", "::1", advertisedHost));
        hosts.addAll(ownNames);
        hosts.addAll(SecurityConfig.of(context.config()).names());
        context.config().network().advertise().ifPresent(hosts::add);
        CertifiedKey automatic = authorities.get(0).issue(context.environment().keys(), hosts);
        return new NodeTls.Material(
                automatic,
                supplied.peer().orElse(automatic),
                supplied.api().orElse(automatic),
                new PeerTrust(supplied.trustSecret() ? authorityCertificates() : List.of(), supplied.authorities()));
    }

    private List<X509Certificate> authorityCertificates() {
        return authorities.stream().map(MeshAuthority::certificate).toList();
    }

    String authorityPem() {
        return authorityCertificates().stream().map(Pem::encode).collect(Collectors.joining());
    }

    private void export(SecurityConfig config) throws IOException {
        Path credential = config.credentialPath(context.dataDirectory());
        List<Object> inputs = List.of(authorities, credential);
        if (inputs.equals(exportedFor)) {
            return;
        }
        Path ca = context.dataDirectory().resolve("security/ca.pem");
        PrivateFiles.write(ca, authorityPem().getBytes(UTF_8));
        Files.setPosixFilePermissions(ca, PosixFilePermissions.fromString("rw-r--r--"));
        String token = LocalCredential.TOKEN_PREFIX
                + IdentityProof.LOCAL_CREDENTIAL.sign(
                        context.environment().keys(), fingerprints().get(0).getBytes(UTF_8));
        PrivateFiles.write(
                credential,
                new LocalCredential(token, authorityCertificates()).encode().getBytes(UTF_8));
        if (config.credentialFile().isPresent()) {
            Files.setPosixFilePermissions(credential, PosixFilePermissions.fromString("rw-r-----"));
        }
        exportedFor = inputs;
    }

    List<String> problems() {
        return Stream.of(problem).filter(text -> !text.isEmpty()).toList();
    }

    List<String> expiryWarnings() {
        Instant soon = Instant.ofEpochMilli(context.clock().wallMillis()).plus(EXPIRY_WARNING);
        return Stream.concat(supplied.api().stream(), supplied.peer().stream())
                .map(key -> key.chain().get(0))
                .filter(leaf -> leaf.getNotAfter().toInstant().isBefore(soon))
                .map(leaf -> "certificate " + leaf.getSubjectX500Principal() + " is valid only until "
                        + leaf.getNotAfter().toInstant() + "; replace its file")
                .distinct()
                .toList();
    }
}
