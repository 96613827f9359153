package io.gossamer.storage.trace.internal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class LiteralTest {
    /** Few letters give many near misses. Neighbours in value provoke the borrows of a search in words. */
    private static final List<String> LETTERS = List.of("a", "a", "a", "`", "b", "A", "\0", "\1", "é", "失", "😀");

    private final Random random = new Random(Long.getLong("seed", 1));

    private String text(int lettersMax) {
        StringBuilder text = new StringBuilder();
        for (int left = random.nextInt(lettersMax + 1); left > 0; left--) {
            text.append(LETTERS.get(random.nextInt(LETTERS.size())));
        }
        return text.toString();
    }

    @Test
    void findsWhatIndexOfFindsInEveryRange() {
        int found = 0;
        for (int round = 0; round < 50_000; round++) {
            String wanted = text(random.nextBoolean() ? 3 : 12);
            byte[] bytes = (text(20) + (random.nextBoolean() ? wanted : "") + text(10)).getBytes(UTF_8);
            int to = bytes.length - random.nextInt(Math.min(bytes.length, 9) + 1);
            int from = random.nextInt(to / 2 + 1);
            int expected =
                    new String(bytes, 0, to, ISO_8859_1).indexOf(new String(wanted.getBytes(UTF_8), ISO_8859_1), from);
            assertThat(Literal.of(wanted).find(bytes, from, to)).isEqualTo(expected);
            assertThat(Literal.of(wanted).isAt(bytes, from, to)).isEqualTo(expected == from);
            found += expected >= 0 ? 1 : 0;
        }
        assertThat(found).isBetween(10_000, 40_000);
    }

    @Test
    void aLoneSurrogateOccursNowhere() {
        byte[] bytes = "what? 💩".getBytes(UTF_8);
        assertThat(Literal.of("\udca9").find(bytes, 0, bytes.length)).isEqualTo(-1);
    }

    @Test
    void aNeedleIgnoresCaseOnlyIfItIsToldTo() {
        byte[] bytes = "the connection was REFUSED again".getBytes(UTF_8);
        assertThat(new Needle("Refused", true, false, false).find(bytes, 0, bytes.length))
                .isEqualTo(19);
        assertThat(new Needle("Refused", false, false, false).find(bytes, 0, bytes.length))
                .isEqualTo(bytes.length);
    }
}
