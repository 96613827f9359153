package io.gossamer.telemetry.query;

import io.gossamer.proto.ShardReply;
import io.gossamer.proto.ShardRequest;
import io.gossamer.proto.ShardRequestOrBuilder;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.TraceStore;

/** Answers the requests about logs, whose language lies above this package. */
public interface LogReader {
    void read(TraceStore store, ShardRequest request, ShardReply.Builder reply) throws StorageException;

    /** Whether a read may scan all logs of its range. */
    static boolean scansLogs(ShardRequestOrBuilder request) {
        return request.hasLogRange()
                || request.hasLogSummary()
                || (request.hasLogs() && request.getLogs().getTraceId().isEmpty());
    }
}
