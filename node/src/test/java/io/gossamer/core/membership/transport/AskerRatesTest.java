package io.gossamer.core.membership.transport;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class AskerRatesTest {
    private static final long SECOND = 1_000_000_000L;

    private final AskerRates rates = new AskerRates();

    private int taken(String host, long nowNanos) {
        int taken = 0;
        while (rates.take(nowNanos, host, 0)) {
            taken++;
        }
        return taken;
    }

    @Test
    void whatAQuestionHoldsCostsToo() {
        assertThat(rates.take(0, "10.0.0.1", AskerRates.UPDATES_EACH * (AskerRates.BURST - 1)))
                .isTrue();
        assertThat(rates.take(0, "10.0.0.1", 0)).isFalse();
    }

    @Test
    void eachHostHasItsOwn() {
        assertThat(taken("10.0.0.1", 0)).isEqualTo(AskerRates.BURST);
        assertThat(taken("10.0.0.2", 0)).isEqualTo(AskerRates.BURST);
        assertThat(taken("10.0.0.1", SECOND)).isEqualTo(AskerRates.PER_SECOND);
    }
}
