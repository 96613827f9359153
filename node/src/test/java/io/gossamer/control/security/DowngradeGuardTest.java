package io.gossamer.control.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossamer.daemon.EmbeddedNode;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("daemons")
class DowngradeGuardTest {
    private static final String SECRET = "the secret of the test mesh";

    @TempDir
    Path directory;

    private EmbeddedNode start(Map<String, String> settings) throws Exception {
        return EmbeddedNode.start(directory, "n1", settings);
    }

    @Test
    void protectionEndsOnlyWhenTheConfigurationSaysSo() throws Exception {
        try (EmbeddedNode node = start(Map.of("network.secret", SECRET, "api.authentication", "true"))) {
            assertThatThrownBy(() -> node.reloadWithout("api.authentication")).hasMessageContaining("set it to false");
            assertThat(SecurityConfig.of(node.context().config()).authentication())
                    .isTrue();
        }
        assertThatThrownBy(() -> start(Map.of())).hasMessageContaining("network.allow_no_secret");
        assertThatThrownBy(() -> start(Map.of("network.secret", SECRET)))
                .hasMessageContaining("api.authentication is no longer set");

        start(Map.of("network.secret", SECRET, "api.authentication", "false")).close();
        assertThatThrownBy(() -> start(Map.of())).hasMessageContaining("network.allow_no_secret");
        start(Map.of("network.allow_no_secret", "true")).close();
        start(Map.of()).close();
    }
}
