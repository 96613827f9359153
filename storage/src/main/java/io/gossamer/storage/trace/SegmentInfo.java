package io.gossamer.storage.trace;

import com.google.protobuf.CodedInputStream;
import io.gossamer.wire.internal.ByteSink;
import java.io.IOException;

/** What is kept in memory about a segment, so that most queries can skip it. Only its builder changes what is stored. */
final class SegmentInfo {
    static final long MINUTE_NANOS = 60_000_000_000L;

    final int id;
    long receivedMillis;
    int spans;
    int logs;
    int errors;
    long minStart = Long.MAX_VALUE;
    long maxStart = Long.MIN_VALUE;
    long maxDuration;
    final LongIntMap spansPerMinute = new LongIntMap(2);

    /** Set once the term filter is known to have {@link NestedTerms}, so that searches need not probe for their markers. Not stored. */
    volatile boolean nestedTermsSeen;

    SegmentInfo(int id) {
        this.id = id;
    }

    int rows() {
        return spans + logs;
    }

    boolean hasStartIn(long from, long to) {
        return maxStart >= from && minStart < to;
    }

    void add(Row row) {
        minStart = Math.min(minStart, row.indexNanos);
        maxStart = Math.max(maxStart, row.indexNanos);
        if ((row.flags & Row.LOG) != 0) {
            logs++;
            return;
        }
        spans++;
        errors += (row.flags & Row.ERROR) != 0 ? 1 : 0;
        maxDuration = Math.max(maxDuration, row.durationNanos);
        spansPerMinute.increment(row.indexNanos / MINUTE_NANOS);
    }

    byte[] encode() {
        ByteSink out = new ByteSink()
                .varint(receivedMillis)
                .varint(spans)
                .varint(logs)
                .varint(errors)
                .varint(minStart)
                .varint(maxStart)
                .varint(maxDuration);
        for (long minute : spansPerMinute.keys()) {
            out.varint(minute).varint(spansPerMinute.get(minute));
        }
        return out.toArray();
    }

    static SegmentInfo decode(int id, byte[] bytes) throws IOException {
        CodedInputStream in = CodedInputStream.newInstance(bytes);
        SegmentInfo info = new SegmentInfo(id);
        info.receivedMillis = in.readInt64();
        info.spans = in.readInt32();
        info.logs = in.readInt32();
        info.errors = in.readInt32();
        info.minStart = in.readInt64();
        info.maxStart = in.readInt64();
        info.maxDuration = in.readInt64();
        while (!in.isAtEnd()) {
            info.spansPerMinute.put(in.readInt64(), in.readInt32());
        }
        return info;
    }
}
