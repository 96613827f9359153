package io.gossamer.control.security;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SessionsTest {
    @Test
    void aSessionSurvivesARestartUntilItIsClosedOrExpires(@TempDir Path directory) throws Exception {
        AtomicLong now = new AtomicLong(1_000);
        Sessions sessions = new Sessions(directory, now::get);
        String closed = sessions.open("token:ann", "gsm_secret");
        String open = sessions.open("token:ann", "gsm_secret");
        sessions.close(closed);
        assertThat(directory.resolve("security/sessions")).content().doesNotContain("gsm_secret", open.substring(4));

        Sessions restarted = new Sessions(directory, now::get);
        assertThat(restarted.token(closed)).isEmpty();
        assertThat(restarted.token(open)).contains("gsm_secret");
        now.addAndGet(Sessions.LIFETIME.toMillis());
        assertThat(restarted.token(open)).isEmpty();
    }
}
