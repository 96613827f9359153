package io.gossamer.text;

import java.math.BigDecimal;
import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** Formats one RFC 4180 record, for exports and the command line. */
public final class CsvLine {
    private CsvLine() {}

    /** Includes the line's end. Text is escaped, a double has no exponent, and null is an empty field. */
    public static String of(List<? extends @Nullable Object> values) {
        StringJoiner line = new StringJoiner(",", "", "\r\n");
        for (Object value : values) {
            if (value instanceof String text) {
                line.add(Escape.csv(text));
            } else if (value instanceof Double number) {
                line.add(BigDecimal.valueOf(number).toPlainString());
            } else {
                line.add(value == null ? "" : value.toString());
            }
        }
        return line.toString();
    }
}
