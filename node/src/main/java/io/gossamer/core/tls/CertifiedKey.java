package io.gossamer.core.tls;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.util.List;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;

/** A private key and its certificate chain, leaf first. */
public record CertifiedKey(PrivateKey key, List<X509Certificate> chain) {
    /** Reads PEM files and checks that they belong together. The key is RSA or EC, in PKCS #8, PKCS #1 or SEC 1 form. */
    public static CertifiedKey read(Path certificateFile, Path keyFile) throws IOException {
        CertifiedKey read = new CertifiedKey(readKey(keyFile), Pem.certificates(certificateFile));
        if (!read.matches()) {
            throw new IOException(keyFile + " is not the RSA or EC key of the first certificate in " + certificateFile);
        }
        return read;
    }

    private static PrivateKey readKey(Path file) throws IOException {
        JcaPEMKeyConverter converter =
                new JcaPEMKeyConverter().setAlgorithmMapping(X9ObjectIdentifiers.id_ecPublicKey, "EC");
        String text = Pem.text(file);
        try (PEMParser parser = new PEMParser(new StringReader(text))) {
            for (Object block = parser.readObject(); block != null; block = parser.readObject()) {
                if (block instanceof PEMKeyPair pair) {
                    return converter.getPrivateKey(pair.getPrivateKeyInfo());
                } else if (block instanceof PrivateKeyInfo info) {
                    return converter.getPrivateKey(info);
                }
            }
        } catch (IOException | RuntimeException malformed) {
            throw new IOException(file + " contains a malformed private key", malformed);
        }
        throw new IOException(file + " contains no unencrypted PEM private key");
    }

    private boolean matches() {
        try {
            Signature signature =
                    Signature.getInstance(key.getAlgorithm().equals("RSA") ? "SHA256withRSA" : "SHA256withECDSA");
            signature.initSign(key);
            byte[] signed = signature.sign();
            signature.initVerify(chain.get(0).getPublicKey());
            return signature.verify(signed);
        } catch (GeneralSecurityException otherAlgorithm) {
            return false;
        }
    }

    @Override
    public String toString() {
        return "CertifiedKey[" + chain.get(0).getSubjectX500Principal() + "]";
    }
}
