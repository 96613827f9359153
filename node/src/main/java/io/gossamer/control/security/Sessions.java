package io.gossamer.control.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossamer.core.tls.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The web UI's sessions on this node, saved in {@code security/sessions}. A session holds its token encrypted with the session's id, of
 * which only a hash is stored, so the file alone grants nothing. Thread-safe; changes block on the disk.
 */
@NullMarked
final class Sessions {
    static final String PREFIX = "gss_";
    static final Duration LIFETIME = Duration.ofDays(7);

    private static final Logger LOG = LoggerFactory.getLogger(Sessions.class);
    private static final int PER_PRINCIPAL_MAX = 200;

    private record Session(String idHash, long endMillis, String principalHash, String sealedToken) {}

    private final Path file;
    private final LongSupplier wallMillis;
    private final Map<String, Session> sessions = new ConcurrentHashMap<>();

    Sessions(Path dataDirectory, LongSupplier wallMillis) {
        this.file = dataDirectory.resolve("security/sessions");
        this.wallMillis = wallMillis;
        try {
            for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
                String[] fields = line.split(" ", -1);
                sessions.put(fields[0], new Session(fields[0], Long.parseLong(fields[1]), fields[2], fields[3]));
            }
        } catch (IOException | NumberFormatException | IndexOutOfBoundsException e) {
            LOG.warn("Failed to read {}; users of the web UI must sign in again: {}", file, e.toString());
        }
    }

    /** Returns the id of a new session. It works until the next restart even if it cannot be saved. */
    synchronized String open(String principal, String token) {
        String id = PREFIX + Secrets.generate();
        long now = wallMillis.getAsLong();
        sessions.values().removeIf(session -> session.endMillis() <= now);
        sessions.values().stream()
                .filter(session -> session.principalHash().equals(hash(principal)))
                .sorted(Comparator.comparingLong(Session::endMillis).reversed())
                .skip(PER_PRINCIPAL_MAX - 1)
                .toList()
                .forEach(oldest -> sessions.remove(oldest.idHash()));
        try {
            String sealed = HexFormat.of().formatHex(crypt(Cipher.ENCRYPT_MODE, id, token.getBytes(UTF_8)));
            sessions.put(hash(id), new Session(hash(id), now + LIFETIME.toMillis(), hash(principal), sealed));
            save();
        } catch (IOException e) {
            LOG.warn("Failed to save a session; it ends with the next restart: {}", e.getMessage());
        } catch (GeneralSecurityException e) {
            throw new AssertionError("Every JVM has AES-GCM", e);
        }
        return id;
    }

    /** The token with which a live session was opened. Does not block. */
    Optional<String> token(String id) {
        Session session = sessions.get(hash(id));
        if (session == null || session.endMillis() <= wallMillis.getAsLong()) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    new String(crypt(Cipher.DECRYPT_MODE, id, HexFormat.of().parseHex(session.sealedToken())), UTF_8));
        } catch (GeneralSecurityException | IllegalArgumentException damaged) {
            return Optional.empty();
        }
    }

    /** If the file cannot be rewritten it is deleted, so that a restart does not revive the session. */
    synchronized void close(String id) throws IOException {
        if (sessions.remove(hash(id)) != null) {
            try {
                save();
            } catch (IOException e) {
                Files.deleteIfExists(file);
            }
        }
    }

    private void save() throws IOException {
        PrivateFiles.write(
                file,
                sessions.values().stream()
                        .map(each -> each.idHash() + " " + each.endMillis() + " " + each.principalHash() + " "
                                + each.sealedToken() + "\n")
                        .collect(Collectors.joining())
                        .getBytes(UTF_8));
    }

    private static String hash(String text) {
        return HexFormat.of().formatHex(Sha256.of(text));
    }

    /** Each key encrypts one message, so the nonce can be constant. */
    private static byte[] crypt(int mode, String id, byte[] input) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, new SecretKeySpec(Sha256.of("key " + id), "AES"), new GCMParameterSpec(128, new byte[12]));
        return cipher.doFinal(input);
    }
}
