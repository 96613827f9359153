package io.gossamer.control.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossamer.core.tls.Sha256;
import io.gossamer.proto.BrowserSession;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the sessions that releases before 0.4 saved in {@code security/sessions}, so that an upgrade signs nobody out. Each line has
 * the hash of a cookie, its expiry, the hash of its principal, and its token encrypted with the cookie. Immutable.
 */
final class LegacySessions {
    static final String PREFIX = "gss_";

    private static final Logger LOG = LoggerFactory.getLogger(LegacySessions.class);

    private record Stored(long expiresUnixMillis, long owner, String sealedToken) {}

    private final Map<String, Stored> byCookieHash = new HashMap<>();

    LegacySessions(Path dataDirectory) {
        Path file = dataDirectory.resolve("security/sessions");
        try {
            for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
                String[] fields = line.split(" ", -1);
                byCookieHash.put(fields[0], new Stored(Long.parseLong(fields[1]), firstLong(fields[2]), fields[3]));
            }
        } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException e) {
            LOG.warn("Failed to read {}; users of the web UI must sign in again: {}", file, e.toString());
        }
    }

    /** The session may have expired. */
    Optional<BrowserSession> find(String cookie) {
        String hash = HexFormat.of().formatHex(Sha256.of(cookie));
        Stored stored = byCookieHash.get(hash);
        if (stored == null) {
            return Optional.empty();
        }
        try {
            Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
            cipher.init(
                    Cipher.DECRYPT_MODE,
                    new SecretKeySpec(Sha256.of("key " + cookie), "AES"),
                    new GCMParameterSpec(128, new byte[12]));
            return Optional.of(BrowserSession.newBuilder()
                    .setId(firstLong(hash) | 1)
                    .setOwner(stored.owner())
                    .setExpiresUnixMillis(stored.expiresUnixMillis())
                    .setToken(new String(cipher.doFinal(HexFormat.of().parseHex(stored.sealedToken())), UTF_8))
                    .build());
        } catch (GeneralSecurityException | IllegalArgumentException damaged) {
            return Optional.empty();
        }
    }

    private static long firstLong(String hex) {
        return HexFormat.fromHexDigitsToLong(hex, 0, 16);
    }
}
