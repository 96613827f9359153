package io.gossamer.core.tls;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Collectors;

/** The file that a daemon writes for the CLI on its host: an admin token on the first line, then the mesh CA in PEM. */
public record LocalCredential(String token, List<X509Certificate> authorities) {
    public static final String TOKEN_PREFIX = "gsn_";

    public static LocalCredential read(Path file) throws IOException {
        if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
            throw new IOException("cannot read " + file);
        }
        String token = Pem.text(file).lines().findFirst().orElse("");
        if (!token.matches(TOKEN_PREFIX + "[A-Za-z0-9_-]+")) {
            throw new IOException(file + " is not a Gossamer credential file");
        }
        return new LocalCredential(token, Pem.certificates(file));
    }

    public String encode() {
        return token + "\n" + authorities.stream().map(Pem::encode).collect(Collectors.joining());
    }

    @Override
    public String toString() {
        return "LocalCredential[***]";
    }
}
