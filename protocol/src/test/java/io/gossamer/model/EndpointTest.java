package io.gossamer.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EndpointTest {
    @ParameterizedTest
    @CsvSource({
        "db1,db1:7401",
        "db1:9,db1:9",
        "10.0.0.1:9,10.0.0.1:9",
        "::1,[::1]:7401",
        "::,[::]:7401",
        "[::1],[::1]:7401",
        "[fe80::1%eth0]:9,[fe80::1%eth0]:9",
        "2001:db8:0:0:0:0:0:1,[2001:db8:0:0:0:0:0:1]:7401",
        "1:2:3:4:5:6:7::,[1:2:3:4:5:6:7::]:7401",
        "::ffff:10.0.0.1,[::ffff:10.0.0.1]:7401"
    })
    void isReadWithAndWithoutItsPort(String text, String endpoint) {
        assertThat(Endpoint.parse(text, 7401)).hasToString(endpoint);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"a:b:c", "db1:7401:7402", "[db1]:7401", "1:2:3", "1::2::3", ":::", "::12345", "1:2:3:4:5:6:7:8:9"
            })
    void aHostWithColonsThatIsNoIpv6AddressIsRefused(String text) {
        assertThatThrownBy(() -> Endpoint.parse(text, 7401))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("'" + text + "': only an IPv6 address has");
    }

    @ParameterizedTest
    @ValueSource(strings = {"host:99999", "host:0", "host:", "[::1]:x"})
    void aPortThatIsNoneIsRefused(String text) {
        assertThatThrownBy(() -> Endpoint.parse(text, 7401))
                .hasMessageEndingWith("the port must be a number from 1 to 65535");
    }
}
