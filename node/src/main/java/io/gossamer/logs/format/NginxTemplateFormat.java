package io.gossamer.logs.format;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** An access log that is described by the text of an nginx {@code log_format}. */
final class NginxTemplateFormat implements LogFormat {
    private static final Pattern VARIABLE = Pattern.compile("\\$(?:\\{(\\w+)}|(\\w+))");
    private static final Pattern QUOTED = Pattern.compile("'([^']*)'|\"((?:[^\"\\\\]++|\\\\.)*+)\"");

    /** The text before each variable, and after the last. */
    private final List<String> literals = new ArrayList<>();

    private final List<String> variables = new ArrayList<>();

    /** Takes the format's text, or the whole directive as it stands in nginx.conf. */
    NginxTemplateFormat(String setting) {
        String template = setting.strip();
        if (template.startsWith("log_format") || template.startsWith("'")) {
            template = QUOTED.matcher(template)
                    .results()
                    .map(part -> Objects.requireNonNullElse(part.group(1), part.group(2)))
                    .collect(Collectors.joining());
        }
        template = template.replace("\\t", "\t").replace("\\\"", "\"");
        Matcher variable = VARIABLE.matcher(template);
        int end = 0;
        while (variable.find()) {
            String name = Objects.requireNonNullElse(variable.group(1), variable.group(2));
            if (end == 0 || variable.start() > end) {
                literals.add(template.substring(end, variable.start()));
                variables.add(name);
            } else if (name.equals("request_uri") || name.equals("uri")) {
                literals.add("");
                variables.add(name);
            } else if (!List.of("is_args", "args", "query_string").contains(name)) {
                throw new IllegalArgumentException(
                        "$" + name + " directly follows another variable; put a separator between them");
            }
            end = variable.end();
        }
        if (variables.isEmpty()) {
            throw new IllegalArgumentException("the log_format has no variable, such as $status");
        }
        literals.add(template.substring(end));
    }

    @Override
    public String name() {
        return "log_format";
    }

    @Override
    public @Nullable ParsedLine parse(String text) {
        Cursor in = new Cursor(text, 0);
        if (!in.skip(literals.get(0))) {
            return null;
        }
        ParsedLine line = new ParsedLine(this, text);
        AccessFields request = new AccessFields();
        for (int i = 0; i < variables.size(); i++) {
            String name = variables.get(i);
            int end = endOfValue(text, in.at, i);
            if (end < 0) {
                return null;
            }
            String value = text.substring(in.at, end);
            in.at = end + literals.get(i + 1).length();
            if (name.equals("time_local") || name.equals("time_iso8601") || name.equals("msec")) {
                line.time = TimeParser.ofField(value);
            } else if (name.equals("status") && (value.length() != 3 || Cursor.whole(value) < 0)) {
                return null;
            } else if (!request.setVariable(name, value) && !TraceIds.set(line, name, value)) {
                line.put(name, value);
            }
        }
        return request.addTo(line);
    }

    private int endOfValue(String text, int start, int index) {
        String name = variables.get(index);
        String next = literals.get(index + 1);
        if (next.isEmpty()) {
            return index == variables.size() - 1 ? text.length() : text.indexOf('/', start);
        }
        int from = start;
        if (name.equals("time_local") || name.equals("time_iso8601")) {
            WrittenTime time = TimeParser.at(text, start);
            from = time == null ? text.length() : time.end();
        } else if (name.equals("request") && next.startsWith(" ")) {
            from = Math.max(start, text.indexOf(" HTTP/", start) + 1);
        }
        boolean list = next.startsWith(" ") && (name.startsWith("upstream_") || name.endsWith("forwarded_for"));
        for (int at = from; at < text.length(); at++) {
            if (list && text.startsWith(" : ", at)) {
                at += 2;
            } else if (text.startsWith(next, at)) {
                return at;
            } else if (text.charAt(at) == '\\' || (list && text.startsWith(", ", at))) {
                at++;
            }
        }
        return -1;
    }

    @Override
    public boolean continues(ParsedLine first, ParsedLine next) {
        return false;
    }
}
