package io.gossamer.storage.trace;

import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.trace.v1.Span;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Every field of a span, read on demand. A view that a {@link SpanScan} passes is valid only during that call. */
public interface SpanView {
    TraceId traceId();

    long spanId();

    long parentId();

    /** Meaningful only if the span is {@link #timed}. */
    long startNanos();

    long durationNanos();

    boolean timed();

    Span.SpanKind kind();

    boolean shared();

    boolean error();

    String service();

    String operation();

    String remoteService();

    /** The name of the node that first received the span. */
    String node();

    Origin origin();

    /** The first resource attribute with this key. */
    @Nullable
    AnyValue resourceAttribute(String key);

    /** The first span attribute with this key. */
    @Nullable
    AnyValue attribute(String key);

    List<KeyValue> attributes();

    /** A message that has at least the span's status, events and links. */
    Span details();
}
