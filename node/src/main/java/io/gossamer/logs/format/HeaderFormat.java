package io.gossamer.logs.format;

import io.gossamer.telemetry.attributes.LogAttributes;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A format whose lines have a timestamp, then a header that a regular expression describes, then the message. */
abstract class HeaderFormat implements LogFormat {
    private static final int HEADER_CHARS_MAX = 400;
    private static final Map<String, String> ATTRIBUTES = new TreeMap<>();

    static {
        ATTRIBUTES.put("pid", LogAttributes.PID);
        ATTRIBUTES.put("thread", "thread.name");
        ATTRIBUTES.put("logger", "logger.name");
        ATTRIBUTES.put("client", LogAttributes.CLIENT);
        ATTRIBUTES.put("user", "user.name");
        ATTRIBUTES.put("database", "db.namespace");
    }

    private record Layout(Pattern pattern, Map<String, String> attributeByGroup, boolean hasLevel) {
        static Layout of(String expression) {
            Map<String, String> attributes = new TreeMap<>(ATTRIBUTES);
            attributes.keySet().removeIf(group -> !expression.contains("(?<" + group + ">"));
            return new Layout(Pattern.compile(expression), attributes, expression.contains("(?<level>"));
        }
    }

    private final String name;
    private final List<Layout> layouts;

    /** @param headers alternatives for what follows the time. The group {@code level} and those in {@link #ATTRIBUTES} are read. */
    HeaderFormat(String name, String... headers) {
        this.name = name;
        layouts = Stream.of(headers).map(Layout::of).toList();
    }

    @Override
    public final String name() {
        return name;
    }

    /** Finds the timestamp, by default at the start of the line or behind a bracket there. */
    @Nullable
    WrittenTime time(String text) {
        return TimeParser.at(text, text.startsWith("[") ? 1 : 0);
    }

    /** Reads whatever the named groups do not cover. */
    void refine(ParsedLine line, Matcher header) {}

    @Override
    public @Nullable ParsedLine parse(String text) {
        WrittenTime time = time(text);
        if (time == null) {
            return null;
        }
        for (Layout layout : layouts) {
            Matcher header = layout.pattern()
                    .matcher(text)
                    .region(time.end(), Math.min(text.length(), time.end() + HEADER_CHARS_MAX));
            if (header.lookingAt()) {
                ParsedLine line = new ParsedLine(this, text);
                line.time = time;
                line.messageStart = header.end();
                layout.attributeByGroup().forEach((group, key) -> line.put(key, header.group(group)));
                if (layout.hasLevel()) {
                    line.setLevel(header.group("level"));
                }
                refine(line, header);
                TraceIds.find(line, time.end());
                return line;
            }
        }
        return null;
    }
}
