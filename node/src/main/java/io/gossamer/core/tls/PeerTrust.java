package io.gossamer.core.tls;

import io.gossamer.model.NodeId;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Maps a certificate chain to the node that it identifies, given a fixed set of authorities. Thread-safe. */
public final class PeerTrust {
    private static final int URI_NAME = 6;
    private static final int CACHED_MAX = 1024;

    private final List<X509Certificate> meshAuthorities;
    private final Set<TrustAnchor> operatorAuthorities;
    private final Map<X509Certificate, NodeId> verified = new ConcurrentHashMap<>();

    public PeerTrust(List<X509Certificate> meshAuthorities, List<X509Certificate> operatorAuthorities) {
        this.meshAuthorities = List.copyOf(meshAuthorities);
        this.operatorAuthorities = operatorAuthorities.stream()
                .map(ca -> new TrustAnchor(ca, null))
                .collect(Collectors.toSet());
    }

    public NodeId identify(List<X509Certificate> chain) throws CertificateException {
        X509Certificate leaf = chain.get(0);
        leaf.checkValidity();
        NodeId node = verified.get(leaf);
        if (node == null) {
            try {
                node = verify(chain);
            } catch (GeneralSecurityException | IllegalArgumentException invalid) {
                throw new CertificateException(invalid.getMessage(), invalid);
            }
            if (verified.size() >= CACHED_MAX) {
                verified.clear();
            }
            verified.put(leaf, node);
        }
        return node;
    }

    private NodeId verify(List<X509Certificate> chain) throws GeneralSecurityException {
        X509Certificate leaf = chain.get(0);
        for (X509Certificate authority : meshAuthorities) {
            if (authority.getSubjectX500Principal().equals(leaf.getIssuerX500Principal())) {
                leaf.verify(authority.getPublicKey());
                return IdentityProof.TLS_KEY
                        .verify(
                                uri(leaf, TlsNames.PROOF_URI),
                                leaf.getPublicKey().getEncoded())
                        .orElseThrow(() -> new CertificateException("the certificate is not bound to a node identity"));
            }
        }
        if (operatorAuthorities.isEmpty()) {
            throw new CertificateException("the certificate belongs to another mesh or to a retired secret");
        }
        PKIXParameters parameters = new PKIXParameters(operatorAuthorities);
        parameters.setRevocationEnabled(false);
        List<X509Certificate> path = new ArrayList<>(List.of(leaf));
        chain.stream()
                .skip(1)
                .takeWhile(issuer -> operatorAuthorities.stream()
                        .noneMatch(anchor -> anchor.getTrustedCert().equals(issuer)))
                .forEach(path::add);
        CertPathValidator.getInstance("PKIX")
                .validate(CertificateFactory.getInstance("X.509").generateCertPath(path), parameters);
        return NodeId.parse(uri(leaf, TlsNames.NODE_URI));
    }

    private static String uri(X509Certificate leaf, String prefix) throws CertificateException {
        for (List<?> name : Objects.requireNonNullElse(leaf.getSubjectAlternativeNames(), List.<List<?>>of())) {
            if (name.get(0).equals(URI_NAME) && name.get(1) instanceof String uri && uri.startsWith(prefix)) {
                return uri.substring(prefix.length());
            }
        }
        throw new CertificateException("the certificate has no URI name that starts with " + prefix);
    }
}
