package io.gossamer.tracing.query;

import com.google.protobuf.ByteString;
import io.gossamer.storage.trace.Attributes;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.TraceId;
import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.resource.v1.Resource;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import io.opentelemetry.proto.trace.v1.Status;
import java.nio.ByteBuffer;
import java.util.SplittableRandom;

/** Builds an OTLP span that by default starts half an hour ago and takes 10 ms. */
final class TestSpan {
    static final long BASE_NANOS = (SummaryMesh.NOW_MILLIS - 1_800_000) * 1_000_000;

    private final Resource.Builder resource = Resource.newBuilder();
    private final Span.Builder span = Span.newBuilder();
    private String node = "";

    TestSpan(long trace, long id, long parent, String service, SpanKind kind) {
        resource.addAttributes(Attributes.of("service.name", service));
        span.setTraceId(traceId(trace).bytes())
                .setSpanId(bytes(id))
                .setParentSpanId(parent == 0 ? ByteString.EMPTY : bytes(parent))
                .setKind(kind)
                .setName("op");
        at(BASE_NANOS, 10_000_000);
    }

    static TraceId traceId(long trace) {
        return new TraceId(trace, new SplittableRandom(trace).nextLong());
    }

    private static ByteString bytes(long id) {
        return ByteString.copyFrom(ByteBuffer.allocate(8).putLong(id).array());
    }

    TestSpan at(long startNanos, long durationNanos) {
        span.setStartTimeUnixNano(startNanos).setEndTimeUnixNano(startNanos + durationNanos);
        return this;
    }

    TestSpan named(String name) {
        span.setName(name);
        return this;
    }

    TestSpan failed(boolean failed) {
        if (failed) {
            span.setStatus(Status.newBuilder().setCode(Status.StatusCode.STATUS_CODE_ERROR));
        }
        return this;
    }

    TestSpan with(String... keysAndValues) {
        for (int i = 0; i < keysAndValues.length; i += 2) {
            span.addAttributes(Attributes.of(keysAndValues[i], keysAndValues[i + 1]));
        }
        return this;
    }

    TestSpan resource(String key, String value) {
        resource.addAttributes(Attributes.of(key, value));
        return this;
    }

    /** Makes it a copy of a span that this node received. */
    TestSpan copiedFrom(String name) {
        node = name;
        return this;
    }

    TestSpan link(long trace, long id) {
        span.addLinksBuilder().setTraceId(traceId(trace).bytes()).setSpanId(bytes(id));
        return this;
    }

    SpanRecord build() {
        return new SpanRecord(
                new Origin(resource.build(), "", InstrumentationScope.getDefaultInstance(), "").withNode(node),
                span.build());
    }
}
