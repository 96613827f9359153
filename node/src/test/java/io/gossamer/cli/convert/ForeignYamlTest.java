package io.gossamer.cli.convert;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class ForeignYamlTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "'global:\n\tscrape_interval: 1m\n' | :2: invalid YAML: this line is indented with a tab",
                "'global:\n\u00a0\u00a0scrape_interval: 1m\n' | :2: no-break space <U+00A0> next to a key",
                "'global:\n  scrape_interval:\u00a01m\n' | :2: no-break space <U+00A0> next to a key",
                "'global:\n  password: *hunter2\n' | :2: invalid YAML: undefined alias"
            })
    void anErrorNamesItsLineAndItsCause(String text, String message) throws IOException {
        Path file = Files.writeString(directory.resolve("prometheus.yml"), text);

        assertThatThrownBy(() -> ForeignYaml.read(file))
                .hasMessageContaining(file + message)
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void utf16WithoutAByteOrderMarkIsNamed() throws IOException {
        for (Charset charset : List.of(UTF_16LE, UTF_16BE)) {
            Path file = Files.writeString(directory.resolve("prometheus.yml"), "global: {}\n", charset);

            assertThatThrownBy(() -> ForeignYaml.read(file)).hasMessageContaining("UTF-16 without a byte order mark");
        }
    }
}
