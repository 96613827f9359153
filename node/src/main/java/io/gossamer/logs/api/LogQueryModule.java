package io.gossamer.logs.api;

import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.module.NodeModule;
import io.gossamer.core.module.Registry;
import io.gossamer.logs.query.LogQueries;
import io.gossamer.logs.query.LogShard;
import io.gossamer.metrics.query.QueryService;
import io.gossamer.metrics.rules.Telemetry;
import io.gossamer.proto.LogQlGrpc;
import io.gossamer.proto.TraceQueryGrpc;
import io.gossamer.tracing.TracingModule;
import io.gossamer.tracing.api.QueryRoutes;
import io.gossamer.tracing.api.TraceQueryModule;
import io.gossamer.tracing.ingest.SkewedLogs;

/** Answers log queries, on the threads of trace queries, and takes Loki's pushes. */
public final class LogQueryModule implements NodeModule {
    private final NodeContext context;
    private final MembershipModule membership;
    private final TracingModule tracing;
    private final TraceQueryModule traceQuery;
    private final LogShard shard;
    private final LogQueries queries;

    public LogQueryModule(
            NodeContext context, MembershipModule membership, TracingModule tracing, TraceQueryModule traceQuery) {
        this.context = context;
        this.membership = membership;
        this.tracing = tracing;
        this.traceQuery = traceQuery;
        shard = new LogShard(traceQuery.shard()::name, tracing.skewedLogs(), context.clock()::monotonicNanos);
        queries = new LogQueries(traceQuery.queries(), context.clock()::wallMillis);
    }

    @Override
    public void register(Registry registry) {
        traceQuery.shard().readLogsWith(shard);
        traceQuery.readCopiedLogsWith(
                node -> new LogShard(() -> node, new SkewedLogs(), context.clock()::monotonicNanos));
        traceQuery.queries().findLogsWith(LogQueries::ofTrace);
        QueryRoutes routes = traceQuery.routes(registry);
        routes.add("logs", TraceQueryGrpc.getSearchLogsMethod(), queries::search);
        routes.add("log-summary", TraceQueryGrpc.getSummarizeLogsMethod(), queries::summarize);
        routes.add("log-values", LogQlGrpc.getTopLogValuesMethod(), queries::topValues);
        routes.add(
                "logql",
                LogQlGrpc.getRunLogQlMethod(),
                request -> QueryService.toReply(
                        queries.metric(request.getQuery(), QueryService.steps(request, context.clock()), false),
                        membership));
        new LokiApi(queries, routes, context.clock()).register(registry.http(), context.apiTally());
        tracing.httpReceiver().registerLoki(registry.http(), PushedLogs::withLevelsAndTraces);
    }

    public Telemetry forRules() {
        return new RuleTelemetry(traceQuery.traceQl(), queries, shard, tracing::store);
    }
}
