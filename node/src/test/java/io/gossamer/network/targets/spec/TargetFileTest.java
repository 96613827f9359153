package io.gossamer.network.targets.spec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossamer.proto.AddTargetRequest;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TargetFileTest {
    private static final String SAMPLE = """
            defaults:
              every: 1m30s
              follow_redirects: true
              labels: {team: web}
            targets:
              - http://bücher.test/café
              - tcp://db:5432
              - name: api
                url: https://api.test/health
                bearer_token: ${TOKEN}
                expect_status: [200, 3xx]
                expect_body: 'a{1,3}, b'
                labels: {tier: 1}
                body: |
                  one
                  two
            """;

    @TempDir
    Path dir;

    @Test
    void defaultsAreMergedWhereTheyApply() throws Exception {
        List<AddTargetRequest> targets = read(SAMPLE, "UTF-8");

        assertThat(targets)
                .extracting(AddTargetRequest::getName)
                .containsExactly("http://xn--bcher-kva.test/caf%C3%A9", "tcp://db:5432", "api");
        assertThat(targets)
                .extracting(target -> target.getOptions().getFollowRedirects())
                .containsExactly(true, false, true);
        AddTargetRequest api = targets.get(2);
        assertThat(api.getEverySeconds()).isEqualTo(90);
        assertThat(api.getExpectStatus()).isEqualTo("200,3xx");
        assertThat(api.getLabelsMap()).isEqualTo(Map.of("team", "web", "tier", "1"));
        assertThat(api.getOptions().getHeadersMap()).isEqualTo(Map.of("Authorization", "Bearer abc"));
        assertThat(api.getOptions().getExpectBodyList()).containsExactly("a{1,3}, b");
        assertThat(api.getOptions().getBody()).isEqualTo("one\ntwo\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void windowsFilesReadLikeCleanOnes(String encoding) throws Exception {
        assertThat(read("\uFEFF" + SAMPLE.replace("\n", "\r\n"), encoding)).isEqualTo(read(SAMPLE, "UTF-8"));
    }

    @Test
    void everyInvalidTargetIsReportedWithItsLine() {
        String text = """
                targets:
                  - dns://192.0.2.1/a..test
                  - url: tcp://db:1
                    method: POST
                  - {url: 'http://a', expect_body: '('}
                  - {url: 'http://a', expect_body: '((a{999}){999}){999}'}
                  - {url: 'http://a', headers: {A: "SECRET\\r\\nB: c"}}
                  - {url: 'http://a', labels: {severity: low}}
                  - {url: 'http://a', ca_file: none.pem}
                  - {url: 'http://a', evry: 1s}
                  - http://u:SECRET@a:99999
                  - http://a
                  - http://a
                """;

        assertThatThrownBy(() -> read(text, "UTF-8"))
                .hasMessageContainingAll(
                        ":2: url: the name has an empty label",
                        ":4: method: does not apply to tcp",
                        ":5: expect_body: '(' is not",
                        ":6: expect_body: nested",
                        ":7: headers: A must be",
                        ":8: labels: 'severity'",
                        ":9: ca_file: cannot read",
                        ":10: evry: unknown key (did you mean 'every'?)",
                        ":11: url: the port",
                        ":13: the name 'http://a' is already used")
                .hasMessageNotContaining("SECRET");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "targets:"})
    void aTruncatedFileIsNotAnEmptyList(String text) {
        assertThatThrownBy(() -> read(text, "UTF-8")).hasMessageContaining("'targets: []'");
    }

    private List<AddTargetRequest> read(String text, String encoding) throws Exception {
        return TargetFile.read(
                Files.write(dir.resolve("targets.yaml"), text.getBytes(Charset.forName(encoding))),
                Map.of("TOKEN", "abc"),
                true,
                new ArrayList<>());
    }
}
