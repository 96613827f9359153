package io.gossamer.tracing.api;

import com.google.common.base.Suppliers;
import io.gossamer.core.events.Topic;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.module.NodeModule;
import io.gossamer.core.module.Registry;
import io.gossamer.core.os.Niceness;
import io.gossamer.core.rpc.MeshJson;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.WorkerPool;
import io.gossamer.core.time.TimeRange;
import io.gossamer.history.hosts.HostEvidence;
import io.gossamer.inventory.MeasuredCalls;
import io.gossamer.inventory.MoreServices;
import io.gossamer.inventory.ProgramDirectory;
import io.gossamer.mirror.MirrorModule;
import io.gossamer.model.Member;
import io.gossamer.network.bandwidth.InstrumentModule;
import io.gossamer.proto.NodeRef;
import io.gossamer.proto.ServiceStatsReply;
import io.gossamer.proto.ServiceStatsRequest;
import io.gossamer.proto.ShardRequest;
import io.gossamer.proto.TraceLinksGrpc;
import io.gossamer.proto.TraceQlGrpc;
import io.gossamer.proto.TraceQueryGrpc;
import io.gossamer.proto.TraceShardGrpc;
import io.gossamer.services.requests.LoggedMinute;
import io.gossamer.storage.history.LinkHistoryReader;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.telemetry.TelemetryModule;
import io.gossamer.telemetry.query.LogReader;
import io.gossamer.telemetry.query.QueryRoutes;
import io.gossamer.telemetry.query.ReadMemory;
import io.gossamer.tracing.query.LinkedTraces;
import io.gossamer.tracing.query.LocalShard;
import io.gossamer.tracing.query.LoggedTotals;
import io.gossamer.tracing.query.QueryWarmUp;
import io.gossamer.tracing.query.TraceQlQueries;
import io.gossamer.tracing.query.TraceQueries;
import java.io.OutputStream;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Answers queries about traces and application metrics. Its threads start with the first query and end when idle. */
public final class TraceQueryModule implements NodeModule {
    private final LoggedTotals loggedTotals = new LoggedTotals();
    private final NodeContext context;
    private final TelemetryModule telemetry;
    private final InstrumentModule instruments;
    private volatile Function<ServiceStatsRequest, MoreServices> moreServices = request -> MoreServices.NONE;
    private final LocalShard shard;
    private final CopyShards copies;
    private final TraceQueries queries;
    private final MapService map;
    private final RosterPublisher rosters;
    private final TraceQlQueries traceQl;
    private final WorkerPool coordinators;
    /** A separate pool, or nodes whose coordinators wait for each other would deadlock. */
    private final WorkerPool readers;
    /** Large shard reads queue here, so that they hold up no small ones. */
    private final WorkerPool largeReader;

    /** Scans of logs and spans can take seconds, and would hold up each other and the reads of traces. */
    private final WorkerPool spanReaders;

    private final WorkerPool logReaders;

    private final WorkerPool ruleReaders;
    private final WorkerPool spanCoordinators;
    private final WorkerPool logCoordinators;

    public TraceQueryModule(
            NodeContext context,
            MembershipModule membership,
            TelemetryModule telemetry,
            LinkHistoryReader history,
            HostEvidence hosts,
            InstrumentModule instruments,
            MirrorModule mirror,
            CopyShards.SeriesFinder copiedSeries,
            Topic<LoggedMinute> loggedRequests) {
        this.telemetry = telemetry;
        this.instruments = instruments;
        this.context = context;
        shard = new LocalShard(
                telemetry::store,
                telemetry::metrics,
                new StoredLinkWindows(membership.directory(), history, hosts, instruments),
                () -> membership
                        .view()
                        .member(membership.directory().self())
                        .map(Member::name)
                        .orElse(""));
        loggedRequests.subscribe(logged -> loggedTotals.add(logged.requests(), logged.minute() * 60_000));
        copies = new CopyShards(mirror, telemetry, copiedSeries, context.clock());
        MeshShards shards = new MeshShards(membership, shard, copies, telemetry::holders);
        rosters = new RosterPublisher(context, telemetry, shards, mirror.recipients());
        queries = new TraceQueries(shards, context.clock()::wallMillis, context.clock()::monotonicNanos);
        map = new MapService(
                queries,
                context.clock()::wallMillis,
                () -> Stream.concat(
                                membership.directory().others().stream().map(NodeRef::getName), Stream.of(shard.name()))
                        .toList());
        traceQl = new TraceQlQueries(queries, context.clock()::wallMillis);
        coordinators =
                new WorkerPool(Niceness.threads("gossamer-trace-query"), ReadMemory.READS_MAX, context.apiTally());
        readers = new WorkerPool(Niceness.threads("gossamer-trace-shard"), 3, context.apiTally());
        spanCoordinators =
                new WorkerPool(Niceness.bulkThreads("gossamer-span-query"), ReadMemory.READS_MAX, context.apiTally());
        logCoordinators =
                new WorkerPool(Niceness.bulkThreads("gossamer-scan-query"), ReadMemory.READS_MAX, context.apiTally());
        ruleReaders = new WorkerPool(Niceness.threads("gossamer-rule-shard"), 2, context.apiTally());
        spanReaders = new WorkerPool(Niceness.bulkThreads("gossamer-span-shard"), 3, context.apiTally());
        logReaders = new WorkerPool(Niceness.bulkThreads("gossamer-scan-shard"), 3, context.apiTally());
        largeReader = new WorkerPool(Niceness.threads("gossamer-trace-scan"), 1, context.apiTally());
    }

    /** Lets the service map show programs that send no spans. */
    public void showPrograms(ProgramDirectory directory) {
        map.showPrograms(directory);
    }

    /** Lets the service map show the calls that packets measure. The function must not block. */
    public void showCalls(Function<TimeRange, CompletableFuture<MeasuredCalls>> source) {
        map.showCalls(source);
    }

    /** Lets the list of services show servers without spans or logs. The function must not block. */
    public void addServicesFrom(Function<ServiceStatsRequest, MoreServices> source) {
        moreServices = source;
    }

    private ServiceStatsReply services(ServiceStatsRequest request) {
        MoreServices more = moreServices.apply(request);
        Map<String, Set<String>> logWriters = new HashMap<>();
        ServiceStatsReply reply = queries.serviceStats(
                request,
                (program, node) -> logWriters
                        .computeIfAbsent(program, first -> new HashSet<>())
                        .add(node));
        return more.addTo(reply, logWriters);
    }

    @Override
    public void register(Registry registry) {
        QueryRoutes routes = routes(registry);
        warmUpAfterFirstSpan(routes);
        routes.add("trace", TraceQueryGrpc.getGetTraceMethod(), queries::getTrace);
        routes.addSpanScan("traces", TraceQueryGrpc.getSearchTracesMethod(), queries::searchTraces);
        routes.add("service-names", TraceQueryGrpc.getServiceNamesMethod(), queries::serviceNames);
        routes.add("services", TraceQueryGrpc.getServiceStatsMethod(), this::services);
        routes.add("dependencies", TraceQueryGrpc.getServiceDependenciesMethod(), map::dependencies);
        routes.add("dependency-history", TraceQueryGrpc.getDependencyHistoryMethod(), map::history);
        routes.add("server-coverage", TraceQueryGrpc.getServerCoverageMethod(), request -> map.coverage());
        routes.add("link-impact", TraceQueryGrpc.getLinkImpactMethod(), queries::linkImpact);
        routes.add(
                "linked-traces",
                TraceLinksGrpc.getLinkedTracesMethod(),
                request -> LinkedTraces.find(queries, request));
        routes.add("app-metrics", TraceQueryGrpc.getAppMetricsMethod(), queries::appMetrics);
        routes.addSpanScan("traceql", TraceQlGrpc.getRunTraceQlMethod(), traceQl::run);
        routes.addSpanScan("traceql-fields", TraceQlGrpc.getTraceQlFieldsMethod(), traceQl::fields);
        routes.addSpanScan("traceql-values", TraceQlGrpc.getTraceQlValuesMethod(), traceQl::values);
        new TempoApi(queries, traceQl, context.clock()::wallMillis).register(registry.http(), routes);
        registry.rpcs()
                .grpcOnly(
                        TraceShardGrpc.getReadShardMethod(),
                        Permission.PEER,
                        QueryRoutes.compressed(this::readersOf, request -> copies.readOwn(shard, request)));
        new ZipkinApi(
                        queries,
                        context.clock()::wallMillis,
                        () -> context.config().section(TraceQueryConfig.SECTION).autocompleteKeys())
                .register(registry.http(), routes);
    }

    @Override
    public void start() {
        telemetry.addUpkeep(
                Duration.ofSeconds(5),
                "Request totals",
                store -> loggedTotals.save(
                        store, context.clock().wallMillis(), telemetry.limits().retention()));
        rosters.start(coordinators);
        watchCapacities();
    }

    private void warmUpAfterFirstSpan(QueryRoutes routes) {
        AtomicBoolean warmed = new AtomicBoolean();
        telemetry.spans().subscribe(spans -> {
            if (!spans.groups().isEmpty() && !warmed.getAndSet(true)) {
                SpanRecord first = spans.groups().get(0).longest();
                Supplier<QueryWarmUp> warmUp = Suppliers.memoize(() -> warmUp(routes, first));
                telemetry.warmUps().start(() -> warmUp.get().round());
            }
        });
    }

    /** Its lookups take the lane of scans, so that they hold up no real lookup. */
    private QueryWarmUp warmUp(QueryRoutes routes, SpanRecord span) {
        return new QueryWarmUp(
                queries,
                shard.name(),
                span,
                (id, handler) -> routes.rehearse(
                        TraceQueryGrpc.getGetTraceMethod(),
                        ReadMemory.Lane.SPAN_SCAN,
                        Map.of("trace_id", id.toString()),
                        handler),
                reply -> MeshJson.write(reply, OutputStream.nullOutputStream()),
                context.clock()::monotonicNanos);
    }

    /** The timer starts with the first span. */
    private void watchCapacities() {
        CapacityWatch watch = new CapacityWatch(
                traces -> coordinators.submit(() -> queries.calls(traces)),
                instruments::measureCapacity,
                context.clock()::monotonicNanos);
        AtomicBoolean started = new AtomicBoolean();
        telemetry.spans().subscribe(spans -> {
            if (context.config().section(TraceQueryConfig.SECTION).measureCapacity()) {
                if (!started.getAndSet(true)) {
                    context.scheduler().every(CapacityWatch.PERIOD, "capacity watch", watch::tick);
                }
                watch.onSpans(spans);
            }
        });
    }

    private WorkerPool readersOf(ShardRequest request) {
        if (LogReader.scansLogs(request)) {
            return request.getLogRange().getForRule() ? ruleReaders : logReaders;
        }
        if (request.hasAggregation()) {
            return request.getAggregation().getForRule() ? ruleReaders : spanReaders;
        }
        return LocalShard.isLarge(request) ? largeReader : readers;
    }

    public QueryRoutes routes(Registry registry) {
        return new QueryRoutes(registry, coordinators, spanCoordinators, logCoordinators, queries.memory());
    }

    /** Sets what reads the copied logs of the node with a given name. */
    public void readCopiedLogsWith(Function<String, LogReader> byNode) {
        copies.readLogsWith(byNode);
    }

    public LocalShard shard() {
        return shard;
    }

    public TraceQlQueries traceQl() {
        return traceQl;
    }

    /** Finds the service that answered a client span, if its span is stored. Does not block. */
    public CompletableFuture<Optional<String>> calleeOf(TraceId trace, long spanId) {
        return coordinators.submit(() -> queries.run(run -> queries.services().calleeOf(run, trace, spanId)));
    }

    /** Finds the client spans that recorded no failure although these server spans did. Does not block. */
    public CompletableFuture<Map<SpanRecord, SpanRecord>> unawareClients(List<SpanRecord> servers) {
        return coordinators.submit(() -> queries.run(run -> queries.services().unawareClients(run, servers)));
    }

    public TraceQueries queries() {
        return queries;
    }

    @Override
    public void close() {
        coordinators.close();
        readers.close();
        largeReader.close();
        spanReaders.close();
        logReaders.close();
        ruleReaders.close();
        spanCoordinators.close();
        logCoordinators.close();
    }
}
