package io.gossamer.storage.trace;

import io.opentelemetry.proto.trace.v1.Span;

/** A span without its attributes. This is a cursor: its values are valid only during the call that receives it. */
public interface SpanSummary {
    long traceHigh();

    long traceLow();

    long spanId();

    long parentId();

    /** The start or, for a span that is not {@link #timed}, the time under which it is indexed. */
    long startNanos();

    long durationNanos();

    boolean timed();

    Span.SpanKind kind();

    boolean shared();

    boolean error();

    /** Tells apart the processes of one service: a hash of the origin, which for Zipkin spans is the local endpoint. */
    int instance();

    /** Spans that return the same object have the same kind, instance and names. */
    Object group();

    String service();

    String operation();

    String remoteService();
}
