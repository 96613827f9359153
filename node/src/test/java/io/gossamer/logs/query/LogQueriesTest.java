package io.gossamer.logs.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossamer.core.rpc.CallFailure;
import io.gossamer.logs.logql.SearchTranslator;
import io.gossamer.promql.QueryResult;
import io.gossamer.promql.syntax.Steps;
import io.gossamer.proto.AppLog;
import io.gossamer.proto.LogPattern;
import io.gossamer.proto.SearchLogsReply;
import io.gossamer.proto.SearchLogsRequest;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.Origin;
import io.gossamer.tracing.query.TestMesh;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class LogQueriesTest {
    private static final long NOW = TestMesh.NOW_MILLIS;
    private static TestMesh mesh;
    private static int services;

    /** Each test has a service of its own. */
    private final String service = "s" + services++;

    @BeforeAll
    static void open(@TempDir Path directory) throws Exception {
        mesh = new TestMesh(directory, 2);
    }

    @AfterAll
    static void close() {
        mesh.close();
    }

    private static LogRecord.Builder record(long secondsAgo, String line) {
        return LogRecord.newBuilder()
                .setTimeUnixNano((NOW - 1_000 * secondsAgo) * 1_000_000)
                .setBody(AnyValue.newBuilder().setStringValue(line));
    }

    private void write(String node, long secondsAgo, String... lines) throws Exception {
        Origin origin = Origin.of(service);
        mesh.stores
                .get(node)
                .appendLogs(Stream.of(lines)
                        .map(line ->
                                new LogEntry(origin, record(secondsAgo, line).build()))
                        .toList());
    }

    private SearchLogsRequest.Builder request(String query) {
        return SearchLogsRequest.newBuilder().setService(service).setQuery(query);
    }

    private static List<String> bodies(SearchLogsRequest.Builder request) {
        return mesh.logs.search(request.build()).getLogsList().stream()
                .map(AppLog::getBody)
                .toList();
    }

    private QueryResult metric(String query) {
        return mesh.logs.metric(query.replace("{}", "{service_name=`" + service + "`}"), Steps.instant(NOW), false);
    }

    private double value(String query) {
        return metric(query).series().get(0).samples().value(0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '¦', textBlock = """
    {"a.b": {"c": 1}, "l": [1], "n": null, "node": "x"} ¦ | json                           ¦ {a_b_c=1, node=x}
    {"l": [1, {"k-1": [2, 3]}], "m": true} ¦ | json x=`l[1]["k-1"]`, m, y="l[5]"           ¦ {m=true, x=[2, 3]}
    {"a": 1                    ¦ | json | keep b | drop __error_details__                  ¦ {__error__=JSONParserErr}
    {"_entry": "a=1", "p": "q"} ¦ | unpack | logfmt                                        ¦ a=1{a=1, p=q}
    a=1 a=2 b="x \\"y" =3 c u=/?q=1 9=z ¦ | logfmt                                         ¦ {_9=z, a=1, b=x "y, u=/?q=1}
    a=1 b=2=3 c=4              ¦ | logfmt --strict x="a", c | drop __error_details__       ¦ {__error__=LogfmtParserErr, x=1}
    GET /a (200) 5ms           ¦ | pattern "<m> <_> (<s>) <t>" | s == 200  t < 0.01s       ¦ {m=GET, s=200, t=5ms}
    size 2KiB                  ¦ | regexp `e (?P<s>.+)` | s > 2KB                          ¦ {s=2KiB}
    a=x                        ¦ | logfmt | a > 1 | drop __error_details__                 ¦ {__error__=LabelFilterErr, a=x}
    a=1                        ¦ | logfmt | b < 1                                          ¦
    a=1 b=1                    ¦ | logfmt | a=1 or a=2 and b=2                             ¦ {a=1, b=1}
    a=1 b=1                    ¦ | logfmt | (a=1 or a=2) and b=2                           ¦
    a=1 b=2                    ¦ | logfmt | label_format c=a, b="{{add .b 1}}"             ¦ {b=3, c=1}
    a=1 b=2 c=3                ¦ | logfmt | drop a="1", b="1" | keep b, c="4"              ¦ {b=2}
    hello                      ¦ | line_format "{{__line__ | upper | trunc -3}}" |= "LLO"  ¦ LLO{}
    x                          ¦ | line_format `{{__timestamp__ | date "2006-01-02 15:04:05.000"}}` ¦ 2027-01-15 07:59:59.000{}
    x                          ¦ | line_format `{{.a | default "-" | alignLeft 2}}{{divf 1 4}}{{regexReplaceAll "(x)" __line__ "${1}y"}}` ¦ - 0.25xy{}
    x                          ¦ | line_format "{{div 1 0}}" | drop __error_details__      ¦ {__error__=TemplateFormatErr}
    from 10.1.2.3:80           ¦ |= ip("10.1.0.0/16") != ip("10.1.2.4-10.1.2.30")          ¦ {}
    a=[fe80::1]:80             ¦ | logfmt | a = ip("fe80::/10")                            ¦ {a=[fe80::1]:80}
    GET /a 200                 ¦ |> "GET <_> 200" !> "<_> /a"                              ¦ {}
    Card declined: timeouts    ¦ "card DECLINED" time* -timeout                            ¦ {}
    Card declined              ¦ card decline                                              ¦
    """)
    void stages(String line, String query, String expected) throws Exception {
        write("n1", 1, line);
        assertThat(mesh.logs.search(request(query).build()).getLogsList())
                .map(log -> (log.getBody().equals(line) ? "" : log.getBody()) + new TreeMap<>(log.getExtractedMap()))
                .isEqualTo(Stream.ofNullable(expected).toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '¦', textBlock = """
    rate_counter({} | unwrap a [1m])            ¦ rate_counter is not supported
    rate({} | distinct a [1m])                  ¦ "distinct" is not supported
    rate({} | line_format "{{fromJson .a}}" [1m]) ¦ fromJson' is not supported
    rate({service.name="a"}[1m])                ¦ 1:14: parse error: a label name has underscores
    rate({a="b"}[1m]) + + )                     ¦ 1:23: parse error
    rate({}[1m]) offset 1m                      ¦ offset must follow the range
    rate({}[1m]) + _0                           ¦ expected a stream selector
    sum_over_time({}[1m])                       ¦ add | unwrap
    rate({}[99y])                               ¦ at most 3660 days
    sum(rate({} | json [1m]))                   ¦ JSONParserErr
    sum_over_time({} | logfmt | unwrap a [1m])  ¦ a="x" is not a number
    """)
    void refusals(String query, String message) throws Exception {
        write("n2", 1, "a=x");
        assertThatThrownBy(() -> metric(query)).isInstanceOf(CallFailure.class).hasMessageContaining(message);
    }

    @Test
    void damagedQueriesAndLinesGiveAnAnswerOrARefusal(@TempDir Path directory) throws Exception {
        List<String> queries = Files.readAllLines(Path.of("src/test/resources/testdata/logql-queries.txt"));
        Random random = new Random(1);
        int answered = 0;
        try (TestMesh own = new TestMesh(directory, 1)) {
            for (int i = 0; i < 60; i++) {
                String line = damage(
                        i % 2 == 0
                                ? "{\"a\": [1, {\"b\": \"c\"}], \"n\": 5}"
                                : "a=\"x \\\" \\u00e9\" n=5 t=1m2s s=3KB ip=10.0.0.1",
                        random);
                own.stores
                        .get("n1")
                        .appendLogs(List.of(
                                new LogEntry(Origin.of("web"), record(i, line).build())));
            }
            for (int round = 0; round < Integer.getInteger("fuzz.rounds", 3_000); round++) {
                String query = damage(queries.get(random.nextInt(queries.size())), random);
                try {
                    var unused = SearchTranslator.isMetricQuery(query)
                            ? own.logs.metric(query, Steps.instant(NOW), false)
                            : own.logs.search(SearchLogsRequest.newBuilder()
                                    .setQuery(query)
                                    .build());
                    answered++;
                } catch (RuntimeException refused) {
                    assertThat(refused).as("%s", query).isInstanceOf(CallFailure.class);
                }
            }
        }
        assertThat(answered).isGreaterThan(500);
    }

    private static String damage(String text, Random random) {
        StringBuilder damaged = new StringBuilder(text);
        for (int edits = random.nextInt(3); edits > 0 && !damaged.isEmpty(); edits--) {
            int at = random.nextInt(damaged.length());
            damaged.replace(
                    at,
                    at + random.nextInt(4),
                    random.nextBoolean()
                            ? ""
                            : ""
                                    + (random.nextBoolean()
                                            ? (char) random.nextInt(200)
                                            : text.charAt(random.nextInt(text.length()))));
        }
        return damaged.toString();
    }

    @Test
    void aFilesJsonLineIsFoundByItsFields() throws Exception {
        Origin plain = Origin.of(service);
        Origin file = new Origin(
                plain.resource().toBuilder()
                        .addAttributes(Attributes.of("log.file.path", "/a"))
                        .build(),
                "",
                plain.scope(),
                "");
        mesh.stores
                .get("n1")
                .appendLogs(List.of(new LogEntry(
                        file,
                        record(1, "paid")
                                .addAttributes(Attributes.of("req.id", "r-77"))
                                .build())));
        assertThat(bodies(request(
                        "{} |= `r-77` | json id=`req.id`, msg | __error__=`` | line_format `{{.msg}} {{.id}}`")))
                .containsExactly("paid r-77");
        assertThat(bodies(request("{filename=`/a`} |= `\"id\": \"r-77\"` |= `\"msg\":\"pa` != `\"id\":\"r-7\"`")))
                .containsExactly("paid");
        assertThat(bodies(request("{} != `r-77`"))).isEmpty();
    }

    @Test
    void keysWithOneLabelAreCountedTogetherInFullSegments() throws Exception {
        Origin origin = Origin.of(service);
        List<KeyValue> fields = List.of(
                Attributes.of("a.b", 1),
                Attributes.of("a_b", "1"),
                Attributes.of("a.b", true),
                Attributes.of("c", "x"));
        mesh.stores
                .get("n2")
                .appendLogs(IntStream.range(0, 10_000)
                        .mapToObj(i -> new LogEntry(
                                origin,
                                record(1, "" + i)
                                        .addAttributes(fields.get(i % 4))
                                        .build()))
                        .toList());
        assertThat(mesh.logs
                        .topValues(request("| c=``").setField("a.b").build())
                        .getValuesList())
                .map(each -> each.getValue() + "=" + each.getRecords())
                .containsExactly("1=5000", "true=2500");
    }

    @Test
    void wordsFollowEscapesAndASelectorTakesTheLevel() throws Exception {
        mesh.stores
                .get("n1")
                .appendLogs(List.of(new LogEntry(
                        Origin.of(service),
                        record(1, "[main] \033[1;31mred\033[0m a\\nnext")
                                .setSeverityNumberValue(17)
                                .build())));
        // These seal its segment, so that the word filter applies.
        write("n1", 1, IntStream.range(0, 4_096).mapToObj(Integer::toString).toArray(String[]::new));
        assertThat(bodies(request("red next -ain"))).hasSize(1).isEqualTo(bodies(request("{level=`error`}")));
    }

    @Test
    void firstLastAndAbsentSpanNodes() throws Exception {
        write("n2", 30, "t=1m");
        write("n1", 20, "t=2s", "none");
        write("n2", 10, "t=3ms", "t=bad");
        String values = "_over_time({} | logfmt | unwrap duration(t) | __error__=`` [1m]) by ()";
        assertThat(value("first" + values)).isEqualTo(60);
        assertThat(value("last" + values)).isEqualTo(0.003);
        assertThat(value("absent_over_time({}[10s])")).isOne();
        assertThat(metric("absent_over_time({}[11s])").series()).isEmpty();
        assertThat(mesh.logs.topValues(request("").setField("node").build()).getValuesList())
                .map(each -> each.getValue() + "=" + each.getRecords())
                .containsExactly("n2=3", "n1=2");
    }

    @Test
    void tooManyValuesRoundAQuantileAndRefuseAGrouping() throws Exception {
        write("n1", 1, IntStream.range(0, 480_000).mapToObj(i -> "n=" + i).toArray(String[]::new));
        QueryResult median = metric("quantile_over_time(0.5, {} | logfmt | unwrap n [1m]) by ()");
        assertThat(median.series().get(0).samples().value(0)).isBetween(239_000.0, 241_000.0);
        assertThat(median.warnings()).singleElement().asString().contains("within 0.8%");
        assertThatThrownBy(() -> metric("sum by (n) (rate({} | logfmt [1m]))"))
                .hasMessageContaining("more than 32 MiB");
    }

    @Test
    void followingMissesNoLateRecordAndRepeatsNone() throws Exception {
        write("n1", 5, "old");
        SearchLogsRequest.Builder follow = request("-noise").setLimit(2);
        follow.setFollow(mesh.logs.search(follow.setFollow("start").build()).getFollow());
        write("n1", 9_000, "a", "noise", "b", "c");
        write("n2", 1, "d");
        mesh.down.add("n2");
        for (List<String> expected : List.of(List.of("b", "a"), List.of("d", "c"), List.<String>of())) {
            SearchLogsReply reply = mesh.logs.search(follow.build());
            mesh.down.clear();
            assertThat(reply.getLogsList()).map(AppLog::getBody).isEqualTo(expected);
            follow.setFollow(reply.getFollow());
        }
    }

    @Test
    void contextHasTheSameSourceInItsOrder() throws Exception {
        write("n1", 2, "a", "b");
        write("n1", 1, "c", "hit");
        write("n2", 1, "other node");
        mesh.stores
                .get("n1")
                .appendLogs(List.of(new LogEntry(
                        Origin.of("other"), record(1, "other service").build())));
        write("n1", 1, "d", "e", "f");
        String id = mesh.logs.search(request("hit").build()).getLogs(0).getId();
        assertThat(bodies(request("").setAround(id).setLimit(2))).containsExactly("e", "d", "hit", "c", "b");
    }

    @Test
    void aPatternIsNewIfNoNodeHadItBefore() throws Exception {
        write("n1", 600, "served in 1ms");
        write("n2", 1, "served in 2ms", "served in 3ms", "disk 7 is full");
        assertThat(mesh.logs
                        .summarize(request("")
                                .setLookbackSeconds(60)
                                .setNewAgainstSeconds(3_600)
                                .setLimit(1)
                                .build())
                        .getPatternsList())
                .map(LogPattern::getText)
                .containsExactly("disk * is full");
    }
}
