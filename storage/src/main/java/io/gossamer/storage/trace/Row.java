package io.gossamer.storage.trace;

import io.gossamer.storage.trace.internal.FieldWriter;
import io.gossamer.storage.trace.internal.FollowedLines;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.trace.v1.Span;
import java.util.List;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** A span or log entry split into the columns of a segment. It is prepared and hashed outside the writer's lock. */
final class Row {
    static final int LOG = 1;
    static final int ERROR = 2;
    static final int SHARED = 4;
    static final int UNTIMED = 8;
    /** Start delta and duration are stored in microseconds. */
    static final int MICROS = 16;

    /** The row only holds the place of a deleted log entry, so that the positions of the others stay valid. */
    static final int ERASED = 32;

    /**
     * The line was observed a nanosecond after the row before, as followed lines of one batch are, and zero is stored for its duration. Releases
     * before 0.6 ignore the flag, and so give its own time as the observed one.
     */
    static final int OBSERVED_NEXT = 64;

    private static final EncodedAttribute[] NO_ATTRIBUTES = {};

    /** Earlier releases do not know the flag. They see an empty line in 1970. */
    private static final LogEntry NO_ENTRY = new LogEntry(
            Origin.of(""), LogRecord.newBuilder().setTimeUnixNano(1).build());

    static final Row PLACEHOLDER = new Row(NO_ENTRY, trace -> 1);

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

    /** What a followed line has in place of attributes. */
    final List<KeyValue> fields;

    /** The text that the fields point into. */
    final String line;

    /** The remainder of a span that has events or links. */
    final @Nullable Span nested;
    /** Every field that has no column, as OTLP protobuf. */
    final byte[] remainder;

    final long traceHash;
    final long shapeHash;
    final long contentHash;

    /** A record without any timestamp is indexed at the time that {@code fallbackNanos} gives for its trace. */
    Row(Telemetry record, ToLongFunction<TraceId> fallbackNanos) {
        this(record, fallbackNanos, null);
    }

    @SuppressWarnings("ReferenceEquality") // a sender could imitate the content of the placeholder
    Row(Telemetry record, ToLongFunction<TraceId> fallbackNanos, RowTemplate.@Nullable Cache templates) {
        this.record = record;
        origin = record.origin();
        traceId = record.traceId();

        long start;
        long time;
        long remainderHash;
        if (record instanceof SpanRecord spanRecord) {
            FlatSpan flat = spanRecord.flat();
            FlatSpan span = flat != null ? flat : FlatSpan.of(spanRecord.span());
            start = span.startNanos();
            time = start;
            spanId = span.spanId();
            parentId = span.parentId();
            durationNanos = span.endNanos() - start;
            flags = (spanRecord.error() ? ERROR : 0) | (spanRecord.shared() ? SHARED : 0) | (start == 0 ? UNTIMED : 0);
            kind = span.kind();
            attributes = span.attributes();
            fields = List.of();
            line = "";
            String remote = spanRecord.remoteService();
            RowTemplate template =
                    templates == null ? new RowTemplate(origin, span, remote) : templates.of(origin, span, remote);
            name = template.name;
            shapeHash = template.shapeHash;
            nested = template.nested;
            remainder = template.remainder;
            remainderHash = template.remainderHash;
        } else {
            LogEntry entry = (LogEntry) record;
            boolean inColumns = FollowedLines.fitsColumns(entry);
            LogRecord log = inColumns && FollowedLines.indexOfLine(entry.log()) >= 0
                    ? FollowedLines.swapLineAndBody(entry.log().toBuilder()).build()
                    : entry.log();
            start = log.getTimeUnixNano();
            time = entry.timeNanos();
            spanId = Ids.toLong(log.getSpanId());
            parentId = 0;
            durationNanos = log.getObservedTimeUnixNano() - start;
            flags = LOG | (start == 0 ? UNTIMED : 0) | (entry == NO_ENTRY ? ERASED : 0);
            kind = entry.severity();
            name = new SpanName(origin.service(), "", "");
            attributes = inColumns ? NO_ATTRIBUTES : EncodedAttribute.of(log.getAttributesList());
            fields = inColumns ? log.getAttributesList() : List.of();
            line = inColumns ? log.getBody().getStringValue() : "";
            shapeHash = shapeHash(origin, kind, name, LOG);
            nested = null;
            remainder = log.toBuilder()
                    .clearTraceId()
                    .clearSpanId()
                    .clearTimeUnixNano()
                    .clearObservedTimeUnixNano()
                    .clearAttributes()
                    .build()
                    .toByteArray();
            remainderHash = Hashes.of(remainder);
        }
        indexNanos = time != 0 ? time : fallbackNanos.applyAsLong(traceId);

        traceHash = Hashes.of(traceId);
        long hash = Hashes.mix(shapeHash, traceHash);
        hash = Hashes.mix(hash, Hashes.mix(spanId, parentId));
        hash = Hashes.mix(hash + remainderHash, Hashes.mix(start, durationNanos));
        for (EncodedAttribute attribute : attributes) {
            hash = Hashes.append(hash, attribute.hash);
        }
        for (int i = 0; i < fields.size(); i++) {
            KeyValue field = fields.get(i);
            hash = Hashes.append(
                    hash,
                    Hashes.mix(
                            field.getKey().hashCode(),
                            FieldWriter.identity(field.getValue()).hashCode()));
        }
        contentHash = hash;
    }

    static long shapeHash(Origin origin, int kind, SpanName name, int logFlag) {
        return Hashes.mix(
                Hashes.mix(origin.contentHash() + kind, Hashes.of(name.operation())),
                Hashes.of(name.remoteService()) + logFlag);
    }
}
