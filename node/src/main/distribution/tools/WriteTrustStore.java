import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;

/** Writes a Java trust store. The arguments are its path, and then a file for each certificate. */
public final class WriteTrustStore {
    private WriteTrustStore() {}

    public static void main(String[] arguments) throws Exception {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        for (int index = 1; index < arguments.length; index++) {
            try (InputStream in = Files.newInputStream(Path.of(arguments[index]))) {
                store.setCertificateEntry(
                        "ca" + index, CertificateFactory.getInstance("X.509").generateCertificate(in));
            }
        }
        try (OutputStream out = Files.newOutputStream(Path.of(arguments[0]))) {
            store.store(out, "changeit".toCharArray());
        }
    }
}
