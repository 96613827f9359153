package io.gossamer.control.service;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DrainDurationTest {
    @Test
    void aTimeIsSaidAsItWouldBeTyped() {
        assertThat(Decisions.spoken(600_000_000_000L)).isEqualTo("10m");
        assertThat(Decisions.spoken(5_400_000_000_000L)).isEqualTo("1h30m");
        assertThat(Decisions.spoken(90_061_000_000_000L)).isEqualTo("1d1h1m1s");
        assertThat(Decisions.spoken(1)).isEqualTo("less than a second");
    }
}
