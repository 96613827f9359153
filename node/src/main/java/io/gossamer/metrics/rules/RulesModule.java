package io.gossamer.metrics.rules;

import com.google.protobuf.util.Timestamps;
import io.gossamer.alerting.AlertingModule;
import io.gossamer.config.ConfigException;
import io.gossamer.config.ConfigSection;
import io.gossamer.config.GossamerConfig;
import io.gossamer.config.RuleFiles;
import io.gossamer.control.service.ReplicationModule;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.module.NodeModule;
import io.gossamer.core.module.Registry;
import io.gossamer.core.os.Niceness;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.RpcRegistry;
import io.gossamer.core.rpc.WorkerPool;
import io.gossamer.metrics.MetricsModule;
import io.gossamer.metrics.scrape.ScrapeConfig;
import io.gossamer.metrics.series.SeriesConfig;
import io.gossamer.promql.model.Labels;
import io.gossamer.proto.QueryRulesGrpc;
import io.gossamer.proto.RuleBatch;
import io.gossamer.proto.RuleBatchReply;
import io.gossamer.proto.RuleGroupsRequest;
import io.gossamer.proto.RuleShardGrpc;
import io.gossamer.proto.ServiceObjective;
import io.gossamer.proto.ServiceObjectivesReply;
import io.gossamer.proto.ServiceObjectivesRequest;
import io.gossamer.proto.TestRulesReply;
import io.gossamer.proto.TestRulesRequest;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/** Evaluates rule groups and service objectives. It starts no thread while there are none. */
public final class RulesModule implements NodeModule {
    private static final Duration TICK = Duration.ofMillis(500);

    private final NodeContext context;
    private final MembershipModule membership;
    private final ReplicationModule replication;
    private final AlertingModule alerting;
    private final ConfigSection<RulesConfig> section;
    private final Telemetry telemetry;
    private final RuleShard shard;
    private final MetricsModule metrics;
    private final List<Recorder> recorders;
    private final RuleNodes nodes;
    private final RuleScheduler scheduler;
    private final AtomicBoolean ticking = new AtomicBoolean();
    private final long startNanos;

    // The groups and the requests wait for the parts, so each has its own threads.
    private final WorkerPool groups;
    private final WorkerPool parts;
    private final WorkerPool requests;

    public RulesModule(
            NodeContext context,
            MembershipModule membership,
            ReplicationModule replication,
            AlertingModule alerting,
            MetricsModule metrics,
            ConfigSection<RulesConfig> section,
            Telemetry telemetry) {
        this.context = context;
        this.membership = membership;
        this.replication = replication;
        this.alerting = alerting;
        this.section = section;
        this.telemetry = telemetry;
        this.metrics = metrics;
        startNanos = context.clock().monotonicNanos();
        groups = new WorkerPool(Niceness.threads("gossamer-rules"), 2, context.apiTally());
        parts = new WorkerPool(Niceness.threads("gossamer-rules-part"), 2, context.apiTally());
        requests = new WorkerPool(Niceness.threads("gossamer-rules-request"), 2, context.apiTally());
        Recorder.Store store = Recorder.storeOf(metrics::appender);
        Recorder own = new Recorder(store);
        Recorder asLeader = new Recorder(store);
        recorders = List.of(own, asLeader);
        shard = new RuleShard(
                context.config().node().name(),
                metrics.queries().localSeries()::currentView,
                telemetry,
                own,
                asLeader,
                () -> context.config().section(SeriesConfig.SECTION).querySamplesMax(),
                context.clock()::monotonicNanos);
        nodes = new RuleNodes(context, membership, replication.control()::view, metrics.queries(), this::evaluateHere);
        scheduler = new RuleScheduler(room -> new GroupRunner.Environment(
                nodes,
                telemetry,
                asLeader,
                groups,
                context.clock()::monotonicNanos,
                () -> context.config().section(ScrapeConfig.SECTION).longestInterval(),
                rule -> RuleAlerts.inherited(
                        replication.control().view(),
                        rule,
                        replication.stateNanosNow(),
                        context.clock().wallMillis()),
                room));
    }

    @Override
    public void register(Registry registry) {
        RuleListing listing = new RuleListing(
                scheduler, membership, () -> replication.consensus().view());
        RpcRegistry rpcs = registry.rpcs();
        rpcs.async(RuleShardGrpc.getEvaluateRulesMethod(), Permission.PEER, (batch, caller) -> evaluateHere(batch));
        rpcs.async(QueryRulesGrpc.getRuleGroupsMethod(), Permission.READ, (request, caller) -> listing.groups(request));
        rpcs.async(
                QueryRulesGrpc.getTestRulesMethod(),
                Permission.READ,
                (request, caller) -> requests.submit(() -> test(request)));
        rpcs.async(
                QueryRulesGrpc.getServiceObjectivesMethod(),
                Permission.READ,
                (request, caller) -> requests.submit(() -> ServiceObjectivesReply.newBuilder()
                        .addAllObjectives(budgets(request))
                        .build()));
        RulesApi.register(registry.http(), listing);
        alerting.detectors().use(new RuleAlerts(scheduler::states));
        alerting.service()
                .addRules(
                        () -> scheduler.states().values().stream()
                                .map(state -> state.rule.name())
                                .toList(),
                        () -> listing.groups(RuleGroupsRequest.getDefaultInstance())
                                .thenApply(RuleListing::rows));
        scheduler.use(context.config().section(section).groups);
    }

    @Override
    public void start() {
        if (!scheduler.groups().isEmpty() && ticking.compareAndSet(false, true)) {
            context.scheduler().every(TICK, "rule evaluation", this::tick);
        }
    }

    private void tick() {
        long now = context.clock().wallMillis();
        scheduler.tick(replication.consensus().view().isLeader(), now);
        Set<String> names = scheduler.groups().stream()
                .map(scheduled -> scheduled.runner.group.name())
                .collect(Collectors.toSet());
        nodes.retainGroups(names);
        for (Recorder recorder : recorders) {
            if (!recorder.abandoned(names, now).isEmpty()) {
                parts.tryExecute(() -> recorder.endAbandoned(names, now));
            }
        }
    }

    @Override
    public Runnable prepareReload(GossamerConfig config) {
        return () -> {
            scheduler.use(config.section(section).groups);
            start();
        };
    }

    private CompletableFuture<RuleBatchReply> evaluateHere(RuleBatch batch) {
        long now = context.clock().monotonicNanos();
        nodes.received(batch);
        return metrics.caughtUp()
                .thenCompose(ready -> parts.submit(() -> {
                    Set<Long> notScraped = metrics.notScraped();
                    RuleBatchReply.Builder reply =
                            shard.answer(batch, now + Math.min(batch.getTimeoutMillis(), 60_000) * 1_000_000L);
                    return reply.addAllNotScraped(reply.getResultsMap().values().stream()
                                    .flatMap(result -> result.getPartitionsList().stream())
                                    .filter(notScraped::contains)
                                    .distinct()
                                    .toList())
                            .addAllTakenOver(metrics.takenOver().stream()
                                    .map(Labels::fingerprint)
                                    .toList())
                            .setUpMillis((now - startNanos) / 1_000_000)
                            .build();
                }));
    }

    private TestRulesReply test(TestRulesRequest request) {
        long end = request.hasEnd()
                ? Timestamps.toMillis(request.getEnd())
                : context.clock().wallMillis();
        long start = request.hasStart()
                ? Timestamps.toMillis(request.getStart())
                : end - Duration.ofDays(1).toMillis();
        checkRange(start, end);
        GossamerConfig config = context.config();
        try {
            if (!request.getDocument().isEmpty()) {
                config = RuleFiles.onlyRulesOf(request.getDocument(), request.getSource())
                        .over(config);
            }
        } catch (ConfigException wrong) {
            throw new CallFailure(CallFailure.Kind.INVALID, String.join("\n", wrong.problems()), "", wrong);
        }
        return new RuleTester(nodes, telemetry, context.clock()::monotonicNanos, start, end)
                .run(config.section(section).groups, request.getNamesList());
    }

    private static void checkRange(long start, long end) {
        if (start < 0 || start >= end) {
            throw CallFailure.invalid("the range must start after 1970, and before its end", "");
        }
    }

    /** Blocks. */
    public List<ServiceObjective> budgets(ServiceObjectivesRequest request) {
        long end = request.hasEnd()
                ? Timestamps.toMillis(request.getEnd())
                : context.clock().wallMillis();
        if (request.hasStart()) {
            checkRange(Timestamps.toMillis(request.getStart()), end);
        }
        return context.config().section(section).objectives.stream()
                .filter(objective ->
                        request.getService().isEmpty() || objective.service().equals(request.getService()))
                .map(objective -> Budgets.of(
                        objective,
                        nodes,
                        request.hasStart()
                                ? end - Timestamps.toMillis(request.getStart())
                                : objective.period().toMillis(),
                        end))
                .toList();
    }

    @Override
    public void close() {
        List.of(groups, parts, requests).forEach(pool -> pool.close(Duration.ZERO));
    }
}
