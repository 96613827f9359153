package io.gossamer.storage.trace;

/** A record stored in a segment: a span or a log entry. */
public sealed interface Telemetry permits SpanRecord, LogEntry {
    Origin origin();

    /** Zero for a log entry that belongs to no trace. */
    TraceId traceId();

    default String service() {
        return origin().service();
    }
}
