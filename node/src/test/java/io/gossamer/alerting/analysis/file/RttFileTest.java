package io.gossamer.alerting.analysis.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RttFileTest {
    private static List<RttFile.Point> read(String text) throws IOException {
        return RttFile.read(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)), RttFile.Options.AUTOMATIC)
                .points();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "time,rtt\n2026-03-14T15:00:00Z,1234.5",
                "\uFEFFPing report;;\r\nExported;14.03.2026\r\n\r\nZeit;RTT (ms)\r\n14.03.2026 15:00;1.234,5\r\n;\r\nMittel;3",
                "sep=,\nrtt,time\n\"1,234.5\",\"March 14, 2026 3:00 PM\"",
                "#\tdate\ttime\thost\tlatency\n1\t3/14/26\t15:00:00\tdb\t1234,5 ms",
                "epoch|rtt_seconds\n1773500400000|1.2345",
                "1773500400   1234.5",
                "1773500400,１２３４．５",
                "time;rtt\n46095,625;1234,5",
                "time,rtt_us\n14-Mar-2026 16:00:00 +01:00,1234500"
            })
    void spellingsGiveTheSamePoint(String text) throws IOException {
        assertThat(read(text)).singleElement().satisfies(point -> {
            assertThat(point.row()).isZero();
            assertThat(Instant.ofEpochMilli(point.millis())).isEqualTo("2026-03-14T15:00:00Z");
            assertThat(point.rttSeconds()).isCloseTo(1.2345, within(1e-9));
        });
    }

    @Test
    void anotherLanguageOrCodePageIsNamed() {
        assertThatThrownBy(() -> read("Zeit;RTT\n14. Oktober 2026 15:00;12")).hasMessageContaining("in English");
        byte[] latin = "time,rtt (µs)\n1773500400,12".getBytes(StandardCharsets.ISO_8859_1);
        assertThatThrownBy(() -> RttFile.read(new ByteArrayInputStream(latin), RttFile.Options.AUTOMATIC))
                .hasMessageContaining("line 1 is not UTF-8");
    }

    @Test
    void rowsWithoutAReplyKeepTheirIndex() throws IOException {
        assertThat(read("t,rtt\n1,\n2,timeout\n3,-3\n4,20"))
                .filteredOn(point -> point.rttSeconds() > 0)
                .extracting(RttFile.Point::row)
                .containsExactly(3);
    }

    @Test
    void theDateOrderFollowsFromTheWholeFileAndNewestFirstIsReversed() throws IOException {
        assertThat(read("03/02/2026 00:01,5\n03/01/2026 23:59,5"))
                .extracting(point -> point.row() + " " + Instant.ofEpochMilli(point.millis()))
                .containsExactly("1 2026-03-01T23:59:00Z", "0 2026-03-02T00:01:00Z");
    }

    @Test
    void badInputNamesTheLine() {
        assertThatThrownBy(() -> read("time,rtt\n1,5\n2,fast\n3,5"))
                .hasMessageStartingWith("line 3: 'fast' is not an RTT");
        assertThatThrownBy(() -> read("time,rtt\n1,5\nsoon,5\n3,5"))
                .hasMessageStartingWith("line 3: 'soon' is not a time");
        assertThatThrownBy(() -> read("time,rtt\n1,5,25")).hasMessageStartingWith("line 2 has more columns");
        assertThatThrownBy(() -> read("")).hasMessageStartingWith("found no rows");
    }
}
