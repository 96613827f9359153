package io.gossamer.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimesTest {
    private static final Instant NOW = Instant.parse("2026-03-10T12:00:00Z");
    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1h30m | PT90M
            1h 30min | PT90M
            1.5H | PT90M
            2w | P14D
            250µs | PT0.00025S
            PT5M | PT5M
            0 | PT0S
            """)
    void readsDurations(String text, Duration expected) {
        assertThat(Durations.parse(text)).isEqualTo(expected);
        assertThat(Durations.parse(Durations.format(expected))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2026-03-01T10:00:00+01:00 | 2026-03-01T09:00:00Z
            2026-03-01 10:00 | 2026-03-01T09:00:00Z
            2026-03-01 9:00:00,5 -0500 | 2026-03-01T14:00:00.5Z
            2026-03-01 10:00 Asia/Tokyo | 2026-03-01T01:00:00Z
            20260301T100000Z | 2026-03-01T10:00:00Z
            2026-03-01 | 2026-02-28T23:00:00Z
            10:00 | 2026-03-10T09:00:00Z
            yesterday | 2026-03-08T23:00:00Z
            1772359200 | 2026-03-01T10:00:00Z
            1772359200000 | 2026-03-01T10:00:00Z
            3600 | 2026-03-10T11:00:00Z
            2 hours ago | 2026-03-10T10:00:00Z
            now-2h | 2026-03-10T10:00:00Z
            +2h | 2026-03-10T14:00:00Z
            """)
    void readsTimes(String text, Instant expected) {
        assertThat(Times.parse(text, NOW, BERLIN)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            20260301 | write 2026-03-01 for the date, or 20260301s
            01/03/2026 | either order
            2026-10-25 02:30 | add +02:00 or +01:00
            2026-03-29 02:30 | does not exist
            2026-03-01 10:00 IST | ambiguous
            2026-02-30 | not a valid date
            1M | m for minutes
            1h30 | not a duration
            99999999999999999999w | ten years
            soon | not a time
            """)
    void namesAmbiguityAndErrors(String text, String problem) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Times.parse(text, NOW, BERLIN))
                .withMessageContaining(problem);
    }
}
