package io.gossamer.history;

import io.gossamer.core.module.NodeContext;
import io.gossamer.core.os.Niceness;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.RpcRegistry;
import io.gossamer.core.rpc.WorkerPool;
import io.gossamer.core.time.TimeRange;
import io.gossamer.history.series.Aggregation;
import io.gossamer.history.series.LocalSeries;
import io.gossamer.history.timeline.EventArchive;
import io.gossamer.history.timeline.IncidentArchive;
import io.gossamer.history.timeline.MeshTimeline;
import io.gossamer.history.timeline.PageReview;
import io.gossamer.proto.ArchiveGrpc;
import io.gossamer.proto.BackupPage;
import io.gossamer.proto.HistorySumsGrpc;
import io.gossamer.proto.PastIncidentsReply;
import io.gossamer.proto.PastIncidentsRequest;
import io.gossamer.proto.RestoreReply;
import io.gossamer.proto.TimelineReply;
import io.gossamer.proto.TimelineRequest;
import io.gossamer.storage.archive.Backups;
import io.gossamer.storage.database.StorageException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** The RPCs of the {@code Archive} service. Mesh-wide queries wait for other nodes, so they run on a pool of their own. */
final class ArchiveService implements AutoCloseable {
    private static final int QUERIES_MAX = 2;

    private final NodeContext context;
    private final HistoryStore store;
    private final MeshNodes nodes;
    private final Runnable onRestore;
    private final WorkerPool queries;

    ArchiveService(NodeContext context, HistoryStore store, MeshNodes nodes, Runnable onRestore) {
        this.context = context;
        this.store = store;
        this.nodes = nodes;
        this.onRestore = onRestore;
        this.queries = new WorkerPool(Niceness.threads("gossamer-archive-query"), QUERIES_MAX, context.apiTally());
    }

    void register(RpcRegistry rpcs) {
        nodes.serve(
                rpcs,
                ArchiveGrpc.getHoldingsMethod(),
                Permission.PEER,
                request -> new LocalSeries(store.requireArchive()).holdings(request));
        nodes.serve(
                rpcs,
                ArchiveGrpc.getScanSeriesMethod(),
                Permission.PEER,
                request -> new LocalSeries(store.requireArchive()).scan(request));
        nodes.serveSums(rpcs, HistorySumsGrpc.getSumGroupsMethod(), Aggregation::fold);
        nodes.serve(
                rpcs,
                ArchiveGrpc.getHistoryUsageMethod(),
                Permission.READ,
                request -> store.requireArchive().usage(ArchiveConfig.policy(context.config())));
        nodes.serve(
                rpcs,
                ArchiveGrpc.getBackupMethod(),
                Permission.ADMIN,
                request -> new Backups(store.requireArchive()).page(request.getCursor()));
        nodes.serve(rpcs, ArchiveGrpc.getRestoreMethod(), Permission.ADMIN, this::restore);
        nodes.answerLocally(
                ArchiveGrpc.getTimelineMethod(),
                request -> new EventArchive(store.requireArchive().events()).page(request, now()));
        nodes.answerLocally(ArchiveGrpc.getIncidentsMethod(), request -> {
            IncidentArchive archive = new IncidentArchive(store.requireArchive().incidents());
            return request.getAlertId().isEmpty()
                    ? archive.page(request, now())
                    : archive.related(request.getAlertId());
        });
        rpcs.async(
                ArchiveGrpc.getAggregateMethod(),
                Permission.READ,
                (request, caller) -> queries.submit(() -> Aggregation.run(nodes, request, now())));
        rpcs.async(ArchiveGrpc.getTimelineMethod(), Permission.READ, (request, caller) -> timeline(request));
        rpcs.async(ArchiveGrpc.getIncidentsMethod(), Permission.READ, (request, caller) -> incidents(request));
        rpcs.async(ArchiveGrpc.getReviewAlertsMethod(), Permission.READ, (request, caller) -> {
            TimeRange range = TimeRange.parse(request.getSince(), request.getUntil(), Duration.ofDays(28), now());
            return queries.submit(() -> PageReview.of(new MeshTimeline(nodes), range));
        });
    }

    private CompletableFuture<TimelineReply> timeline(TimelineRequest request) {
        if (request.getLocalOnly()) {
            return nodes.askSelf(ArchiveGrpc.getTimelineMethod(), request);
        }
        TimeRange range = TimeRange.parse(request.getSince(), request.getUntil(), Duration.ofDays(1), now());
        return queries.submit(() -> new MeshTimeline(nodes).events(range, request.getKindPrefix(), request.getLimit()));
    }

    private CompletableFuture<PastIncidentsReply> incidents(PastIncidentsRequest request) {
        if (request.getLocalOnly()) {
            return nodes.askSelf(ArchiveGrpc.getIncidentsMethod(), request);
        }
        if (!request.getAlertId().isEmpty()) {
            return relatedAlerts(request.getAlertId());
        }
        TimeRange range = TimeRange.parse(request.getSince(), request.getUntil(), Duration.ofDays(30), now());
        return queries.submit(
                () -> new MeshTimeline(nodes).incidents(range, request.getLimit(), request.getPageToken()));
    }

    /** Asks the other nodes only if this one's records are incomplete. */
    CompletableFuture<PastIncidentsReply> relatedAlerts(String alertId) {
        return nodes.askSelf(ArchiveGrpc.getIncidentsMethod(), MeshTimeline.relatedRequest(alertId))
                .exceptionally(unreadable -> PastIncidentsReply.getDefaultInstance())
                .thenCompose(own -> own.getIncidentsCount() > 0
                                && own.getIncidentsList().stream().allMatch(MeshTimeline::isComplete)
                        ? CompletableFuture.completedFuture(own)
                        : queries.submit(() -> new MeshTimeline(nodes).related(alertId)));
    }

    private RestoreReply restore(BackupPage page) throws StorageException {
        Backups backups = new Backups(store.requireArchive());
        int rows = backups.restore(page);
        if (backups.endsHistory(page)) {
            onRestore.run();
        }
        return RestoreReply.newBuilder().setRows(rows).build();
    }

    private long now() {
        return context.clock().wallMillis();
    }

    @Override
    public void close() {
        queries.close(Duration.ZERO);
    }
}
