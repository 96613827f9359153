package io.gossamer.alerting.match;

import io.gossamer.alerting.match.LabelMatcher.Operator;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads {@code node=db*} or <code>{node=~"db.*", severity!="info"}</code>. */
final class MatcherParser {
    private static final Pattern HEAD = Pattern.compile("\\s*\"?([^\\s{}!=~,\"]+)\"?\\s*(=~|!~|!=|==?)\\s*");

    /** A comma or space ends an unquoted value only before another matcher: values such as {@code n1, n2} contain both. */
    private static final Pattern NEXT = Pattern.compile("[,\\s](?=[\\w./-]++\\s*+(?:=|![=~]))|,$");

    private final String text;
    private int position;

    MatcherParser(String input) {
        String stripped = input.strip();
        boolean braced = stripped.startsWith("{") && stripped.endsWith("}");
        text = braced ? stripped.substring(1, stripped.length() - 1).strip() : stripped;
    }

    List<LabelMatcher> parse() {
        List<LabelMatcher> matchers = new ArrayList<>();
        while (position < text.length()) {
            matchers.addAll(matcher());
            while (position < text.length() && isSeparator(text.charAt(position))) {
                position++;
            }
        }
        return matchers;
    }

    private static boolean isSeparator(char c) {
        return c == ',' || Character.isWhitespace(c);
    }

    private List<LabelMatcher> matcher() {
        Matcher head = HEAD.matcher(text).region(position, text.length());
        if (!head.lookingAt()) {
            throw new IllegalArgumentException("'" + text.substring(position)
                    + "' is not a matcher: use LABEL=VALUE, LABEL!=VALUE, LABEL=~REGEX or LABEL!~REGEX");
        }
        position = head.end();
        String name = head.group(1);
        Operator operator = switch (head.group(2)) {
            case "=~" -> Operator.MATCHES;
            case "!~" -> Operator.NOT_MATCHES;
            case "!=" -> Operator.NOT_EQUAL;
            default -> Operator.EQUAL;
        };
        if (text.startsWith("\"", position) || text.startsWith("'", position)) {
            return List.of(new LabelMatcher(name, operator, quoted()));
        }
        String value = unquoted();
        if (operator == Operator.NOT_EQUAL && value.endsWith("*")) {
            return List.of(new LabelMatcher(
                    name,
                    Operator.NOT_MATCHES,
                    LabelMatcher.simple(name, value).withoutPrefix().value()));
        }
        return operator == Operator.EQUAL
                ? LabelMatcher.unquoted(name, value)
                : List.of(new LabelMatcher(name, operator, value));
    }

    private String unquoted() {
        int start = position;
        Matcher next = NEXT.matcher(text);
        position = next.find(start) ? next.start() : text.length();
        int end = position;
        while (end > start && isSeparator(text.charAt(end - 1))) {
            end--;
        }
        return text.substring(start, end);
    }

    /** Unknown escapes keep their backslash, so {@code "db\d"} means what it appears to. */
    private String quoted() {
        char quote = text.charAt(position++);
        StringBuilder value = new StringBuilder();
        while (position < text.length()) {
            char c = text.charAt(position++);
            if (c == quote) {
                return value.toString();
            }
            if (c == '\\' && position < text.length() && ("n\\" + quote).indexOf(text.charAt(position)) >= 0) {
                char escaped = text.charAt(position++);
                value.append(escaped == 'n' ? '\n' : escaped);
            } else {
                value.append(c);
            }
        }
        throw new IllegalArgumentException("'" + text + "' has no closing quote");
    }
}
