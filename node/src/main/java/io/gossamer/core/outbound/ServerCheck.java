package io.gossamer.core.outbound;

import java.net.Socket;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/** Validates a server's certificate chain and reports its earliest expiry, whether or not the chain is accepted. */
final class ServerCheck extends X509ExtendedTrustManager {
    private static final Integer DNS_NAME = 2;

    private final Authorities authorities;
    private final boolean verify;
    private final Optional<AtomicReference<PublicKey>> pin;
    private final String uncheckedName;
    private final Consumer<X509Certificate> firstToExpire;

    /** {@code uncheckedName} is a host name that the JDK refuses to match, such as {@code web_app}; otherwise empty. */
    ServerCheck(
            Authorities authorities,
            boolean verify,
            Optional<AtomicReference<PublicKey>> pin,
            String uncheckedName,
            Consumer<X509Certificate> firstToExpire) {
        this.authorities = authorities;
        this.verify = verify;
        this.pin = pin;
        this.uncheckedName = uncheckedName;
        this.firstToExpire = firstToExpire;
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        X509Certificate earliest = authorities.firstToExpire(chain);
        firstToExpire.accept(earliest);
        if (!verify || isPinned(chain[0].getPublicKey())) {
            return;
        }
        earliest.checkValidity(); // the JDK accepts an expired root; other clients do not
        authorities.validator().checkServerTrusted(chain, type, engine);
        if (!uncheckedName.isEmpty() && !matchesName(chain[0])) {
            throw new CertificateException("No name matching " + uncheckedName);
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        throw unsupported();
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        throw unsupported();
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        throw unsupported();
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        throw unsupported();
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        throw unsupported();
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }

    private boolean isPinned(PublicKey key) {
        pin.ifPresent(first -> first.compareAndSet(null, key));
        return pin.filter(first -> key.equals(first.get())).isPresent();
    }

    /** RFC 9525: the exact name, or a wildcard for the first of at least three labels. */
    private boolean matchesName(X509Certificate leaf) throws CertificateException {
        String wildcard = uncheckedName.replaceFirst("^[^.]+(?=\\.[^.]+\\.)", "*");
        Collection<List<?>> names = leaf.getSubjectAlternativeNames();
        return names != null
                && names.stream()
                        .filter(name -> DNS_NAME.equals(name.get(0)))
                        .map(name -> String.valueOf(name.get(1)))
                        .anyMatch(name -> name.equalsIgnoreCase(uncheckedName) || name.equalsIgnoreCase(wildcard));
    }

    private static CertificateException unsupported() {
        return new CertificateException("Only client-side engines are supported");
    }
}
