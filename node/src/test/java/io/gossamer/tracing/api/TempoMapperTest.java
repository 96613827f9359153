package io.gossamer.tracing.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.google.protobuf.util.Timestamps;
import io.gossamer.proto.QueryCoverage;
import io.gossamer.proto.TraceQlMatch;
import io.gossamer.proto.TraceQlReply;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.SpanRecord;
import io.opentelemetry.proto.trace.v1.Span;
import java.util.List;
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
}
