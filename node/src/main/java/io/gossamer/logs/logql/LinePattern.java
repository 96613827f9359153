package io.gossamer.logs.logql;

import io.gossamer.storage.trace.internal.LineProjection;
import io.gossamer.storage.trace.internal.LineValues;
import io.gossamer.storage.trace.internal.Literal;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** An expression such as {@code <ip> - <_> "<method>}, as a parser or a line filter. */
final class LinePattern extends ParserStage {
    private static final Pattern CAPTURE = Pattern.compile("<([A-Za-z_]\\w*+)>");
    private static final String UNNAMED = "_";

    /** What stands before each capture, and after the last. */
    private final List<String> texts = new ArrayList<>();

    private final Literal[] literals;
    private final List<String> captures = new ArrayList<>();

    private LinePattern(String text) {
        int end = 0;
        for (Matcher capture = CAPTURE.matcher(text); capture.find(); end = capture.end()) {
            if (end > 0 && capture.start() == end) {
                throw new IllegalArgumentException("a pattern needs text between two captures");
            }
            texts.add(text.substring(end, capture.start()));
            captures.add(capture.group(1));
        }
        texts.add(text.substring(end));
        literals = texts.stream().map(Literal::of).toArray(Literal[]::new);
    }

    static LinePattern parser(String text) {
        LinePattern pattern = new LinePattern(text);
        List<String> names =
                pattern.captures.stream().filter(name -> !name.equals(UNNAMED)).toList();
        if (names.isEmpty() || Set.copyOf(names).size() < names.size()) {
            throw new IllegalArgumentException(
                    "a pattern needs a named capture such as <status>, and each name only once");
        }
        return pattern;
    }

    static LinePattern filter(String text) {
        LinePattern pattern = new LinePattern(text);
        if (!pattern.captures.stream().allMatch(UNNAMED::equals)) {
            throw new IllegalArgumentException("a pattern in a line filter can only have the capture <_>");
        }
        return pattern;
    }

    List<String> texts() {
        return texts;
    }

    @Override
    public boolean apply(LogLine line) {
        LineValues values = valuesOf(line);
        for (int i = 0; i < values.size(); i++) {
            line.extract(captures.get(values.tag(i)), values.text(i));
        }
        return true;
    }

    @Override
    LineProjection projectionFor(WantedLabels wanted) {
        int[] numbers = IntStream.range(0, captures.size())
                .filter(number -> !captures.get(number).equals(UNNAMED) && wanted.contains(captures.get(number)))
                .toArray();
        return (bytes, from, to, values) -> capture(numbers, bytes, from, to, values);
    }

    /** Reads up to the last of the wanted captures, and tags each with its number. */
    private void capture(int[] wanted, byte[] bytes, int from, int to, LineValues values) {
        if (!literals[0].isAt(bytes, from, to)) {
            return;
        }
        for (int number = 0, next = 0, at = from + literals[0].length(); next < wanted.length && at < to; number++) {
            Literal after = literals[number + 1];
            int found = after.length() == 0 ? -1 : after.find(bytes, at, to);
            int end = found < 0 ? to : found;
            if (number == wanted[next]) {
                values.add(number, at, end);
                next++;
            }
            at = end + after.length();
        }
    }

    /** Whether a whole line has this form. */
    boolean matches(byte[] bytes, int from, int to) {
        if (!literals[0].isAt(bytes, from, to)) {
            return false;
        }
        int at = from + literals[0].length();
        if (captures.isEmpty()) {
            return at == to;
        }
        for (int number = 1; number < captures.size(); number++) {
            int found = literals[number].find(bytes, at, to);
            if (found < 0) {
                return false;
            }
            at = found + literals[number].length();
        }
        Literal last = literals[captures.size()];
        return to - last.length() >= at && last.isAt(bytes, to - last.length(), to);
    }
}
