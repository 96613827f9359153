package io.gossamer.telemetry.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ZipkinJsonTest {
    @ParameterizedTest
    @CsvSource({"error, '', true", "otel.status_code, ERROR, true", "otel.status_code, OK, false"})
    void eitherConventionMarksAFailure(String tag, String value, boolean failed) throws Exception {
        String json = "[{\"traceId\":\"a\",\"id\":\"b\",\"tags\":{\"%s\":\"%s\"}}]".formatted(tag, value);

        assertThat(ZipkinJson.read(json.getBytes(UTF_8)).get(0).error()).isEqualTo(failed);
    }
}
