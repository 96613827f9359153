package io.gossamer.daemon;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossamer.config.ConfigLoader;
import io.gossamer.config.GossamerConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ReloadTest {
    private static GossamerConfig with(Map<String, String> flags) throws Exception {
        return ConfigLoader.load(Optional.empty(), Map.of(), flags);
    }

    @Test
    void aKeyThatWaitsForARestartIsNamedByEveryReload() throws Exception {
        List<GossamerConfig> used = new ArrayList<>();
        Reload reload = new Reload(with(Map.of()), wanted -> () -> used.add(wanted));
        GossamerConfig wanted = with(Map.of("probe.period", "2s", "probe.timeout", "2s"));
        assertThat(reload.use(wanted)).endsWith("these changes require a restart: probe.period, probe.timeout");
        assertThat(reload.use(wanted)).endsWith("these changes require a restart: probe.period, probe.timeout");
        assertThat(reload.use(with(Map.of()))).endsWith("and api.allow_remote_changes");
        assertThat(used).hasSize(3);
    }

    @Test
    void whatIsRefusedIsAnErrorToWhoAsked() throws Exception {
        Reload reload = new Reload(with(Map.of()), wanted -> {
            throw new IllegalArgumentException("no");
        });
        assertThatThrownBy(() -> reload.use(with(Map.of()))).hasMessage("no");
    }
}
