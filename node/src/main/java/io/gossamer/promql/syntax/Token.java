package io.gossamer.promql.syntax;

import io.gossamer.promql.model.Formats;

/**
 * One token of a query.
 *
 * @param text the content of a string, or the source text of any other token
 * @param number the value of a number, or the seconds of a duration
 */
record Token(Kind kind, String text, double number, int start, int end) {
    enum Kind {
        WORD,
        NUMBER,
        STRING,
        SYMBOL,
        END
    }

    /** Keywords ignore case. */
    boolean is(String symbolOrKeyword) {
        return (kind == Kind.SYMBOL || kind == Kind.WORD) && text.equalsIgnoreCase(symbolOrKeyword);
    }

    String describe() {
        return kind == Kind.END ? "end of input" : (kind == Kind.STRING ? "string " : "") + Formats.quote(text);
    }
}
