package io.gossamer.services;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** All clients have one address, as behind a load balancer. Half of the successes give way to as many 404s. */
class ScannersTest {
    private static CalledSystem after(int seed, int seconds, String refusedAgent) throws Exception {
        return new CalledSystem(seed, Map.of())
                .run(600, system -> system.logs(8, "Firefox", "GET /", 200))
                .run(seconds, system -> {
                    system.logs(4, "Firefox", "GET /", 200);
                    system.logs(4, refusedAgent, "GET /*", 404);
                });
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void aScannerDoesNotStandForUsersWhoLeave(int seed) throws Exception {
        assertThat(after(seed, 300, "Nikto").summaries()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void usersWhoAskForAMissingPathFailForAsLongAsThatLasts(int seed) throws Exception {
        assertThat(after(seed, 90, "Firefox").ripe()).hasSize(1);
        assertThat(after(seed, 1_800, "Firefox").ripe()).hasSize(1);
    }
}
