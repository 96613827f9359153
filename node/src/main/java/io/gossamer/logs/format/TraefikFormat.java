package io.gossamer.logs.format;

import java.util.regex.Matcher;

/** Traefik's own log since version 3, which is zerolog's console layout. Version 2 writes logfmt. */
final class TraefikFormat extends HeaderFormat {
    TraefikFormat() {
        super("traefik_error", " (?<level>TRC|DBG|INF|WRN|ERR|FTL|PNC) (?:(?<logger>[^ :]++):\\d++ > )?");
    }

    @Override
    void refine(ParsedLine line, Matcher header) {
        LogfmtFormat.readPairs(new Cursor(line.text, header.end())).forEach(line::put);
    }
}
