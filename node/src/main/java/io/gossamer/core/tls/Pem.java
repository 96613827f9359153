package io.gossamer.core.tls;

import io.gossamer.text.TextFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads and writes PEM certificates. Text between the blocks is ignored. */
public final class Pem {
    private static final Pattern CERTIFICATE =
            Pattern.compile("-----BEGIN CERTIFICATE-----([^-]*)-----END CERTIFICATE-----");

    private Pem() {}

    /** At least one certificate, or an exception that names the file. */
    public static List<X509Certificate> certificates(Path file) throws IOException {
        List<X509Certificate> found = new ArrayList<>();
        Matcher blocks = CERTIFICATE.matcher(text(file));
        try {
            while (blocks.find()) {
                found.add((X509Certificate) CertificateFactory.getInstance("X.509")
                        .generateCertificate(
                                new ByteArrayInputStream(Base64.getMimeDecoder().decode(blocks.group(1)))));
            }
        } catch (CertificateException | IllegalArgumentException malformed) {
            throw new IOException(file + " contains a malformed certificate", malformed);
        }
        if (found.isEmpty()) {
            throw new IOException(file + " contains no PEM certificate");
        }
        return List.copyOf(found);
    }

    static String text(Path file) throws IOException {
        try {
            return TextFiles.read(file).lines().map(String::strip).collect(Collectors.joining("\n"));
        } catch (IOException unreadable) {
            throw new IOException(file + ": " + unreadable.getMessage(), unreadable);
        }
    }

    public static String encode(X509Certificate certificate) {
        try {
            return "-----BEGIN CERTIFICATE-----\n"
                    + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(certificate.getEncoded())
                    + "\n-----END CERTIFICATE-----\n";
        } catch (CertificateException unencodable) {
            throw new IllegalArgumentException(unencodable);
        }
    }
}
