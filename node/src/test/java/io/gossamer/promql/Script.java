package io.gossamer.promql;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.promql.model.Labels;
import io.gossamer.promql.model.Samples;
import io.gossamer.promql.syntax.DurationParser;
import io.gossamer.promql.syntax.Expr;
import io.gossamer.promql.syntax.Parser;
import io.gossamer.promql.syntax.QueryException;
import io.gossamer.promql.syntax.Steps;
import io.gossamer.promql.syntax.ValueType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Runs a script in the language of Prometheus' promqltest. Each query runs on one source and on three shards, and an instant query also
 * as the middle step of a range query.
 */
final class Script {
    private static final Pattern EVAL = Pattern.compile(
            "eval(?:_(fail|warn|info|ordered))?\\s+(?:instant(?:\\s+at\\s+(\\S+))?|range\\s+from\\s+(\\S+)\\s+to\\s+(\\S+)\\s+step\\s+(\\S+))\\s+(.+)");
    private static final Pattern EXPECT =
            Pattern.compile("expect\\s+(fail|warn|info|no_warn|no_info|ordered)(?:\\s+(msg|regex)\\s*:(.*))?");
    private static final Pattern RANGE_VECTOR =
            Pattern.compile("expect range vector from\\s+(\\S+)\\s+to\\s+(\\S+)\\s+step\\s+(\\S+)");
    private static final Pattern COMMAND =
            Pattern.compile("(?:load(?:_with_nhcb)?|clear|eval(?:_(?:fail|warn|info|ordered))?)(?:\\s.*)?");
    private static final Pattern USES_QUERY_RANGE = Pattern.compile("\\b(?:start|end|step|range)\\s*\\(|\\bsort");

    final List<String> failures = new ArrayList<>();

    /** The number of cases, by the feature that they need. */
    final Map<String, Integer> skipped = new TreeMap<>();

    int passed;
    private ScatteredSeries data = new ScatteredSeries(0);
    private final Map<Labels, Samples> loaded = new HashMap<>();
    private boolean needsStartTimestamps;

    static Script run(String text) {
        Script script = new Script();
        List<String> lines = text.lines().map(String::strip).toList();
        int next = 0;
        while (next < lines.size()) {
            String command = lines.get(next++);
            int number = next;
            if (command.isEmpty() || command.startsWith("#")) {
                continue;
            }
            List<String> body = new ArrayList<>();
            while (next < lines.size() && !COMMAND.matcher(lines.get(next)).matches()) {
                body.add(lines.get(next++));
            }
            body.removeIf(line -> line.isEmpty() || line.startsWith("#"));
            try {
                script.execute(command, body, number);
            } catch (AssertionError | RuntimeException failure) {
                script.failures.add("line " + number + ": " + command + ": " + failure);
            }
        }
        return script;
    }

    private void execute(String command, List<String> body, int number) {
        if (command.equals("clear")) {
            data = new ScatteredSeries(number);
            loaded.clear();
            needsStartTimestamps = false;
        } else if (command.startsWith("load")) {
            load(command, body, number);
        } else if (needsStartTimestamps) {
            skipped.merge("start timestamps", 1, Integer::sum);
        } else {
            try {
                new Case(command, body).check();
                passed++;
            } catch (QueryException refused) {
                if (refused.kind() != QueryException.Kind.UNSUPPORTED) {
                    throw refused;
                }
                skipped.merge(refused.getMessage(), 1, Integer::sum);
            }
        }
    }

    private void load(String command, List<String> body, int seed) {
        needsStartTimestamps |= body.stream().anyMatch(line -> line.contains("@st"));
        List<SeriesNotation> all = new ArrayList<>();
        body.stream().filter(line -> !line.contains("@st")).forEach(line -> all.add(SeriesNotation.parse(line)));
        if (command.startsWith("load_with_nhcb")) {
            all.addAll(SeriesNotation.toNativeHistograms(all));
        }
        long interval = millis(command.split("\\s+")[1]);
        // Within one command, the last line for a series replaces the others.
        Map<Labels, Samples> added = new HashMap<>();
        all.forEach(series -> added.put(series.labels(), series.toSamples(0, interval)));
        added.forEach(
                (labels, samples) -> loaded.merge(labels, samples, (older, newer) -> Samples.merge(newer, older)));
        data = new ScatteredSeries(seed);
        new TreeMap<>(loaded).forEach(data::add);
    }

    private static long millis(String text) {
        if (text.startsWith("-")) {
            return -millis(text.substring(1));
        }
        return DurationParser.parseLiteral(text).orElseGet(() -> Math.round(Double.parseDouble(text) * 1000));
    }

    /** One {@code eval} command. */
    private final class Case {
        private final String query;
        private final Steps steps;

        /** For each kind of expectation, the tests for its messages. */
        private final Map<String, List<Predicate<String>>> expectations = new HashMap<>();

        private final List<SeriesNotation> series = new ArrayList<>();
        private Steps resultSteps;
        private String string = "";

        Case(String command, List<String> body) {
            java.util.regex.Matcher eval = EVAL.matcher(command);
            assertThat(eval.matches()).as("a known command").isTrue();
            query = eval.group(6);
            steps = eval.group(3) == null
                    ? Steps.instant(eval.group(2) == null ? 0 : millis(eval.group(2)))
                    : new Steps(millis(eval.group(3)), millis(eval.group(4)), millis(eval.group(5)));
            resultSteps = steps;
            if (eval.group(1) != null) {
                expect(eval.group(1), null, null);
            }
            body.forEach(this::read);
        }

        private void read(String line) {
            java.util.regex.Matcher expect = EXPECT.matcher(line);
            java.util.regex.Matcher range = RANGE_VECTOR.matcher(line);
            if (expect.matches()) {
                expect(expect.group(1), expect.group(2), expect.group(3));
            } else if (range.matches()) {
                resultSteps = new Steps(millis(range.group(1)), millis(range.group(2)), millis(range.group(3)));
            } else if (line.startsWith("expect string ")) {
                string = ((Expr.StringLiteral) Parser.parse(line.substring("expect string ".length()), steps)).value();
            } else if (line.startsWith("expected_fail_")) {
                expect(
                        "fail",
                        line.startsWith("expected_fail_message") ? "msg" : "regex",
                        line.substring(line.indexOf(' ')));
            } else {
                series.add(SeriesNotation.parse(line));
            }
        }

        private void expect(String kind, String match, String text) {
            expectations
                    .computeIfAbsent(kind, absent -> new ArrayList<>())
                    .add(
                            match == null
                                    ? message -> true
                                    : match.equals("msg")
                                            ? text.strip()::equals
                                            : message -> com.google.re2j.Pattern.compile(text.strip())
                                                    .matcher(message)
                                                    .find());
        }

        void check() {
            if (expectations.containsKey("fail")) {
                checkFailure(() -> data.onOne(query, steps));
                checkFailure(() -> data.onThree(query, steps));
                return;
            }
            Map<Labels, Samples> expected = new LinkedHashMap<>();
            series.forEach(
                    line -> expected.put(line.labels(), line.toSamples(resultSteps.start(), resultSteps.interval())));
            expected.values().removeIf(samples -> samples.size() == 0);

            QueryResult result = data.onOne(query, steps);
            checkValues(result, expected);
            checkHints(Results.byLabels(result));
            checkAnnotations("warn", result.warnings());
            checkAnnotations("info", result.infos());
            checkValues(data.onThree(query, steps), expected);
            boolean rangeable = result.type() == ValueType.VECTOR || result.type() == ValueType.SCALAR;
            if (steps.isInstant()
                    && rangeable
                    && !USES_QUERY_RANGE.matcher(query).find()) {
                long time = steps.start();
                Map<Labels, Samples> middle =
                        Results.byLabels(data.onOne(query, new Steps(time - 60_000, time + 60_000, 60_000)));
                middle.replaceAll((labels, samples) -> samples.slice(time, time));
                middle.values().removeIf(samples -> samples.size() == 0);
                Results.assertSame(middle, expected, 0);
            }
        }

        private void checkValues(QueryResult result, Map<Labels, Samples> expected) {
            Results.assertSame(Results.byLabels(result), expected, 0);
            assertThat(result.string()).isEqualTo(string);
            if (expectations.containsKey("ordered")) {
                assertThat(Results.byLabels(result).keySet()).containsExactlyElementsOf(expected.keySet());
            }
        }

        private void checkHints(Map<Labels, Samples> actual) {
            for (SeriesNotation line : series) {
                int index = 0;
                for (SeriesNotation.Value value : line.values()) {
                    if (value.hasHint()) {
                        assertThat(actual.get(line.labels()).histogram(index).hint())
                                .isEqualTo(value.histogram().hint());
                    }
                    index += value.number() == null && value.histogram() == null ? 0 : 1;
                }
            }
        }

        private void checkFailure(Runnable run) {
            try {
                run.run();
            } catch (QueryException failure) {
                if (failure.kind() == QueryException.Kind.UNSUPPORTED) {
                    throw failure;
                }
                assertThat(expectations.get("fail"))
                        .as(failure.getMessage())
                        .allMatch(test -> test.test(failure.getMessage()));
                return;
            }
            throw new AssertionError("the query did not fail");
        }

        private void checkAnnotations(String kind, List<String> messages) {
            if (expectations.containsKey("no_" + kind)) {
                assertThat(messages).isEmpty();
            }
            if (expectations.containsKey(kind)) {
                List<Predicate<String>> tests = expectations.get(kind);
                assertThat(tests)
                        .as("%s among %s", kind, messages)
                        .allMatch(test -> messages.stream().anyMatch(test));
                assertThat(messages).allMatch(message -> tests.stream().anyMatch(test -> test.test(message)));
            }
        }
    }
}
