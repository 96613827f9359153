package io.gossamer.config;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.gossamer.config.value.RawValue;
import io.gossamer.config.value.RawValue.Mapping;
import io.gossamer.config.value.RawValue.Scalar;
import io.gossamer.config.value.RawValue.Sequence;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Writes raw values as text that {@link YamlSource} reads back unchanged. */
@NullMarked
final class RawText {

    /** The reader takes every scalar but null as text, so numbers and switches need no quotes. */
    private static final Pattern PLAIN = Pattern.compile("(?!(?i:null)$)[\\w/][\\w./:%+@=-]*(?<!:)");

    private static final Pattern ESCAPED =
            Pattern.compile("[\"\\\\\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}\\x{FEFF}\\x{FFFE}\\x{FFFF}]");

    private RawText() {}

    /** One setting per line, which keeps diffs short. */
    static String yaml(RawValue root) {
        return block(root).stream().map(line -> line + "\n").collect(Collectors.joining());
    }

    private static List<String> block(RawValue raw) {
        List<String> lines = new ArrayList<>();
        if (raw instanceof Mapping mapping) {
            mapping.fields().forEach((name, value) -> {
                Optional<String> inline = inline(value);
                lines.add(scalar(name) + ":" + inline.map(text -> " " + text).orElse(""));
                if (inline.isEmpty()) {
                    block(value).forEach(line -> lines.add("  " + line));
                }
            });
        } else if (raw instanceof Sequence sequence) {
            for (RawValue item : sequence.items()) {
                List<String> inner = inline(item).map(List::of).orElseGet(() -> block(item));
                for (int i = 0; i < inner.size(); i++) {
                    lines.add((i == 0 ? "- " : "  ") + inner.get(i));
                }
            }
        }
        return lines;
    }

    private static Optional<String> inline(RawValue raw) {
        if (raw instanceof Mapping mapping) {
            return mapping.fields().isEmpty() ? Optional.of("{}") : Optional.empty();
        }
        if (raw instanceof Sequence sequence) {
            return sequence.items().isEmpty() ? Optional.of("[]") : Optional.empty();
        }
        return Optional.of(raw instanceof Scalar scalar ? scalar(scalar.text()) : "null");
    }

    private static String scalar(String text) {
        return PLAIN.matcher(text).matches()
                ? text
                : '"'
                        + ESCAPED.matcher(text)
                                .replaceAll(found -> Matcher.quoteReplacement(
                                        escape(found.group().charAt(0))))
                        + '"';
    }

    private static String escape(char c) {
        return switch (c) {
            case '"', '\\' -> "\\" + c;
            case '\n' -> "\\n";
            default -> String.format("\\u%04x", (int) c);
        };
    }

    static JsonElement json(RawValue raw) {
        if (raw instanceof Mapping mapping) {
            JsonObject object = new JsonObject();
            mapping.fields().forEach((name, value) -> object.add(name, json(value)));
            return object;
        }
        if (raw instanceof Sequence sequence) {
            JsonArray array = new JsonArray();
            sequence.items().forEach(item -> array.add(json(item)));
            return array;
        }
        return raw instanceof Scalar scalar ? new JsonPrimitive(scalar.text()) : JsonNull.INSTANCE;
    }
}
