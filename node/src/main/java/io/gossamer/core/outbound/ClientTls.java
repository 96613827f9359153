package io.gossamer.core.outbound;

import io.gossamer.text.HostNames;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.StandardConstants;
import javax.net.ssl.TrustManager;
import org.bouncycastle.asn1.ASN1Primitive;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;

/** Whom a TLS client trusts and how it identifies itself. Thread-safe; parse once and reuse. */
public final class ClientTls {
    /** The JVM's trusted authorities and no client certificate. */
    public static final ClientTls SYSTEM = new ClientTls(Optional.empty(), new KeyManager[0], true, Optional.empty());

    private static final Pattern PEM = Pattern.compile("(?s)-----BEGIN ([A-Z ]+)-----(.*?)-----END \\1-----");
    private static final Pattern STRICT_NAME = Pattern.compile("([a-z0-9]([a-z0-9-]*[a-z0-9])?(\\.|$))+");

    private final Optional<Authorities> authorities;
    private final KeyManager[] identity;
    private final boolean verify;
    private final Optional<AtomicReference<PublicKey>> pin;

    private ClientTls(
            Optional<Authorities> authorities,
            KeyManager[] identity,
            boolean verify,
            Optional<AtomicReference<PublicKey>> pin) {
        this.pin = pin;
        this.authorities = authorities;
        this.identity = identity;
        this.verify = verify;
    }

    /**
     * Reads PEM texts, each of which may be empty. A CA replaces the JVM's authorities.
     *
     * @throws IllegalArgumentException with a message for the user
     */
    public static ClientTls of(String caPem, String certificatePem, String keyPem, boolean verify) {
        if (certificatePem.isEmpty() != keyPem.isEmpty()) {
            throw new IllegalArgumentException("a client certificate and its key must be given together");
        }
        try {
            return new ClientTls(
                    caPem.isEmpty() ? Optional.empty() : Optional.of(Authorities.of(certificates(caPem, "CA"))),
                    keyPem.isEmpty()
                            ? new KeyManager[0]
                            : identity(certificates(certificatePem, "client certificate"), keyPem),
                    verify,
                    Optional.empty());
        } catch (GeneralSecurityException | IOException wrong) {
            throw new IllegalArgumentException("invalid certificate or key: " + wrong.getMessage(), wrong);
        }
    }

    /** For one server, which may sign its own certificate. Trusts what the CA has signed, and the key that the first connection shows. */
    public static ClientTls pinning(String caPem) {
        ClientTls plain = of(caPem, "", "", true);
        return new ClientTls(plain.authorities, plain.identity, true, Optional.of(new AtomicReference<>()));
    }

    /** Each engine has its own context, so no session is resumed and the certificate is checked every time. */
    SSLEngine newEngine(String host, int port, List<String> protocols, Consumer<X509Certificate> firstToExpire)
            throws GeneralSecurityException {
        String name = HostNames.withoutFinalDot(host);
        boolean jdkChecksName =
                HostNames.isAddress(name) || STRICT_NAME.matcher(name).matches();
        ServerCheck check = new ServerCheck(
                authorities.orElseGet(Authorities::system), verify, pin, jdkChecksName ? "" : name, firstToExpire);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(identity, new TrustManager[] {check}, null);
        SSLEngine engine = context.createSSLEngine(name, port);
        engine.setUseClientMode(true);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm(jdkChecksName ? "HTTPS" : null);
        parameters.setApplicationProtocols(protocols.toArray(String[]::new));
        if (!HostNames.isAddress(name)) {
            // The JDK sends no SNI for a name without a dot, and SNIHostName rejects underscores.
            parameters.setServerNames(List.of(
                    new SNIServerName(StandardConstants.SNI_HOST_NAME, name.getBytes(StandardCharsets.US_ASCII)) {}));
        }
        engine.setSSLParameters(parameters);
        return engine;
    }

    private static List<Certificate> certificates(String pem, String what) throws CertificateException {
        List<Certificate> certificates = new ArrayList<>();
        for (MatchResult block : PEM.matcher(pem).results().toList()) {
            if (block.group(1).equals("CERTIFICATE")) {
                byte[] der = Base64.getMimeDecoder().decode(block.group(2));
                certificates.add(
                        CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(der)));
            }
        }
        if (certificates.isEmpty()) {
            throw new IllegalArgumentException("the " + what + " contains no PEM certificate");
        }
        return certificates;
    }

    private static KeyManager[] identity(List<Certificate> chain, String keyPem)
            throws GeneralSecurityException, IOException {
        PublicKey publicKey = chain.get(0).getPublicKey();
        PrivateKey key = privateKey(keyPem, publicKey);
        requirePair(key, publicKey);
        KeyStore store = KeyStore.getInstance("JKS"); // in memory only; PKCS #12 would spend time on key derivation
        store.load(null, null);
        store.setKeyEntry("client", key, new char[0], chain.toArray(Certificate[]::new));
        KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        factory.init(store, new char[0]);
        return factory.getKeyManagers();
    }

    /** Reads PKCS #8, and the older RSA and EC formats by wrapping them in it. */
    private static PrivateKey privateKey(String pem, PublicKey publicKey) throws GeneralSecurityException, IOException {
        MatchResult block = PEM.matcher(pem)
                .results()
                .filter(each ->
                        each.group(1).endsWith("PRIVATE KEY") && !each.group().contains("ENCRYPTED"))
                .findFirst()
                .orElseThrow(
                        () -> new IllegalArgumentException("the client key must be an unencrypted PEM private key"));
        byte[] der = Base64.getMimeDecoder().decode(block.group(2));
        if (!block.group(1).equals("PRIVATE KEY")) {
            der = new PrivateKeyInfo(
                            SubjectPublicKeyInfo.getInstance(publicKey.getEncoded())
                                    .getAlgorithm(),
                            ASN1Primitive.fromByteArray(der))
                    .getEncoded();
        }
        return KeyFactory.getInstance(publicKey.getAlgorithm()).generatePrivate(new PKCS8EncodedKeySpec(der));
    }

    private static void requirePair(PrivateKey key, PublicKey publicKey) throws GeneralSecurityException {
        Signature signature = Signature.getInstance(
                switch (key.getAlgorithm()) {
                    case "RSA", "RSASSA-PSS" -> "SHA256withRSA";
                    case "EC" -> "SHA256withECDSA";
                    default -> key.getAlgorithm();
                });
        signature.initSign(key);
        signature.update((byte) 0);
        byte[] signed = signature.sign();
        signature.initVerify(publicKey);
        signature.update((byte) 0);
        if (!signature.verify(signed)) {
            throw new IllegalArgumentException("the client key does not belong to the client certificate");
        }
    }
}
