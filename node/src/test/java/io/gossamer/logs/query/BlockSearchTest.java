package io.gossamer.logs.query;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.logs.logql.LogLine;
import io.gossamer.logs.logql.LogPipeline;
import io.gossamer.logs.logql.WantedLabels;
import io.gossamer.logs.push.LokiPush;
import io.gossamer.promql.QueryResult;
import io.gossamer.promql.syntax.Steps;
import io.gossamer.proto.AppLog;
import io.gossamer.proto.LogVolume;
import io.gossamer.proto.SearchLogsRequest;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.internal.FollowedLines;
import io.gossamer.tracing.query.TestMesh;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Seeded queries over full blocks must equal brute force, above all for text at the edges of lines and blocks. */
@NullMarked
@Tag("slow")
class BlockSearchTest {
    private static final int BLOCK_LINES = 4_096;

    /** A scan reads its first eight blocks through the cache, and the others into a buffer that it reuses. */
    private static final int BLOCKS = 11;

    private static final int LINES = BLOCKS * BLOCK_LINES + 300;
    private static final long START = TestMesh.NOW_MILLIS - 1_200_000;

    /** Stored lines are separated by bytes that read as an asterisk, a line break and their lengths. */
    private static final List<String> PIECES = List.of(
            "a",
            "A",
            "ab",
            "50",
            "status ",
            "\u017ftatu\u017f ",
            "k",
            "\u212a",
            "*",
            "\n",
            "é",
            "É",
            "Ошибка",
            "失败",
            "😀",
            "😁");

    private static final List<String> SCOPES = List.of(LokiPush.SCOPE, FollowedLines.SCOPE, "");

    private record Line(String service, long millis, String text) {}

    private record Filter(String text, Predicate<Line> test) {}

    private final Random random = new Random(Long.getLong("seed", 1));
    private final List<Line> lines = new ArrayList<>();

    @TempDir
    Path directory;

    private <T> T pick(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private String text(int piecesMax) {
        StringBuilder text = new StringBuilder();
        for (int left = 1 + random.nextInt(piecesMax); left > 0; left--) {
            text.append(pick(PIECES));
        }
        return text.toString();
    }

    private LogEntry next() {
        int stream = random.nextInt(SCOPES.size());
        String text = text(4) + "|" + text(2) + "|"
                + text(random.nextInt(20) == 0 ? 20 + 30 * (lines.size() / BLOCK_LINES % 10) : 4);
        LogRecord.Builder log = LogRecord.newBuilder().setSeverityNumberValue(pick(List.of(0, 9, 17)));
        if (random.nextInt(3) == 0) {
            log.setSeverityText("status ").addAttributes(Attributes.of("note", text(3)));
        }
        switch (random.nextInt(stream == 2 ? 12 : 1)) {
            case 1 -> log.setEventName(text);
            case 2 -> {
                String value = text.replace(" ", "");
                log.clearAttributes().addAttributes(Attributes.of("only", value));
                text = "only=" + value;
            }
            default ->
                log.setFlags(random.nextInt(2)).setBody(AnyValue.newBuilder().setStringValue(text));
        }
        // No two times are equal, and some lines come late.
        long millis = START + 24L * lines.size() - (random.nextInt(50) == 0 ? 60_001 : 0);
        lines.add(new Line("s" + stream, millis, text));
        return new LogEntry(
                new Origin(
                        Origin.of("s" + stream).resource(),
                        "",
                        InstrumentationScope.newBuilder()
                                .setName(SCOPES.get(stream))
                                .build(),
                        ""),
                log.setTimeUnixNano(millis * 1_000_000).build());
    }

    @Test
    void answersEqualBruteForce() throws Exception {
        try (TestMesh mesh = new TestMesh(directory, 1)) {
            while (lines.size() < LINES) {
                mesh.stores.get("n1").appendLogs(List.of(next()));
            }
            int rounds = Integer.getInteger("fuzz.rounds", 120);
            int answered = 0;
            AtomicLong periods = new AtomicLong();
            List<ScanThreads> threads = List.of(
                    ScanThreads.NONE,
                    mesh.threads,
                    new ScanThreads(
                            4,
                            task -> new Thread(task).start(),
                            () -> 1,
                            () -> periods.incrementAndGet() * ScanThreads.PERIOD.toNanos()));
            for (int round = 0; round < rounds; round++) {
                mesh.threads = threads.get(round % threads.size());
                Filter first = filter();
                Filter second = random.nextInt(4) == 0 ? filter() : new Filter("", line -> true);
                String query = "{}" + first.text() + second.text();
                List<Line> matching =
                        lines.stream().filter(first.test().and(second.test())).toList();
                answered += matching.isEmpty() ? 0 : 1;
                compareSearch(mesh, query, matching);
                compareCount(mesh, query, matching);
                SearchLogsRequest volume = SearchLogsRequest.newBuilder()
                        .setQuery(query)
                        .setVolumeOnly(true)
                        .build();
                assertThat(mesh.logs.summarize(volume).getVolumeList().stream()
                                .mapToLong(LogVolume::getRecords)
                                .sum())
                        .as("%s", query)
                        .isEqualTo(matching.size());
            }
            assertThat(answered).isBetween(rounds / 2, rounds - 1);
        }
    }

    @Test
    void linesThatAParserCannotTellApartAreTestedOnceAndKeepTheirOwnSizes() throws Exception {
        try (TestMesh mesh = new TestMesh(directory, 1)) {
            List<LogEntry> entries = new ArrayList<>();
            for (int i = 0; i < BLOCK_LINES; i++) {
                String text = "{\"id\":%d,\"http\":{\"status\":%d},\"_entry\":\"%s\"}"
                        .formatted(i, i % 4 == 0 ? 502 : 200, i == 0 ? "alone" : "é");
                entries.add(new LogEntry(
                        Origin.of("shop"),
                        LogRecord.newBuilder()
                                .setTimeUnixNano(START * 1_000_000 + 1 + i)
                                .setBody(AnyValue.newBuilder().setStringValue(text))
                                .build()));
            }
            mesh.stores.get("n1").appendLogs(entries);
            mesh.stores.get("n1").appendLogs(List.of(next()));
            assertThat(rowsVisited(mesh, "| json | http_status=`404`")).isZero();
            assertThat(rowsVisited(mesh, "| json | http_status=`502`")).isEqualTo(BLOCK_LINES / 4);
            assertThat(rowsVisited(mesh, "| pattern `<_>status\":<code>}` | code > 500"))
                    .isEqualTo(BLOCK_LINES / 4);
            assertThat(rowsVisited(mesh, "!= `:200}`")).isEqualTo(BLOCK_LINES / 4);
            assertThat(rowsVisited(mesh, "|= `id` ".repeat(250) + "!= `id`"))
                    .as("too many filters to divide by")
                    .isEqualTo(BLOCK_LINES);
            String unpacked = "sum(bytes_over_time({service_name=`shop`} | unpack [1h]))";
            assertThat(mesh.logs
                            .metric(unpacked, Steps.instant(TestMesh.NOW_MILLIS), false)
                            .series()
                            .get(0)
                            .samples()
                            .value(0))
                    .isEqualTo(5 + 2 * (BLOCK_LINES - 1));
        }
    }

    /** Each spelling is alone in a sealed block, so that no other line gets the block past its word filter. */
    @Test
    void ignoringCaseFindsEveryCharacterThatFoldsToAscii() throws Exception {
        com.google.re2j.Pattern ascii = com.google.re2j.Pattern.compile("(?i)[a-z]");
        assertThat(IntStream.range(128, Character.MAX_VALUE).filter(c -> ascii.matches(Character.toString(c))))
                .containsExactly(0x17f, 0x212a);
        List<String> spellings = List.of(
                "KELVIN stops", "\u212aelvin stops", "kelvin \u017ftops", "\u212aelvin \u017ftop\u017f", "elvin top");
        for (int i = 0; i < spellings.size(); i++) {
            try (TestMesh mesh = new TestMesh(directory, 1)) {
                mesh.stores
                        .get("n1")
                        .appendLogs(List.of(new LogEntry(
                                Origin.of("shop"),
                                LogRecord.newBuilder()
                                        .setTimeUnixNano((START + i) * 1_000_000)
                                        .setBody(AnyValue.newBuilder()
                                                .setStringValue(
                                                        "x".repeat(2_030 + i) + " " + spellings.get(i) + " now"))
                                        .build())));
            }
        }
        try (TestMesh mesh = new TestMesh(directory, 1)) {
            for (String regex : List.of(
                    "kelvin",
                    "stop",
                    "k",
                    "x kelvin stops n",
                    "x \u212aelvin \u017ftops n",
                    "kelvin|zzz",
                    "\\bstops\\b",
                    "\\bkelvin\\b")) {
                com.google.re2j.Pattern pattern = com.google.re2j.Pattern.compile("(?i)" + regex);
                assertThat(mesh.logs
                                .search(SearchLogsRequest.newBuilder()
                                        .setQuery("{} |~ `(?i)" + regex + "`")
                                        .build())
                                .getLogsList())
                        .as("%s", regex)
                        .hasSize(
                                regex.startsWith("\\b")
                                        ? (int) spellings.stream()
                                                .filter(text ->
                                                        pattern.matcher(text).find())
                                                .count()
                                        : 4);
            }
        }
    }

    private static int rowsVisited(TestMesh mesh, String stages) throws Exception {
        List<LogLine> visited = new ArrayList<>();
        new PipelineScan(LogPipeline.parse("{service_name=`shop`} " + stages), WantedLabels.ALL, "n1", () -> false)
                .run(mesh.stores.get("n1"), 0, Long.MAX_VALUE, visited::add);
        return visited.size();
    }

    /** The start, the end or the whole of a line, or text that only the stored bytes of neighbours have. */
    private String edge() {
        int index = random.nextBoolean()
                ? random.nextInt(LINES)
                : Math.floorMod(BLOCK_LINES * random.nextInt(BLOCKS + 1) - random.nextInt(2), LINES);
        String text = lines.get(index).text();
        int points = 1 + random.nextInt(text.codePointCount(0, text.length()));
        String start = text.substring(0, text.offsetByCodePoints(0, points));
        String end = text.substring(text.offsetByCodePoints(text.length(), -points));
        return pick(List.of(
                start,
                start,
                end,
                end,
                text,
                text + "a",
                end + "\0",
                (char) (text.getBytes(UTF_8).length & 0x7f) + start,
                text(2)));
    }

    private static String quoted(String text) {
        StringBuilder quoted = new StringBuilder("\"");
        text.codePoints()
                .forEach(point -> quoted.append(point < 128 ? "\\x%02x".formatted(point) : Character.toString(point)));
        return quoted + "\"";
    }

    private Filter filter() {
        String edge = edge();
        String other = edge();
        boolean wanted = random.nextInt(4) > 0;
        String sign = wanted ? " |" : " !";
        String regex = com.google.re2j.Pattern.quote(edge);
        Predicate<String> inAnyCase = Pattern.compile(
                        Pattern.quote(edge), Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE)
                .asPredicate();
        Filter filter = switch (random.nextInt(8)) {
            case 0 ->
                new Filter(
                        "= " + quoted(edge) + " or " + quoted(other),
                        line -> line.text().contains(edge) || line.text().contains(other));
            case 1 -> new Filter("~ " + quoted(regex + "$"), line -> line.text().endsWith(edge));
            case 2 -> new Filter("~ " + quoted("(?i)" + regex), line -> inAnyCase.test(line.text()));
            case 3 ->
                new Filter("> " + quoted(edge + "<_>"), line -> line.text().startsWith(edge));
            case 4 ->
                new Filter("> " + quoted("<_>" + edge), line -> line.text().endsWith(edge));
            default -> new Filter("= " + quoted(edge), line -> line.text().contains(edge));
        };
        return new Filter(
                sign + filter.text(), wanted ? filter.test() : filter.test().negate());
    }

    private void compareSearch(TestMesh mesh, String query, List<Line> matching) {
        boolean oldestFirst = random.nextBoolean();
        int limit = pick(List.of(1, 20, 500));
        SearchLogsRequest request = SearchLogsRequest.newBuilder()
                .setQuery(query)
                .setOldestFirst(oldestFirst)
                .setLimit(limit)
                .build();
        assertThat(mesh.logs.search(request).getLogsList().stream().map(BlockSearchTest::millisOf))
                .as("%s", query)
                .isEqualTo(matching.stream()
                        .map(Line::millis)
                        .sorted(oldestFirst ? Comparator.<Long>naturalOrder() : Comparator.<Long>reverseOrder())
                        .limit(limit)
                        .toList());
    }

    private static long millisOf(AppLog log) {
        return log.getTime().getSeconds() * 1_000 + log.getTime().getNanos() / 1_000_000;
    }

    /** Steps of whole minutes are answered by cell, and the others need each line's time. */
    private void compareCount(TestMesh mesh, String logQuery, List<Line> matching) {
        long stepMillis = pick(List.of(60_000L, 300_000L, 47_000L));
        boolean parses = random.nextBoolean();
        boolean bytes = random.nextInt(4) == 0;
        Function<Line, String> group = parses ? line -> line.text().split("\\|", -1)[1] : Line::service;
        String query = "sum by (%s) (%s_over_time(%s %s [%dms]))"
                .formatted(
                        parses ? "middle" : "service_name",
                        bytes ? "bytes" : "count",
                        logQuery,
                        parses ? "| pattern `<_>|<middle>|<rest>`" : "",
                        stepMillis);
        Steps steps = new Steps(START - stepMillis * 2, TestMesh.NOW_MILLIS + stepMillis, stepMillis);
        Map<String, Double> expected = new TreeMap<>();
        for (Line line : matching) {
            long end = START - Math.floorDiv(START - line.millis(), stepMillis) * stepMillis;
            expected.merge(group.apply(line) + end, bytes ? line.text().getBytes(UTF_8).length : 1.0, Double::sum);
        }
        Map<String, Double> found = new TreeMap<>();
        for (QueryResult.Series series : mesh.logs.metric(query, steps, false).series()) {
            for (int i = 0; i < series.samples().size(); i++) {
                found.put(
                        series.labels().get(parses ? "middle" : "service_name")
                                + series.samples().time(i),
                        series.samples().value(i));
            }
        }
        assertThat(found).as("%s", query).isEqualTo(expected);
    }
}
