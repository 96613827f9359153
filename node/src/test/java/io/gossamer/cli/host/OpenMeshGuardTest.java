package io.gossamer.cli.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossamer.config.ConfigException;
import io.gossamer.config.ConfigLoader;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class OpenMeshGuardTest {
    private final Path directory;

    OpenMeshGuardTest(@TempDir Path directory) {
        this.directory = directory;
    }

    private boolean confines(Map<String, String> settings) throws ConfigException {
        Map<String, String> all = new HashMap<>(settings);
        all.put("node.data_dir", directory.toString());
        return OpenMeshGuard.confinesToLoopback(ConfigLoader.load(Optional.empty(), Map.of(), all));
    }

    @Test
    void aMeshOnOneHostNeedsNoSetting() throws Exception {
        assertThat(confines(Map.of())).isTrue();
        assertThat(confines(Map.of("network.join", "localhost,127.0.0.1:7411"))).isTrue();
        assertThat(confines(Map.of("network.bind", "::1"))).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "network.bind, 0.0.0.0",
        "network.bind, 192.0.2.1",
        "network.join, 'localhost,web-1'",
        "network.advertise, 192.0.2.1",
        "api.allow_remote_changes, true",
        "tracing.allow_from, 172.17.0.0/16"
    })
    void aSettingForOtherHostsNeedsASecretOrAnOpenMesh(String key, String value) throws Exception {
        assertThatThrownBy(() -> confines(Map.of(key, value))).hasMessageContainingAll(key, "network.allow_no_secret");
        assertThat(confines(Map.of(key, value, "network.allow_no_secret", "true")))
                .isFalse();
        assertThat(confines(Map.of(key, value, "network.secret", "0123456789abcdef")))
                .isFalse();
    }
}
