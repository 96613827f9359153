package io.gossamer.control.security.oidc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ClaimsTest {
    @Test
    void numbersAndObjectsAreRead() {
        Claims claims = new Claims(
                Map.of("employee", 4711L, "groups", List.of(12L, "sre"), "roles", Map.of("admin", Map.of())));
        assertThat(claims.name("employee")).contains("4711");
        assertThat(claims.groups("groups")).contains(List.of("12", "sre"));
        assertThat(claims.groups("roles")).contains(List.of("admin"));
    }

    @Test
    void aRoundedNumberIsNoName() {
        assertThat(new Claims(Map.of("employee", 1.0823456789012346E20)).name("employee"))
                .isEmpty();
    }
}
