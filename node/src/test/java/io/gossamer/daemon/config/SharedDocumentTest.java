package io.gossamer.daemon.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossamer.alerting.config.NotificationConfig;
import io.gossamer.config.ConfigException;
import io.gossamer.config.ConfigLoader;
import io.gossamer.config.GossamerConfig;
import io.gossamer.config.Restart;
import io.gossamer.config.SharedConfig;
import io.gossamer.config.value.RawValue;
import io.gossamer.notify.receiver.ReceiverSettings;
import io.gossamer.telemetry.config.TracingConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SharedDocumentTest {

    private static final String RECEIVERS = """
            alerting:
              webhooks: ["https://hooks.example.org/SECRET1"]
              receivers:
                - {name: chat, type: slack, url: "https://hooks.example.org/SECRET2", headers: {X-Key: SECRET3}}
                - {name: mail, type: email, smtp: mail.example.org, from: a@example.org, to: [b@example.org], username: u, password: SECRET4}
                - {name: text, type: sms, to: ["+15555550100"], url: "http://sms.example.org/", body: "key=SECRET5&text={{text}}"}
            """;

    @TempDir
    Path directory;

    private static SharedConfig parse(String text) throws ConfigException {
        return SharedConfig.parse(text, "a.yaml", Map.of(), new ArrayList<>());
    }

    private GossamerConfig local(String... settings) throws ConfigException {
        Map<String, String> flags = new HashMap<>(Map.of(
                "node.name",
                "n1",
                "config.files_dir",
                directory.resolve("shared").toString()));
        for (int i = 0; i < settings.length; i += 2) {
            flags.put(settings[i], settings[i + 1]);
        }
        return ConfigLoader.load(Optional.empty(), Map.of(), flags);
    }

    @Test
    void masksHideEveryCredentialAndStandForItWhenApplied() throws Exception {
        SharedConfig stored = parse(RECEIVERS);
        SharedConfig masked = Credentials.masked(stored);

        assertThat(masked.yaml() + masked.json()).doesNotContain("SECRET");
        assertThat(Credentials.unmasked(parse(masked.json()), stored).yaml()).isEqualTo(stored.yaml());
        assertThat(Credentials.unmasked(parse(masked.yaml().replace("name: chat", "name: ops")), stored)
                        .yaml())
                .isEqualTo(stored.yaml().replace("name: chat", "name: ops"));
        assertThatThrownBy(() -> Credentials.unmasked(
                        parse(masked.yaml().replace("mail.example.org", "other.example.org")), stored))
                .hasMessage("must be given again, because smtp has changed");
        assertThatThrownBy(() -> Credentials.unmasked(masked, SharedConfig.EMPTY))
                .hasMessageContaining("no value is stored");
    }

    private static SharedConfig oidc(String secret) throws ConfigException {
        return parse(
                "api: {oidc: {issuer: 'https://id.example', client_id: mesh, roles: {admin: [sre]}, " + secret + "}}");
    }

    @Test
    void theClientSecretIsMaskedAndFollowsNoNewIssuer() throws Exception {
        SharedConfig stored = oidc("client_secret: SECRET");
        SharedConfig masked = Credentials.masked(stored);

        assertThat(masked.yaml() + masked.json()).contains("id.example", "sre").doesNotContain("SECRET");
        assertThat(Credentials.unmasked(parse(masked.yaml()), stored).yaml()).isEqualTo(stored.yaml());
        assertThatThrownBy(
                        () -> Credentials.unmasked(parse(masked.yaml().replace("id.example", "other.example")), stored))
                .hasMessage("must be given again, because issuer has changed");
    }

    @Test
    void singleSignOnReadsOnlySharedFiles() throws Exception {
        Files.writeString(Files.createDirectory(directory.resolve("shared")).resolve("oidc"), "SECRET");
        Path outside = Files.writeString(directory.resolve("private"), "SECRET");

        assertThat(HostView.of(oidc("client_secret_file: oidc"), local()).sections())
                .containsExactly("oidc");
        HostView refused = HostView.of(oidc("client_secret_file: " + outside), local());
        assertThat(refused.sections()).isEmpty();
        assertThat(refused.problems()).singleElement().asString().contains("must be inside config.files_dir");
        SharedConfig quoted = parse(
                "api: {oidc: \"{issuer: 'https://id.example', client_id: a, roles: {admin: [a]}, client_secret: b}\"}");
        assertThatThrownBy(() -> quoted.over(local())).hasMessageContaining("expected a mapping");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "null",
                "~",
                "a: b",
                "a:",
                "#x",
                "-",
                " x ",
                "two\nlines",
                "\\n\"",
                "\u2028\u0085\uFEFF",
                "почта 😀",
                "${HOME}",
                ""
            })
    void anyTextSurvivesBeingStored(String text) throws Exception {
        SharedConfig config = SharedConfig.EMPTY.put(
                "tracing.redact.mask",
                new RawValue.Sequence(
                        List.of(new RawValue.Scalar(text, RawValue.Place.DEFAULT)), RawValue.Place.DEFAULT));

        assertThat(SharedConfig.stored(config.yaml()).json()).isEqualTo(config.json());
    }

    @Test
    void aSectionReplacesTheLocalOneWholeAndLeavesTheOthers() throws Exception {
        GossamerConfig own = local(
                "alerting.receivers",
                "[{name: old, type: plugin}]",
                "alerting.route",
                "{receiver: old}",
                "alerting.repeat_after",
                "1h",
                "tracing.redact.drop",
                "a");
        List<String> warnings = new ArrayList<>();

        GossamerConfig merged = SharedConfig.parse(
                        RECEIVERS + "node: {name: other}\ntracing: {redact: {mask: [b]}, retention: 1d}",
                        "a.yaml",
                        Map.of(),
                        warnings)
                .over(own);

        assertThat(merged.section(NotificationConfig.SECTION).receivers())
                .extracting(ReceiverSettings::name)
                .containsExactly("chat", "mail", "text");
        assertThat(merged.section(NotificationConfig.SECTION).routes()).isEmpty();
        assertThat(merged.alerting().repeatAfter()).hasHours(1);
        assertThat(merged.section(TracingConfig.SECTION))
                .isEqualTo(local("tracing.redact.mask", "b").section(TracingConfig.SECTION));
        assertThat(Restart.neededFor(merged, own)).isEmpty();
        assertThat(warnings)
                .containsExactly("Not applied, because each host sets them itself: node.name, tracing.retention");
    }

    @Test
    void filesResolveOnlyInsideTheHostsDirectory() throws Exception {
        Path shared = Files.createDirectory(directory.resolve("shared"));
        Files.writeString(shared.resolve("key"), "inside");
        Files.createSymbolicLink(shared.resolve("link"), Files.writeString(directory.resolve("private"), "outside"));
        String document =
                "alerting: {receivers: [{name: pd, type: pagerduty, routing_key_file: '%s'}, {name: other, type: plugin}]}";

        assertThat(HostView.validate(parse(document.formatted("key")), local())
                        .section(NotificationConfig.SECTION)
                        .receivers())
                .hasSize(2);
        for (String outside :
                List.of("../private", "link", directory.resolve("private").toString())) {
            assertThatThrownBy(() -> HostView.validate(parse(document.formatted(outside)), local()))
                    .hasMessageContaining("must be inside config.files_dir");
        }
        assertThatThrownBy(() -> HostView.validate(parse(document.formatted("key")), local("config.files_dir", "")))
                .hasMessageContaining("only if each host sets config.files_dir");
        assertThat(HostView.of(parse(document.formatted("missing")), local())
                        .config()
                        .section(NotificationConfig.SECTION)
                        .receivers())
                .extracting(receiver -> receiver.type().name())
                .containsExactly("unavailable", "plugin");
    }

    @Test
    void hostsThatLackTheSameFileAgreeOnTheReceiver() throws Exception {
        SharedConfig shared = parse("alerting: {receivers: [{name: pd, type: pagerduty, routing_key_file: missing}]}");
        List<String> fingerprints = new ArrayList<>();
        for (String node : List.of("n1", "n2")) {
            fingerprints.add(HostView.of(shared, local("node.name", node))
                    .config()
                    .section(NotificationConfig.SECTION)
                    .receivers()
                    .get(0)
                    .fingerprint());
        }

        assertThat(fingerprints.get(0)).isEqualTo(fingerprints.get(1));
    }

    @Test
    void credentialsInsideScrapeTargetsAreMaskedAndRestored() throws Exception {
        String jobs = """
        metrics:
          scrape_configs:
            - job_name: databases
              params: {module: [plain], api_key: [SECRET1]}
              static_configs:
                - targets: ['redis://:SECRET2@cache:6379', 'u:SECRET3@db:9187', 'postgres://u:SECRET4/#@db/shop', 'web:9100']
                  labels: {__param_password: SECRET5}
              relabel_configs: [{target_label: __param_authKey, replacement: SECRET6}]
        """;
        SharedConfig stored = parse(jobs);
        String shown = Credentials.masked(stored).yaml();

        assertThat(shown).contains("@cache:6379", "web:9100", "plain").doesNotContain("SECRET");
        assertThat(Credentials.unmasked(parse(shown), stored).yaml()).isEqualTo(stored.yaml());
        assertThat(Credentials.masked(parse(jobs.replace("SECRET2", "other")), stored)
                        .yaml())
                .contains("(changed)");
        assertThatThrownBy(() -> Credentials.unmasked(parse(shown.replace("cache", "elsewhere")), stored))
                .hasMessageContaining("must be given again");
    }
}
