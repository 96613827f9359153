package io.gossamer.tracing.query;

import com.google.protobuf.util.Timestamps;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.proto.SearchLogsRequest;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.TraceStore;
import io.gossamer.tracing.ingest.SkewedLogs;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** Counts the matching log records of this node's store. */
public final class LogCounts {
    private LogCounts() {}

    /** Throws as a search with this attribute filter would. */
    public static void checkAttributes(String attributes) {
        AttributeFilter.parse(attributes);
    }

    /** By service. Copies of other nodes' records do not count. */
    public static Map<String, Long> count(
            TraceStore store, SkewedLogs skewed, SearchLogsRequest request, BooleanSupplier expired)
            throws StorageException {
        Predicate<LogEntry> condition = LogSearch.condition(request);
        Map<String, Long> counts = new HashMap<>();
        long from = Timestamps.toNanos(request.getStart());
        long to = Timestamps.toNanos(request.getEnd());
        for (Map.Entry<Long, Long> range : skewed.rangesToScan(from, to).entrySet()) {
            store.scanLogs(LogSearch.filter(request), range.getKey(), range.getValue(), entry -> {
                if (expired.getAsBoolean()) {
                    throw new CallFailure(CallFailure.Kind.TIMEOUT, "counting the logs took too long", "");
                }
                long time = SkewedLogs.countedNanos(entry);
                if (time >= from && time < to && entry.origin().node().isEmpty() && condition.test(entry)) {
                    counts.merge(entry.service(), 1L, Long::sum);
                }
            });
        }
        return counts;
    }
}
