package io.gossamer.config;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigCoherenceTest {
    @ParameterizedTest
    @CsvSource({
        "unreachable_to_dead,1s,suspicion_min,2s",
        "suspicion_min,500ms,probe_period,1s",
        "anti_entropy_period,1s,probe_period,2s",
        "forget_dead_after,1h,unreachable_to_dead,1h",
        "gossip_period,301ms,probe_period,1s"
    })
    void membershipPeriodsThatCannotStartAreRejected(String key, String value, String other, String otherValue) {
        Map<String, String> flags = Map.of("membership." + key, value, "membership." + other, otherValue);
        assertThatThrownBy(() -> ConfigLoader.load(Optional.empty(), Map.of(), flags))
                .isInstanceOf(ConfigException.class)
                .hasMessageContainingAll(key, other);
    }
}
