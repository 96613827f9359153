package io.gossamer.tracing.api;

import io.gossamer.core.rpc.CallFailure;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.telemetry.codec.ZipkinMapper;
import io.gossamer.telemetry.query.QueryRun;
import io.gossamer.tracing.query.AssembledTrace;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import zipkin2.Span;
import zipkin2.codec.SpanBytesEncoder;

/** Encodes the traces of one Zipkin reply. Zipkin repeats the resource in every span, so each span is charged as it is converted. */
final class ZipkinTraces {
    private static final int BODY_BYTES_MAX = 15 << 20;

    /** What a search shows of a trace that alone exceeds the size of a reply. */
    private static final int EXCERPT_BYTES = 1 << 20;

    /** Spans, their size as JSON, and the heap that was charged for them. */
    private record Converted(List<Span> spans, long jsonBytes, long heapBytes) {}

    private final QueryRun run;
    private long bodyBytes;

    ZipkinTraces(QueryRun run) {
        this.run = run;
    }

    byte[] whole(AssembledTrace trace) {
        return encode(convert(trace.records(), BODY_BYTES_MAX - bodyBytes));
    }

    /** One oversized trace must not fail a search, so it is cut and marked. The index has then already matched it. */
    Optional<byte[]> searchResult(AssembledTrace trace, Predicate<List<Span>> query) {
        Converted all = convert(trace.records(), BODY_BYTES_MAX);
        if (all.jsonBytes() <= BODY_BYTES_MAX && !trace.isPartial()) {
            if (query.test(all.spans())) {
                return Optional.of(encode(all));
            }
            run.memory().release(all.heapBytes());
            return Optional.empty();
        }
        all.spans().clear();
        run.memory().release(all.heapBytes());
        Converted excerpt = convert(
                trace.records().stream()
                        .sorted(Comparator.comparing((SpanRecord span) -> span.parentId() != 0)
                                .thenComparing(span -> !span.error()))
                        .toList(),
                EXCERPT_BYTES);
        String notice =
                excerpt.spans().size() + " of " + trace.outline().spans().size() + " spans";
        excerpt.spans()
                .set(
                        0,
                        excerpt.spans().get(0).toBuilder()
                                .putTag(Attributes.TRUNCATED, notice)
                                .build());
        run.warn("Trace " + trace.id() + " is too large for Zipkin's format; the reply has " + notice + ".");
        return Optional.of(encode(excerpt));
    }

    /** Stops after the span that exceeds {@code jsonBytesMax}. */
    private Converted convert(List<SpanRecord> records, long jsonBytesMax) {
        List<Span> spans = new ArrayList<>();
        long jsonBytes = 0;
        long heapBytes = 0;
        for (int i = 0; i < records.size() && jsonBytes <= jsonBytesMax; i++) {
            Span span = ZipkinMapper.toZipkin(records.get(i));
            int size = SpanBytesEncoder.JSON_V2.sizeInBytes(span);
            long heap =
                    200 + size + 40L * (span.tags().size() + span.annotations().size());
            run.memory().charge(heap);
            spans.add(span);
            jsonBytes += size;
            heapBytes += heap;
        }
        return new Converted(spans, jsonBytes, heapBytes);
    }

    private byte[] encode(Converted trace) {
        bodyBytes += trace.jsonBytes();
        if (bodyBytes > BODY_BYTES_MAX) {
            throw CallFailure.invalid(
                    "the result exceeds " + (BODY_BYTES_MAX >> 20) + " MiB of JSON",
                    "ask for fewer traces, or use `gossamer traces export`");
        }
        run.memory().release(trace.heapBytes());
        run.memory().charge(2 * trace.jsonBytes());
        return SpanBytesEncoder.JSON_V2.encodeList(trace.spans());
    }
}
