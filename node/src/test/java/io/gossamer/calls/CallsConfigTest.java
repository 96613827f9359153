package io.gossamer.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossamer.config.ConfigException;
import io.gossamer.config.ConfigLoader;
import io.gossamer.config.GossamerConfig;
import io.gossamer.config.SharedConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CallsConfigTest {
    private static GossamerConfig load(Map<String, String> flags) throws ConfigException {
        return ConfigLoader.load(Optional.empty(), Map.of(), flags);
    }

    /** The demo, the tests' daemons and the configuration of an earlier release all rely on it. */
    @Test
    void noPacketsAreReadByDefault() throws ConfigException {
        assertThat(load(Map.of()).section(CallsConfig.SECTION).observe()).isFalse();
    }

    @Test
    void theMeshsOwnPortsAreAlwaysExcluded() throws ConfigException {
        GossamerConfig config =
                load(Map.of("calls.exclude_ports", "[8200, 22]", "calls.budget", "900", "network.ports.http", "9000"));
        assertThat(config.section(CallsConfig.SECTION)
                        .helperOptions(config.network().ports()))
                .containsExactly("--exclude-ports", "22,7401,7403,7404,8200,9000", "--budget", "900");
    }

    @Test
    void morePortsThanTheHelperTakesAreRefusedAtOnce() {
        String ports = IntStream.rangeClosed(1, 97).mapToObj(String::valueOf).collect(Collectors.joining(","));
        assertThatThrownBy(() -> load(Map.of("calls.exclude_ports", ports)))
                .hasMessageContainingAll("calls.exclude_ports", "96");
    }

    @ParameterizedTest
    @ValueSource(strings = {"observe: true", "directory: /srv/calls", "exclude_ports: []", "budget: 1000"})
    void theMeshWideConfigurationSetsNone(String setting) throws ConfigException {
        String yaml = "calls: {" + setting + "}";
        List<String> warnings = new ArrayList<>();
        assertThat(SharedConfig.parse(yaml, "mesh.yaml", Map.of(), warnings).sections())
                .isEmpty();
        assertThat(warnings).singleElement().asString().contains("Not applied", "calls.");

        GossamerConfig own = load(Map.of("calls.exclude_ports", "22"));
        GossamerConfig merged =
                SharedConfig.stored(yaml + "\nalerting: {repeat_after: 2h}").over(own);
        assertThat(merged.section(CallsConfig.SECTION)).isEqualTo(own.section(CallsConfig.SECTION));
    }
}
