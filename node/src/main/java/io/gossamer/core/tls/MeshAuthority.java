package io.gossamer.core.tls;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossamer.core.identity.NodeKeys;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Date;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.util.IPAddress;

/**
 * The certificate authority that every holder of the mesh secret can derive. Each node issues its own certificate, so no leader is
 * involved. Certificates are valid from 1970 to 9999, so no clock is involved; they end when the secret is rotated.
 */
public final class MeshAuthority {
    /** Slows down guessing the secret from a certificate. Part of the protocol. */
    private static final int PBKDF2_ITERATIONS = 20_000;

    private static final Instant NO_EXPIRY = Instant.parse("9999-12-31T23:59:59Z");
    private static final Pattern DNS_NAME = Pattern.compile("(\\*\\.)?[A-Za-z0-9_-]+(\\.[A-Za-z0-9_-]+)*");

    private final byte[] stretchedSecret;
    private final DerivedKey key;
    private final byte[] keyId;
    private final X509Certificate certificate;

    public MeshAuthority(String cluster, String secret) {
        try {
            PBEKeySpec stretched = new PBEKeySpec(
                    secret.toCharArray(), ("gossamer ca " + cluster).getBytes(UTF_8), PBKDF2_ITERATIONS, 256);
            stretchedSecret = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                    .generateSecret(stretched)
                    .getEncoded();
            key = new DerivedKey(stretchedSecret, "gossamer ca key");
            SubjectPublicKeyInfo publicKey = key.publicKey();
            keyId = Arrays.copyOf(Sha256.of(publicKey.getEncoded()), 20);
            certificate = sign(builder(name(), publicKey, keyId)
                    .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
                    .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign))
                    .addExtension(Extension.subjectKeyIdentifier, false, new SubjectKeyIdentifier(keyId)));
        } catch (IOException | GeneralSecurityException | OperatorCreationException failure) {
            throw new IllegalStateException("Failed to derive the mesh CA", failure);
        }
    }

    public X509Certificate certificate() {
        return certificate;
    }

    /** Identifies the secret, and reveals no more about it than the certificate does. */
    public String fingerprint() {
        return HexFormat.of().formatHex(keyId, 0, 8);
    }

    /** 256 bits that every holder of the secret can derive, and that are unrelated for each purpose. */
    public byte[] sharedKey(String purpose) {
        try {
            Mac hmac = Mac.getInstance("HmacSHA256");
            hmac.init(new SecretKeySpec(stretchedSecret, "HmacSHA256"));
            return hmac.doFinal(("gossamer shared key " + purpose).getBytes(UTF_8));
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("this Java runtime has no HMAC-SHA-256", missing);
        }
    }

    /** Issues a certificate bound to the node's identity. Hosts that are neither an IP address nor a DNS name are left out. */
    public CertifiedKey issue(NodeKeys node, Collection<String> hosts) {
        try {
            DerivedKey leaf = new DerivedKey(node.privateKey().getEncoded(), "gossamer tls key");
            SubjectPublicKeyInfo publicKey = leaf.publicKey();
            List<GeneralName> names = new ArrayList<>();
            names.add(new GeneralName(
                    GeneralName.uniformResourceIdentifier,
                    TlsNames.PROOF_URI + IdentityProof.TLS_KEY.sign(node, publicKey.getEncoded())));
            names.add(new GeneralName(GeneralName.dNSName, TlsNames.ANY_NODE));
            for (String host : new TreeSet<>(hosts)) {
                if (IPAddress.isValid(host)) {
                    names.add(new GeneralName(GeneralName.iPAddress, host));
                } else if (DNS_NAME.matcher(host).matches()) {
                    names.add(new GeneralName(GeneralName.dNSName, host));
                }
            }
            GeneralNames alternatives = new GeneralNames(names.toArray(GeneralName[]::new));
            X509Certificate issued =
                    sign(builder(new X500Name("CN=" + node.id()), publicKey, Sha256.of(alternatives.getEncoded()))
                            .addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
                            .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
                            .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(new KeyPurposeId[] {
                                KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth
                            }))
                            .addExtension(Extension.authorityKeyIdentifier, false, new AuthorityKeyIdentifier(keyId))
                            .addExtension(Extension.subjectAlternativeName, false, alternatives));
            return new CertifiedKey(leaf.privateKey(), List.of(issued));
        } catch (IOException | GeneralSecurityException | OperatorCreationException failure) {
            throw new IllegalStateException("Failed to issue the node certificate", failure);
        }
    }

    private X500Name name() {
        return new X500Name(TlsNames.CA_SUBJECT + fingerprint());
    }

    private X509v3CertificateBuilder builder(X500Name subject, SubjectPublicKeyInfo publicKey, byte[] serial) {
        return new X509v3CertificateBuilder(
                name(),
                new BigInteger(1, serial, 0, 16),
                Date.from(Instant.EPOCH),
                Date.from(NO_EXPIRY),
                Locale.ROOT,
                subject,
                publicKey);
    }

    private X509Certificate sign(X509v3CertificateBuilder builder)
            throws CertificateException, OperatorCreationException {
        return new JcaX509CertificateConverter().getCertificate(builder.build(key.signer()));
    }
}
