package io.gossamer.logs.logql;

import com.google.re2j.Pattern;
import io.gossamer.storage.trace.internal.Literal;
import io.gossamer.storage.trace.internal.LogRow;
import io.gossamer.storage.trace.internal.LogText;
import io.gossamer.storage.trace.internal.Needle;
import io.gossamer.text.Regexes;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/** A line filter, such as {@code |= "a" or "b"}. */
record LineFilter(List<Test> alternatives, boolean negated) implements Stage {
    private static final Pattern JSON_PAIR = Pattern.compile("\"?([\\w.@-]+)\": ?\"?([^\"\\\\]+?)([\",}]*)");

    /**
     * A line that passes has a needle of each list.
     *
     * @param inLine does the same for a line, on its bytes if it can
     * @param field if not empty, the test applies to this field of a file's record, and not to the line
     */
    record Test(Predicate<String> matches, Predicate<LogLine> inLine, List<List<Needle>> required, String field) {
        Test(Predicate<String> matches, List<List<Needle>> required, String field) {
            this(matches, line -> matches.test(line.text()), required, field);
        }

        Test(Predicate<String> matches, List<List<Needle>> required) {
            this(matches, required, "");
        }

        static Test onBytes(LineTest test, List<String> literals) {
            return new Test(test::matchesText, test::matchesLine, needles(literals), "");
        }
    }

    static Stage parse(QueryText in, String operator, LogPipeline pipeline) {
        List<Test> alternatives = new ArrayList<>();
        do {
            in.countCondition();
            if (operator.endsWith("=")) {
                alternatives.addAll(
                        in.acceptWord("ip")
                                ? List.of(new Test(IpRange.parse(in)::occursIn, List.of()))
                                : in.string(LineFilter::substring));
            } else {
                alternatives.add(in.string(operator.endsWith("~") ? LineFilter::regex : LineFilter::pattern));
            }
        } while (in.acceptWord("or"));
        boolean negated = operator.startsWith("!");
        if (!negated && !pipeline.rewritesLine) {
            pipeline.required.addAll(RegexLiterals.anyOf(
                    alternatives.stream().map(Test::required).toList()));
        }
        return new LineFilter(alternatives, negated);
    }

    private static Test regex(String text) {
        Pattern regex = Regexes.compile(text);
        return new Test(line -> regex.matcher(line).find(), RegexLiterals.of(text));
    }

    private static Test pattern(String text) {
        LinePattern pattern = LinePattern.filter(text);
        return Test.onBytes(pattern::matches, pattern.texts());
    }

    /** A pair that was copied from a JSON file also finds the field that it has become. */
    private static List<Test> substring(String text) {
        Literal literal = Literal.of(text);
        Test plain = Test.onBytes((bytes, from, to) -> literal.find(bytes, from, to) >= 0, List.of(text));
        var pair = JSON_PAIR.matcher(text);
        if (!pair.matches()) {
            return List.of(plain);
        }
        String value = Objects.requireNonNull(pair.group(2));
        boolean whole = !"".equals(pair.group(3));
        return List.of(
                plain,
                new Test(
                        found -> whole ? found.equals(value) : found.startsWith(value),
                        needles(List.of(value)),
                        LogText.labelName(Objects.requireNonNull(pair.group(1)))));
    }

    private static boolean matchesField(Test test, LogLine line) {
        LogRow row = line.row();
        for (int field = 0; field < row.fieldCount(); field++) {
            // A nested key is the end of its field's name.
            if (("_" + row.fieldLabel(field)).endsWith("_" + test.field())
                    && test.matches().test(row.fieldText(field))) {
                return true;
            }
        }
        return switch (test.field()) {
            case "msg", "message" -> test.matches().test(line.text());
            case "level", "severity" -> test.matches().test(row.entry().log().getSeverityText());
            default -> false;
        };
    }

    private static List<List<Needle>> needles(List<String> literals) {
        return literals.stream()
                .filter(text -> !text.isEmpty())
                .limit(RegexLiterals.REQUIRED_MAX)
                .map(text -> List.of(Needle.inLine(text, false, false, false)))
                .toList();
    }

    @Override
    public boolean apply(LogLine line) {
        for (Test test : alternatives) {
            if (line.isRewritten()
                    ? test.field().isEmpty() && test.inLine().test(line)
                    : line.mayContain(test.required()) && matchesStored(test, line)) {
                return !negated;
            }
        }
        return negated;
    }

    /** Where only the message and fields of a JSON line are stored, the fields are searched too. */
    private static boolean matchesStored(Test test, LogLine line) {
        if (!test.field().isEmpty()) {
            return line.stream().lacksLines() && matchesField(test, line);
        }
        if (test.inLine().test(line)) {
            return true;
        }
        LogRow row = line.row();
        for (int field = 0; line.stream().lacksLines() && field < row.fieldCount(); field++) {
            if (row.fieldIsString(field)
                    && !line.text().contains(row.fieldText(field))
                    && test.matches().test(row.fieldText(field))) {
                return true;
            }
        }
        return false;
    }
}
