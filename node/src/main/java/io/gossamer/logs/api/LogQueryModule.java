package io.gossamer.logs.api;

import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.module.NodeModule;
import io.gossamer.core.module.Registry;
import io.gossamer.core.os.IdleCores;
import io.gossamer.core.os.Niceness;
import io.gossamer.core.rpc.WorkerPool;
import io.gossamer.logs.push.LokiPush;
import io.gossamer.logs.push.PushedLogs;
import io.gossamer.logs.query.LogQueries;
import io.gossamer.logs.query.LogShard;
import io.gossamer.logs.query.ScanThreads;
import io.gossamer.promql.api.QueryMessages;
import io.gossamer.proto.LogQlGrpc;
import io.gossamer.proto.TraceQueryGrpc;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.telemetry.TelemetryModule;
import io.gossamer.telemetry.ingest.LogBacklog;
import io.gossamer.telemetry.ingest.SkewedLogs;
import io.gossamer.telemetry.query.LogReader;
import io.gossamer.telemetry.query.QueryRoutes;
import io.gossamer.telemetry.query.ReadMemory;
import io.gossamer.telemetry.query.StoreQueries;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Answers log queries, and takes Loki's pushes. */
public final class LogQueryModule implements NodeModule {
    private final NodeContext context;
    private final MembershipModule membership;
    private final TelemetryModule telemetry;
    private final Function<Registry, QueryRoutes> queryRoutes;
    private final Supplier<StoreQueries> ownStore;
    private final WorkerPool forks;
    private final ScanThreads threads;
    private final LogShard shard;
    private final LogQueries queries;
    private volatile Supplier<List<LogBacklog>> backlogs = List::of;

    /** @param ownStore gives queries that ask no other node */
    public LogQueryModule(
            NodeContext context,
            MembershipModule membership,
            TelemetryModule telemetry,
            StoreQueries store,
            Supplier<StoreQueries> ownStore,
            Supplier<String> nodeName,
            Function<Registry, QueryRoutes> queryRoutes) {
        this.context = context;
        this.membership = membership;
        this.telemetry = telemetry;
        this.queryRoutes = queryRoutes;
        this.ownStore = ownStore;
        int share = ScanThreads.shareOf(Runtime.getRuntime().availableProcessors());
        forks = new WorkerPool(Niceness.bulkThreads("gossamer-scan-fork"), Math.max(1, share - 1), context.apiTally());
        threads = new ScanThreads(share, forks, new IdleCores(Path.of("/proc")), context.clock()::monotonicNanos);
        shard = new LogShard(
                nodeName, telemetry.skewedLogs(), context.clock()::monotonicNanos, () -> backlogs.get(), threads);
        queries = new LogQueries(store, context.clock()::wallMillis);
    }

    @Override
    public void register(Registry registry) {
        QueryRoutes routes = queryRoutes.apply(registry);
        routes.add(
                "logs",
                TraceQueryGrpc.getSearchLogsMethod(),
                request -> request.getTraceId().isEmpty() ? ReadMemory.Lane.LOG_SCAN : ReadMemory.Lane.LOOKUP,
                queries::search);
        routes.addLogScan("log-summary", TraceQueryGrpc.getSummarizeLogsMethod(), queries::summarize);
        routes.addLogScan("log-values", LogQlGrpc.getTopLogValuesMethod(), queries::topValues);
        routes.addLogScan(
                "logql",
                LogQlGrpc.getRunLogQlMethod(),
                request -> QueryMessages.toReply(
                        queries.metric(request.getQuery(), QueryMessages.steps(request, context.clock()), false),
                        membership));
        new LokiApi(queries, routes, context.clock()).register(registry.http(), context.apiTally());
        telemetry
                .httpReceiver()
                .registerLoki(
                        registry.http(), (body, json) -> PushedLogs.withLevelsAndTraces(LokiPush.read(body, json)));
        warmUpAfterFirstLines(routes);
    }

    private void warmUpAfterFirstLines(QueryRoutes routes) {
        AtomicLong lines = new AtomicLong();
        Consumer<List<LogEntry>> count = stored -> {
            long before = lines.getAndAdd(stored.size());
            if (before < LogWarmUp.AFTER_LINES && before + stored.size() >= LogWarmUp.AFTER_LINES) {
                LogQueries own = new LogQueries(ownStore.get(), context.clock()::wallMillis);
                telemetry
                        .warmUps()
                        .start(new LogWarmUp(
                                own, routes, context.clock(), stored.get(0).timeNanos())::round);
            }
        };
        telemetry.sentLogs().subscribe(count);
        telemetry.hostLogs().subscribe(count);
    }

    /** Has replies name the unread lines that they may lack. */
    public void warnOf(Supplier<List<LogBacklog>> source) {
        backlogs = source;
    }

    public LogShard shard() {
        return shard;
    }

    /** Reads the copied logs of the node with this name. */
    public LogReader copyReader(String node) {
        return new LogShard(() -> node, new SkewedLogs(), context.clock()::monotonicNanos, List::of, threads);
    }

    public LogQueries queries() {
        return queries;
    }

    @Override
    public void close() {
        forks.close();
    }
}
