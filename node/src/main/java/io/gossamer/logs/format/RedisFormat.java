package io.gossamer.logs.format;

import io.gossamer.telemetry.attributes.LogAttributes;
import java.util.regex.Matcher;
import org.jspecify.annotations.Nullable;

/** The log of Redis and Valkey: {@code PID:ROLE TIME MARK MESSAGE}. */
final class RedisFormat extends HeaderFormat {
    RedisFormat() {
        super("redis", " ([-.*#]) ");
    }

    @Override
    @Nullable
    WrittenTime time(String text) {
        Cursor in = new Cursor(text, 0);
        return in.number(1, 9) >= 0 && in.skip(":") && in.skipOneOf("MSCX") && in.skip(" ")
                ? TimeParser.at(text, in.at)
                : null;
    }

    @Override
    void refine(ParsedLine line, Matcher header) {
        line.put(LogAttributes.PID, line.text.substring(0, line.text.indexOf(':')));
        line.setLevel(
                switch (header.group(1)) {
                    case "#" -> "warning";
                    case "*" -> "notice";
                    default -> "debug";
                });
    }
}
