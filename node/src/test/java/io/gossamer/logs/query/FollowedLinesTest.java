package io.gossamer.logs.query;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.Gson;
import com.google.protobuf.util.Timestamps;
import io.gossamer.logs.follow.FilePreview;
import io.gossamer.logs.follow.FileSource;
import io.gossamer.logs.logql.RangeTally;
import io.gossamer.logs.logql.StoredFields;
import io.gossamer.logs.push.LokiPush;
import io.gossamer.logs.push.PushedLogs;
import io.gossamer.promql.QueryResult;
import io.gossamer.promql.syntax.Steps;
import io.gossamer.proto.LogRangeRequest;
import io.gossamer.proto.LogVolume;
import io.gossamer.proto.SearchLogsRequest;
import io.gossamer.proto.SummarizeLogsReply;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.LogFilter;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.StoreLimits;
import io.gossamer.telemetry.ingest.LogBacklog;
import io.gossamer.tracing.query.TestMesh;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The same lines, followed and pushed, in sealed and open segments. Seeded queries must equal brute force for both. */
@Tag("slow")
class FollowedLinesTest {
    private static final long START = TestMesh.NOW_MILLIS - 1_200_000;

    private record Line(long millis, String level, int status, int took, String user, String text) {}

    private record Filter(String text, Predicate<Line> test) {}

    private final Random random = new Random(Long.getLong("seed", 1));
    private final List<Line> lines = new ArrayList<>();

    /** Whether some lines are such that their format and the query's parser read them differently. */
    private boolean odd;

    /** If not, lines are stored as by release 0.6. */
    private boolean confirmed = true;

    @TempDir
    Path directory;

    private <T> T pick(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private Line line(String format) {
        long millis = START + (lines.size() / 8 + random.nextInt(3)) * 1_000L;
        String level = pick(List.of("INFO", "INFO", "INFO", "WARN", "ERROR"));
        int status = pick(List.of(200, 200, 200, 404, 502));
        int took = random.nextInt(3_000);
        String user = pick(List.of("", "ann", "Åsa 😀", "customer-" + random.nextInt(5_000)));
        String layout = format.equals("json")
                ? "{\"time\":\"%s\",\"level\":\"%s\",\"msg\":\"paid \\\"%d\\\"\",\"http\":{\"status\":%d},\"took\":%d"
                        + (user.isEmpty() ? "}" : ",\"user\":\"%s\"}")
                : "time=%s level=%s msg=\"paid \\\"%d\\\"\" http.status=%d took=%d"
                        + (user.isEmpty() ? "" : " user=\"%s\"");
        String text = layout.formatted(Instant.ofEpochMilli(millis), level, lines.size(), status, took, user);
        if (odd && !user.isEmpty() && random.nextInt(4) == 0) {
            text = format.equals("json")
                    ? text.replaceFirst("}$", pick(List.of(",\"user\":\"ann\"}", ",\"took\":7}", ",}", ",\"x\":NaN}")))
                    : pick(List.of(
                            text.replace(" user=", "\tuser="),
                            text.replace(" took=", " x{=\"a took=7 user=ann b\" took=")));
        }
        return new Line(millis, level, status, took, user, text);
    }

    private static List<LogEntry> follow(Path file) throws Exception {
        return FilePreview.read(
                file,
                new FileSource("", "", "", "auto", Optional.empty(), Optional.empty(), false),
                ZoneOffset.UTC,
                Instant.ofEpochMilli(TestMesh.NOW_MILLIS));
    }

    private void fill(TestMesh mesh, String format, int count) throws Exception {
        int first = lines.size();
        for (int i = 0; i < count; i++) {
            lines.add(line(format));
        }
        List<Line> added = lines.subList(first, lines.size());
        Path file = Files.write(
                directory.resolve("followed.log"),
                added.stream().map(Line::text).toList());
        List<LogEntry> followed = confirmed ? StoredFields.confirm(follow(file)) : follow(file);
        assertThat(mesh.stores.get("n1").appendLogs(followed)).isEqualTo(count);
        assertThat(mesh.stores.get("n1").logs(new LogFilter("followed", 0, "", null), 0, Long.MAX_VALUE, 200))
                .hasSize(Math.min(200, count))
                .isSubsetOf(followed);
        push(
                mesh,
                "n2",
                added.stream()
                        .map(line -> List.of(line.millis() + "000000", line.text()))
                        .toList());
    }

    private static void push(TestMesh mesh, String node, List<List<String>> values) throws Exception {
        String body = new Gson()
                .toJson(Map.of("streams", List.of(Map.of("stream", Map.of("job", "pushed"), "values", values))));
        mesh.stores.get(node).appendLogs(PushedLogs.withLevelsAndTraces(LokiPush.read(body.getBytes(UTF_8), true)));
    }

    private Filter filter() {
        Line some = pick(lines);
        int from = random.nextInt(60);
        String piece = some.text().substring(from, from + 1 + random.nextInt(12));
        return pick(List.of(
                new Filter("", line -> true),
                new Filter("", line -> true),
                new Filter("|= `ERROR`", line -> line.level().equals("ERROR")),
                new Filter("|= `" + piece + "`", line -> line.text().contains(piece)),
                new Filter("!= `" + piece + "`", line -> !line.text().contains(piece)),
                new Filter(
                        "| level=`" + some.level() + "`", line -> line.level().equals(some.level())),
                new Filter("| detected_level=`warn`", line -> line.level().equals("WARN")),
                new Filter("| user=`" + some.user() + "`", line -> line.user().equals(some.user())),
                new Filter("| user=~`cust.*7`", line -> line.user().matches("cust.*7")),
                new Filter(
                        "| http_status >= 404 and took < " + some.took(),
                        line -> line.status() >= 404 && line.took() < some.took())));
    }

    @ParameterizedTest
    @ValueSource(strings = {"json", "logfmt"})
    void answersEqualBruteForce(String format) throws Exception {
        try (TestMesh mesh = new TestMesh(directory, 2)) {
            fill(mesh, format, 5_000);
        }
        try (TestMesh mesh = new TestMesh(directory, 2)) {
            fill(mesh, format, 300);
            for (int round = 0; round < Integer.getInteger("fuzz.rounds", 60); round++) {
                Filter filter = filter();
                List<Line> matching = lines.stream().filter(filter.test()).toList();
                for (String service : List.of("followed", "pushed")) {
                    String query = "{service_name=`" + service + "`} | " + format + " " + filter.text();
                    compareMetric(mesh, query, matching);
                    compareSearch(mesh, query, matching);
                }
            }
            assertThat(segmentsRead(mesh, "count_over_time({} | " + format + " | http_status=`502` [1h])"))
                    .as("only the open segment is read by row")
                    .isOne();
            assertThat(segmentsRead(mesh, "bytes_over_time({level=`error`}[1h])"))
                    .isOne();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"json", "logfmt"})
    void theParserDecidesWhateverFieldsWereStored(String format) throws Exception {
        odd = true;
        try (TestMesh mesh = new TestMesh(directory, 2)) {
            confirmed = false;
            fill(mesh, format, 600);
        }
        try (TestMesh mesh = new TestMesh(directory, 2)) {
            confirmed = true;
            fill(mesh, format, 2_000);
        }
        try (TestMesh mesh = new TestMesh(directory, 2)) {
            fill(mesh, format, 300);
            for (int round = 0; round < Integer.getInteger("fuzz.rounds", 60); round++) {
                Filter filter = filter();
                boolean failed = random.nextInt(4) == 0;
                List<Line> matching = lines.stream()
                        .filter(filter.test())
                        .filter(line -> line.text().matches(".*(,|NaN)}") == failed)
                        .toList();
                for (String service : List.of("followed", "pushed")) {
                    String query = "{service_name=`%s`} | %s %s | __error__%s`` | drop __error__"
                            .formatted(service, format, filter.text(), failed ? "!=" : "=");
                    compareMetric(mesh, query, matching);
                    compareSearch(mesh, query, matching);
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void listingsFiltersAndCountsGiveOneValue(boolean confirms) throws Exception {
        List<List<String>> cases = List.of(
                List.of("json", "{\"p\":\"1\",\"p\":\"2\"}", "1"),
                List.of("json", "{\"p\":\"\\ud83d\"}", "\ufffd"),
                List.of("json", "{\" p \":\"1\",\"p\":\"2\"}", "1"),
                List.of("json", "{\"\":{\"p\":\"1\"}}", "1"),
                List.of("logfmt", "level=info msg=x p=a\tq=b", "a"),
                List.of("logfmt", "level=info msg=x p=\"C:\\bin\"", "C:\\bin"),
                List.of("logfmt", "level=info msg=x p=\"\\users\\\"q\"", "\\users\"q"),
                List.of("logfmt", "level=info msg{=\"has p=fake x\" p=a", "a"),
                List.of("json | label_format p=q_0", "{\"q\":[\"1\"]}", "1"),
                List.of("json | regexp `(?P<q_0>q)` | label_format p=q_0", "{\"q\":[\"1\"]}", "q"),
                List.of("drop q_0 | json | label_format p=`x{{.q_0}}`", "{\"q\":[\"1\"]}", "x"));
        try (TestMesh mesh = new TestMesh(directory, 1)) {
            for (int i = 0; i < cases.size(); i++) {
                Path file = directory.resolve("case" + (char) ('a' + i) + ".log");
                List<LogEntry> entries = follow(
                                Files.write(file, List.of(cases.get(i).get(1))))
                        .stream()
                        .map(entry -> new LogEntry(
                                entry.origin(),
                                entry.log().toBuilder()
                                        .setTimeUnixNano(START * 1_000_000)
                                        .build()))
                        .toList();
                mesh.stores.get("n1").appendLogs(confirms ? StoredFields.confirm(entries) : entries);
            }
        }
        try (TestMesh mesh = new TestMesh(directory, 1)) {
            for (int i = 0; i < cases.size(); i++) {
                String query = "{service_name=`case" + (char) ('a' + i) + "`} | "
                        + cases.get(i).get(0);
                String value = cases.get(i).get(2);
                for (String each : List.of(query, query + " | p=`" + value + "`")) {
                    assertThat(mesh.logs
                                    .search(SearchLogsRequest.newBuilder()
                                            .setQuery(each)
                                            .build())
                                    .getLogsList())
                            .as("%s", each)
                            .extracting(log -> log.getExtractedMap().get("p"))
                            .containsExactly(value);
                    assertThat(mesh.logs
                                    .metric(
                                            "sum by (p) (count_over_time(" + each + " [1h]))",
                                            Steps.instant(TestMesh.NOW_MILLIS),
                                            false)
                                    .series())
                            .as("%s", each)
                            .extracting(series -> series.labels().get("p"))
                            .containsExactly(value);
                }
            }
        }
    }

    @Test
    void halfOfASurrogatePairInAPushedLineBecomesTheReplacementCharacter() throws Exception {
        String body = "{\"streams\":[{\"stream\":{\"job\":\"a\"},\"values\":[[\"1\",\"x\\ud83d\"]]}]}";
        assertThat(LokiPush.read(body.getBytes(UTF_8), true)
                        .get(0)
                        .log()
                        .getBody()
                        .getStringValue())
                .isEqualTo("x\ufffd");
    }

    @Test
    void aFieldIsNotListedAsAnErrorThatNoFilterSees() throws Exception {
        try (TestMesh mesh = new TestMesh(directory, 1)) {
            String text = "{\"ts\":\"" + Instant.ofEpochMilli(START) + "\",\"__error__\":\"x\",\"u\":1}\n";
            mesh.stores.get("n1").appendLogs(follow(Files.writeString(directory.resolve("app.log"), text)));
            SearchLogsRequest search = SearchLogsRequest.newBuilder()
                    .setQuery("{} | __error__=``")
                    .setLabels(true)
                    .build();
            assertThat(mesh.logs.search(search).getLogs(0).getMetadataMap())
                    .containsKey("u")
                    .doesNotContainKey("__error__");
        }
    }

    @Test
    void theLinesAroundAHitIncludeThoseWhoseFieldsAreNotConfirmed() throws Exception {
        odd = true;
        try (TestMesh mesh = new TestMesh(directory, 2)) {
            fill(mesh, "json", 30);
            String id = mesh.logs
                    .search(SearchLogsRequest.newBuilder()
                            .setService("followed")
                            .build())
                    .getLogs(0)
                    .getId();
            assertThat(mesh.logs
                            .search(SearchLogsRequest.newBuilder()
                                    .setAround(id)
                                    .setLimit(50)
                                    .build())
                            .getLogsList())
                    .hasSize(30);
        }
    }

    @Test
    void anInstantQueryReturnsAsManySeriesAsTheManualStates() throws Exception {
        try (TestMesh mesh = new TestMesh(directory, 1)) {
            for (int from = 0; from < 110_000; from += 5_000) {
                push(
                        mesh,
                        "n1",
                        IntStream.range(from, from + 5_000)
                                .mapToObj(id -> List.of(START + "000000", "id=" + id))
                                .toList());
            }
            String query = "sum by (id) (count_over_time({} | logfmt | id < %d [1h]))";
            assertThat(values(mesh, query.formatted(90_000))).hasSize(90_000);
            assertThatThrownBy(() -> values(mesh, query.formatted(110_000)))
                    .hasMessageContaining("32 MiB")
                    .hasMessageNotContaining("step");
        }
    }

    private static int segmentsRead(TestMesh mesh, String aggregation) throws Exception {
        TallyScan scan = new TallyScan(
                new RangeTally(LogRangeRequest.newBuilder()
                        .setAggregation(aggregation)
                        .setOnlyBy(true)
                        .setSteps(1)
                        .setStartNanos(TestMesh.NOW_MILLIS * 1_000_000)
                        .build()),
                true,
                "n1",
                () -> false);
        scan.run(mesh.stores.get("n1"), 0, Long.MAX_VALUE);
        return scan.segmentsRead;
    }

    private static void compareSearch(TestMesh mesh, String query, List<Line> matching) {
        SearchLogsRequest search = SearchLogsRequest.newBuilder()
                .setQuery(query)
                .setOldestFirst(true)
                .setLimit(20)
                .setVolumeOnly(true)
                .build();
        assertThat(mesh.logs.search(search).getLogsList().stream().map(LogMapper::line))
                .as("%s", query)
                .containsExactlyElementsOf(matching.stream()
                        .sorted(Comparator.comparingLong(Line::millis))
                        .limit(20)
                        .map(Line::text)
                        .toList());
        SummarizeLogsReply summary = mesh.logs.summarize(search);
        long step = Math.round(summary.getStepSeconds() * 1_000);
        assertThat(summary.getVolumeList().stream()
                        .filter(bar -> bar.getRecords() > 0)
                        .collect(Collectors.toMap(bar -> Timestamps.toMillis(bar.getStart()), LogVolume::getRecords)))
                .as("%s", query)
                .isEqualTo(matching.stream()
                        .collect(Collectors.groupingBy(line -> line.millis() / step * step, Collectors.counting())));
    }

    private static double[] took(List<Line> window) {
        return window.stream().mapToDouble(Line::took).sorted().toArray();
    }

    private void compareMetric(TestMesh mesh, String logQuery, List<Line> matching) {
        Map.Entry<String, ToDoubleFunction<List<Line>>> metric = pick(List.of(
                Map.entry("sum(count_over_time(%s [%ds]))", List::size),
                Map.entry(
                        "sum(bytes_over_time(%s [%ds]))",
                        window -> window.stream()
                                .mapToInt(line -> line.text().getBytes(UTF_8).length)
                                .sum()),
                Map.entry(
                        "avg_over_time(%s | unwrap took [%ds])",
                        window -> Arrays.stream(took(window)).sum() / window.size()),
                Map.entry("max_over_time(%s | unwrap took [%ds])", window -> took(window)[window.size() - 1]),
                Map.entry(
                        "quantile_over_time(0.5, %s | unwrap took [%ds])",
                        window -> (took(window)[window.size() / 2] + took(window)[(window.size() - 1) / 2]) / 2)));
        int seconds = pick(List.of(60, 300, 1 + random.nextInt(200)));
        String query = metric.getKey().formatted(logQuery, seconds) + " by (http_status)";
        Steps steps = new Steps(START + pick(List.of(0, 7_500)), START + 700_000, 1_000L * pick(List.of(60, 120, 25)));
        Map<String, Double> expected = new TreeMap<>();
        for (int step = 0; step < steps.count(); step++) {
            long end = steps.time(step);
            matching.stream()
                    .filter(line -> line.millis() <= end && line.millis() > end - 1_000L * seconds)
                    .collect(Collectors.groupingBy(Line::status))
                    .forEach((status, window) ->
                            expected.put(status + "@" + end, metric.getValue().applyAsDouble(window)));
        }
        Map<String, Double> found = new TreeMap<>();
        for (QueryResult.Series series :
                mesh.logs.metric(query, steps, random.nextBoolean()).series()) {
            for (int i = 0; i < series.samples().size(); i++) {
                found.put(
                        series.labels().get("http_status") + "@"
                                + series.samples().time(i),
                        series.samples().value(i));
            }
        }
        assertThat(found).as("%s", query).isEqualTo(expected);
    }

    private static List<Double> values(TestMesh mesh, String query) {
        return mesh.logs.metric(query, Steps.instant(TestMesh.NOW_MILLIS), false).series().stream()
                .map(series -> series.samples().value(0))
                .toList();
    }

    @Test
    void theNodeThatHoldsALineNeitherDividesItsStreamNorHidesItsField() throws Exception {
        try (TestMesh mesh = new TestMesh(directory, 2)) {
            for (String node : List.of("n1", "n2")) {
                push(
                        mesh,
                        node,
                        IntStream.rangeClosed(1, 3)
                                .mapToObj(n -> List.of(START + "000000", "via=" + node + " node=db-" + n))
                                .toList());
            }
            assertThat(values(mesh, "count_over_time({job=`pushed`}[1h]) > 4")).containsExactly(6.0);
            assertThat(values(mesh, "sum by (node) (count_over_time({job=`pushed`}[1h]))"))
                    .containsExactly(3.0, 3.0);
            assertThat(values(mesh, "sum(count_over_time({} | logfmt | node=`db-3` [1h]))"))
                    .containsExactly(2.0);
            assertThat(values(mesh, "sum(count_over_time({node=`n1`} | logfmt | node_extracted=`db-3` [1h]))"))
                    .containsExactly(1.0);
        }
    }

    @Test
    void theNodeDoesNotHideAPairInAFollowedLineOfPlainText() throws Exception {
        try (TestMesh mesh = new TestMesh(directory, 1)) {
            mesh.stores
                    .get("n1")
                    .appendLogs(FilePreview.read(
                            Files.writeString(
                                    directory.resolve("app.log"),
                                    Instant.ofEpochMilli(START) + " INFO promoted node=db-3\n"),
                            new FileSource("", "", "", "auto", Optional.empty(), Optional.empty(), false),
                            ZoneOffset.UTC,
                            Instant.ofEpochMilli(TestMesh.NOW_MILLIS)));
            assertThat(values(mesh, "sum(count_over_time({} | logfmt | node=`db-3` [1h]))"))
                    .containsExactly(1.0);
        }
    }

    @Test
    void aScanThatIsCutOffFailsItsQueryButOnlyMarksARule() throws Exception {
        try (TestMesh mesh = new TestMesh(directory, 2)) {
            fill(mesh, "json", 10);
            mesh.slow.add("n2");
            String count = "sum(count_over_time({job=`pushed`}[1h])) or vector(0)";
            assertThatThrownBy(() -> values(mesh, count)).hasMessageContaining("did not finish on n2");
            assertThatThrownBy(() -> mesh.logs.search(
                            SearchLogsRequest.newBuilder().setService("pushed").build()))
                    .hasMessageContaining("took too long");
            assertThat(mesh.logs
                            .search(SearchLogsRequest.getDefaultInstance())
                            .getCoverage()
                            .getMissingCount())
                    .isOne();
            assertThat(mesh.logs
                            .metric(count, Steps.instant(TestMesh.NOW_MILLIS), true)
                            .unreached())
                    .containsOnlyKeys("n2");
        }
    }

    @Test
    void aRangeThatRetentionHasCutSaysSo() throws Exception {
        try (TestMesh mesh = new TestMesh(directory, 2)) {
            fill(mesh, "json", 10);
            mesh.stores.get("n2").maintain(new StoreLimits(Duration.ZERO, Duration.ZERO, 1L << 30, 0, 0));
            Function<String, List<String>> warnings = query -> mesh.logs
                    .metric(query, Steps.instant(TestMesh.NOW_MILLIS), false)
                    .warnings();
            assertThat(warnings.apply("rate({job=`pushed`}[1h])"))
                    .singleElement()
                    .asString()
                    .contains("incomplete: n2 has deleted lines of pushed");
            assertThat(warnings.apply("rate({job=`pushed`}[5m])")).isEmpty();
            assertThat(warnings.apply("rate({job=`other`}[1h])")).isEmpty();
        }
    }

    @Test
    void aQueryOfAStreamWithUnreadLinesSaysSo() throws Exception {
        try (TestMesh mesh = new TestMesh(directory, 1)) {
            mesh.backlogs.add(
                    new LogBacklog(Optional.of(Origin.of("storm")), START * 1_000_000, "a.log has 9 MiB unread"));
            Function<String, List<String>> warnings = query -> mesh.logs
                    .metric(query, Steps.instant(TestMesh.NOW_MILLIS), false)
                    .warnings();
            assertThat(warnings.apply("rate({service_name=`storm`}[1m])"))
                    .containsExactly("The newest lines of n1 may be missing: a.log has 9 MiB unread.")
                    .isEqualTo(mesh.logs
                            .search(SearchLogsRequest.getDefaultInstance())
                            .getCoverage()
                            .getWarningsList());
            assertThat(warnings.apply("rate({service_name=`storm`}[1m] offset 1h)"))
                    .isEmpty();
            assertThat(warnings.apply("rate({service_name=`quiet`}[1m])")).isEmpty();
        }
    }
}
