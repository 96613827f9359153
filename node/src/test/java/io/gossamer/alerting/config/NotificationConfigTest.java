package io.gossamer.alerting.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossamer.config.ConfigLoader;
import io.gossamer.notify.receiver.HttpReceiver;
import io.gossamer.notify.receiver.ReceiverSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NotificationConfigTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            receivers | [{name: a, type: emial}] | did you mean 'email'
            receivers | [{name: a, type: email, smtp: mail, from: a@example.org}] | a.to: is required
            receivers | [{name: a, type: email, smtp: mail, from: a@example.org, to: [ops]}] | e-mail address
            receivers | [{name: a, type: email, smtp: 'smtp://me:SECRET@mail'}] | username and password
            receivers | [{name: a, type: slack, url: 'ftp://localhost/SECRET'}] | URL
            receivers | [{name: a, type: slack, url: 'http://localhost', text: '{{sumary}}'}] | did you mean 'summary'
            receivers | [{name: a, type: slack, url: 'http://localhost', ca_file: /nonexistent/ca.pem}] | cannot read
            receivers | [{name: a, type: webhook, url: 'http://localhost', body: '{"a": {{title}} }'}] | valid JSON
            receivers | [{name: a, type: sms, to: [+15555550100]}] | needs one gateway
            receivers | [{name: a, type: sms, to: [+15555550100], url: 'http://localhost/?key=SECRET'}] | must contain {{text}}
            receivers | [{name: a, type: sms, to: [+15555550100], smpp: localhost, username: u, password: longSECRET}] | at most 8
            receivers | [{name: a, type: webhook, url: 'http://localhost', bearer_token:SECRET}] | bearer_token: needs a space after the colon
            receivers | [{name: a, type: webhook, url: 'http://localhost', username: u, password: abc,SECRET}] | password: is followed by an unknown key
            receivers | [{name: a, webhook_configs: [{url: 'http://localhost/SECRET'}]}] | beside name and
            receivers | [{name: log, type: plugin}] | already in use
            route | {receiver: nobody} | named 'nobody'
            route | {receiver: log, matchers: [node=a]} | under routes
            route | {receiver: log, mute_time_intervals: [night]} | named 'night'
            time_intervals | [{name: a, time_intervals: [{location: Europe/Berln}]}] | Europe/Berlin
            thresholds | [{name: link_rtt, rtt_above: 1s}] | already a rule
            thresholds | [{name: slow}] | rtt_above or loss_above
            """)
    void explainsMistakesWithoutSecrets(String key, String value, String error) {
        assertThatThrownBy(() -> ConfigLoader.load(Optional.empty(), Map.of(), Map.of("alerting." + key, value)))
                .hasMessageContaining(error)
                .hasMessageNotContaining("SECRET");
    }

    @Test
    void theDocumentedExamplesLoad(@TempDir Path directory) throws Exception {
        String[] blocks = Files.readString(Path.of("../docs/notifications.md")).split("```yaml\n", -1);
        assertThat(blocks).hasSizeGreaterThan(4);
        for (int i = 1; i < blocks.length; i++) {
            Path file = Files.writeString(
                    directory.resolve("example.yaml"), blocks[i].substring(0, blocks[i].indexOf("```")));
            NotificationConfig config =
                    ConfigLoader.load(Optional.of(file), Map.of(), Map.of()).section(NotificationConfig.SECTION);
            assertThat(config.receivers().size() + config.thresholds().size()).isPositive();
        }
    }

    @Test
    void readsSecretsFromFilesAndNeverShowsThem(@TempDir Path directory) throws Exception {
        Path file = Files.writeString(directory.resolve("url"), "http://localhost/hooks/SECRET1\n");
        ReceiverSettings settings = ConfigLoader.load(
                        Optional.empty(),
                        Map.of(),
                        Map.of(
                                "alerting.receivers",
                                "[{name: a, type: slack, url_file: '" + file
                                        + "', headers: {X-Key: SECRET2}, username: u, password: SECRET3}]"))
                .section(NotificationConfig.SECTION)
                .receivers()
                .get(0);
        assertThat(settings.get(HttpReceiver.URL).path()).isEqualTo("/hooks/SECRET1");
        assertThat(new ReceiverSchema().showMasked(settings) + settings).doesNotContain("SECRET");
        assertThat(settings.redact("Cannot POST /hooks/SECRET1 SECRET2 SECRET3"))
                .isEqualTo("Cannot POST /hooks/*** *** ***");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            type: webhook, url: 'http://me:SECRET@localhost/' | me
            type: webhook, url: 'http://localhost/', username: me, password: SECRET | me
            type: sms, to: [+15555550100], from: +15555550199, account_sid: AC1, auth_token: SECRET | AC1
            """)
    void hidesBasicAuthenticationThatAServerRepeats(String fields, String login) throws Exception {
        ReceiverSettings settings = ConfigLoader.load(
                        Optional.empty(), Map.of(), Map.of("alerting.receivers", "[{name: a, " + fields + "}]"))
                .section(NotificationConfig.SECTION)
                .receivers()
                .get(0);

        assertThat(settings.redact("HTTP 400: bad " + HttpReceiver.basic(login, "SECRET")))
                .isEqualTo("HTTP 400: bad Basic ***");
    }
}
