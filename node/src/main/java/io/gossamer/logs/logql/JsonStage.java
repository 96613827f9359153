package io.gossamer.logs.logql;

import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.internal.LineProjection;
import io.gossamer.storage.trace.internal.LineValues;
import io.gossamer.storage.trace.internal.LogText;
import io.gossamer.text.Escape;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The parsers {@code json} and {@code unpack}. */
final class JsonStage extends ParserStage {
    static final String ERROR = "JSONParserErr";

    private static final String MALFORMED = "the line is not valid JSON, or is nested too deeply";
    private static final Pattern STEP = Pattern.compile("(?:^|\\.)([^.\\[\\]\"]++)|\\[\"([^\"]*+)\"]|\\[(\\d{1,9})]");

    private final Map<String, List<Object>> paths;
    private final List<String> labels;
    private final boolean unpacks;

    /** @param paths the keys and indexes that lead to each label's value; empty for all fields */
    JsonStage(Map<String, List<Object>> paths, boolean unpacks) {
        this.paths = paths;
        this.unpacks = unpacks;
        labels = List.copyOf(paths.keySet());
    }

    static List<Object> path(String expression) {
        List<Object> path = new ArrayList<>();
        Matcher step = STEP.matcher(expression).useAnchoringBounds(false);
        for (int at = 0; path.isEmpty() || at < expression.length(); at = step.end()) {
            if (!step.region(at, expression.length()).lookingAt()) {
                throw new IllegalArgumentException("a JSON path has only fields and indexes, as in a.b[0][\"c\"]");
            }
            path.add(
                    step.group(3) != null ? Integer.valueOf(step.group(3)) : step.group(step.group(1) != null ? 1 : 2));
        }
        return path;
    }

    @Override
    public boolean apply(LogLine line) {
        if (paths.isEmpty() && !unpacks && line.row().isParsedJson() && StoredFields.extract(line)) {
            return true;
        }
        LineValues values = valuesOf(line);
        if (!line.isRewritten()
                && !line.row().isPlain()
                && line.row().entry().log().getBody().hasKvlistValue()) {
            Map<String, String> fields = new LinkedHashMap<>();
            flatten("", line.row().entry().log().getBody(), fields);
            extractParsed(line, fields);
        } else if (values.size() > 0 && paths.isEmpty()) {
            extractFields(line, values);
        } else if (values.size() > 0 && (values.tag(0) == JsonPathReader.OBJECT || !wasParsed(line))) {
            extractPaths(line, values);
        } else if (wasParsed(line)) {
            String text = line.text().stripLeading();
            extractParsed(line, Map.of("msg", text, "message", text));
        } else {
            line.fail(ERROR, "the line is not a JSON object");
        }
        return true;
    }

    /** Whether the line may be the message of a JSON object whose other fields have become attributes or the level. */
    private static boolean wasParsed(LogLine line) {
        return !line.isRewritten()
                && !line.stream().isPushed()
                && !line.stream().isFollowed()
                && (line.stream().lacksLines() || line.row().fieldCount() > 0);
    }

    private void extractParsed(LogLine line, Map<String, String> fields) {
        if (paths.isEmpty()) {
            fields.forEach((name, value) -> {
                if (line.wanted.contains(name)) {
                    line.extract(name, value);
                }
            });
        }
        paths.forEach((label, path) -> {
            String name = LogText.labelName(path.stream().map(Object::toString).reduce("", JsonStage::nested));
            line.extract(label, fields.getOrDefault(name, line.get(name)));
        });
    }

    private static void flatten(String prefix, AnyValue map, Map<String, String> fields) {
        for (KeyValue field : map.getKvlistValue().getValuesList()) {
            if (field.getValue().hasKvlistValue()) {
                flatten(Escape.truncate(nested(prefix, field.getKey()), 256), field.getValue(), fields);
            } else {
                fields.putIfAbsent(
                        LogText.labelName(nested(prefix, field.getKey())), Attributes.text(field.getValue()));
            }
        }
    }

    /** Joins a key to those of the enclosing objects. As in Loki, it loses the white space around it, and adds nothing if it is blank. */
    private static String nested(String outer, String key) {
        int from = 0;
        int to = key.length();
        while (from < to && isSpace(key.charAt(from))) {
            from++;
        }
        while (from < to && isSpace(key.charAt(to - 1))) {
            to--;
        }
        String inner = key.substring(from, to);
        return outer.isEmpty() ? inner : inner.isEmpty() ? outer : outer + "_" + inner;
    }

    /** Unicode's property White_Space. */
    private static boolean isSpace(char c) {
        return (c >= '\t' && c <= '\r') || c == 0x85 || Character.isSpaceChar(c);
    }

    @Override
    LineProjection projectionFor(WantedLabels wanted) {
        if (paths.isEmpty()) {
            return new JsonFieldReader(unpacks ? KeyFilter.ALL : wanted.keys(), unpacks);
        }
        return new JsonPathReader(paths.entrySet().stream()
                .map(path -> new JsonPathReader.Path(
                        path.getValue().stream().map(JsonPathReader.Step::new).toList(),
                        wanted.contains(path.getKey())))
                .toList());
    }

    private void extractFields(LogLine line, LineValues values) {
        Deque<String> outer = new ArrayDeque<>(0);
        String prefix = "";
        for (int i = 0; i < values.size(); i++) {
            switch (values.tag(i)) {
                case JsonFieldReader.ENTER -> {
                    outer.push(prefix);
                    prefix = nested(prefix, JsonSyntax.decode(values.text(i)));
                }
                case JsonFieldReader.LEAVE -> prefix = outer.pop();
                case JsonFieldReader.KEY ->
                    extractField(line, nested(prefix, JsonSyntax.decode(values.text(i))), values.text(i + 1));
                case JsonFieldReader.MALFORMED -> line.fail(ERROR, MALFORMED);
                default -> {}
            }
        }
    }

    private void extractField(LogLine line, String key, String scalar) {
        String name = LogText.labelName(key);
        if (unpacks && key.equals("_entry")) {
            line.rewrite(JsonSyntax.decode(scalar));
        } else if (line.wanted.contains(name) && !scalar.equals("null")) {
            line.extract(name, JsonSyntax.decode(scalar));
        }
    }

    /** An object or array is extracted as it was written. */
    private void extractPaths(LogLine line, LineValues values) {
        for (int i = 1; i < values.size(); i++) {
            if (values.tag(i) == JsonPathReader.MALFORMED) {
                line.fail(ERROR, MALFORMED);
            } else {
                line.extract(labels.get(values.tag(i)), JsonSyntax.decode(values.text(i)));
            }
        }
    }
}
