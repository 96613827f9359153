package io.gossamer.telemetry.keep;

import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.Telemetry;
import io.gossamer.storage.trace.Tier;
import io.gossamer.storage.trace.TraceStore;
import java.util.List;

/** Named read positions, saved in the store that they refer to. */
final class Positions {
    private static final String PREFIX = "position/";
    private static final int PAGE_BYTES_MAX = 1 << 20;

    private Positions() {}

    static long load(TraceStore store, String name) throws StorageException {
        return Long.parseLong(store.state(PREFIX).getOrDefault(name, "0"));
    }

    static void save(TraceStore store, String name, long position) throws StorageException {
        store.putState(PREFIX + name, Long.toString(position));
    }

    /** Reads as many records, up to {@code limit}, as suit one request. */
    static TraceStore.Page read(TraceStore store, Tier tier, long position, int limit) throws StorageException {
        TraceStore.Page page = store.read(tier, position, limit);
        long bytes = 0;
        for (int i = 0; i < page.records().size(); i++) {
            Telemetry record = page.records().get(i);
            bytes += record.origin().resource().getSerializedSize()
                    + (record instanceof SpanRecord span ? span.span() : ((LogEntry) record).log()).getSerializedSize();
            if (bytes > PAGE_BYTES_MAX && i > 0) {
                return store.read(tier, position, i);
            }
        }
        return page;
    }

    /** The records that this node received itself, without copies held for others. */
    static List<Telemetry> own(TraceStore.Page page) {
        return page.records().stream()
                .filter(record -> record.origin().node().isEmpty())
                .toList();
    }
}
