package io.gossamer.metrics.scrape;

import java.io.IOException;
import java.io.Reader;
import org.jspecify.annotations.Nullable;

/** Splits a response into lines as Prometheus does: only at a line feed, and not inside the quotes of a sample. */
final class TextLines {
    private enum State {
        START,
        SAMPLE,
        QUOTED,
        ESCAPED,
        COMMENT
    }

    private final Reader in;
    private final char[] buffer = new char[8_192];
    private final StringBuilder line = new StringBuilder();
    private int position;
    private int limit;
    private int lineFeeds;
    private int number;

    TextLines(Reader in) {
        this.in = in;
    }

    /** Where the last line began, counted from 1. */
    int number() {
        return number;
    }

    /** Null at the end. */
    @Nullable
    String next() throws IOException {
        number = lineFeeds + 1;
        line.setLength(0);
        State state = State.START;
        while (position < limit || fill()) {
            char c = buffer[position++];
            if (c == '\n') {
                lineFeeds++;
                if (state != State.QUOTED) {
                    return line.toString();
                }
            }
            line.append(c);
            state = after(state, c);
        }
        return line.isEmpty() ? null : line.toString();
    }

    private static State after(State state, char c) {
        return switch (state) {
            case START -> c == '#' ? State.COMMENT : Character.isWhitespace(c) ? state : State.SAMPLE;
            case SAMPLE -> c == '"' ? State.QUOTED : state;
            case QUOTED -> c == '"' ? State.SAMPLE : c == '\\' ? State.ESCAPED : state;
            case ESCAPED -> State.QUOTED;
            case COMMENT -> state;
        };
    }

    private boolean fill() throws IOException {
        position = 0;
        limit = in.read(buffer);
        return limit > 0;
    }
}
