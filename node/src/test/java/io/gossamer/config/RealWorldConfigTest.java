package io.gossamer.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Configuration as people paste, template and save it. */
class RealWorldConfigTest {
    private static final String SAMPLE =
            "node:\n  name: n1\n  tags:\n    site: Zürich\n    spare:\nhistory:\n  retention: 2w\n"
                    + "  disk_free_min: 1.5GB\nalerting:\n  repeat_after: 1h30m\napi:\n  allowed_origins: ['https://Ops.test:443/gossamer/']\n";
    private static final Map<String, String> ENVIRONMENT = Map.of("MESH_SHARED_SECRET", "sixteen: letters # $1");

    @TempDir
    Path dir;

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void windowsFilesReadLikeCleanOnes(String encoding) throws Exception {
        GossamerConfig config = load(("\uFEFF" + SAMPLE.replace("\n", "\r\n")).getBytes(Charset.forName(encoding)));

        assertThat(config).isEqualTo(load(SAMPLE));
        assertThat(config.node().tags()).isEqualTo(Map.of("site", "Zürich", "spare", ""));
        assertThat(config.history().retention()).hasDays(14);
        assertThat(config.history().diskFreeMinBytes()).isEqualTo(1_500_000_000L);
        assertThat(config.alerting().repeatAfter()).hasMinutes(90);
        assertThat(config.api().allowedOrigins()).containsExactly("https://ops.test");
    }

    @Test
    void aLegacyCodePageIsReportedWithItsLine() {
        assertThatThrownBy(() -> load(SAMPLE.getBytes(Charset.forName("windows-1252"))))
                .hasMessageContaining("line 4 is not UTF-8");
    }

    @Test
    void anEmojiIsReadAtTheParsersBufferBoundary() throws Exception {
        for (int padding = 1020; padding < 1028; padding++) {
            assertThat(load("#".repeat(padding) + "😀\nnode: {name: n1}\n#😀")
                            .node()
                            .name())
                    .isEqualTo("n1");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "probe:\n  period:\u00a02s|no-break space",
                "probe:\n  period:\u00a02s\n  window: 9s|no-break space",
                "probe:\n  period\u00a0: 2s|no-break space",
                "probe:\n\u00a0\u00a0period: 2s|no-break space",
                "probe:\n  \u200bperiod: 2s|zero width space",
                "log:\n  level: info\u00a0|'info<U+00A0>'",
                "log:\n  level: \033info|control character U+001B",
                "log:\n  level: 'info\n\n\n|invalid YAML",
                "node:\n  data_dir: \"C:\\data\"|single quotes",
                "network:\n  secret: !sixteen-letters-long|quote a value",
                "network:\n  secret: &sixteen-letters-long|quote a value",
                "network:\n  secret: ${SHORT}|unexpanded placeholder",
                "alerting:\n  webhooks: ['https://hooks.test/***']|the mask",
                "alerting:\n  webhooks: ['https://hooks.test:99999/']|1 to 65535",
                "api:\n  allowed_origins: ['https://ops.test:99999']|1 to 65535",
                "config: {expand_env: true}\nnetwork: {secret: '${UNSET}'}|UNSET is unset"
            })
    void errorsNameLineAndCause(String textAndCause) {
        String[] parts = textAndCause.split("\\|", -1);

        assertThatThrownBy(() -> load(parts[0]))
                .isInstanceOf(ConfigException.class)
                .hasMessageContainingAll("gossamer.yaml:2: ", parts[1]);
    }

    @Test
    void webhooksTakeWhatABrowserTakes() throws Exception {
        List<GossamerConfig.Webhook> webhooks =
                load("alerting:\n  webhooks: ['http://Web_App:8080/', 'http://u:pw@bücher.test/café']")
                        .alerting()
                        .webhooks();

        assertThat(webhooks)
                .extracting(GossamerConfig.Webhook::url)
                .containsExactly("http://web_app:8080/", "http://u:pw@xn--bcher-kva.test/caf%C3%A9");
        assertThat(webhooks.get(0).name()).isEqualTo("Web_App");
    }

    @ParameterizedTest
    @CsvSource({"${1}, false", "${1}:${2}, false", "${host}:9100, false", "${1}:${PORT}, true"})
    void theGroupsOfARelabellingRuleAreNoPlaceholders(String replacement, boolean warns) throws Exception {
        GossamerConfig config = load(
                "metrics: {scrape_configs: [{job_name: j, relabel_configs: [{source_labels: [a], regex: '(?P<host>.+):(.+)', target_label: b, replacement: '"
                        + replacement + "'}]}]}");

        assertThat(config.warnings())
                .filteredOn(warning -> warning.contains("placeholder"))
                .hasSize(warns ? 1 : 0);
    }

    @Test
    void placeholdersAreExpandedOnlyOnRequest() throws Exception {
        String text = "network:\n  secret: ${MESH_SHARED_SECRET}\n";
        GossamerConfig literal = load(text);
        GossamerConfig expanded =
                load(text + "config: {expand_env: true}\nnode: {name: '${UNSET:-n7}', tags: {a: '$${B}'}}");

        assertThat(literal.network().secret()).isEqualTo("${MESH_SHARED_SECRET}");
        assertThat(literal.warnings())
                .anyMatch(warning -> warning.contains(":2: network.secret looks like an unexpanded"));
        assertThat(expanded.network().secret()).isEqualTo("sixteen: letters # $1");
        assertThat(expanded.node().name()).isEqualTo("n7");
        assertThat(expanded.node().tags()).containsEntry("a", "${B}");
        assertThat(expanded.warnings()).noneMatch(warning -> warning.contains("placeholder"));
    }

    @Test
    void anUnrelatedVariableIsOnlyAWarning() throws Exception {
        assertThat(ConfigLoader.loadAll(Optional.empty(), Map.of("GOSSAMER_VERSION", "1"), Map.of())
                        .warnings())
                .contains("GOSSAMER_VERSION is not a configuration variable and is ignored");
    }

    private GossamerConfig load(String text) throws Exception {
        return load(text.getBytes(StandardCharsets.UTF_8));
    }

    private GossamerConfig load(byte[] bytes) throws Exception {
        return ConfigLoader.load(Optional.of(Files.write(dir.resolve("gossamer.yaml"), bytes)), ENVIRONMENT, Map.of());
    }
}
