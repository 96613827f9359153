package io.gossamer.tracing.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.util.Timestamps;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.time.TimeRange;
import io.gossamer.proto.AppLog;
import io.gossamer.proto.SearchLogsRequest;
import io.gossamer.proto.SearchTracesRequest;
import io.gossamer.proto.ShardRequest;
import io.gossamer.proto.ShardRequest.Find;
import io.gossamer.proto.SpanAggregation;
import io.gossamer.proto.TraceQlComparison;
import io.gossamer.proto.TraceQlCompletionRequest;
import io.gossamer.proto.TraceQlReply;
import io.gossamer.proto.TraceQlRequest;
import io.gossamer.proto.TraceQlSeries;
import io.gossamer.proto.TraceQlValue;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.Ids;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.StoreLimits;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.storage.trace.TraceStore;
import io.gossamer.telemetry.codec.ZipkinMapper;
import io.gossamer.traceql.TempoDialect;
import io.grpc.Context;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.ArrayValue;
import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Status;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the random comparison does not reach: limits, gaps, verdicts, completion, and the {@code attributes} filters. */
class TraceQlQueriesTest {
    private static final long START = (TestMesh.NOW_MILLIS - 600_000) * 1_000_000;
    private static final Origin SHOP = Origin.of("shop");
    private static final KeyValue ARRAY = Attributes.of(
            "roles",
            AnyValue.newBuilder()
                    .setArrayValue(ArrayValue.newBuilder()
                            .addValues(AnyValue.newBuilder().setStringValue("a,\"b"))
                            .addValues(AnyValue.newBuilder().setIntValue(7)))
                    .build());

    @TempDir
    Path directory;

    private TestMesh mesh;
    private TraceQlQueries traceQl;

    @BeforeEach
    void open() throws Exception {
        mesh = new TestMesh(directory, 2);
        traceQl = new TraceQlQueries(mesh.queries, () -> TestMesh.NOW_MILLIS);
    }

    @AfterEach
    void close() {
        mesh.close();
    }

    private static Span.Builder span(long trace, KeyValue... attributes) {
        return Span.newBuilder()
                .setTraceId(new TraceId(0, trace).bytes())
                .setSpanId(Ids.toBytes(1))
                .setName("op")
                .setStartTimeUnixNano(START)
                .setEndTimeUnixNano(START + 1_000_000)
                .addAllAttributes(List.of(attributes));
    }

    private void store(String node, Span.Builder... spans) throws Exception {
        mesh.stores
                .get(node)
                .appendSpans(Stream.of(spans)
                        .map(span -> new SpanRecord(SHOP, span.build()))
                        .toList());
    }

    private void store(long from, long to, LongFunction<Span.Builder> span) throws Exception {
        store("n1", LongStream.range(from, to).mapToObj(span).toArray(Span.Builder[]::new));
    }

    private void seal() throws Exception {
        mesh.stores.get("n1").close();
        mesh.stores.put("n1", TraceStore.open(directory.resolve("n1"), StoreLimits.DEFAULT, () -> TestMesh.NOW_MILLIS));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ever faster", "ever slower", "shuffled", "tied"})
    void theSlowestTracesAreThoseOfTheWholeRange(String shape) throws Exception {
        LongUnaryOperator micros = trace -> switch (shape) {
            case "ever faster" -> 100_000 - trace;
            case "ever slower" -> trace;
            case "shuffled" -> trace * 7_919 % 1_009 + 1;
            default -> trace == 3 ? 2_000 : 1_000;
        };
        store(
                1,
                1_000,
                trace -> span(trace)
                        .setName(trace % 2 == 0 ? "even" : "odd")
                        .setStartTimeUnixNano(START + trace * 1_000)
                        .setEndTimeUnixNano(START + (trace + micros.applyAsLong(trace)) * 1_000));

        TraceQlReply reply = traceQl.run(TraceQlRequest.newBuilder()
                .setQ("{ name = \"odd\" }")
                .setSlowest(true)
                .setLimit(5)
                .build());

        assertThat(reply.getTracesList())
                .map(match -> Math.round(match.getSummary().getDurationSeconds() * 1e6))
                .isEqualTo(LongStream.range(1, 1_000)
                        .filter(trace -> trace % 2 == 1)
                        .map(micros)
                        .boxed()
                        .sorted(Comparator.reverseOrder())
                        .limit(5)
                        .toList());
        assertThat(reply.getCoverage().getWarningsList()).isEmpty();
    }

    @Test
    void aQueryWhoseClientHasLeftEndsOnTheAskingNodeAndOnEachOther() throws Exception {
        store("n1", span(1));
        ShardRequest.Builder range = ShardRequest.newBuilder()
                .setFromNanos(START)
                .setToNanos(START + 1)
                .setMaxBytes(1 << 20);
        List<ShardRequest> scans = List.of(
                range.clone()
                        .setAggregation(SpanAggregation.newBuilder().setQuery("{} | rate()"))
                        .build(),
                range.clone()
                        .setFind(Find.newBuilder().setTraceql("name = \"op\""))
                        .setFirstTraceId(new TraceId(0, 0).bytes())
                        .build());
        try (Context.CancellableContext client = Context.current().withCancellation()) {
            scans.forEach(scan -> client.run(
                    () -> assertThat(mesh.ask(Set.of("n1"), scan).answers()).hasSize(1)));
            client.cancel(null);
            client.run(() -> {
                scans.forEach(scan ->
                        assertThatThrownBy(() -> mesh.ask(Set.of("n1"), scan)).hasMessageContaining("cancelled"));
                mesh.down.addAll(mesh.nodes());
                assertThatThrownBy(() -> run("{} >> {} | rate()")).hasMessageContaining("cancelled");
            });
        }
    }

    private TraceQlReply run(String query) {
        return traceQl.run(
                TraceQlRequest.newBuilder().setQ(query).setInstant(true).build());
    }

    private List<Long> search(String attributes) {
        return mesh
                .queries
                .searchTraces(SearchTracesRequest.newBuilder()
                        .setAttributes(attributes)
                        .build())
                .getTracesList()
                .stream()
                .map(trace -> Long.parseLong(trace.getTraceId(), 16))
                .toList();
    }

    @Test
    void partialResultsDoNotGrowWithSpans() throws Exception {
        LongFunction<Span.Builder> span = id ->
                span(id, Attributes.of("route", "/" + id % 5)).setEndTimeUnixNano(START + 1_000_000 * (1 + id % 101));
        ShardRequest request = TimeRange.ALL
                .request()
                .setMaxBytes(1 << 20)
                .setAggregation(
                        SpanAggregation.newBuilder().setQuery("{} | quantile_over_time(duration, .9) by(.route)"))
                .build();
        store(1, 1_000, span);
        int few = mesh.ask(Set.of("n1"), request).answers().get("n1").getSerializedSize();
        store(1_000, 10_000, span);
        assertThat(mesh.ask(Set.of("n1"), request).answers().get("n1").getSerializedSize())
                .isBetween(500, few + 20);
    }

    @Test
    void attributesAreReadFromLargeDictionaries() throws Exception {
        // References, reference counts and lengths then take one to three bytes.
        store(
                1,
                200,
                id -> span(id).addAllAttributes(LongStream.range(0, 130)
                                .mapToObj(i -> Attributes.of("k" + i, (id + 1) / 2 * 1_000 + i))
                                .toList())
                        .addAttributes(Attributes.of("text", "x".repeat((int) id)))
                        .addAttributes(Attributes.of("n", id))
                        .setTraceState("y".repeat(id == 7 ? 20_000 : (int) id)));
        assertThat(run("{ span.k129 % 1000 = 129 && span.text != nil } | sum_over_time(span.n)")
                        .getSeries(0)
                        .getPoints(0)
                        .getValue())
                .isEqualTo(199 * 100);
    }

    @Test
    void whatIsLeftOutIsReported() throws Exception {
        store(1, 6_001, id -> span(id, Attributes.of("url", "x".repeat(500) + id), Attributes.of("code", "500")));
        store("n1", span(9_000).clearStartTimeUnixNano());
        mesh.down.add("n2");

        TraceQlReply grouped = run("{} | count_over_time() by(.url)");
        long counted = grouped.getSeriesList().stream()
                .mapToLong(TraceQlSeries::getSpans)
                .sum();
        assertThat(grouped.getCoverage().getMissing(0).getNode()).isEqualTo("n2");
        assertThat(grouped.getCoverage().getWarningsList())
                .anyMatch(warning -> warning.contains((6_000 - counted) + " spans are left out"));
        assertThat(run("{} | compare({status = error})").getComparison().getFieldsList().stream()
                        .filter(TraceQlComparison.Field::getLowerBounds)
                        .map(field -> field.getField()))
                .containsExactly("span.url");
        assertThat(run("{ .code > 499 }").getCoverage().getWarningsList())
                .singleElement()
                .asString()
                .startsWith(".code is a string in some spans");
        assertThat(run("{ .code = 7 || .code = \"7\" }").getCoverage().getWarningsList())
                .isEmpty();
        assertThat(traceQl.run(TraceQlRequest.newBuilder()
                                .setQ("{} | rate()")
                                .setEnd(Timestamps.fromMillis(TestMesh.NOW_MILLIS + 1))
                                .build())
                        .getCoverage()
                        .getWarningsList())
                .containsExactly("1 matching spans have no timestamp and are left out.");

        mesh.stores.get("n1").clear();
        store("n1", span(1));
        assertThat(run("{} | rate()").getCoverage().getWarningsList())
                .containsExactly(
                        "Spans before 2027-01-15T07:50:00Z on n1 are left out: retention has deleted any that there were.");
    }

    @Test
    void seriesAreRankedAndFilteredAtEachStep() throws Exception {
        store(1, 7, id -> span(id).setName(id < 4 ? "a" : id < 6 ? "b" : "c"));
        assertThat(names("| topk(2)")).containsExactly("a", "b");
        assertThat(names("| bottomk(1)")).containsExactly("c");
        assertThat(names("> 1 | bottomk(1)")).containsExactly("b");
        assertThat(run("{ false } | rate()").getSeries(0).getPoints(0).getValue())
                .isZero();
    }

    private List<String> names(String cuts) {
        return run("{} | count_over_time() by(name) " + cuts).getSeriesList().stream()
                .map(series -> series.getLabels(0).getText())
                .toList();
    }

    @Test
    void verdictsAndLinksAreFields() throws Exception {
        store(
                "n1",
                span(1).setKind(Span.SpanKind.SPAN_KIND_CLIENT),
                span(2).setKind(Span.SpanKind.SPAN_KIND_CLIENT).setEndTimeUnixNano(START + 900_000_000),
                span(3));
        for (long trace = 1; trace <= 2; trace++) {
            store(
                    "n2",
                    span(trace)
                            .setKind(Span.SpanKind.SPAN_KIND_SERVER)
                            .setSpanId(Ids.toBytes(2))
                            .setParentSpanId(Ids.toBytes(1)));
        }
        assertThat(run("{ span:link = \"n1->n2\" } | count_over_time() by(span:verdict, span:cause)")
                        .getSeriesList())
                .map(series -> series.getLabels(0).getText() + " "
                        + series.getLabels(1).getText() + " " + series.getSpans())
                .containsExactly("application server 1", "unknown unmeasured 1");
        assertThat(run("{ trace:verdict = \"unknown\" && span:node = \"n2\" }").getTracesList())
                .map(match -> match.getSummary().getTraceId())
                .containsExactly("0000000000000002");
    }

    @Test
    void completionOffersWhatMatches() throws Exception {
        store("n1", span(1, ARRAY), span(2, Attributes.of("roles", 7)).setName("other"));
        TraceQlCompletionRequest.Builder request =
                TraceQlCompletionRequest.newBuilder().setField("span.roles");
        assertThat(traceQl.values(request.build()).getValuesList())
                .map(TraceQlValue::getLiteral)
                .containsExactly("7", "\"a,\\\"b\"");
        assertThat(traceQl.values(request.setQ("{ name = \"other\" }").build()).getValuesList())
                .map(TraceQlValue::getLiteral)
                .containsExactly("7");
        assertThat(traceQl.values(request.setQ("{ name = ").build()).getValuesList())
                .hasSize(2);
        assertThat(traceQl.values(request.setField("rootServiceName").build())
                        .getValues(0)
                        .getText())
                .isEqualTo("shop");
        assertThat(traceQl.fields(request.build()).getFieldsList())
                .map(field -> field.getField())
                .contains("span.roles", "resource.service.name", "span:verdict");
    }

    @Test
    void attributeSearchEvaluatesOperatorsInEveryScope() throws Exception {
        store(
                "n1",
                span(1, Attributes.of("status", 503), Attributes.of("a", "b=c"), Attributes.of("q", "x and y"))
                        .setKind(Span.SpanKind.SPAN_KIND_SERVER)
                        .addEvents(Span.Event.newBuilder().setName("cache miss")),
                span(1, Attributes.of("status", 200)).setSpanId(Ids.toBytes(2)),
                span(2, Attributes.of("status", "1000"), Attributes.of("version", "1.10"))
                        .setStatus(Status.newBuilder().setCodeValue(2)),
                span(
                        3,
                        Attributes.of(
                                "status",
                                AnyValue.newBuilder().setDoubleValue(404).build()),
                        ARRAY),
                span(4, Attributes.of("error", "true"))
                        .addEvents(
                                Span.Event.newBuilder().addAttributes(Attributes.of("exception.type", "ValueError"))),
                span(5, Attributes.of("error", false))
                        .addLinks(Span.Link.newBuilder().addAttributes(Attributes.of("ref", "follows"))));
        InstrumentationScope scope = InstrumentationScope.newBuilder()
                .addAttributes(Attributes.of("language", "go"))
                .build();
        mesh.stores
                .get("n1")
                .appendSpans(List.of(new SpanRecord(new Origin(SHOP.resource(), "", scope, ""), span(6).build())));
        for (int pass = 0; pass < 2; pass++, seal()) {
            assertThat(search("status>499")).containsExactly(1L, 2L);
            assertThat(search("status >= 400 and status<500")).containsExactly(3L);
            assertThat(search("status=404")).containsExactly(3L);
            assertThat(search("status=503.0")).containsExactly(1L);
            assertThat(search("status!=404")).containsExactly(1L, 2L);
            assertThat(search("status=~5..")).containsExactly(1L);
            assertThat(search("status!~\"\\d{3}\"")).containsExactly(2L, 3L);
            assertThat(search("version=1.1")).isEmpty();
            assertThat(search("error=true")).containsExactly(2L, 4L);
            assertThat(search("error=false")).containsExactly(5L);
            assertThat(search("span.kind=SERVER")).containsExactly(1L);
            assertThat(search("exception.type=ValueError")).containsExactly(4L);
            assertThat(search("ref=follows")).containsExactly(5L);
            assertThat(search("language=go")).containsExactly(6L);
            assertThat(search("roles=7")).containsExactly(3L);
            assertThat(search("roles=[a,\"b,7]")).containsExactly(3L);
            assertThat(search(" a = b=c AND cache miss and q=\"x and y\" and \"status\"=200"))
                    .containsExactly(1L);
        }
    }

    @Test
    void attributeSearchRefusesWhatItCannotEvaluate() {
        for (String text : List.of(
                "a>b",
                "a>",
                "a==1",
                "a=>1",
                "a<>1",
                "a~b",
                "!a",
                "a=1 or b=2",
                "a=1&&b=2",
                "a || b",
                "a=1 and a=2",
                "a=~(",
                "a>5ms")) {
            assertThatThrownBy(() -> search(text), text).isInstanceOf(CallFailure.class);
            assertThatThrownBy(() -> logs(text), text).isInstanceOf(CallFailure.class);
        }
    }

    private List<String> logs(String attributes) {
        return mesh
                .logs
                .search(SearchLogsRequest.newBuilder()
                        .setAttributes(attributes)
                        .setLimit(2)
                        .build())
                .getLogsList()
                .stream()
                .map(AppLog::getBody)
                .toList();
    }

    @Test
    void logsAreFilteredBeforeTheLimit() throws Exception {
        for (int code = 1; code <= 12; code++) {
            mesh.stores
                    .get("n" + (1 + code % 2))
                    .appendLogs(List.of(new LogEntry(
                            SHOP,
                            LogRecord.newBuilder()
                                    .setTimeUnixNano(START + code)
                                    .setEventName("e" + code)
                                    .addAttributes(Attributes.of("code", code))
                                    .build())));
        }
        assertThat(logs("code<3")).containsExactly("e2", "e1");
        assertThat(logs("code>9 and code!=12 and service.name=shop")).containsExactly("e11", "e10");
        assertThat(logs("absent")).isEmpty();
    }

    @Test
    void zipkinTagsShowArraysAsJson() {
        assertThat(ZipkinMapper.toZipkin(new SpanRecord(SHOP, span(1, ARRAY).build()))
                        .tags())
                .containsEntry("roles", "[\"a,\\\"b\",7]");
    }

    @Test
    void arithmeticWithoutSpacesIsPointedOut() throws Exception {
        store("n1", span(1, Attributes.of("n", 3)));
        assertThat(run("{span.n*2 > 5}").getCoverage().getWarningsList())
                .singleElement()
                .asString()
                .contains("span.n*2 is read as one attribute name");
        assertThat(run("{span.n * 2 > 5 || .k8s.io/part-of = `a`}")
                        .getCoverage()
                        .getWarningsList())
                .isEmpty();
    }

    @Test
    void completionAppliesTheFinishedPartOfAFilter() throws Exception {
        store("n1", span(1, Attributes.of("k", "a b=}")).setName("wanted"), span(2).setName("other"));
        for (String filter : List.of("{.k = \"a b=}\" && name=}", "{ name =~ && .k = `a b=}` }")) {
            assertThat(traceQl.values(TraceQlCompletionRequest.newBuilder()
                                    .setField("name")
                                    .setQ(filter)
                                    .build())
                            .getValuesList())
                    .extracting(TraceQlValue::getText)
                    .containsExactly("wanted");
        }
    }

    private static Span.Event.Builder exception(String type, String message) {
        return Span.Event.newBuilder()
                .addAttributes(Attributes.of("exception.type", type))
                .addAttributes(Attributes.of("exception.message", message));
    }

    /** Each series as its labels and its one value. */
    private List<String> values(String query) {
        return run(query).getSeriesList().stream()
                .map(series -> series.getLabelsList().stream()
                                .map(TraceQlValue::getText)
                                .toList() + " " + series.getPoints(0).getValue())
                .toList();
    }

    @Test
    void anArrayIsGroupedUnderItsElements() throws Exception {
        store("n1", span(1, ARRAY), span(2, Attributes.of("roles", 7)));

        assertThat(values("{} | count_over_time() by(span.roles, name)"))
                .containsExactlyInAnyOrder("[7, op] 2.0", "[a,\"b, op] 1.0");
        assertThat(run("{ trace:id = `1` } | by(span.roles)").getTraces(0).getSpanSetsList())
                .map(set -> set.getFields(0).getText())
                .containsExactly("a,\"b", "7");
    }

    @Test
    void theServerHalfOfASharedSpanIsMarked() throws Exception {
        store(
                "n1",
                span(1).setKind(Span.SpanKind.SPAN_KIND_CLIENT),
                span(1, Attributes.of(Attributes.SHARED, true)).setKind(Span.SpanKind.SPAN_KIND_SERVER));

        assertThat(run("{}").getTraces(0).getSpanSets(0).getSpansList())
                .map(span -> span.getSharesId())
                .containsExactly(false, true);
    }

    @Test
    void aSpanWithSeveralEventsIsGroupedUnderTheValuesThatOccurred() throws Exception {
        store(
                "n1",
                span(1).addEvents(exception("A", "x"))
                        .addEvents(Span.Event.newBuilder().setName("log"))
                        .addEvents(exception("B", "y"))
                        .addEvents(exception("A", "x")),
                span(2).addEvents(exception("A", "z")));

        assertThat(values("{} | count_over_time() by(event.exception.type)")).containsExactly("[A] 2.0", "[B] 1.0");
        assertThat(values("{} | count_over_time() by(.exception.type, event.exception.message)"))
                .containsExactly("[A, x] 1.0", "[A, z] 1.0", "[B, y] 1.0");
        assertThat(run("{ trace:id = `1` } | by(event.exception.type)")
                        .getTraces(0)
                        .getSpanSetsList())
                .map(set -> set.getFields(0).getText())
                .containsExactly("A", "B");
    }

    @Test
    void inTemposDialectConditionsMeetOneEventAndIntegersDivideWhole() throws Exception {
        store(
                "n1",
                span(1, Attributes.of("code", 503))
                        .addEvents(exception("A", "x"))
                        .addEvents(exception("B", "y")));
        String mixed = "{ event.exception.type = `A` && name = `op` && event.exception.message = `%s` }";

        assertThat(run(mixed.formatted("y")).getTracesCount()).isOne();
        assertThat(run(TempoDialect.translate(mixed.formatted("y"))).getTracesCount())
                .isZero();
        assertThat(run(TempoDialect.translate(mixed.formatted("x"))).getTracesCount())
                .isOne();
        assertThat(values("{ .code / 100 = 5 } | count_over_time()")).containsExactly("[] 0.0");
        assertThat(values(TempoDialect.translate("({ .code / 100 = 5 && .code / 100.0 > 5 } | count_over_time()) / 2")))
                .containsExactly("[] 0.5");
    }

    @Test
    void anArrayOfAnotherTypeMeetsNoComparison() throws Exception {
        ArrayValue.Builder strings =
                ArrayValue.newBuilder().addValues(AnyValue.newBuilder().setStringValue("a"));
        store(
                "n1",
                span(
                        1,
                        Attributes.of(
                                "tags",
                                AnyValue.newBuilder().setArrayValue(strings).build())));

        assertThat(run("{ .tags != 3 }").getTracesList()).isEmpty();
        assertThat(run("{ .tags != `b` }").getTracesList()).hasSize(1);
        assertThat(run("{} | sum_over_time(.tags)").getCoverage().getWarningsList())
                .anyMatch(warning -> warning.contains("has several values"));
    }

    @Test
    void rootValuesUnderAFilterOnACalledServiceAreItsCallers() throws Exception {
        store("n1", span(1), span(2).setName("other"));
        mesh.stores
                .get("n2")
                .appendSpans(List.of(new SpanRecord(
                        Origin.of("db"),
                        span(2).setSpanId(Ids.toBytes(2))
                                .setParentSpanId(Ids.toBytes(1))
                                .build())));
        TraceQlCompletionRequest.Builder request =
                TraceQlCompletionRequest.newBuilder().setQ("{ resource.service.name = `db` }");

        assertThat(traceQl.values(request.setField("rootServiceName").build()).getValuesList())
                .map(TraceQlValue::getText)
                .containsExactly("shop");
        assertThat(traceQl.values(request.setField("rootName").build()).getValuesList())
                .map(TraceQlValue::getText)
                .containsExactly("other");
    }

    @Test
    void anExemplarIsNearTheValueOfItsSeries() throws Exception {
        for (long id = 1; id <= 1_000; id++) {
            store(id <= 700 ? "n1" : "n2", span(id).setEndTimeUnixNano(START + id * 1_000_000));
        }

        for (String function : List.of("quantile_over_time(duration, .1, .5, .99)", "min_over_time(duration)")) {
            assertThat(run("{} | " + function).getSeriesList()).isNotEmpty().allSatisfy(series -> {
                TraceQlSeries.Exemplar exemplar = series.getExemplars(0);
                assertThat(exemplar.getValue())
                        .isCloseTo(series.getPoints(0).getValue(), Percentage.withPercentage(20));
                assertThat(Long.parseLong(exemplar.getTraceId(), 16) / 1e3).isEqualTo(exemplar.getValue());
            });
        }
        assertThat(run("{} | rate() with(exemplars=false)").getSeries(0).getExemplarsList())
                .isEmpty();
    }

    @Test
    void metricsQueriesCanBeCombined() throws Exception {
        store(
                1,
                11,
                id -> span(id).setName(id <= 4 ? "a" : id <= 9 ? "b" : "c")
                        .setStatus(Status.newBuilder().setCodeValue(id == 1 || id == 10 ? 2 : 0)));
        String ratio = "({ status = error } | rate() by(name)) / ({} | rate() by(name))";

        assertThat(values("({ status = error } | count_over_time()) / ({} | count_over_time())"))
                .containsExactly("[] 0.2");
        assertThat(values(ratio)).containsExactly("[a] 0.25", "[c] 1.0", "[b] 0.0");
        assertThat(values("100 * (" + ratio + ") > 10 | bottomk(1)")).containsExactly("[a] 25.0");
        assertThat(values("1 - ({} | count_over_time() by(name)) / ({} | count_over_time()) * 2"))
                .contains("[b] 0.0", "[c] 0.8");
        assertThat(values("({} | rate()) / ({ false } | rate())")).isEmpty();
        assertThat(
                        values(
                                "({} | max_over_time(duration) by(name)) + ({ name = `a` } | max_over_time(duration) by(name))"))
                .containsExactly("[a] 0.002");
    }

    @Test
    void aSpanThatWasSentToTwoNodesCountsOnce() throws Exception {
        store(1, 101, id -> span(id));
        store("n2", LongStream.range(51, 121).mapToObj(id -> span(id)).toArray(Span.Builder[]::new));

        assertThat(values("{} | count_over_time()")).containsExactly("[] 120.0");
        assertThat(run("{} | rate()").getCoverage().getWarningsList()).isEmpty();
    }

    @Test
    void ofManySpansAWholeCopyIsLeftOutAndAPartialOneIsReported() throws Exception {
        store(1, 8_001, id -> span(id));
        store("n2", LongStream.range(1, 7_001).mapToObj(id -> span(id)).toArray(Span.Builder[]::new));
        assertThat(values("{} | count_over_time()")).containsExactly("[] 8000.0");

        store("n2", LongStream.range(9_001, 13_001).mapToObj(id -> span(id)).toArray(Span.Builder[]::new));
        assertThat(run("{} | rate()").getCoverage().getWarningsList())
                .singleElement()
                .asString()
                .contains("Spans of shop were sent to several nodes", "count more than once");
    }

    @Test
    void aFailureThatOnlyTheServerHalfOfAZipkinSpanHasIsFound() throws Exception {
        List<SpanRecord> servers = new ArrayList<>();
        for (long trace = 1; trace <= 2; trace++) {
            zipkin2.Span.Builder call = zipkin2.Span.newBuilder()
                    .traceId(0, trace)
                    .id(1)
                    .timestamp(START / 1_000)
                    .duration(9);
            zipkin2.Span.Builder client = call.clone()
                    .kind(zipkin2.Span.Kind.CLIENT)
                    .localEndpoint(
                            zipkin2.Endpoint.newBuilder().serviceName("web").build());
            zipkin2.Span.Builder server = call.kind(zipkin2.Span.Kind.SERVER)
                    .shared(true)
                    .localEndpoint(
                            zipkin2.Endpoint.newBuilder().serviceName("cart").build())
                    .putTag("error", "500");
            mesh.send("n1", trace == 1 ? client : client.putTag("error", "500"));
            mesh.send("n2", server);
            servers.addAll(ZipkinMapper.fromZipkin(List.of(server.build())));
        }

        Map<SpanRecord, SpanRecord> clients =
                mesh.queries.run(run -> mesh.queries.services().unawareClients(run, servers));
        assertThat(clients).containsOnlyKeys(servers.get(0));
        assertThat(clients.get(servers.get(0)).service()).isEqualTo("web");
    }
}
