package io.gossamer.control.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossamer.config.ConfigException;
import io.gossamer.config.ConfigLoader;
import io.gossamer.config.GossamerConfig;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SignInConfigTest {
    private static final String OIDC = "{issuer: 'https://id.example/realm/', client_id: mesh, client_secret: SECRET,"
            + " roles: {admin: [sre], reader: [staff, sre]}}";

    private static GossamerConfig load(String key, String value) throws ConfigException {
        Map<String, String> flags = new HashMap<>(Map.of(
                "network.secret", "the secret of the test mesh",
                "api.authentication", "true",
                "alerting.external_url", "https://mesh.example/gossamer",
                "api.oidc", OIDC));
        flags.put(key, value);
        return ConfigLoader.load(Optional.empty(), Map.of(), flags);
    }

    @Test
    void theHighestRoleWinsAndTheRestHasDefaults() throws Exception {
        SingleSignOn settings =
                SignInConfig.of(load("node.name", "n1")).singleSignOn().orElseThrow();
        assertThat(settings.bestGroup(List.of("staff", "sre", "sales")).flatMap(settings::role))
                .contains(Role.ADMIN);
        assertThat(settings.bestGroup(List.of("sales", "SRE"))).isEmpty();
        assertThat(settings.client().issuer()).isEqualTo("https://id.example/realm/");
        assertThat(settings.client().redirectUri()).hasToString("https://mesh.example/gossamer/");
        assertThat(settings.client().scopes()).containsExactly("profile", "email");
        assertThat(settings.label()).isEqualTo("id.example");
        assertThat(settings.sessionLifetime()).isEqualTo(Duration.ofHours(24));
        assertThat(settings.toString()).doesNotContain("SECRET");
    }

    @ParameterizedTest
    @CsvSource({"api.authentication, false", "alerting.external_url, http://mesh.example", "alerting.external_url, ''"})
    void warnsOfWhatItNeeds(String key, String value) throws Exception {
        GossamerConfig config = load(key, value);
        assertThat(SignInConfig.of(config).singleSignOn()).isEmpty();
        assertThat(config.warnings()).anyMatch(warning -> warning.startsWith("api.oidc has no effect unless " + key));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "https: | http: | api.oidc.issuer: only a provider on a loopback address",
                "realm/ | .well-known/openid-configuration | api.oidc.issuer: leave out /.well-known/",
                "client_secret: | label: | api.oidc.client_secret: is required",
                "admin: | ingest: | is not a valid key",
                "admin: [sre], reader: [staff, sre] | admin: [] | api.oidc.roles: names no group",
                "client_id: | ca: junk, client_id: | api.oidc.ca: the CA contains no PEM certificate",
                "client_id: | ca_file: /nonexistent/ca.pem, client_id: | api.oidc.ca_file: cannot read",
                "client_id: | clientid: | client_id"
            })
    void refusesWrongSettingsByName(String right, String wrong, String message) {
        assertThatThrownBy(() -> load("api.oidc", OIDC.replace(right, wrong)))
                .isInstanceOfSatisfying(
                        ConfigException.class,
                        failure -> assertThat(failure.problems().toString())
                                .contains(message)
                                .doesNotContain("SECRET"));
    }
}
