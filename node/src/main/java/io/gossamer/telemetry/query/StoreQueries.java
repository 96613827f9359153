package io.gossamer.telemetry.query;

import io.gossamer.proto.TraceSummary;
import io.gossamer.storage.trace.TraceId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Reads the spans and logs of the whole mesh. Thread-safe; queries block. */
public interface StoreQueries {
    <R> R run(Function<QueryRun, R> query);

    ReadMemory memory();

    Optional<String> nodeAt(String address);

    List<TraceSummary> summaries(List<TraceId> ids, Set<String> link);
}
