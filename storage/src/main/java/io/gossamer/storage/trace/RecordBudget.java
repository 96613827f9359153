package io.gossamer.storage.trace;

import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.trace.v1.Span;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;

/**
 * Limits the records held in memory by their encoded size. A record of many tiny elements counts by their number instead, because each
 * is an object. An origin object that several records share counts once.
 */
public final class RecordBudget {
    private static final int RECORD_BYTES_MIN = 128;
    private static final int ELEMENT_BYTES_MIN = 20;

    private final Set<Origin> origins = Collections.newSetFromMap(new IdentityHashMap<>());
    private final long bytesMax;
    private long bytes;

    public RecordBudget(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** Counts a record and returns whether the total is still within the budget. */
    public boolean add(Telemetry record) {
        if (origins.add(record.origin())) {
            bytes += Math.max(record.origin().encodedBytes(), ELEMENT_BYTES_MIN * elements(record.origin()));
        }
        long encoded =
                (record instanceof SpanRecord span ? span.span() : ((LogEntry) record).log()).getSerializedSize();
        bytes += Math.max(encoded, Math.max(RECORD_BYTES_MIN, ELEMENT_BYTES_MIN * elements(record)));
        return !isExceeded();
    }

    public boolean isExceeded() {
        return bytes > bytesMax;
    }

    void reset() {
        origins.clear();
        bytes = 0;
    }

    /** Counts the attributes, events, links and array elements of a record, at any depth. */
    public static long elements(Telemetry record) {
        if (record instanceof LogEntry entry) {
            return elements(entry.log().getAttributesList())
                    + elements(entry.log().getBody());
        }
        Span span = ((SpanRecord) record).span();
        long count = elements(span.getAttributesList());
        for (Span.Event event : span.getEventsList()) {
            count += 1 + elements(event.getAttributesList());
        }
        for (Span.Link link : span.getLinksList()) {
            count += 1 + elements(link.getAttributesList());
        }
        return count;
    }

    public static long elements(Origin origin) {
        return origin.elements();
    }

    static long elements(List<KeyValue> attributes) {
        long count = attributes.size();
        for (KeyValue attribute : attributes) {
            count += elements(attribute.getValue());
        }
        return count;
    }

    private static long elements(AnyValue value) {
        if (!value.hasKvlistValue() && !value.hasArrayValue()) {
            return 0;
        }
        long count = elements(value.getKvlistValue().getValuesList());
        for (AnyValue element : value.getArrayValue().getValuesList()) {
            count += 1 + elements(element);
        }
        return count;
    }
}
