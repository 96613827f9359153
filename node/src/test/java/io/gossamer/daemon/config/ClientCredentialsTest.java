package io.gossamer.daemon.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossamer.config.ConfigException;
import io.gossamer.config.SharedConfig;
import java.util.ArrayList;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClientCredentialsTest {
    private static SharedConfig parse(String text) throws ConfigException {
        return SharedConfig.parse(text, "a.yaml", Map.of(), new ArrayList<>());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "remote_write: [{url: 'http://a.example', proxy_url: 'http://u:hunter2@store.example'}]",
                "remote_write: [{url: 'http://a.example', proxy_url: 'http://store.example', bearer_token: hunter2}]",
                "scrape_configs: [{job_name: j, proxy_url: 'http://store.example', bearer_token: hunter2}]",
                "remote_write: [{url: 'https://store.example/write', basic_auth: {username: u, password: hunter2}}]",
                "remote_write: [{url: 'https://u:hunter2@store.example/write'}]",
                "remote_write: [{url: 'https://store.example/write', headers: {X-Key: hunter2}}]",
                "scrape_configs: [{job_name: j, http_sd_configs: [{url: 'https://store.example/?token=hunter2'}]}]",
                "scrape_configs: [{job_name: j, http_sd_configs: [{url: 'https://store.example/', bearer_token: hunter2}]}]",
                "scrape_configs: [{job_name: j, http_sd_configs: [{url: 'https://store.example/', authorization: {credentials: hunter2}}]}]",
                "scrape_configs: [{job_name: j, bearer_token: hunter2, dns_sd_configs: [{names: [store.example]}]}]"
            })
    void aCredentialIsMaskedAndDoesNotFollowAChangedAddress(String settings) throws Exception {
        SharedConfig stored = parse("metrics: {" + settings + "}");
        String shown = Credentials.masked(stored).yaml();

        assertThat(shown).contains("store.example").doesNotContain("hunter2");
        assertThat(Credentials.unmasked(parse(shown), stored).yaml()).isEqualTo(stored.yaml());
        assertThatThrownBy(() -> Credentials.unmasked(parse(shown.replace("store.", "other.")), stored))
                .hasMessageContaining("given again");
    }
}
