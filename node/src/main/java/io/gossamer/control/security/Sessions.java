package io.gossamer.control.security;

import io.gossamer.core.tls.Sha256;
import io.gossamer.proto.BrowserSession;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The web UI's sessions. A session is a sealed cookie, so every node accepts it without a leader or shared storage; only sign-outs are
 * replicated. Thread-safe.
 */
final class Sessions {
    static final Duration TOKEN_SESSION_LIFETIME = Duration.ofDays(7);

    static final Duration PERSON_SESSION_LIFETIME_MAX = Duration.ofDays(30);

    /** With a group's name, the owner of all sessions that got their role from it. */
    private static final String OF_GROUP = "group:";

    private static final String OF_TOKEN = "gst_";
    private static final String OF_PERSON = "gsp_";

    /** What to set in the browser. */
    record Cookie(String value, Duration lifetime) {
        static final Cookie NONE = new Cookie("", Duration.ZERO);
    }

    private final Seal seal;
    private final Supplier<Optional<SingleSignOn>> singleSignOn;
    private final SignOuts signOuts;

    private final LongSupplier wallMillis;

    Sessions(Seal seal, Supplier<Optional<SingleSignOn>> singleSignOn, SignOuts signOuts, LongSupplier wallMillis) {

        this.seal = seal;
        this.singleSignOn = singleSignOn;
        this.signOuts = signOuts;

        this.wallMillis = wallMillis;
    }

    static boolean isCookie(String text) {
        return text.startsWith(OF_TOKEN) || text.startsWith(OF_PERSON);
    }

    /** The session holds the token, so it ends with it, and knowing the mesh secret is not enough to forge one. */
    Cookie openForToken(String principal, String token) {
        BrowserSession session =
                begin(principal, TOKEN_SESSION_LIFETIME).setToken(token).build();
        return new Cookie(OF_TOKEN + seal.seal(OF_TOKEN, session), TOKEN_SESSION_LIFETIME);
    }

    Cookie openForPerson(SingleSignOn settings, String subject, String name, String group) {
        BrowserSession session = begin("subject:" + subject, settings.sessionLifetime())
                .setPerson(name)
                .setGroup(group)
                .build();
        return new Cookie(OF_PERSON + seal.seal(settings.keyPurpose(OF_PERSON), session), settings.sessionLifetime());
    }

    private BrowserSession.Builder begin(String owner, Duration lifetime) {
        long now = wallMillis.getAsLong();
        return BrowserSession.newBuilder()
                .setId(ByteBuffer.wrap(Secrets.randomBytes(Long.BYTES)).getLong() | 1)
                .setOwner(hash(owner))
                .setOpenedUnixMillis(now)
                .setExpiresUnixMillis(now + lifetime.toMillis());
    }

    private static long hash(String owner) {
        return ByteBuffer.wrap(Sha256.of(owner)).getLong();
    }

    /** Ends the sessions that new settings no longer admit, so that going back to the old settings does not revive them. */
    void endUnadmitted(SingleSignOn before, Optional<SingleSignOn> after) {
        Optional<SingleSignOn> sameClient =
                after.filter(settings -> settings.keyPurpose(OF_PERSON).equals(before.keyPurpose(OF_PERSON)));
        long now = wallMillis.getAsLong();
        for (String group : before.roles().keySet()) {
            if (sameClient.flatMap(settings -> settings.role(group)).isEmpty()) {
                endGroup(group, now);
            } else if (!sameClient.orElseThrow().sessionLifetime().equals(before.sessionLifetime())) {
                endGroup(group, now - before.sessionLifetime().toMillis());
            }
        }
    }

    private void endGroup(String group, long openedUntilUnixMillis) {
        signOuts.end(BrowserSession.newBuilder()
                .setOwner(hash(OF_GROUP + group))
                .setOpenedUnixMillis(openedUntilUnixMillis)
                .setExpiresUnixMillis(wallMillis.getAsLong() + PERSON_SESSION_LIFETIME_MAX.toMillis())
                .build());
    }

    /** The cookie's session, unless it has expired or was ended. The caller checks its token or group. Does not block. */
    Optional<BrowserSession> find(String cookie) {
        return read(cookie)
                .filter(session -> wallMillis.getAsLong() < session.getExpiresUnixMillis())
                .filter(session -> !signOuts.hasEnded(session))
                .filter(session -> session.getGroup().isEmpty()
                        || !signOuts.hasEnded(session.toBuilder()
                                .setOwner(hash(OF_GROUP + session.getGroup()))
                                .build()));
    }

    private Optional<BrowserSession> read(String cookie) {
        if (cookie.startsWith(OF_TOKEN)) {
            return seal.open(OF_TOKEN, cookie.substring(OF_TOKEN.length()), BrowserSession.parser())
                    .filter(session -> !session.getToken().isEmpty());
        }
        if (cookie.startsWith(OF_PERSON)) {
            return singleSignOn
                    .get()
                    .flatMap(settings -> seal.open(
                                    settings.keyPurpose(OF_PERSON),
                                    cookie.substring(OF_PERSON.length()),
                                    BrowserSession.parser())
                            .filter(session -> wallMillis.getAsLong() - session.getOpenedUnixMillis()
                                    < settings.sessionLifetime().toMillis()));
        }
        return Optional.empty();
    }

    /** Blocks on the disk. The session has ended even if this throws. */
    void close(BrowserSession session) throws IOException {
        signOuts.end(session);
        signOuts.save();
    }
}
