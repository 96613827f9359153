package io.gossamer.core.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class HostNameTest {
    @Test
    void aShortNameIsAlsoKnownInEachDomainOfTheResolver() {
        List<String> resolver = List.of(
                "# made by hand",
                "nameserver 10.0.0.1",
                "search dc1.example.org  example.org.",
                "options ndots:1",
                "search",
                "");
        assertThat(HostName.qualified("db1", resolver))
                .containsExactly("db1", "db1.dc1.example.org", "db1.example.org");
        assertThat(HostName.qualified("db1", List.of("domain example.net"))).containsExactly("db1", "db1.example.net");
    }

    @Test
    void aFullNameStaysAsItIs() {
        assertThat(HostName.qualified("db1.example.org", List.of("search example.net")))
                .containsExactly("db1.example.org");
    }
}
