package io.gossamer.core.outbound;

import io.gossamer.core.tls.HostAuthorities;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Set;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/** A set of trusted certificate authorities. */
record Authorities(X509ExtendedTrustManager validator, List<X509Certificate> roots) {
    private static final Comparator<X509Certificate> BY_EXPIRY = Comparator.comparing(X509Certificate::getNotAfter);

    /** Read on first use, because the list is long. */
    private static final class Jvm {
        static final Authorities TRUSTED = from(null);
    }

    static Authorities system() {
        return Jvm.TRUSTED;
    }

    static Authorities of(List<Certificate> certificates) throws GeneralSecurityException, IOException {
        return from(HostAuthorities.storeOf(certificates));
    }

    private static Authorities from(@Nullable KeyStore store) {
        try {
            TrustManagerFactory factory = HostAuthorities.unless(store);
            X509ExtendedTrustManager validator = (X509ExtendedTrustManager) factory.getTrustManagers()[0];
            return new Authorities(validator, List.of(validator.getAcceptedIssuers()));
        } catch (GeneralSecurityException unusable) {
            throw new IllegalStateException("Cannot read the trusted certificate authorities", unusable);
        }
    }

    /**
     * The certificate that expires first on the longest-lived path from the leaf to a root. Extra certificates that a server sends,
     * such as an expired cross-signature, do not count. Without a path to a root, the leaf's own line of issuers is used.
     */
    X509Certificate firstToExpire(X509Certificate[] presented) {
        Set<X509Certificate> unused = new HashSet<>(roots);
        unused.addAll(List.of(presented));
        unused.remove(presented[0]);
        // Always extending the latest expiry reaches a root over the path whose earliest expiry is latest.
        PriorityQueue<X509Certificate> frontier = new PriorityQueue<>(BY_EXPIRY.reversed());
        frontier.add(presented[0]);
        X509Certificate earliest = presented[0];
        X509Certificate atFirstDeadEnd = null;
        while (!frontier.isEmpty()) {
            X509Certificate next = frontier.remove();
            earliest = BY_EXPIRY.compare(next, earliest) < 0 ? next : earliest;
            if (roots.contains(next)) {
                return earliest;
            }
            List<X509Certificate> issuers =
                    unused.stream().filter(issuer -> signed(issuer, next)).toList();
            issuers.forEach(unused::remove);
            frontier.addAll(issuers);
            if (issuers.isEmpty() && atFirstDeadEnd == null) {
                atFirstDeadEnd = earliest;
            }
        }
        return Objects.requireNonNullElse(atFirstDeadEnd, earliest);
    }

    private static boolean signed(X509Certificate issuer, X509Certificate subject) {
        if (!issuer.getSubjectX500Principal().equals(subject.getIssuerX500Principal())) {
            return false;
        }
        try {
            subject.verify(issuer.getPublicKey());
            return true;
        } catch (GeneralSecurityException otherKey) {
            return false;
        }
    }
}
