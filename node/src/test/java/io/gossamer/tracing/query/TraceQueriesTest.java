package io.gossamer.tracing.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import com.google.protobuf.util.Timestamps;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.time.TimeRange;
import io.gossamer.logs.query.LogShard;
import io.gossamer.proto.AppLog;
import io.gossamer.proto.AppMetricsRequest;
import io.gossamer.proto.GetTraceReply;
import io.gossamer.proto.GetTraceRequest;
import io.gossamer.proto.LinkImpactReply;
import io.gossamer.proto.LinkImpactRequest;
import io.gossamer.proto.QueryCoverage;
import io.gossamer.proto.RequestStats;
import io.gossamer.proto.SearchLogsReply;
import io.gossamer.proto.SearchLogsRequest;
import io.gossamer.proto.SearchTracesReply;
import io.gossamer.proto.SearchTracesRequest;
import io.gossamer.proto.ServiceDependency;
import io.gossamer.proto.ServiceNamesRequest;
import io.gossamer.proto.ServiceStatsReply;
import io.gossamer.proto.ServiceStatsRequest;
import io.gossamer.proto.TraceSpan;
import io.gossamer.proto.TraceSummary;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.Tier;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.storage.trace.TraceStore;
import io.gossamer.telemetry.ingest.SkewedLogs;
import io.gossamer.waiting.OutsideData;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import zipkin2.Endpoint;
import zipkin2.Span;
import zipkin2.Span.Kind;
import zipkin2.codec.SpanBytesDecoder;
import zipkin2.internal.DependencyLinker;
import zipkin2.storage.QueryRequest;

/** Queries over three stores must equal the same question asked of all spans together. Zipkin's predicate and linker are the oracles. */
final class TraceQueriesTest {
    private static final long BASE_MILLIS = TestMesh.NOW_MILLIS - 1_800_000;
    private static final ServiceStatsRequest ALL =
            ServiceStatsRequest.newBuilder().setLookbackSeconds(4e9).build();

    private final Random random = new Random(7);
    private TestMesh mesh;

    @BeforeEach
    void open(@TempDir Path directory) throws Exception {
        mesh = new TestMesh(directory, 3);
    }

    @AfterEach
    void close() {
        mesh.close();
    }

    private static Span.Builder span(
            long trace, long id, long parent, String service, Kind kind, long atMillis, long millis) {
        return Span.newBuilder()
                .traceId(0, trace)
                .id(id)
                .parentId(parent)
                .kind(kind)
                .name("op" + id)
                .localEndpoint(Endpoint.newBuilder().serviceName(service).build())
                .timestamp((BASE_MILLIS + atMillis) * 1000)
                .duration(millis * 1000);
    }

    /** Many start at the same instant, and some have calls minutes after their root. */
    private List<List<Span>> scatterTraces() throws Exception {
        List<List<Span>> traces = new ArrayList<>();
        for (int trace = 1; trace <= 200; trace++) {
            long at = random.nextInt(60) * 9_999L;
            List<Span> spans = new ArrayList<>(List.of(span(trace, 1, 0, "web", Kind.SERVER, at, trace)
                    .putTag("user", "u" + random.nextInt(3))
                    .build()));
            for (int id = 2; id < 6; id += 2) {
                at += random.nextInt(10) == 0 ? 150_000 : 5;
                spans.add(span(trace, id, id - 1, spans.get(spans.size() - 1).localServiceName(), Kind.CLIENT, at, 20)
                        .build());
                spans.add(span(trace, id + 1, id, "s" + random.nextInt(3), Kind.SERVER, at + 7, 10)
                        .putTag(random.nextInt(8) == 0 ? "error" : "shard", "v" + random.nextInt(4))
                        .build());
            }
            traces.add(spans);
        }
        mesh.scatter(traces.stream().flatMap(List::stream).toList(), random);
        return traces;
    }

    @Test
    void pagesHoldEveryMatchOnceAndInOrderWhenConditionsMatchOnDifferentNodes() throws Exception {
        List<List<Span>> traces = scatterTraces();
        traces.sort(Comparator.comparingLong(trace -> -trace.get(0).timestampAsLong()));
        for (List<String> filter : List.of(
                List.of("", ""),
                List.of("", "user=u1 and shard=v2"),
                List.of("s1", "error"),
                List.of("", "error and shard=v0 and user"))) {
            QueryRequest oracle = QueryRequest.newBuilder()
                    .serviceName(filter.get(0))
                    .parseAnnotationQuery(filter.get(1))
                    .endTs(TestMesh.NOW_MILLIS)
                    .lookback(3_600_000)
                    .limit(1)
                    .build();
            SearchTracesRequest.Builder request = SearchTracesRequest.newBuilder()
                    .setService(filter.get(0))
                    .setAttributes(filter.get(1))
                    .setLimit(7);
            List<String> found = new ArrayList<>();
            do {
                SearchTracesReply page = mesh.queries.searchTraces(request.build());
                assertThat(page.getTracesList()).hasSizeLessThanOrEqualTo(7).allMatch(trace -> trace.getSpans() == 5);
                page.getTracesList().forEach(trace -> found.add(trace.getTraceId()));
                request.setPageToken(page.getNextPageToken());
            } while (!request.getPageToken().isEmpty());
            assertThat(found)
                    .as("%s", filter)
                    .isNotEmpty()
                    .isEqualTo(traces.stream()
                            .filter(oracle::test)
                            .map(trace -> trace.get(0).traceId())
                            .toList());
        }
    }

    private void assertDependencies(List<List<Span>> traces, String what) {
        DependencyLinker linker = new DependencyLinker();
        traces.forEach(linker::putTrace);
        List<String> zipkins = linker.link().stream()
                .map(link -> link.parent() + ">" + link.child() + " " + link.callCount() + "/" + link.errorCount())
                .toList();
        TraceQueries queries = new TraceQueries(mesh, () -> TestMesh.NOW_MILLIS, () -> 0);
        assertThat(calls(queries.run(run -> queries.services().exactDependencies(run, TimeRange.ALL))))
                .as(what)
                .containsExactlyInAnyOrderElementsOf(zipkins);

        // The map adds outside hosts that Zipkin does not know.
        List<ServiceDependency> map = queries.serviceMap(ALL).reply().getDependenciesList().stream()
                .filter(edge -> !edge.getCallee().equals("archiver.st.internal"))
                .toList();
        assertThat(calls(map)).as(what).containsExactlyInAnyOrderElementsOf(zipkins);
    }

    private static List<String> calls(List<ServiceDependency> edges) {
        return edges.stream()
                .filter(edge -> !edge.getMessaging())
                .map(edge -> edge.getCaller() + ">" + edge.getCallee() + " " + edge.getCalls() + "/" + edge.getErrors())
                .toList();
    }

    @Test
    void statisticsCountEachSpanAndCallOnce() throws Exception {
        assertDependencies(scatterTraces(), "generated");
        ServiceStatsReply stats =
                mesh.queries.serviceStats(ALL.toBuilder().setService("web").build());
        RequestStats web = stats.getServices(0);
        assertThat(web.getCount()).isEqualTo(200);
        assertThat(web.getP50Seconds()).isCloseTo(0.100, within(0.003));
        assertThat(web.getP95Seconds()).isCloseTo(0.190, within(0.006));
        assertThat(web.getSlowestTraceId()).isEqualTo("00000000000000c8");
        assertThat(stats.getOperationsList())
                .extracting(RequestStats::getOperation, RequestStats::getCount)
                .containsExactly(tuple("op1", 200L), tuple("op2", 200L));
        assertThat(stats.getSeriesList().stream()
                        .mapToLong(RequestStats::getCount)
                        .sum())
                .isEqualTo(200);
    }

    @Test
    void dependenciesOfRealTracesEqualZipkins() throws Exception {
        Path directory = OutsideData.directory("traces/zipkin");
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.filter(each -> each.toString().endsWith(".json"))
                    .sorted()
                    .toList()) {
                List<Span> spans = SpanBytesDecoder.JSON_V2.decodeList(Files.readAllBytes(file));
                mesh.scatter(spans, random);
                assertDependencies(List.of(spans), file.toString());
                for (TraceStore store : mesh.stores.values()) {
                    store.clear();
                }
            }
        }
    }

    @Test
    void cachedStatisticsFollowLateSpansAndMissingNodes() throws Exception {
        mesh.send(
                "n1",
                span(1, 1, 0, "web", Kind.CLIENT, 59_990, 50)
                        .remoteEndpoint(
                                Endpoint.newBuilder().serviceName("proxy").build()));
        Supplier<List<String>> callees = () -> mesh.queries.serviceMap(ALL).reply().getDependenciesList().stream()
                .map(ServiceDependency::getCallee)
                .toList();
        assertThat(callees.get()).containsExactly("proxy");
        mesh.send("n2", span(1, 2, 1, "api", Kind.SERVER, 60_010, 10));
        assertThat(callees.get()).containsExactly("api");
        int scans = mesh.scans;
        assertThat(mesh.queries
                        .linkImpact(LinkImpactRequest.newBuilder()
                                .setFrom("n2")
                                .setTo("n1")
                                .build())
                        .getCallsList())
                .extracting(LinkImpactReply.Calls::getCaller, LinkImpactReply.Calls::getTransitMaxSeconds)
                .containsExactly(tuple("web", 0.04));
        assertThat(mesh.scans).isEqualTo(scans);
        mesh.down.add("n2");
        assertThat(callees.get()).containsExactly("proxy");
        mesh.down.clear();
        assertThat(callees.get()).containsExactly("api");
    }

    @Test
    void aMinuteTooLargeForOneScanIsCountedInPartitions() throws Exception {
        int batches = StatsScan.CHUNK_SPANS / 2_000 + 1;
        for (int first = 1; first < batches * 1_000; first += 1_000) {
            mesh.send(
                    "n1",
                    IntStream.range(first, first + 1_000)
                            .mapToObj(trace -> span(trace, 1, 0, "web", Kind.CLIENT, 0, 9))
                            .toArray(Span.Builder[]::new));
            mesh.send(
                    "n2",
                    IntStream.range(first, first + 1_000)
                            .mapToObj(trace -> span(trace, 2, 1, "api", Kind.SERVER, 1, 5))
                            .toArray(Span.Builder[]::new));
        }
        List<ServiceDependency> exact =
                mesh.queries.run(run -> mesh.queries.services().exactDependencies(run, TimeRange.ALL));
        assertThat(exact).extracting(ServiceDependency::getCalls).containsExactly(batches * 1_000L);
        assertThat(mesh.scans).isEqualTo(2);
    }

    private GetTraceReply trace(String id) {
        return mesh.queries.getTrace(GetTraceRequest.newBuilder().setTraceId(id).build());
    }

    @Test
    void everyReplyNamesTheNodeThatDidNotAnswer() throws Exception {
        mesh.send("n1", span(1, 2, 1, "api", Kind.SERVER, 0, 10));
        mesh.down.add("n3");
        assertThat(List.of(
                        trace("1").getCoverage(),
                        mesh.queries
                                .searchTraces(SearchTracesRequest.getDefaultInstance())
                                .getCoverage(),
                        mesh.queries
                                .serviceNames(ServiceNamesRequest.getDefaultInstance())
                                .getCoverage(),
                        mesh.queries.serviceStats(ALL).getCoverage(),
                        mesh.queries.serviceMap(ALL).reply().getCoverage(),
                        mesh.queries
                                .linkImpact(LinkImpactRequest.getDefaultInstance())
                                .getCoverage(),
                        mesh.logs.search(SearchLogsRequest.getDefaultInstance()).getCoverage(),
                        mesh.queries
                                .appMetrics(AppMetricsRequest.getDefaultInstance())
                                .getCoverage()))
                .allSatisfy(coverage -> assertThat(coverage.getMissingList())
                        .extracting(QueryCoverage.Missing::getNode)
                        .containsExactly("n3"));
        assertThat(trace("1").getSummary().getMissingParents()).isEqualTo(1);
        assertThatThrownBy(() -> trace("2"))
                .isInstanceOfSatisfying(
                        CallFailure.class, failure -> assertThat(failure.hint()).contains("n3"));
    }

    @Test
    void theCriticalPathSkipsParallelAndAsynchronousWork() throws Exception {
        mesh.send(
                "n1",
                span(1, 1, 0, "a", null, 0, 100),
                span(1, 2, 1, "a", null, 5, 20),
                span(1, 3, 1, "a", null, 30, 40),
                span(1, 4, 1, "a", null, 35, 55),
                span(1, 5, 1, "b", Kind.CONSUMER, 95, 500));
        assertThat(trace("00-00000000000000000000000000000001-00f067aa0ba902b7-01")
                        .getSpansList())
                .extracting(span -> Math.round(1000
                        * span.getCriticalPathList().stream()
                                .mapToDouble(TraceSpan.Interval::getDurationSeconds)
                                .sum()))
                .containsExactly(25L, 20L, 0L, 55L, 0L);
    }

    @Test
    void aDeepCycleLargerThanOneBatchIsReadWhole() throws Exception {
        mesh.send(
                "n1",
                IntStream.rangeClosed(1, 10_000)
                        .mapToObj(id -> span(1, id, id == 1 ? 10_000 : id - 1, "a", null, id, 30_000 - 2L * id)
                                .name("step")
                                .putTag("text", "x".repeat(40)))
                        .toArray(Span.Builder[]::new));
        mesh.send("n1", span(2, 1, 0, "a", null, 0, 1));
        assertThat(trace("1").getSpans(9_999).getDepth()).isEqualTo(9_999);
        assertThat(mesh.queries
                        .searchTraces(SearchTracesRequest.getDefaultInstance())
                        .getTracesList())
                .extracting(TraceSummary::getSpans)
                .containsExactly(10_000, 1);
    }

    @Test
    void logPagesLoseAndRepeatNothingAtEqualTimes() throws Exception {
        List<String> expected = new ArrayList<>();
        for (int i = 0; i < 90; i++) {
            LogEntry entry = new LogEntry(
                    Origin.of("web"),
                    LogRecord.newBuilder()
                            .setTimeUnixNano((BASE_MILLIS + i / 40) * 1_000_000)
                            .setSeverityNumberValue(i % 5 == 0 ? 9 : 13)
                            .setBody(AnyValue.newBuilder().setStringValue("Line " + i))
                            .build());
            mesh.stores.get("n" + (1 + random.nextInt(3))).appendLogs(List.of(entry));
            if (i % 5 != 0) {
                expected.add("Line " + i);
            }
        }
        SearchLogsRequest.Builder request = SearchLogsRequest.newBuilder()
                .setSeverity("warn")
                .setText("line")
                .setLimit(4);
        List<AppLog> found = new ArrayList<>();
        do {
            SearchLogsReply page = mesh.logs.search(request.build());
            found.addAll(page.getLogsList());
            request.setPageToken(page.getNextPageToken());
        } while (!request.getPageToken().isEmpty());
        assertThat(found)
                .isSortedAccordingTo(Comparator.comparing(
                        AppLog::getTime, Timestamps.comparator().reversed()))
                .extracting(AppLog::getBody)
                .containsExactlyInAnyOrderElementsOf(expected);
    }

    @Test
    void logsOfAllNodesAreCountedByTimeAndPattern() throws Exception {
        for (int i = 0; i < 60; i++) {
            boolean failed = i % 4 == 0;
            String body = failed
                    ? "payment 7f3a-" + i + " declined for user=" + (char) ('a' + i % 20)
                    : "served in " + i + "ms";
            mesh.stores
                    .get("n" + (1 + i % 3))
                    .appendLogs(List.of(new LogEntry(
                            Origin.of("web"),
                            LogRecord.newBuilder()
                                    .setTimeUnixNano((BASE_MILLIS + 1_000L * i) * 1_000_000)
                                    .setSeverityNumberValue(failed ? 17 : 9)
                                    .setBody(AnyValue.newBuilder().setStringValue(body))
                                    .build())));
        }
        SearchLogsRequest.Builder request = SearchLogsRequest.newBuilder()
                .setStart(Timestamps.fromMillis(BASE_MILLIS))
                .setEnd(Timestamps.fromMillis(BASE_MILLIS + 120_000));
        var summary = mesh.logs.summarize(request.build());
        assertThat(summary.getPatternsList())
                .map(each -> each.getRecords() + " " + each.getSeverity() + " " + each.getText())
                .containsExactly("45 INFO served in *", "15 ERROR payment * declined for user=*");
        assertThat(summary.getStepSeconds()).isEqualTo(5);
        assertThat(summary.getVolumeCount()).isEqualTo(24);
        assertThat(summary.getVolume(0).getRecords()).isEqualTo(5);
        assertThat(summary.getVolume(0).getErrors()).isEqualTo(2);
        assertThat(summary.getVolume(23).getRecords()).isZero();
        assertThat(mesh.logs.summarize(request.clone().setLimit(1).build()).getOtherRecords())
                .isEqualTo(15);

        request.setPattern(summary.getPatterns(1).getId());
        assertThat(mesh.logs.search(request.build()).getLogsList())
                .hasSize(15)
                .allMatch(log -> log.getBody().contains("declined"));
        assertThat(mesh.logs.summarize(request.build()).getRecords()).isEqualTo(15);
    }

    @Test
    void freshLinesWithOneWrongTimeKeepTheirOrderAndCountWhenTheyWereRead() throws Exception {
        List<LogEntry> entries = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            LogRecord.Builder log = LogRecord.newBuilder()
                    .setTimeUnixNano(BASE_MILLIS * 1_000_000)
                    .setObservedTimeUnixNano((BASE_MILLIS + 300_000) * 1_000_000 + i)
                    .addAttributes(Attributes.of("line", i));
            SkewedLogs.markIfSkewed(log);
            entries.add(new LogEntry(Origin.of("db"), log.build()));
        }
        SkewedLogs skewed = new SkewedLogs();
        skewed.note(entries);
        mesh.stores.get("n1").appendLogs(entries);

        assertThat(mesh.logs.search(SearchLogsRequest.getDefaultInstance()).getLogsList())
                .map(AppLog::getBody)
                .containsExactly("line=2", "line=1", "line=0");
        for (int minute = 0; minute <= 6; minute++) {
            SearchLogsRequest range = SearchLogsRequest.newBuilder()
                    .setStart(Timestamps.fromMillis(BASE_MILLIS + minute * 60_000L))
                    .setEnd(Timestamps.fromMillis(BASE_MILLIS + 420_000))
                    .build();
            assertThat(new LogShard(() -> "n1", skewed, () -> 0).count(mesh.stores.get("n1"), range, () -> false))
                    .isEqualTo(minute <= 5 ? Map.of("db", 3L) : Map.of());
        }
    }

    @Test
    void aLogOfAKeptTraceIsCountedOnce() throws Exception {
        LogRecord log = LogRecord.newBuilder()
                .setTimeUnixNano(BASE_MILLIS * 1_000_000)
                .setTraceId(new TraceId(0, 1).bytes())
                .build();
        var store = mesh.stores.get("n1");
        store.appendLogs(List.of(new LogEntry(Origin.of("web"), log)));
        assertThat(store.keep(List.of(new TraceId(0, 1)))).isOne();
        SearchLogsRequest minute = SearchLogsRequest.newBuilder()
                .setStart(Timestamps.fromMillis(BASE_MILLIS))
                .setEnd(Timestamps.fromMillis(BASE_MILLIS + 60_000))
                .build();
        assertThat(new LogShard(() -> "n1", new SkewedLogs(), () -> 0).count(store, minute, () -> false))
                .hasSize(1)
                .containsEntry("web", 1L);
    }

    @Test
    void aSecondCopyOfALogIsShownOnceUnderItsOriginalHost() throws Exception {
        LogRecord log = LogRecord.newBuilder()
                .setTimeUnixNano(BASE_MILLIS * 1_000_000)
                .setTraceId(new TraceId(0, 1).bytes())
                .build();
        mesh.stores.get("n2").appendLogs(List.of(new LogEntry(Origin.of("web"), log)));
        mesh.stores
                .get("n1")
                .append(Tier.KEPT, List.of(new LogEntry(Origin.of("web").withNode("n2"), log)), service -> {});
        assertThat(mesh.logs
                        .search(SearchLogsRequest.newBuilder().setTraceId("1").build())
                        .getLogsList())
                .extracting(AppLog::getNode)
                .containsExactly("n2");
    }

    @Test
    void badInputIsRejected() {
        List<UnaryOperator<SearchTracesRequest.Builder>> mistakes = List.of(
                request -> request.setAttributes("a>b"),
                request -> request.setAttributes("=b"),
                request -> request.setLimit(1_001),
                request -> request.setPageToken("%"),
                request -> request.setVerdict("dns"),
                request -> request.setLink("n1"),
                request -> request.setLookbackSeconds(-1),
                request -> request.setMinDurationSeconds(2).setMaxDurationSeconds(1));
        mistakes.forEach(mistake -> assertThatThrownBy(() -> mesh.queries.searchTraces(
                        mistake.apply(SearchTracesRequest.newBuilder()).build()))
                .isInstanceOfSatisfying(
                        CallFailure.class, failure -> assertThat(failure.kind()).isEqualTo(CallFailure.Kind.INVALID)));
        assertThatThrownBy(() -> trace("xyz")).hasMessageContaining("not a trace id");
    }
}
