package io.gossamer.storage.trace;

import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.trace.v1.Span;
import java.util.List;
import java.util.Objects;
import java.util.function.ToLongFunction;

/** A span or log entry split into the columns of a segment. It is prepared and hashed outside the writer's lock. */
final class Row {
    static final int LOG = 1;
    static final int ERROR = 2;
    static final int SHARED = 4;
    static final int UNTIMED = 8;
    /** Start delta and duration are stored in microseconds. */
    static final int MICROS = 16;

    private static final byte[] NO_BYTES = {};

    final Telemetry record;
    final Origin origin;
    final TraceId traceId;
    final long spanId;
    final long parentId;
    final long indexNanos;
    final long durationNanos;
    final int flags;
    /** The kind of a span or the severity of a log entry. */
    final int kind;

    final SpanName name;
    final EncodedAttribute[] attributes;
    final List<Span.Event> events;
    /** Every field that has no column, as OTLP protobuf. */
    final byte[] remainder;

    final long shapeHash;
    final long contentHash;

    /** A record without any timestamp is indexed at the time that {@code fallbackNanos} gives for its trace. */
    Row(Telemetry record, ToLongFunction<TraceId> fallbackNanos) {
        this.record = record;
        origin = record.origin();
        traceId = record.traceId();

        long start;
        long time;
        if (record instanceof SpanRecord spanRecord) {
            FlatSpan span = Objects.requireNonNullElseGet(spanRecord.flat(), () -> FlatSpan.of(spanRecord.span()));
            start = span.startNanos();
            time = start;
            spanId = span.spanId();
            parentId = span.parentId();
            durationNanos = span.endNanos() - start;
            flags = (spanRecord.error() ? ERROR : 0) | (spanRecord.shared() ? SHARED : 0) | (start == 0 ? UNTIMED : 0);
            kind = span.kind();
            name = new SpanName(origin.service(), span.name(), spanRecord.remoteService());
            attributes = span.attributes();
            events = span.rest().getEventsList();
            remainder = span.rest().getSerializedSize() == 0
                    ? NO_BYTES
                    : span.rest().toByteArray();
        } else {
            LogEntry entry = (LogEntry) record;
            LogRecord log = entry.log();
            start = log.getTimeUnixNano();
            time = entry.timeNanos();
            spanId = Ids.toLong(log.getSpanId());
            parentId = 0;
            durationNanos = log.getObservedTimeUnixNano() - start;
            flags = LOG | (start == 0 ? UNTIMED : 0);
            kind = entry.severity();
            name = new SpanName(origin.service(), "", "");
            attributes = EncodedAttribute.of(log.getAttributesList());
            events = List.of();
            remainder = log.toBuilder()
                    .clearTraceId()
                    .clearSpanId()
                    .clearTimeUnixNano()
                    .clearObservedTimeUnixNano()
                    .clearAttributes()
                    .build()
                    .toByteArray();
        }
        indexNanos = time != 0 ? time : fallbackNanos.applyAsLong(traceId);

        shapeHash = Hashes.mix(
                Hashes.mix(origin.contentHash() + kind, Hashes.of(name.operation())),
                Hashes.of(name.remoteService()) + (flags & LOG));
        long hash = Hashes.mix(shapeHash, Hashes.of(traceId));
        hash = Hashes.mix(hash, Hashes.mix(spanId, parentId));
        hash = Hashes.mix(hash + Hashes.of(remainder), Hashes.mix(start, durationNanos));
        for (EncodedAttribute attribute : attributes) {
            hash = Long.rotateLeft(hash, 23) * 0x9E3779B97F4A7C15L + attribute.hash;
        }
        contentHash = hash;
    }
}
