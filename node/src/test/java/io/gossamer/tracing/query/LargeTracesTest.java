package io.gossamer.tracing.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossamer.proto.GetTraceReply;
import io.gossamer.proto.GetTraceRequest;
import io.gossamer.proto.SearchTracesReply;
import io.gossamer.proto.SearchTracesRequest;
import io.gossamer.proto.TraceQlRequest;
import io.gossamer.proto.TraceSpan;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.Ids;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.telemetry.query.ReadMemory;
import io.opentelemetry.proto.trace.v1.Span;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Traces and result sets that exceed what one read may hold. */
@Tag("slow")
class LargeTracesTest {
    private static final long START = TestMesh.NOW_MILLIS * 1_000_000 - 600_000_000_000L;

    private TestMesh mesh;

    @BeforeEach
    void open(@TempDir Path directory) throws Exception {
        mesh = new TestMesh(directory, 2);
    }

    @AfterEach
    void close() {
        mesh.close();
    }

    private static Span.Builder span(long trace, long id, long parent, long start, long duration) {
        return Span.newBuilder()
                .setTraceId(new TraceId(0, trace).bytes())
                .setSpanId(Ids.toBytes(id))
                .setParentSpanId(Ids.toBytes(parent))
                .setName("step")
                .setStartTimeUnixNano(start)
                .setEndTimeUnixNano(start + duration);
    }

    @Test
    void theSummaryAndSearchCoverAllOfALargeTrace() throws Exception {
        Origin origin = Origin.of("batch");
        List<SpanRecord> spans = new ArrayList<>();
        for (int id = 2; id <= 50_000; id++) {
            Span.Builder span =
                    span(7, id, 1, START + id * 1_000L, 500).addAttributes(Attributes.of("row", "x".repeat(200) + id));
            if (id == 49_990) {
                span.getStatusBuilder().setCodeValue(2);
            } else if (id == 49_995) {
                span.addAttributes(Attributes.of("needle", "late"));
            }
            spans.add(new SpanRecord(origin, span.build()));
        }
        spans.add(new SpanRecord(
                origin, span(7, 1, 0, START, 90_000_000_000L).setName("nightly").build()));
        mesh.stores.get("n1").appendSpans(spans);

        for (SearchTracesRequest.Builder search : List.of(
                SearchTracesRequest.newBuilder().setErrors(true),
                SearchTracesRequest.newBuilder().setErrors(true).setAttributes("needle=late"))) {
            assertThat(mesh.queries.searchTraces(search.build()).getTracesList())
                    .singleElement()
                    .satisfies(summary -> {
                        assertThat(summary.getOperation()).isEqualTo("nightly");
                        assertThat(summary.getDurationSeconds()).isEqualTo(90);
                        assertThat(summary.getSpans()).isEqualTo(50_000);
                        assertThat(summary.getErrors()).isEqualTo(1);
                        assertThat(summary.getMissingParents()).isZero();
                    });
        }
        TraceQlQueries traceQl = new TraceQlQueries(mesh.queries, () -> TestMesh.NOW_MILLIS);
        for (String query : List.of("{.needle = `late`}", "{.needle = `late`} < {name = `nightly`}")) {
            assertThat(traceQl.run(TraceQlRequest.newBuilder().setQ(query).build())
                            .getTracesList())
                    .as(query)
                    .singleElement()
                    .satisfies(match ->
                            assertThat(match.getSpanSets(0).getMatched()).isEqualTo(1));
        }
        GetTraceReply trace = mesh.queries.getTrace(
                GetTraceRequest.newBuilder().setTraceId("7").build());
        assertThat(trace.getSpans(0).getOperation()).isEqualTo("nightly");
        assertThat(trace.getSpansList()).filteredOn(TraceSpan::getError).hasSize(1);
        assertThat(trace.getCoverage().getWarnings(0)).contains("left out", "covers all 50000");
    }

    @Test
    void tracesWithOneTimestampAreEachFetchedAboutOnce() throws Exception {
        Origin origin = Origin.of("batch");
        for (int node = 0; node < 2; node++) {
            List<SpanRecord> spans = new ArrayList<>();
            for (int trace = 1 + node; trace <= 6_000; trace += 2) {
                spans.add(new SpanRecord(
                        origin,
                        span(trace * 0x9E3779B97F4A7C15L, 1, 0, START, 500).build()));
            }
            mesh.stores.get("n" + (1 + node)).appendSpans(spans);
        }
        List<String> found = new ArrayList<>();
        SearchTracesRequest.Builder search = SearchTracesRequest.newBuilder().setLimit(200);
        do {
            SearchTracesReply page = mesh.queries.searchTraces(search.build());
            page.getTracesList().forEach(trace -> found.add(trace.getTraceId()));
            search.setPageToken(page.getNextPageToken());
        } while (!search.getPageToken().isEmpty());

        assertThat(found).hasSize(6_000);
        assertThat(Set.copyOf(found)).hasSize(6_000);
        assertThat(mesh.fetchedIds).isLessThan(9_000);
    }

    @Test
    void aSpanWithoutATimestampIsShownAndFoundAtItsArrival() throws Exception {
        mesh.stores
                .get("n2")
                .appendSpans(List.of(
                        new SpanRecord(Origin.of("shop"), span(9, 1, 0, 0, 500).build())));

        assertThat(mesh.queries
                        .searchTraces(SearchTracesRequest.getDefaultInstance())
                        .getTraces(0)
                        .getStart()
                        .getSeconds())
                .isEqualTo(TestMesh.NOW_MILLIS / 1000);
        assertThat(mesh.queries
                        .getTrace(GetTraceRequest.newBuilder().setTraceId("9").build())
                        .getSummary()
                        .getStart()
                        .getSeconds())
                .isEqualTo(TestMesh.NOW_MILLIS / 1000);
    }

    @Test
    void aReadBeyondItsBudgetFailsAndFreesTheBudget() {
        for (int attempt = 0; attempt < 2; attempt++) {
            assertThatThrownBy(() -> mesh.queries.run(run -> {
                        run.memory().charge(ReadMemory.LARGE_BYTES);
                        run.memory().charge(1);
                        return true;
                    }))
                    .hasMessage("the query needs more than 160 MiB of memory");
        }
    }
}
