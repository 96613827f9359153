package io.gossamer.tracing.query;

import io.gossamer.core.time.TimeRange;
import io.gossamer.proto.ServiceDependenciesReply;
import io.gossamer.proto.ServiceStatsReply;
import io.gossamer.proto.ServiceStatsRequest;
import io.gossamer.proto.ShardReply;
import io.gossamer.proto.ShardRequest;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.StoreLimits;
import io.gossamer.storage.trace.TraceStore;
import io.gossamer.telemetry.query.Shards;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Three real stores whose nodes can restart or go down. */
final class SummaryMesh implements Shards, AutoCloseable {
    static final long NOW_MILLIS = TestMesh.NOW_MILLIS;

    final Map<String, TraceStore> stores = new TreeMap<>();
    /** With the reason. */
    final Map<String, String> down = new HashMap<>();

    final TraceQueries queries = new TraceQueries(this, () -> NOW_MILLIS, () -> 0);
    /** The clock by which the stores seal and expire segments. */
    long storeMillis = NOW_MILLIS;

    long replyBytes;

    private final Map<String, LocalShard> shards = new HashMap<>();

    SummaryMesh(Path directory) throws StorageException {
        for (String node : List.of("n1", "n2", "n3")) {
            open(node, directory.resolve(node));
        }
    }

    void open(String node, Path directory) throws StorageException {
        TraceStore store = TraceStore.open(directory, StoreLimits.DEFAULT, () -> storeMillis);
        stores.put(node, store);
        shards.put(node, new LocalShard(() -> Optional.of(store), minute -> List.of(), () -> ""));
    }

    ServiceStatsReply stats(ServiceStatsRequest.Builder request, int pairedSpansMax) {
        return queries.run(run -> new ServiceQueries(pairedSpansMax)
                .stats(run, request.build(), range(request), NOW_MILLIS * 1_000_000)
                .setCoverage(run.coverage())
                .build());
    }

    ServiceDependenciesReply map(ServiceStatsRequest.Builder request, int pairedSpansMax) {
        return queries.run(run -> new ServiceQueries(pairedSpansMax)
                .map(run, request.build(), range(request), NOW_MILLIS * 1_000_000)
                .reply
                .setCoverage(run.coverage())
                .build());
    }

    static TimeRange range(ServiceStatsRequest.Builder request) {
        return TimeRange.of(request.getStart(), request.getEnd(), request.getLookbackSeconds(), NOW_MILLIS);
    }

    @Override
    public Set<String> nodes() {
        return stores.keySet();
    }

    @Override
    public Replies ask(Set<String> nodes, ShardRequest request) {
        Replies replies = new Replies(new HashMap<>(), new HashMap<>());
        for (String node : nodes) {

            if (down.containsKey(node)) {
                replies.failures().put(node, down.get(node));
            } else {
                ShardReply reply = shards.get(node).read(request);
                replyBytes += reply.getSerializedSize();
                replies.answers().put(node, reply);
            }
        }
        return replies;
    }

    @Override
    public void close() {
        stores.values().forEach(TraceStore::close);
    }
}
