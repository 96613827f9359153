package io.gossamer.tracing.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.google.protobuf.util.JsonFormat;
import com.google.protobuf.util.Timestamps;
import io.gossamer.proto.QueryCoverage;
import io.gossamer.proto.TraceQlMatch;
import io.gossamer.proto.TraceQlReply;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.telemetry.codec.ZipkinMapper;
import io.opentelemetry.proto.trace.v1.Span;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class TempoMapperTest {
    private static SpanRecord span(long start, long end) {
        return new SpanRecord(
                Origin.of("shop"),
                Span.newBuilder()
                        .setStartTimeUnixNano(start)
                        .setEndTimeUnixNano(end)
                        .build());
    }

    @Test
    void aSpanWithoutATimestampStartsWithItsTrace() {
        assertThat(TempoMapper.timed(List.of(span(9_500, 9_600), span(0, 40)), 9_000))
                .extracting(SpanRecord::startNanos, SpanRecord::durationNanos)
                .containsExactly(tuple(9_500L, 100L), tuple(9_000L, 40L));

        TraceQlReply.Builder reply = TraceQlReply.newBuilder();
        TraceQlMatch.Builder match = reply.addTracesBuilder();
        match.getSummaryBuilder().setStart(Timestamps.fromNanos(9_000));
        match.addSpanSetsBuilder().addSpansBuilder();
        assertThat(TempoMapper.search(reply.build())
                        .getTraces(0)
                        .getSpanSet()
                        .getSpans(0)
                        .getStartTimeUnixNano())
                .isEqualTo(9_000);
    }

    @Test
    void theHeaderHasEveryWarning() {
        assertThat(ZipkinApi.warningHeader(QueryCoverage.newBuilder()
                        .addWarnings("One.")
                        .addWarnings("Two\n.")
                        .build()))
                .isEqualTo("One. Two?.");
    }

    @Test
    void anInstantQueryWithoutANodeIsPartial() {
        TraceQlReply.Builder reply = TraceQlReply.newBuilder();
        reply.getCoverageBuilder().setAsked(2).addMissingBuilder().setNode("n2").setReason("dead");

        assertThat(TempoMapper.instant(reply.build()).getStatus()).isEqualTo("PARTIAL");
        assertThat(TempoMapper.instant(reply.build()).getMessage()).contains("n2");
    }

    private static zipkin2.Span.Builder zipkin(long id, String service) {
        return zipkin2.Span.newBuilder()
                .traceId("a")
                .id(id)
                .name(service + id)
                .timestamp(1_000 + id)
                .duration(10)
                .localEndpoint(
                        zipkin2.Endpoint.newBuilder().serviceName(service).build());
    }

    @Test
    void everyZipkinSpanGetsAStatusAndAnIdOfItsOwn() {
        List<SpanRecord> spans = TempoSpans.of(ZipkinMapper.fromZipkin(Stream.of(
                        zipkin(3, "cart").parentId(2),
                        zipkin(2, "cart")
                                .parentId(1)
                                .kind(zipkin2.Span.Kind.SERVER)
                                .shared(true),
                        zipkin(2, "web").parentId(1).kind(zipkin2.Span.Kind.CLIENT),
                        zipkin(1, "web"),
                        zipkin(1, "web").putTag("late", "part"))
                .map(zipkin2.Span.Builder::build)
                .toList()));

        long server = spans.get(2).spanId();
        assertThat(server).isNotIn(0L, 1L, 2L, 3L);
        assertThat(spans)
                .allMatch(span -> span.span().hasStatus())
                .extracting(span -> span.span().getName(), SpanRecord::spanId, SpanRecord::parentId)
                .containsExactly(
                        tuple("web1", 1L, 0L),
                        tuple("web2", 2L, 1L),
                        tuple("cart2", server, 2L),
                        tuple("cart3", 3L, server));
        assertThat(spans.get(0).span().toString()).contains("late");

        TraceQlReply.Builder found = TraceQlReply.newBuilder();
        found.addTracesBuilder()
                .addSpanSetsBuilder()
                .addSpansBuilder()
                .setSpanId("0000000000000002")
                .setSharesId(true);
        assertThat(TempoMapper.search(found.build())
                        .getTraces(0)
                        .getSpanSet()
                        .getSpans(0)
                        .getSpanId())
                .isEqualTo("%016x".formatted(server));
    }

    @Test
    void anArrayKeepsItsElementsAndTheirTypes() throws Exception {
        TraceQlReply.Builder reply = TraceQlReply.newBuilder();
        reply.addTracesBuilder()
                .addSpanSetsBuilder()
                .addSpansBuilder()
                .addFieldsBuilder()
                .setField("span.tags")
                .setType("array")
                .setText("[\"a,b\",7,0.5,true]");

        assertThat(JsonFormat.printer()
                        .omittingInsignificantWhitespace()
                        .print(TempoMapper.search(reply.build()))
                        .replace("\"", ""))
                .contains("{arrayValue:{values:[{stringValue:a,b},{intValue:7},{doubleValue:0.5},{boolValue:true}]}}");
    }
}
