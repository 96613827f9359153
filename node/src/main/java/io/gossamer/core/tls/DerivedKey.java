package io.gossamer.core.tls;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.spec.PKCS8EncodedKeySpec;
import org.bouncycastle.asn1.nist.NISTObjectIdentifiers;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.crypto.Signer;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.crypto.generators.HKDFBytesGenerator;
import org.bouncycastle.crypto.params.ECNamedDomainParameters;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.crypto.params.ECPublicKeyParameters;
import org.bouncycastle.crypto.params.HKDFParameters;
import org.bouncycastle.crypto.signers.DSADigestSigner;
import org.bouncycastle.crypto.signers.ECDSASigner;
import org.bouncycastle.crypto.signers.HMacDSAKCalculator;
import org.bouncycastle.crypto.util.PrivateKeyInfoFactory;
import org.bouncycastle.crypto.util.SubjectPublicKeyInfoFactory;
import org.bouncycastle.math.ec.FixedPointCombMultiplier;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.bc.BcContentSignerBuilder;

/** A P-256 key pair that is a function of secret material. P-256 is used because browsers do not accept Ed25519 certificates. */
final class DerivedKey {
    private static final ECNamedDomainParameters CURVE =
            new ECNamedDomainParameters(X9ObjectIdentifiers.prime256v1, CustomNamedCurves.getByName("secp256r1"));

    private final ECPrivateKeyParameters key;

    /** Expands the material with HKDF to 128 bits more than the group order, which makes the bias of the reduction negligible. */
    DerivedKey(byte[] material, String purpose) {
        HKDFBytesGenerator hkdf = new HKDFBytesGenerator(new SHA256Digest());
        hkdf.init(new HKDFParameters(material, null, purpose.getBytes(UTF_8)));
        byte[] bits = new byte[48];
        hkdf.generateBytes(bits, 0, bits.length);
        key = new ECPrivateKeyParameters(
                new BigInteger(1, bits)
                        .mod(CURVE.getN().subtract(BigInteger.ONE))
                        .add(BigInteger.ONE),
                CURVE);
    }

    SubjectPublicKeyInfo publicKey() throws IOException {
        return SubjectPublicKeyInfoFactory.createSubjectPublicKeyInfo(
                new ECPublicKeyParameters(new FixedPointCombMultiplier().multiply(CURVE.getG(), key.getD()), CURVE));
    }

    PrivateKey privateKey() throws IOException, GeneralSecurityException {
        return KeyFactory.getInstance("EC")
                .generatePrivate(new PKCS8EncodedKeySpec(
                        PrivateKeyInfoFactory.createPrivateKeyInfo(key).getEncoded()));
    }

    /** Deterministic ECDSA (RFC 6979), so a certificate has the same bytes on every node and after every restart. */
    ContentSigner signer() throws OperatorCreationException {
        return new BcContentSignerBuilder(
                new AlgorithmIdentifier(X9ObjectIdentifiers.ecdsa_with_SHA256),
                new AlgorithmIdentifier(NISTObjectIdentifiers.id_sha256)) {
            @Override
            protected Signer createSigner(AlgorithmIdentifier signature, AlgorithmIdentifier digest) {
                return new DSADigestSigner(
                        new ECDSASigner(new HMacDSAKCalculator(new SHA256Digest())), new SHA256Digest());
            }
        }.build(key);
    }
}
