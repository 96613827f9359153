package io.gossamer.logs.logql;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.logs.push.LokiPush;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.internal.EntryRow;
import io.gossamer.storage.trace.internal.LogText;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/** The parsers read bytes and skip what a query does not want. They must agree with Jackson and with the JDK's regular expressions. */
@NullMarked
class ParsersTest {
    private static final int ROUNDS = Integer.getInteger("fuzz.rounds", 4_000);
    private static final JsonFactory JACKSON = new JsonFactory();
    private static final Origin PUSHED = new Origin(
            Origin.of("shop").resource(),
            "",
            InstrumentationScope.newBuilder().setName(LokiPush.SCOPE).build(),
            "");
    private static final List<String> KEYS = List.of(
            "a", "b", "a_b", "a.b", "1", "é", "a😀", "", "a_rather_long-key", " a ", " ", "b ", "\\u0061", "a\\\"");
    private static final List<String> TEXTS =
            List.of("", "x", "null", "two words", "Ошибка 😀", "a=b", "say \\\"hi\\\"", "c:\\\\", "\\u00e9\\n\\t");
    private static final List<String> SCALARS = List.of("0", "-1.50", "2e10", "1E-2", "502", "true", "false", "null");

    private final Random random = new Random(Long.getLong("seed", 1));

    private <T> T pick(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private String several(int most, String separator, Supplier<String> part) {
        return Stream.generate(part).limit(random.nextInt(most + 1)).collect(Collectors.joining(separator));
    }

    /** Half of the texts lose their end, or gain or lose a character. */
    private String damaged(String text, String characters) {
        int at = text.offsetByCodePoints(0, random.nextInt(text.codePointCount(0, text.length()) + 1));
        return switch (random.nextInt(6)) {
            case 0 -> text.substring(0, at);
            case 1 ->
                text.substring(0, at) + characters.charAt(random.nextInt(characters.length())) + text.substring(at);
            case 2 ->
                at == text.length() ? text : text.substring(0, at) + text.substring(text.offsetByCodePoints(at, 1));
            default -> text;
        };
    }

    private static LogLine run(String stage, String text, WantedLabels wanted) {
        LogEntry entry = new LogEntry(
                PUSHED,
                LogRecord.newBuilder()
                        .setBody(AnyValue.newBuilder().setStringValue(text))
                        .build());
        LogLine line = new LogLine(LogStream.of(PUSHED, "n1"), new EntryRow(entry), wanted);
        assertThat(LogPipeline.parse("{} | " + stage).apply(line)).isTrue();
        return line;
    }

    /** Compares all labels, and then each one as a query that wants no other would see it. */
    private static void compare(String stage, String text, Map<String, String> expected) {
        Map<String, String> all =
                run(stage, text, WantedLabels.ALL).extractedLabels().toMap();
        all.remove(LogLine.ERROR_DETAILS);
        assertThat(all).as("%s of %s", stage, text).isEqualTo(expected);
        for (String name : expected.keySet()) {
            LogLine line = run(stage, text, WantedLabels.of(Set.of(name), false));
            assertThat(line.get(name)).as("%s by %s of %s", name, stage, text).isEqualTo(expected.get(name));
            assertThat(line.hasFailed()).isEqualTo(expected.containsKey(LogLine.ERROR));
        }
    }

    private static void put(Map<String, String> labels, String key, String value) {
        if (!value.isEmpty()) {
            labels.putIfAbsent(LogText.labelName(key), value);
        }
    }

    private String space() {
        return pick(List.of("", "", "", " ", "\t\r\n"));
    }

    private String object(int depth) {
        return "{" + space() + several(5, ",", () -> space() + '"' + pick(KEYS) + '"' + space() + ":" + value(depth))
                + "}";
    }

    private String value(int depth) {
        String value = switch (random.nextInt(depth < 3 ? 6 : 4)) {
            case 0, 1 -> '"' + pick(TEXTS) + '"';
            case 2, 3 -> pick(SCALARS);
            case 4 -> object(depth + 1);
            default -> "[" + space() + several(3, ",", () -> value(depth + 1)) + "]";
        };
        return space() + value + space();
    }

    private String json() {
        return pick(List.of("", "", " ", "\u2003\f")) + damaged(object(0), "{}[]\",:\\0.e-x\1é ");
    }

    @Test
    void jsonHasTheFieldsThatJacksonFindsBeforeAnyError() {
        int malformed = 0;
        for (int round = 0; round < ROUNDS; round++) {
            String text = json();
            Map<String, String> expected = new TreeMap<>();
            try (JsonParser in = JACKSON.createParser(ObjectReadContext.empty(), text.stripLeading())) {
                if (in.nextToken() != JsonToken.START_OBJECT) {
                    throw new IOException("not an object");
                }
                readFields(in, "", expected);
            } catch (IOException | JacksonException invalid) {
                expected.put(LogLine.ERROR, JsonStage.ERROR);
                malformed++;
            }
            compare("json", text, expected);
        }
        assertThat(malformed).isBetween(ROUNDS / 5, ROUNDS / 2);
    }

    private static void readFields(JsonParser in, String prefix, Map<String, String> labels) throws IOException {
        for (String key = in.nextName(); key != null; key = in.nextName()) {
            switch (in.nextToken()) {
                case START_OBJECT -> readFields(in, joined(prefix, key), labels);
                case START_ARRAY, VALUE_NULL -> in.skipChildren();
                default -> put(labels, joined(prefix, key), in.getString());
            }
        }
    }

    private static String joined(String prefix, String key) {
        return Stream.of(prefix, key.strip()).filter(part -> !part.isEmpty()).collect(Collectors.joining("_"));
    }

    @Test
    void jsonTrimsKeysAndSkipsBlankOnesAsLokiDoes() {
        compare("json", "{\" u \":\"1\"}", Map.of("u", "1"));
        compare("json", "{\"\":{\"u\":\"1\"}}", Map.of("u", "1"));
        compare("json", "{\"a \":{\" \":{\"\\tb c\\u00a0\":1}},\"d\":{\"\":2}}", Map.of("a_b_c", "1", "d", "2"));
        compare("unpack", "{\" 1\":\"x\"}", Map.of("_1", "x"));
    }

    @Test
    void halfOfASurrogatePairBecomesTheReplacementCharacter() {
        String escaped = "\"\\ud83d \\ud83d\\ude00 \\ude00\"";
        Map<String, String> expected = Map.of("u", "\ufffd 😀 \ufffd");
        for (String stage : List.of("json", "json u", "unpack")) {
            compare(stage, "{\"u\":" + escaped + "}", expected);
        }
        compare("logfmt", "u=" + escaped, expected);
    }

    @Test
    void aJsonPathLeadsWhereItDoesInJackson() {
        int found = 0;
        for (int round = 0; round < 4 * ROUNDS; round++) {
            String text = json();
            String path = pick(List.of("a", "b", "[\"é\"]", "[\"1\"]", "a.b", "b[0]", "a[1]", "a[0].a", "[1]"));
            Map<String, String> expected = new TreeMap<>();
            try {
                put(expected, "v", valueAt(text.stripLeading(), JsonStage.path(path)));
            } catch (IOException | JacksonException invalid) {
                expected.put(LogLine.ERROR, JsonStage.ERROR);
            }
            found += expected.containsKey("v") ? 1 : 0;
            compare("json v=`" + path + "`", text, expected);
        }
        assertThat(found).isGreaterThan(ROUNDS / 8);
    }

    private static String valueAt(String text, List<Object> path) throws IOException {
        try (JsonParser in = JACKSON.createParser(ObjectReadContext.empty(), text.toCharArray())) {
            if (in.nextToken() == null || !in.currentToken().isStructStart()) {
                throw new IOException("not an object or array");
            }
            for (Object step : path) {
                if (!enter(in, step)) {
                    return "";
                }
            }
            if (in.currentToken().isScalarValue()) {
                return in.currentToken() == JsonToken.VALUE_NULL ? "" : in.getString();
            }
            int start = (int) in.currentTokenLocation().getCharOffset();
            return text.substring(
                    start, (int) in.skipChildren().currentLocation().getCharOffset());
        }
    }

    private static boolean enter(JsonParser in, Object step) throws IOException {
        if (!in.currentToken().isStructStart()) {
            return false;
        }
        for (int index = 0; !in.nextToken().isStructEnd(); index++) {
            Object here = index;
            if (in.currentToken() == JsonToken.PROPERTY_NAME) {
                here = in.currentName();
                in.nextToken();
            }
            if (here.equals(step)) {
                return true;
            }
            in.skipChildren();
        }
        return false;
    }

    @Test
    void jsonBoundsItsNestingAndItsKeys() {
        Map<String, String> failed = Map.of(LogLine.ERROR, JsonStage.ERROR);
        compare("json", "{\"a\":".repeat(32) + 1 + "}".repeat(32), Map.of("a" + "_a".repeat(31), "1"));
        compare("json", "{\"a\":".repeat(33) + 1 + "}".repeat(33), failed);
        compare("json", "{\"a\":" + "[".repeat(100_000), failed);
        compare("json v=`b`", "{\"a\":" + "[".repeat(100_000), failed);
        compare("json", "{\"" + "é".repeat(1_024) + "\":1}", Map.of("_".repeat(1_024), "1"));
        compare("json", "{\"" + "a".repeat(1_024) + "\":1}", Map.of("a".repeat(1_024), "1"));
        compare("json", "{\"" + "a".repeat(1_025) + "\":1}", failed);
    }

    @Test
    void logfmtHasThePairsThatARegularExpressionFinds() {
        String bare = "[^\\x00- =\"]";
        for (int round = 0; round < ROUNDS; round++) {
            boolean strict = random.nextBoolean();
            Pattern token = Pattern.compile(
                    "(?:(" + bare + "++)=(\"(?:[^\"\\\\]|\\\\.)*+(\")?|" + (strict ? bare : "[^\\x00- ]") + "*+)|"
                            + bare + "*+)([^\\x00- ]*+)[\\x00- ]?",
                    Pattern.DOTALL);
            String text = damaged(
                    several(
                            6,
                            pick(List.of(" ", "\t ")),
                            () -> pick(KEYS) + pick(List.of("=\"" + pick(TEXTS) + '"', "=" + pick(TEXTS), ""))),
                    "\"=\\ é");
            Map<String, String> expected = new TreeMap<>();
            for (Matcher pair = token.matcher(text); pair.find() && !expected.containsKey(LogLine.ERROR); ) {
                boolean quoted = pair.group(2) != null && pair.group(2).startsWith("\"");
                if (!pair.group(4).isEmpty() || (quoted && pair.group(3) == null)) {
                    put(expected, LogLine.ERROR, strict ? "LogfmtParserErr" : "");
                } else if (pair.group(1) != null) {
                    put(expected, pair.group(1), quoted ? unquoted(pair.group(2)) : pair.group(2));
                }
            }
            compare(strict ? "logfmt --strict" : "logfmt", text, expected);
            if (!strict) {
                compare(
                        "logfmt v=`a_b`",
                        text,
                        expected.containsKey("a_b") ? Map.of("v", expected.get("a_b")) : Map.of());
            }
        }
    }

    private static String unquoted(String value) {
        return Pattern.compile("\\\\(?:([\"\\\\nrt])|u(\\p{XDigit}{4}))")
                .matcher(value.substring(1, value.length() - 1))
                .replaceAll(escape -> Matcher.quoteReplacement(
                        escape.group(1) != null
                                ? escape.group().translateEscapes()
                                : Character.toString(Integer.parseInt(escape.group(2), 16))));
    }

    @Test
    void logfmtReadsOnUntilEveryKeyHasAValue() {
        compare("logfmt", "a= a=\"\" b=1 a=2 a=3", Map.of("a", "2", "b", "1"));
        compare("logfmt v=`a.b`", "a_b=1 a.b=2", Map.of("v", "2"));
        compare("logfmt v=`a`, w=`a`, b", "a=1 a=2 b=3", Map.of("v", "1", "w", "1", "b", "3"));
    }

    @Test
    void strictLogfmtCountsCharactersAndNotBytes() {
        assertThat(run("logfmt --strict", "é=失 a==b", WantedLabels.ALL).get(LogLine.ERROR_DETAILS))
                .isEqualTo("malformed pair at character 5");
    }

    @Test
    void aPatternCapturesWhatLazyGroupsDo() {
        List<String> pieces = List.of("a", "b", " ", "\" ", "é", "😀", "a long piece ");
        int captured = 0;
        for (int round = 0; round < ROUNDS; round++) {
            String first = pick(List.of("", "", "a"));
            StringBuilder pattern = new StringBuilder(first);
            StringBuilder regex = new StringBuilder(first);
            List<String> names = new ArrayList<>();
            for (int left = random.nextInt(4); left >= 0; left--) {
                names.add(left > 0 && random.nextBoolean() ? "_" : "c" + left);
                String after = left == 0 && random.nextBoolean() ? "" : pick(pieces);
                pattern.append('<')
                        .append(names.get(names.size() - 1))
                        .append('>')
                        .append(after);
                regex.append("(.*?)(?:")
                        .append(after.isEmpty() ? "" : Pattern.quote(after) + "|")
                        .append("\\z)");
            }
            String text = several(16, "", () -> pick(pieces));
            Matcher match = Pattern.compile(regex.toString()).matcher(text);
            Map<String, String> expected = new TreeMap<>();
            for (int group = match.lookingAt() ? names.size() : 0; group > 0; group--) {
                put(expected, names.get(group - 1), match.group(group));
            }
            expected.remove("_");
            captured += expected.isEmpty() ? 0 : 1;
            compare("pattern `" + pattern + "`", text, expected);
        }
        assertThat(captured).isGreaterThan(ROUNDS / 4);
    }
}
