package io.gossamer.control;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
class QuotedTextsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "declined",
                "level=error msg=\"card 4111\"",
                "msg=\"\" user=\" ann\" card=4111",
                "\"GET /4111\" 500 \"-\" \"curl\"",
                "{\"msg\": \"declined\", \"card\":\"4111\"}",
                "relation \"cards\" lacks 4111",
                "level=error msg=\"card 41…"
            })
    void aLineIsOneQuotationWithItsOwnMarks(String line) {
        for (String sentence : List.of(
                "Its last error was \"%s\", from pay at 10:00",
                "pay reports \"%s\"; db reports \"disk is full\"",
                "{job=\"pay\",zone=\"a\"} keeps logging \"%s\" (9 a minute)",
                "pay crashed; last line: \"%s\"")) {
            assertThat(QuotedTexts.replace(sentence.formatted(line), quoted -> quoted.equals(line) ? "gone" : quoted))
                    .isEqualTo(sentence.formatted("gone"));
        }
    }
}
