package io.gossamer.telemetry.clean;

import io.gossamer.text.Escape;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.io.JsonStringEncoder;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;

/** Replaces the values of fields within a log line, and leaves the rest as it was written. */
final class LineFields {
    /** As lenient as the reader of log files. */
    private static final JsonFactory JSON = JsonFactory.builder()
            .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
            .enable(JsonReadFeature.ALLOW_UNESCAPED_CONTROL_CHARS)
            .enable(JsonReadFeature.ALLOW_TRAILING_COMMA)
            .build();

    private static final int NAME_CHARS_MAX = 1_024;
    private static final Pattern KEY = Pattern.compile("(?<![\\w.@/-])([\\w.@/-]++)=");
    private static final Pattern VALUE = Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"?|\\S++");
    private static final Pattern PARAMETER_VALUE = Pattern.compile("[^\\s&\"]++");

    /** As Python, Ruby, PHP and Node.js print a dictionary, and as JSON within a quoted string has it. */
    private static final Pattern QUOTED_KEY = Pattern.compile(
            "(?:[\"']([\\w.@/-]++)\\\\?[\"'] ?(?::|=>)|:(\\w++) ?=>|[{,]\\s*+(\\w++):(?= [\"'{\\[\\d])) ?");

    /** One of the groups is the value. A list or dictionary counts up to its first closing bracket. */
    private static final Pattern PRINTED_VALUE = Pattern.compile(
            "\"((?:[^\"\\\\]++|\\\\.)*+)|'((?:[^'\\\\]++|\\\\.)*+)|\\\\\"((?:[^\"\\\\]++|\\\\\\\\\\\\.|\\\\[^\"])*+)|\\[([^\\]]*+)|\\{([^}]*+)|([^\\s,}\\]]++)");

    private static final Pattern JSON_SCALAR = Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"?|[\\w.+-]++");

    private final String line;
    private final BinaryOperator<String> replacer;
    private final StringBuilder result = new StringBuilder();
    private final int start;
    private int copied;

    private LineFields(String line, int start, BinaryOperator<String> replacer) {
        this.line = line;
        this.start = start;
        this.replacer = replacer;
        copied = start;
    }

    /**
     * Passes each value of a line's JSON object to a function, with its dotted name. Text around the object, and after a syntax error, has
     * the empty name.
     */
    static String inJson(String line, BinaryOperator<String> replacer) {
        int start = line.indexOf('{');
        return start < 0 ? replacer.apply("", line) : new LineFields(line, start, replacer).rewrite();
    }

    private String rewrite() {
        try (JsonParser in = JSON.createParser(
                ObjectReadContext.empty(), line.substring(start).toCharArray())) {
            in.nextToken();
            readValue(in, "");
        } catch (JacksonException malformed) {
            if (copied == start) {
                return replacer.apply("", line);
            }
        }
        return replacer.apply("", line.substring(0, start)) + result + replacer.apply("", line.substring(copied));
    }

    private void readValue(JsonParser in, String name) {
        if (in.currentToken().isStructStart()) {
            for (int index = 0; !in.nextToken().isStructEnd(); index++) {
                String key = Integer.toString(index);
                if (in.currentToken() == JsonToken.PROPERTY_NAME) {
                    key = in.currentName();
                    in.nextToken();
                }
                readValue(in, name.isEmpty() ? key : Escape.truncate(name, NAME_CHARS_MAX) + "." + key);
            }
        } else if (in.currentToken() != JsonToken.VALUE_NULL) {
            replaceScalar(in, name);
        }
    }

    private void replaceScalar(JsonParser in, String name) {
        int from = start + (int) in.currentTokenLocation().getCharOffset();
        String value = in.getString();
        int to = in.currentToken() == JsonToken.VALUE_STRING
                ? start + (int) in.currentLocation().getCharOffset()
                : from + value.length();
        String replacement = replacer.apply(name, value);
        if (replacement.equals(value)) {
            result.append(line, copied, to);
        } else {
            result.append(line, copied, from).append('"');
            JsonStringEncoder.getInstance().quoteAsString(replacement, result);
            result.append('"');
        }
        copied = to;
    }

    /** Masks {@code key=value}, as logfmt and the query of a URL have it. */
    static String maskPairs(String text, Predicate<String> keys) {
        StringBuilder masked = new StringBuilder();
        int end = 0;
        for (Matcher key = KEY.matcher(text); key.find(); ) {
            if (key.start() >= end && !isSymbol(text, key) && keys.test(key.group(1))) {
                boolean inUrl = key.start() > 0 && "?&".indexOf(text.charAt(key.start() - 1)) >= 0;
                Matcher value = (inUrl ? PARAMETER_VALUE : VALUE).matcher(text).region(key.end(), text.length());
                if (value.lookingAt()) {
                    // A pair may stand at the end of a quoted message.
                    boolean closesQuote =
                            value.group().endsWith("\"") && !value.group().startsWith("\"");
                    masked.append(text, end, key.end()).append(Redactor.MASK);
                    end = value.end() - (closesQuote ? 1 : 0);
                }
            }
        }
        return end == 0 ? text : masked.append(text, end, text.length()).toString();
    }

    /** Ruby's {@code :key=>value} is left to {@link #maskPrinted}. */
    private static boolean isSymbol(String text, Matcher key) {
        return text.startsWith(":", key.start() - 1) && text.startsWith(">", key.end());
    }

    /** Masks {@code 'key': value} and {@code "key"=>value}. */
    static String maskPrinted(String text, Predicate<String> keys) {
        StringBuilder masked = new StringBuilder();
        int copied = 0;
        for (Matcher key = QUOTED_KEY.matcher(text); key.find(); ) {
            if (key.start() >= copied && keys.test(key.group(matchedGroup(key)))) {
                Matcher value = PRINTED_VALUE.matcher(text).region(key.end(), text.length());
                if (value.lookingAt()) {
                    int group = matchedGroup(value);
                    masked.append(text, copied, value.start(group)).append(Redactor.MASK);
                    copied = value.end();
                }
            }
        }
        return copied == 0 ? text : masked.append(text, copied, text.length()).toString();
    }

    private static int matchedGroup(Matcher match) {
        int group = 1;
        while (match.start(group) < 0) {
            group++;
        }
        return group;
    }

    /** Turns the masked numbers of a JSON object into strings, so that it can still be parsed, and so can the JSON that it wraps. */
    static String quoteMasks(String json, int wrappings) {
        if (!json.startsWith("{\"") || !json.contains(Redactor.MASK)) {
            return json;
        }
        String quoted = JSON_SCALAR
                .matcher(json)
                .replaceAll(scalar ->
                        scalar.group().startsWith("\"") || !scalar.group().contains(Redactor.MASK) ? "$0" : "\"$0\"");
        return wrappings == 0
                ? quoted
                : inJson(quoted, (path, value) -> path.isEmpty() ? value : quoteMasks(value, wrappings - 1));
    }

    /** Masks a value, which must not be empty, wherever no letter or digit adjoins it. */
    static String maskValue(String text, String value) {
        StringBuilder masked = new StringBuilder();
        int end = 0;
        for (int at = text.indexOf(value); at >= 0; at = text.indexOf(value, Math.max(end, at + 1))) {
            if (!isWordPart(text, at - 1) && !isWordPart(text, at + value.length())) {
                masked.append(text, end, at).append(Redactor.MASK);
                end = at + value.length();
            }
        }
        return end == 0 ? text : masked.append(text, end, text.length()).toString();
    }

    private static boolean isWordPart(String text, int at) {
        return at >= 0 && at < text.length() && Character.isLetterOrDigit(text.charAt(at));
    }
}
