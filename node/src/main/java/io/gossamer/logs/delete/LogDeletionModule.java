package io.gossamer.logs.delete;

import com.google.common.math.LongMath;
import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Timestamps;
import io.gossamer.control.Commands;
import io.gossamer.control.LogDeletionTable;
import io.gossamer.control.service.Decisions;
import io.gossamer.control.service.ReplicationModule;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.module.NodeModule;
import io.gossamer.core.module.Registry;
import io.gossamer.core.os.Niceness;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Caller;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.RelayedQuery;
import io.gossamer.core.rpc.RpcRegistry;
import io.gossamer.core.rpc.WorkerPool;
import io.gossamer.history.HistoryModule;
import io.gossamer.logs.api.LokiDeletions;
import io.gossamer.logs.logql.LogPipeline;
import io.gossamer.logs.logql.LogStream;
import io.gossamer.logs.logql.SearchTranslator;
import io.gossamer.logs.query.LogQueries;
import io.gossamer.mirror.CopyHolder;
import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.promql.api.QueryMessages;
import io.gossamer.promql.syntax.QueryException;
import io.gossamer.proto.CompletedLogDeletionsReply;
import io.gossamer.proto.DeleteLogsReply;
import io.gossamer.proto.DeleteLogsRequest;
import io.gossamer.proto.ListLogDeletionsReply;
import io.gossamer.proto.ListLogDeletionsRequest;
import io.gossamer.proto.LogDeletionRecord;
import io.gossamer.proto.LogDeletionsGrpc;
import io.gossamer.proto.NodeRef;
import io.gossamer.proto.SearchLogsRequest;
import io.gossamer.telemetry.TelemetryModule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Counts the lines of a deletion, commits it to the replicated state, and reports which nodes have carried it out. */
public final class LogDeletionModule implements NodeModule {
    private static final int QUERY_CHARS_MAX = 4_096;

    private final NodeContext context;
    private final MembershipModule membership;
    private final ReplicationModule replication;
    private final LogQueries queries;
    private final QuotationFinder quotations;
    private final LocalDeletions local;
    private final WorkerPool counting;
    private final RelayedQuery<ListLogDeletionsRequest, CompletedLogDeletionsReply> progress;

    public LogDeletionModule(
            NodeContext context,
            MembershipModule membership,
            ReplicationModule replication,
            TelemetryModule telemetry,
            CopyHolder copies,
            HistoryModule history,
            LogQueries queries) {
        this.context = context;
        this.membership = membership;
        this.replication = replication;
        this.queries = queries;
        quotations = new QuotationFinder(queries, replication.control(), history.store(), context.clock());
        local = new LocalDeletions(context, telemetry, copies, history);
        counting = new WorkerPool(Niceness.threads("gossamer-log-count"), 1, context.apiTally());
        progress = membership.relays().declare(LogDeletionsGrpc.getCompletedLogDeletionsMethod());
    }

    @Override
    public void register(Registry registry) {
        RpcRegistry rpcs = registry.rpcs();
        rpcs.async(LogDeletionsGrpc.getDeleteLogsMethod(), Permission.ADMIN, this::delete);
        rpcs.async(LogDeletionsGrpc.getListLogDeletionsMethod(), Permission.READ, (request, caller) -> list());
        rpcs.unary(
                LogDeletionsGrpc.getCompletedLogDeletionsMethod(),
                Permission.PEER,
                (request, caller) -> CompletedLogDeletionsReply.newBuilder()
                        .addAllIds(local.completedIds())
                        .build());
        new LokiDeletions(this::delete, this::list, context.clock()).register(registry.http());
        registry.addProblems(local::problems);
        replication
                .stateChanges()
                .subscribe(view -> local.update(replication.control().logDeletions()));
    }

    @Override
    public void start() {
        local.start();
    }

    private CompletableFuture<DeleteLogsReply> delete(DeleteLogsRequest request, Caller caller) {
        LogDeletionRecord.Builder deletion = validate(request);
        return counting.submit(() -> count(deletion))
                .thenCompose(reply -> request.getConfirmed()
                        ? commit(deletion.build(), caller)
                                .thenApply(done -> reply.setId(deletion.getId()).build())
                        : CompletableFuture.completedFuture(reply.build()));
    }

    private LogDeletionRecord.Builder validate(DeleteLogsRequest request) {
        if (request.getQuery().length() > QUERY_CHARS_MAX) {
            throw CallFailure.invalid(
                    "the query of a deletion can have " + QUERY_CHARS_MAX + " characters", "use several deletions");
        }
        if (!SearchTranslator.isLogQuery(request.getQuery())
                && request.getQuery().codePoints().noneMatch(Character::isLetterOrDigit)) {
            throw CallFailure.invalid(
                    "the query selects no particular lines", "give words or LogQL; {} selects every line");
        }
        long now = context.clock().wallNanos();
        long from = nanos(request.getSince(), now);
        long to = request.hasUntil() ? nanos(request.getUntil(), now) : now;
        if (from >= to) {
            throw CallFailure.invalid("the range must start before it ends, and before now", "");
        }
        try {
            LogPipeline pipeline = SearchTranslator.translate(
                    SearchLogsRequest.newBuilder().setQuery(request.getQuery()).build());
            return LogDeletionRecord.newBuilder()
                    .setId(UUID.randomUUID().toString())
                    .setLogql(pipeline.toString())
                    .setFromNanos(from)
                    .setToNanos(to)
                    .setCreatedUnixMillis(now / 1_000_000);
        } catch (QueryException invalid) {
            throw QueryMessages.failure(invalid);
        }
    }

    /** A time between 1970 and now. */
    private static long nanos(Timestamp time, long nowNanos) {
        return Math.max(
                1,
                Math.min(
                        nowNanos, LongMath.saturatedAdd(TimeUnit.SECONDS.toNanos(time.getSeconds()), time.getNanos())));
    }

    /** Adds what it finds to the deletion. */
    private DeleteLogsReply.Builder count(LogDeletionRecord.Builder deletion) {
        SearchLogsRequest search = SearchLogsRequest.newBuilder()
                .setQuery(deletion.getLogql() + " | __error__=\"\"")
                .setStart(Timestamps.fromNanos(deletion.getFromNanos()))
                .setEnd(Timestamps.fromNanos(deletion.getToNanos()))
                .build();
        LogQueries.Totals totals = queries.totals("count_over_time", search, List.of(LogStream.SERVICE));
        deletion.setRecords(totals.records()).addAllQuotations(quotations.find(search));
        DeleteLogsReply.Builder reply = DeleteLogsReply.newBuilder()
                .setRecords(totals.records())
                .setQuotations(deletion.getQuotationsCount())
                .setUntil(search.getEnd())
                .setCoverage(totals.coverage());
        totals.bySeries().forEach((labels, lines) -> reply.putRecordsByService(labels.get(LogStream.SERVICE), lines));
        return reply;
    }

    private CompletableFuture<Void> commit(LogDeletionRecord deletion, Caller caller) {
        return replication
                .decisions()
                .decide(stamp -> Commands.deleteLogs(stamp, deletion))
                .thenAccept(view -> {
                    List<LogDeletionRecord> all = replication.control().logDeletions();
                    if (all.stream().noneMatch(each -> each.getId().equals(deletion.getId()))) {
                        throw Decisions.full(
                                "the mesh remembers " + all.size() + " deletions",
                                "each is forgotten after " + LogDeletionTable.KEPT.toDays() + " days");
                    }
                    local.update(all);
                    context.events()
                            .add(
                                    "logs.deleted",
                                    deletion.getId(),
                                    "Log lines deleted by " + caller.principal().orElse("anonymous") + ": "
                                            + deletion.getRecords());
                });
    }

    private CompletableFuture<ListLogDeletionsReply> list() {
        ListLogDeletionsReply.Builder reply = ListLogDeletionsReply.newBuilder();
        for (LogDeletionRecord each : replication.control().logDeletions()) {
            reply.addDeletionsBuilder()
                    .setId(each.getId())
                    .setCreatedAt(Timestamps.fromMillis(each.getCreatedUnixMillis()))
                    .setSince(Timestamps.fromNanos(each.getFromNanos()))
                    .setUntil(Timestamps.fromNanos(each.getToNanos()))
                    .setRecords(each.getRecords());
        }
        addProgress(reply, context.config().node().name(), local.completedIds());
        List<NodeRef> asked = new ArrayList<>();
        for (Member member : membership.view().members()) {
            if (member.id().equals(context.self()) || member.state() == MemberState.LEFT) {
                continue;
            }
            if (member.state().isCounted()) {
                asked.add(membership.directory().ref(member.id()));
            } else {
                reply.addUnreachedNodes(member.name());
            }
        }
        return progress.gather(
                        asked,
                        ListLogDeletionsRequest.getDefaultInstance(),
                        (from, done) -> addProgress(reply, from.get(0).getName(), done.getIdsList()))
                .thenApply(unreached -> reply.addAllUnreachedNodes(unreached.stream()
                                .map(each -> each.getNode().getName())
                                .toList())
                        .build());
    }

    private static void addProgress(ListLogDeletionsReply.Builder reply, String node, List<String> completedIds) {
        reply.getDeletionsBuilderList().stream()
                .filter(each -> !completedIds.contains(each.getId()))
                .forEach(each -> each.addErasingNodes(node));
    }

    @Override
    public void close() {
        counting.close(Duration.ZERO);
        local.close();
    }
}
