package io.gossamer.storage.trace;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;

/** Limits the records held in memory by their encoded size. An origin object that several records share counts once. */
public final class RecordBudget {
    private final Set<Origin> origins = Collections.newSetFromMap(new IdentityHashMap<>());
    private final long bytesMax;
    private long bytes;

    public RecordBudget(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** Counts a record and returns whether the total is still within the budget. */
    public boolean add(Telemetry record) {
        if (origins.add(record.origin())) {
            bytes += record.origin().encode().length;
        }
        bytes += (record instanceof SpanRecord span ? span.span() : ((LogEntry) record).log()).getSerializedSize();
        return !isExceeded();
    }

    public boolean isExceeded() {
        return bytes > bytesMax;
    }

    void reset() {
        origins.clear();
        bytes = 0;
    }
}
