package io.gossamer.notify.sms;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SmsTextTest {
    @Test
    void encodesTheGsmAlphabetAndItsExtension() {
        assertThat(SmsText.of("@_Aä€à→", 1).encode(0, (byte) 0)).asHexString().isEqualTo("0011417B1B657F2D3E");
    }

    @ParameterizedTest
    @CsvSource({
        "a,160,1", "a,161,2", "a,306,2", "a,307,3", "[,80,1", "[,153,3", "ж,70,1", "ж,71,2", "😀,35,1", "😀,67,3"
    })
    void splitsBetweenCharacters(String character, int count, int segments) {
        SmsText sms = SmsText.of(character.repeat(count), 10);
        assertThat(sms.segments())
                .hasSize(segments)
                .allMatch(segment -> segment.replace(character, "").isEmpty());
        assertThat(sms.text()).isEqualTo(character.repeat(count));
    }

    @Test
    void dropsTheLinkBeforeCuttingTheText() {
        assertThat(SmsText.of("a".repeat(150) + " https://mesh.example.org/", 1).text())
                .isEqualTo("a".repeat(150));
        assertThat(SmsText.of("a".repeat(200) + "ж", 1).text()).isEqualTo("a".repeat(157) + "...");
    }
}
