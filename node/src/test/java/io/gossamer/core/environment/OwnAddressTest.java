package io.gossamer.core.environment;

import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class OwnAddressTest {
    @Test
    void aHostWithOnlyIpv6RoutesLacksOneToAnIpv4Seed() {
        assertThat(OwnAddress.lacksRouteTo("198.51.100.1", address -> address.contains(":")))
                .isTrue();
        assertThat(OwnAddress.lacksRouteTo("fd00::1", address -> address.contains(":")))
                .isFalse();
        assertThat(OwnAddress.lacksRouteTo("127.0.0.1")).isFalse();
    }
}
