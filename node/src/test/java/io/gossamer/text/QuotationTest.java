package io.gossamer.text;

import static org.assertj.core.api.Assertions.assertThat;

import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Chars;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QuotationTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "1234:C 01 Jan 2027 10:00:00.123 # ",
                "2027-01-01  9:55:38 0 [Warning] ",
                "2027-01-01 09:55:38.120 UTC [77] ",
                "2027/01/01 09:55:38 [emerg] 12#12: *7 ",
                "[01-Jan-2027 09:55:50] ",
                "[webserver] 3bbf45ae-135c-4599-b709-95af55019b1c ",
                "[1] WARNING C-0x563a4b615900: ",
                "1798970926: ",
                "[httpd] [500] - ",
                ": (gw_backend.c.274) ",
                ""
            })
    void aQuotationStartsAtTheMessage(String header) {
        assertThat(Quotation.withoutHeader(header + "[Errno 13] denied")).isEqualTo("[Errno 13] denied");
    }

    @Test
    void theReasonAtTheEndIsKept() {
        assertThat(Quotation.shorten(
                        "Failed opening the temp RDB file temp-1234.rdb (in server root dir /var/lib/redis/sessions) for saving: Permission denied",
                        100))
                .startsWith("Failed opening the temp RDB file … ")
                .endsWith("for saving: Permission denied");
    }

    @Test
    void theLastFieldOfAnObjectIsNoReason() {
        assertThat(Quotation.shorten("undefined method `limit' for #<Issue id: 2, subject: 'a b', closed: nil>", 48))
                .isEqualTo("undefined method `limit' for #<Issue id: 2, …");
    }

    @Property(seed = "1", tries = 300)
    void nothingIsLongerThanAllowed(
            @ForAll @Chars({'a', 'b', ' ', ':', '…'}) String text, @ForAll @IntRange(max = 60) int lengthMax) {
        assertThat(Quotation.shorten(text, lengthMax)).hasSizeLessThanOrEqualTo(lengthMax);
        assertThat(Quotation.shorten(text, text.length())).isEqualTo(text);
    }
}
