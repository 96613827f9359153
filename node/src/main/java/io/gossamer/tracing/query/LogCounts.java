package io.gossamer.tracing.query;

import com.google.protobuf.util.Timestamps;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.proto.SearchLogsRequest;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.storage.trace.TraceStore;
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
    public static Map<String, Long> count(TraceStore store, SearchLogsRequest request, BooleanSupplier expired)
            throws StorageException {
        Predicate<LogEntry> condition = LogSearch.condition(request);
        Map<String, Long> counts = new HashMap<>();
        store.scanLogs(
                LogSearch.filter(request),
                Timestamps.toNanos(request.getStart()),
                Timestamps.toNanos(request.getEnd()),
                entry -> {
                    if (expired.getAsBoolean()) {
                        throw new CallFailure(CallFailure.Kind.TIMEOUT, "counting the logs took too long", "");
                    }
                    if (entry.origin().node().isEmpty() && condition.test(entry)) {
                        counts.merge(entry.service(), 1L, Long::sum);
                    }
                });
        return counts;
    }
}
