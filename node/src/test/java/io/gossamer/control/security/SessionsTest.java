package io.gossamer.control.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.control.security.oidc.ClientSettings;
import io.gossamer.core.outbound.ClientTls;
import io.gossamer.core.tls.Sha256;
import io.gossamer.proto.BrowserSession;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SessionsTest {
    @TempDir
    Path directory;

    private final AtomicLong now = new AtomicLong(1_000);
    private final Seal seal = new Seal(this::keys);
    private List<String> secrets = List.of("first");
    private Optional<SingleSignOn> singleSignOn = Optional.of(provider("client secret"));

    private List<byte[]> keys(String purpose) {
        return secrets.stream().map(secret -> Sha256.of(secret + purpose)).toList();
    }

    private static SingleSignOn provider(String secret) {
        return new SingleSignOn(
                new ClientSettings(
                        "https://id.example",
                        "gossamer",
                        secret,
                        URI.create("https://mesh.example/"),
                        List.of(),
                        List.of(),
                        "name",
                        "groups",
                        ClientTls.SYSTEM),
                "id.example",
                Map.of("sre", Role.OPERATOR),
                Duration.ofHours(1));
    }

    private SignOuts signOuts(String node) throws IOException {
        return new SignOuts(new SecurityStore(directory.resolve(node)), now::get);
    }

    private Sessions start(String node) throws IOException {
        return new Sessions(seal, () -> singleSignOn, signOuts(node), now::get);
    }

    @Test
    void aSessionWorksOnEveryNodeUntilItExpires() throws Exception {
        String cookie = start("n1").openForToken("token:ann", "gsm_secret").value();
        Sessions other = start("n2");
        assertThat(other.find(cookie).orElseThrow().getToken()).isEqualTo("gsm_secret");
        now.addAndGet(Sessions.TOKEN_SESSION_LIFETIME.toMillis());
        assertThat(other.find(cookie)).isEmpty();
    }

    @Test
    void aSignOutSurvivesARestartAndStillWaitsToBeReplicated() throws Exception {
        Sessions sessions = start("n1");
        String closed = sessions.openForToken("token:ann", "gsm_secret").value();
        String open = sessions.openForToken("token:ann", "gsm_secret").value();
        sessions.close(sessions.find(closed).orElseThrow());

        Sessions restarted = start("n1");
        assertThat(restarted.find(closed)).isEmpty();
        assertThat(restarted.find(open)).isPresent();

        SignOuts other = signOuts("n2");
        other.learn(signOuts("n1").unreplicated());
        other.learn(List.of()); // as while a log is replayed
        other.save();
        assertThat(start("n2").find(closed)).isEmpty();
        assertThat(signOuts("n2").unreplicated()).isEmpty();
    }

    @Test
    void aSessionLastsWhileItsSecretIsAccepted() throws Exception {
        Sessions sessions = start("n1");
        String cookie = sessions.openForToken("token:ann", "gsm_secret").value();
        secrets = List.of("second", "first");
        assertThat(sessions.find(cookie)).isPresent();
        secrets = List.of("second");
        assertThat(sessions.find(cookie)).isEmpty();
    }

    @Test
    void aPersonsSessionDependsOnTheClientSecret() throws Exception {
        Sessions sessions = start("n1");
        String cookie = sessions.openForPerson(singleSignOn.orElseThrow(), "id-1", "ada", "sre")
                .value();
        BrowserSession session = sessions.find(cookie).orElseThrow();
        assertThat(session.getPerson()).isEqualTo("ada");
        assertThat(sessions.find("gst_" + seal.seal("gst_", session))).isEmpty();
        singleSignOn = Optional.of(provider("another secret"));
        assertThat(sessions.find(cookie)).isEmpty();
        singleSignOn = Optional.empty();
        assertThat(sessions.find(cookie)).isEmpty();
    }

    @Test
    void goingBackToEarlierSettingsRevivesNoSession() throws Exception {
        Sessions sessions = start("n1");
        SingleSignOn usual = singleSignOn.orElseThrow();
        SingleSignOn withoutGroup = new SingleSignOn(usual.client(), "", Map.of(), usual.sessionLifetime());
        for (SingleSignOn meanwhile : List.of(provider("another secret"), withoutGroup)) {
            now.addAndGet(1);
            String cookie = sessions.openForPerson(usual, "id-1", "ada", "sre").value();
            sessions.endUnadmitted(usual, Optional.of(usual));
            assertThat(sessions.find(cookie)).isPresent();
            sessions.endUnadmitted(usual, Optional.of(meanwhile));
            assertThat(sessions.find(cookie)).isEmpty();
        }
    }

    @Test
    void aShorterLifetimeAppliesToOpenSessions() throws Exception {
        Sessions sessions = start("n1");
        SingleSignOn usual = singleSignOn.orElseThrow();
        String cookie = sessions.openForPerson(usual, "id-1", "ada", "sre").value();
        now.addAndGet(60_000);
        assertThat(sessions.find(cookie)).isPresent();
        singleSignOn = Optional.of(new SingleSignOn(usual.client(), "", usual.roles(), Duration.ofMinutes(1)));
        assertThat(sessions.find(cookie)).isEmpty();

        String young = sessions.openForPerson(usual, "id-2", "bo", "sre").value();
        sessions.endUnadmitted(singleSignOn.orElseThrow(), Optional.of(usual));
        singleSignOn = Optional.of(usual);
        assertThat(sessions.find(cookie)).as("stays ended").isEmpty();
        assertThat(sessions.find(young)).isPresent();
    }

    @Test
    void aChangedCookieIsRefused() throws Exception {
        Sessions sessions = start("n1");
        String cookie = sessions.openForToken("token:ann", "gsm_secret").value();
        for (int at = 0; at < cookie.length() - 1; at++) {
            char other = cookie.charAt(at) == 'p' ? 'q' : 'p';
            assertThat(sessions.find(cookie.substring(0, at) + other + cookie.substring(at + 1)))
                    .isEmpty();
            assertThat(sessions.find(cookie.substring(0, at))).isEmpty();
        }
        assertThat(sessions.find("gst_ä%")).isEmpty();
    }
}
