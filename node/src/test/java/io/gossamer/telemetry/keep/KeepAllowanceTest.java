package io.gossamer.telemetry.keep;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class KeepAllowanceTest {
    @Test
    void aFloodLeavesAQuietServiceItsTracesWithinTheSameTotal() {
        KeepAllowance allowance = new KeepAllowance();
        int noisy = 0;
        for (long second = 0; second < 600; second++) {
            noisy += allowance.take("noisy", 1_000, 600, second * 1_000);
            if (second % 10 == 0) {
                assertThat(allowance.take("quiet", 3, 600, second * 1_000)).isEqualTo(3);
            }
        }
        assertThat(noisy + 180).isBetween(6_500, 6_600);
    }
}
