package io.gossamer.metrics.scrape;

import io.gossamer.promql.model.Formats;
import io.gossamer.promql.model.Labels;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.IntPredicate;

/** Reads the lines of Prometheus' text format and of OpenMetrics. Methods throw {@link IllegalArgumentException} for a malformed line. */
final class TextFormat {
    private final String line;
    private int position;

    /**
     * A line with a sample.
     *
     * @param series the metric's name and labels, as they were written
     */
    record Sample(String series, double value, OptionalLong timeMillis) {}

    /** A {@code # HELP}, {@code # TYPE} or {@code # UNIT} line. */
    record Comment(String keyword, String metric, String text) {}

    private TextFormat(String line) {
        this.line = line;
    }

    /** OpenMetrics gives times in seconds, and may add an exemplar, which is skipped. */
    static Sample sample(String line, boolean openMetrics) {
        TextFormat in = new TextFormat(line);
        in.name();
        int end = in.position;
        if (in.accept('{')) {
            while (in.peek() != '}') {
                if (in.peek() == '"') {
                    in.skipQuoted();
                } else {
                    in.next();
                }
            }
            end = ++in.position;
        }
        double value = number(in.word());
        String time = in.word();
        if (time.isEmpty() || (openMetrics && time.equals("#"))) {
            return new Sample(line.substring(0, end), value, OptionalLong.empty());
        }
        String rest = in.word();
        if (!Double.isFinite(number(time)) || !(rest.isEmpty() || (openMetrics && rest.equals("#")))) {
            throw new IllegalArgumentException("expected only a value and a timestamp");
        }
        return new Sample(
                line.substring(0, end), value, OptionalLong.of(Math.round(number(time) * (openMetrics ? 1000 : 1))));
    }

    /** Explains a malformed line whose start shows the cause. */
    static Optional<String> foreignContent(String line) {
        if (line.replace("\uFEFF", "").stripLeading().startsWith("<")) {
            return Optional.of("it looks like HTML or XML; check the port and metrics_path");
        }
        return line.startsWith("\uFEFF")
                ? Optional.of("it starts with a byte-order mark; serve UTF-8 without one")
                : Optional.empty();
    }

    /** Empty if the name is quoted. */
    static String metric(String series) {
        return new TextFormat(series).name();
    }

    private static double number(String word) {
        return Formats.parse(word).orElseThrow(() -> new IllegalArgumentException("expected a number"));
    }

    static Map<String, String> labels(String series) {
        TextFormat in = new TextFormat(series);
        Map<String, String> labels = new HashMap<>();
        String metric = in.name();
        if (!metric.isEmpty()) {
            labels.put(Labels.NAME, metric);
        }
        for (boolean open = in.accept('{'); open && !in.accept('}'); ) {
            boolean quoted = in.peek() == '"';
            String name = quoted ? in.quoted() : in.name();
            boolean isMetric = quoted && !in.accept('=');
            if (name.isEmpty() || (!quoted && !in.accept('='))) {
                throw new IllegalArgumentException("expected a label name and =");
            }
            if (labels.put(isMetric ? Labels.NAME : name, isMetric ? name : in.quoted()) != null) {
                throw new IllegalArgumentException("a label is repeated");
            }
            // Prometheus does not insist on the comma.
            in.accept(',');
        }
        if (labels.getOrDefault(Labels.NAME, "").isEmpty()) {
            throw new IllegalArgumentException("expected a metric name");
        }
        return labels;
    }

    /** Nothing for any other comment. */
    static Optional<Comment> comment(String line) {
        TextFormat in = new TextFormat(line);
        in.accept('#');
        String keyword = in.word();
        if (!List.of("HELP", "TYPE", "UNIT").contains(keyword)) {
            return Optional.empty();
        }
        String metric;
        try {
            metric = in.peek() == '"' ? in.quoted() : in.word();
        } catch (IllegalArgumentException unclosedQuote) {
            return Optional.empty();
        }
        return Optional.of(new Comment(
                keyword, metric, unescape(line.substring(in.position).strip())));
    }

    /** The next character after white space. */
    private char peek() {
        while (position < line.length() && (line.charAt(position) == ' ' || line.charAt(position) == '\t')) {
            position++;
        }
        return position < line.length() ? line.charAt(position) : '\n';
    }

    private char next() {
        if (position >= line.length()) {
            throw new IllegalArgumentException("the line ends too early");
        }
        return line.charAt(position++);
    }

    private boolean accept(char wanted) {
        boolean found = peek() == wanted;
        position += found ? 1 : 0;
        return found;
    }

    private String word() {
        return take(c -> c != ' ' && c != '\t');
    }

    private String name() {
        return Character.isDigit(peek())
                ? ""
                : take(c -> c == '_' || c == ':' || (c < 0x80 && Character.isLetterOrDigit(c)));
    }

    private String take(IntPredicate wanted) {
        peek();
        int start = position;
        while (position < line.length() && wanted.test(line.charAt(position))) {
            position++;
        }
        return line.substring(start, position);
    }

    private void skipQuoted() {
        if (!accept('"')) {
            throw new IllegalArgumentException("expected a quoted label value");
        }
        for (char c = next(); c != '"'; c = next()) {
            if (c == '\\') {
                next();
            }
        }
    }

    private String quoted() {
        peek();
        int start = position + 1;
        skipQuoted();
        return unescape(line.substring(start, position - 1));
    }

    /** An unknown escape stays as it is. */
    private static String unescape(String text) {
        StringBuilder out = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            int escape = text.charAt(i) == '\\' && i + 1 < text.length() ? "\\\"n".indexOf(text.charAt(i + 1)) : -1;
            out.append(escape < 0 ? text.charAt(i) : "\\\"\n".charAt(escape));
            i += escape < 0 ? 0 : 1;
        }
        return out.toString();
    }
}
