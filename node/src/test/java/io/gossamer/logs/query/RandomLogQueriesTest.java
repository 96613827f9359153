package io.gossamer.logs.query;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.gossamer.logs.logql.LogPipeline;
import io.gossamer.logs.logql.WantedLabels;
import io.gossamer.promql.QueryResult;
import io.gossamer.promql.syntax.Steps;
import io.gossamer.proto.SearchLogsReply;
import io.gossamer.proto.SearchLogsRequest;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.WordFilters;
import io.gossamer.tracing.query.TestMesh;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Random queries over three real stores, against a model that uses the JDK's regular expressions and none of the engine. */
@Tag("slow")
class RandomLogQueriesTest {
    private static final long START = TestMesh.NOW_MILLIS - 1_000_000;
    private static final List<String> WORDS = List.of(
            "error",
            "Error",
            "errors",
            "time",
            "timeout",
            "a_b",
            "10.0.0.7",
            "10.0.0.71",
            "Ошибка",
            "ошибка",
            "失败",
            "café",
            "[x]",
            "a|b",
            "😀");

    private final Random random = new Random(Long.getLong("seed", 1));
    private final List<Line> lines = new ArrayList<>();

    @TempDir
    Path directory;

    private record Line(int id, String node, String service, long millis, String text, String user, int size) {}

    private record Filter(String text, Predicate<Line> test) {}

    @Test
    void answersEqualBruteForceWithAndWithoutWordFilters() throws Exception {
        // Reopening a store seals its open segment.
        for (int batch = 0; batch < 5; batch++) {
            try (TestMesh mesh = new TestMesh(directory, 3)) {
                fill(mesh);
            }
        }
        try (TestMesh mesh = new TestMesh(directory, 3)) {
            fill(mesh);
            compare(mesh);
            assertThat(segmentsRead(mesh, "{} |~ `\\babsent\\b`")).isOne();
            assertThat(segmentsRead(mesh, "{} |= `an absent word`")).isOne();
            assertThat(segmentsRead(mesh, "{} | __words__=`absent`")).isOne();
            assertThat(segmentsRead(mesh, "{} |= `absent`")).isEqualTo(6);
        }
        for (String node : List.of("n1", "n2", "n3")) {
            assertThat(WordFilters.remove(directory.resolve(node))).isEqualTo(5);
        }
        try (TestMesh mesh = new TestMesh(directory, 3)) {
            compare(mesh);
        }
    }

    private static int segmentsRead(TestMesh mesh, String query) throws Exception {
        PipelineScan scan = new PipelineScan(LogPipeline.parse(query), WantedLabels.ALL, "n1", () -> false);
        scan.run(mesh.stores.get("n1"), 0, Long.MAX_VALUE, line -> true);
        return scan.segmentsRead;
    }

    private <T> T pick(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private String word() {
        return random.nextBoolean() ? pick(WORDS) : Integer.toString(random.nextInt(50_000), 36);
    }

    private void fill(TestMesh mesh) throws Exception {
        for (int i = 0; i < 150; i++) {
            int id = lines.size();
            int size = random.nextInt(5_000);
            String user = word();
            String text = word() + pick(List.of(" ", "-", "", "\n")) + word() + " " + word() + " n=" + size;
            long millis = START + 1_000L * (id / 2 + random.nextInt(300));
            LogRecord.Builder log = LogRecord.newBuilder()
                    .setTimeUnixNano(millis * 1_000_000)
                    .addAttributes(Attributes.of("id", id))
                    .addAttributes(Attributes.of("user.name", user));
            switch (random.nextInt(8)) {
                case 0 -> {
                    log.addAttributes(Attributes.of("n", size));
                    text = "id=" + id + " user.name=" + user + " n=" + size;
                }
                case 1 -> log.setEventName(text);
                default -> log.setBody(AnyValue.newBuilder().setStringValue(text));
            }
            Line line =
                    new Line(id, "n" + (1 + random.nextInt(3)), pick(List.of("web", "db")), millis, text, user, size);
            lines.add(line);
            mesh.stores.get(line.node()).appendLogs(List.of(new LogEntry(Origin.of(line.service()), log.build())));
        }
    }

    private String piece() {
        String text = pick(lines).text();
        if (random.nextBoolean()) {
            return pick(List.of(text.split("\\s")));
        }
        int[] points = text.codePoints().toArray();
        int from = random.nextInt(points.length);
        return new String(points, from, 1 + random.nextInt(points.length - from));
    }

    private String regex(int depth) {
        return switch (random.nextInt(depth > 1 ? 3 : 9)) {
            case 0, 1 -> com.google.re2j.Pattern.quote(piece());
            case 2 -> "\\b" + com.google.re2j.Pattern.quote(piece()) + "\\b";
            case 3 -> regex(depth + 1) + "|" + regex(depth + 1);
            case 4 ->
                "(?:" + regex(depth + 1) + ")" + pick(List.of("", "?", "*", "+", "{0,2}"))
                        + pick(List.of("", " n", "\\d"));
            case 5 -> regex(depth + 1) + pick(List.of("q?", "q*?", "q{0}", "[ |)]", "\\x20", "\\040", ".", "\\pL"));
            case 6 -> "(" + regex(depth + 1) + ").*" + pick(WORDS.subList(0, 5));
            default -> "(?i:" + com.google.re2j.Pattern.quote(piece().toUpperCase(Locale.ROOT)) + ")";
        };
    }

    private static Predicate<String> finds(String regex) {
        return Pattern.compile(
                        regex.replace("\\b", "(?:(?<=\\w)(?!\\w)|(?<!\\w)(?=\\w))"),
                        Pattern.DOTALL | Pattern.UNICODE_CASE)
                .asPredicate();
    }

    private Filter stage() {
        String piece = piece();
        String other = piece();
        String user = pick(lines).user();
        int size = random.nextInt(5_000);
        boolean wanted = random.nextInt(4) > 0;
        String sign = wanted ? " |" : " !";
        return switch (random.nextInt(8)) {
            case 0 -> new Filter(sign + "= `" + piece + "`", line -> line.text().contains(piece) == wanted);
            case 1 ->
                new Filter(
                        sign + "= `" + piece + "` or `" + other + "`",
                        line -> (line.text().contains(piece) || line.text().contains(other)) == wanted);
            case 2 ->
                new Filter(
                        " | logfmt | n > " + size + " or user_name=`" + user + "`",
                        line -> line.size() > size || line.user().equals(user));
            case 3, 4 -> search(pick(List.of(piece, user, "" + size / 5)), random.nextBoolean(), wanted);
            default -> {
                String regex = regex(0);
                Predicate<String> test = finds(regex);
                yield new Filter(sign + "~ `" + regex + "`", line -> test.test(line.text()) == wanted);
            }
        };
    }

    private static Filter search(String text, boolean whole, boolean wanted) {
        Predicate<String> test = finds("(?i)" + (whole && text.matches("(?s)\\w.*") ? "\\b" : "") + Pattern.quote(text)
                + (whole && text.matches("(?s).*\\w") ? "\\b" : ""));
        Predicate<Line> found =
                line -> Stream.of(line.text(), line.user(), "" + line.id()).anyMatch(test);
        return whole
                ? new Filter(" | __words__=`" + (wanted ? "\"" : "-\"") + text + "\"`", wanted ? found : found.negate())
                : new Filter(" | __text__=`" + text + "`", found);
    }

    private void compare(TestMesh mesh) {
        int rounds = Integer.getInteger("fuzz.rounds", 250);
        int answered = 0;
        for (int round = 0; round < rounds; round++) {
            Filter query = pick(List.of(
                    new Filter("{}", line -> true),
                    new Filter("{service_name=`web`}", line -> line.service().equals("web")),
                    new Filter("{node!~`n[2]`}", line -> !line.node().equals("n2"))));
            for (int stages = 1 + random.nextInt(4) / 3; stages > 0; stages--) {
                Filter stage = stage();
                query = new Filter(query.text() + stage.text(), query.test().and(stage.test()));
            }
            List<Line> matching = lines.stream().filter(query.test()).toList();
            answered += matching.isEmpty() ? 0 : 1;
            compareLines(mesh, query.text(), matching);
            compareMetric(mesh, query.text(), matching);
        }
        assertThat(answered).isGreaterThan(rounds / 2);
    }

    private void compareLines(TestMesh mesh, String query, List<Line> matching) {
        SearchLogsRequest.Builder request = SearchLogsRequest.newBuilder()
                .setQuery(query)
                .setOldestFirst(random.nextBoolean())
                .setLimit(1 + matching.size() / 3);
        List<Line> found = new ArrayList<>();
        do {
            SearchLogsReply page = mesh.logs.search(request.build());
            page.getLogsList().forEach(log -> found.add(lines.get(Integer.parseInt(log.getAttributesOrThrow("id")))));
            request.setPageToken(page.getNextPageToken());
        } while (!request.getPageToken().isEmpty());
        int sign = request.getOldestFirst() ? 1 : -1;
        assertThat(found)
                .as("%s", query)
                .isEqualTo(matching.stream()
                        .sorted(Comparator.comparingLong((Line line) -> sign * line.millis())
                                .thenComparing(Line::node)
                                .thenComparingInt(line -> sign * line.id()))
                        .toList());
    }

    private static double[] sizes(List<Line> window) {
        return window.stream().mapToDouble(Line::size).sorted().toArray();
    }

    private static Map<String, ToDoubleFunction<List<Line>>> metrics(int seconds) {
        return new TreeMap<>(Map.<String, ToDoubleFunction<List<Line>>>of(
                "sum BY (rate(LINES))", window -> (double) window.size() / seconds,
                "sum(2 * count_over_time(LINES)) BY", window -> 2.0 * window.size(),
                "sum BY (bytes_over_time(LINES))",
                        window -> window.stream()
                                .mapToInt(line -> line.text().getBytes(UTF_8).length)
                                .sum(),
                "count BY (sum by (service_name, user_name) (count_over_time(LINES)))",
                        window -> (double)
                                window.stream().map(Line::user).distinct().count(),
                "sum BY (sum_over_time(VALUES))",
                        window -> Arrays.stream(sizes(window)).sum(),
                "max BY (max_over_time(VALUES))", window -> sizes(window)[window.size() - 1],
                "min_over_time(VALUES) BY", window -> sizes(window)[0],
                "avg_over_time(VALUES) BY",
                        window -> Arrays.stream(sizes(window)).sum() / window.size(),
                "stdvar_over_time(VALUES) BY",
                        window -> Arrays.stream(sizes(window))
                                                .map(size -> size * size)
                                                .sum()
                                        / window.size()
                                - Math.pow(Arrays.stream(sizes(window)).sum() / window.size(), 2),
                "quantile_over_time(0.5, VALUES) BY",
                        window -> (sizes(window)[window.size() / 2] + sizes(window)[(window.size() - 1) / 2]) / 2));
    }

    private void compareMetric(TestMesh mesh, String logQuery, List<Line> matching) {
        int seconds = 1 + random.nextInt(400);
        int offset = random.nextInt(30);
        String range = " [" + seconds + "s] offset " + offset + "s";
        var metric = pick(List.copyOf(metrics(seconds).entrySet()));
        String query = metric.getKey()
                .replace("BY", "by (service_name)")
                .replace("LINES", logQuery + range)
                .replace("VALUES", logQuery + " | logfmt | unwrap n" + range);
        Steps steps = random.nextInt(4) == 0
                ? Steps.instant(START + 500_000)
                : new Steps(START + 100_000, START + 700_000, 1_000L * (20 + random.nextInt(200)));
        Map<String, Double> expected = new TreeMap<>();
        for (int step = 0; step < steps.count(); step++) {
            long time = steps.time(step);
            long end = time - 1_000L * offset;
            matching.stream()
                    .filter(line -> line.millis() <= end && line.millis() > end - 1_000L * seconds)
                    .collect(Collectors.groupingBy(Line::service))
                    .forEach((service, window) ->
                            expected.put(service + time, metric.getValue().applyAsDouble(window)));
        }
        Map<String, Double> found = new TreeMap<>();
        for (QueryResult.Series series : mesh.logs.metric(query, steps, false).series()) {
            for (int i = 0; i < series.samples().size(); i++) {
                found.put(
                        series.labels().get("service_name") + series.samples().time(i),
                        series.samples().value(i));
            }
        }
        assertThat(found.keySet()).as("%s", query).isEqualTo(expected.keySet());
        expected.forEach(
                (key, value) -> assertThat(found.get(key)).as("%s", query).isCloseTo(value, within(1e-5)));
    }
}
