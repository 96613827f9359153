package io.gossamer.tracing.query;

import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Replies;
import io.gossamer.logs.query.LogQueries;
import io.gossamer.logs.query.LogShard;
import io.gossamer.logs.query.ScanThreads;
import io.gossamer.metrics.otlp.TestMetrics;
import io.gossamer.proto.ShardRequest;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.StoreLimits;
import io.gossamer.storage.trace.TraceStore;
import io.gossamer.storage.trace.internal.MetricSource;
import io.gossamer.telemetry.codec.ZipkinMapper;
import io.gossamer.telemetry.ingest.LogBacklog;
import io.gossamer.telemetry.ingest.SkewedLogs;
import io.gossamer.telemetry.query.Shards;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Real stores and the real query engine, joined by direct calls. */
public final class TestMesh implements Shards, AutoCloseable {
    public static final long NOW_MILLIS = 1_800_000_000_000L;

    public final Map<String, TraceStore> stores = new TreeMap<>();
    public final Set<String> down = new HashSet<>();

    public final List<LogBacklog> backlogs = new ArrayList<>();

    /** The nodes whose scans of logs run out of time. */
    public final Set<String> slow = new HashSet<>();

    private final Random idleCores = new Random(1);
    private final AtomicLong periods = new AtomicLong();

    /** By default, a scan of logs and its fork take turns on the calling thread, so that every test covers both and can be repeated. */
    public ScanThreads threads = new ScanThreads(
            2,
            Runnable::run,
            () -> idleCores.nextBoolean() ? 1 : -1,
            () -> periods.incrementAndGet() * ScanThreads.PERIOD.toNanos());

    public final TraceQueries queries = new TraceQueries(this, () -> NOW_MILLIS, () -> 0);
    public final LogQueries logs = new LogQueries(queries, () -> NOW_MILLIS);
    public final Set<String> asked = new HashSet<>();
    int scans;
    int fetchedIds;

    private final Path directory;
    private final Map<String, TestMetrics> metrics = new TreeMap<>();

    public TestMesh(Path directory, int nodes) throws StorageException {
        this.directory = directory;
        queries.findLogsWith(LogQueries::ofTrace);
        for (int i = 1; i <= nodes; i++) {
            stores.put("n" + i, TraceStore.open(directory.resolve("n" + i), StoreLimits.DEFAULT, () -> NOW_MILLIS));
        }
    }

    /** Sends each span to a random node, and one in ten to a second node as a retry would. */
    void scatter(List<zipkin2.Span> spans, Random random) throws StorageException {
        Map<String, List<zipkin2.Span>> parts = new TreeMap<>();
        for (zipkin2.Span span : spans) {
            for (int copies = random.nextInt(10) == 0 ? 2 : 1; copies > 0; copies--) {
                parts.computeIfAbsent("n" + (1 + random.nextInt(stores.size())), absent -> new ArrayList<>())
                        .add(span);
            }
        }
        for (Map.Entry<String, List<zipkin2.Span>> part : parts.entrySet()) {
            stores.get(part.getKey()).appendSpans(ZipkinMapper.fromZipkin(part.getValue()));
        }
    }

    void send(String node, zipkin2.Span.Builder... spans) throws StorageException {
        stores.get(node)
                .appendSpans(ZipkinMapper.fromZipkin(
                        Stream.of(spans).map(zipkin2.Span.Builder::build).toList()));
    }

    @Override
    public Set<String> nodes() {
        return stores.keySet();
    }

    @Override
    public Replies ask(Set<String> nodes, ShardRequest request) {
        return ask(nodes, request, null);
    }

    @Override
    public Replies ask(Set<String> nodes, ShardRequest request, BiConsumer<String, List<SpanRecord>> direct) {
        asked.addAll(nodes);
        scans += request.hasScan() ? 1 : 0;
        fetchedIds += request.getFetch().getTraceIdsCount();
        Replies replies = new Replies(new HashMap<>(), new HashMap<>());
        for (String node : nodes) {
            if (down.contains(node)) {
                replies.failures().put(node, "down");
            } else {
                AtomicLong minutes = new AtomicLong();
                LocalShard shard = new LocalShard(
                        () -> Optional.of(stores.get(node)),
                        since -> metrics(node, request, since),
                        minute -> List.of(),
                        () -> node);
                shard.readLogsWith(new LogShard(
                        () -> node,
                        new SkewedLogs(),
                        () -> slow.contains(node) ? TimeUnit.MINUTES.toNanos(minutes.incrementAndGet()) : 0,
                        () -> backlogs,
                        threads));
                // The first node coordinates.
                try {
                    replies.answers().put(node, shard.read(request, node.equals("n1") ? direct : null));
                } catch (CallFailure failure) {
                    if (!slow.contains(node)) {
                        throw failure;
                    }
                    replies.failures().put(node, failure.sentence());
                }
            }
        }
        return replies;
    }

    /** Tests write metrics to the trace store. They are sent on to a series store, from which the daemon reads them. */
    private Optional<MetricSource> metrics(String node, ShardRequest request, long sinceNanos) {
        TestMetrics target = metrics.computeIfAbsent(
                node, absent -> new TestMetrics(directory.resolve(node + "-series"), NOW_MILLIS));
        String name = request.getMetrics().getName();
        try {
            stores.get(node).metricSamples(0, points -> {
                if (name.isEmpty() || name.equals(points.get(0).metric().getName())) {
                    target.append(points);
                }
                return true;
            });
        } catch (StorageException e) {
            throw new AssertionError(e);
        }
        return target.store.reader(sinceNanos);
    }

    @Override
    public void close() {
        metrics.values().forEach(TestMetrics::close);
        stores.values().forEach(TraceStore::close);
    }
}
