package io.gossamer.control.service;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossamer.config.ConfigLoader;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node that never votes cannot be configured to found a group. */
class EdgeConfigTest {
    @ParameterizedTest
    @ValueSource(strings = {"raft.never_vote", "node.ephemeral"})
    void foundingIsRejected(String key) {
        assertThatThrownBy(() -> ConfigLoader.load(Optional.empty(), Map.of(), Map.of(key, "true")))
                .hasMessageContainingAll(key, "requires network.join");

        Map<String, String> founder =
                Map.of(key, "true", "network.join", "b", "node.name", "a", "raft.founders", "a,b,c");
        assertThatThrownBy(() -> ConfigLoader.load(Optional.empty(), Map.of(), founder))
                .hasMessageContainingAll(key, "conflicts with raft.founders");
    }
}
