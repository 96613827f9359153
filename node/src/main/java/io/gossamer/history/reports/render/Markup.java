package io.gossamer.history.reports.render;

import io.gossamer.text.Escape;
import java.util.Locale;
import java.util.stream.Stream;

/** Builds an HTML document in which every text argument is escaped. */
public final class Markup {
    private final StringBuilder html = new StringBuilder();

    /** Begins the document, and leaves its {@code style} element open. */
    public Markup(String title) {
        add(
                "<!doctype html>\n<html lang=\"en\"><head><meta charset=\"utf-8\"><meta name=\"viewport\" content=\"width=device-width,initial-scale=1\"><title>%s</title><style>",
                title);
    }

    /** Appends markup with placeholders as in {@link String#format}. */
    public Markup add(String markup, Object... arguments) {
        return raw(String.format(
                Locale.ROOT,
                markup,
                Stream.of(arguments)
                        .map(argument -> argument instanceof String text ? Escape.html(text) : argument)
                        .toArray()));
    }

    /** Appends constant markup. */
    public Markup raw(String markup) {
        html.append(markup);
        return this;
    }

    @Override
    public String toString() {
        return html.toString();
    }
}
