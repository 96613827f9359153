package io.gossamer.metrics.series;

import com.google.protobuf.util.Timestamps;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Fanout;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.RpcRegistry;
import io.gossamer.core.rpc.WorkerPool;
import io.gossamer.model.Member;
import io.gossamer.proto.BackupPage;
import io.gossamer.proto.BackupRequest;
import io.gossamer.proto.HandOverSeriesReply;
import io.gossamer.proto.NodeRef;
import io.gossamer.proto.PromQlGrpc;
import io.gossamer.proto.PromQlShardGrpc;
import io.gossamer.proto.RestoreReply;
import io.gossamer.proto.SeriesUsageReply;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.internal.series.SeriesStore;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The RPCs that describe this node's series and move them: into a backup and back, or to another node before this one leaves. */
public final class SeriesService {
    private static final Duration HAND_OVER_TIMEOUT = Duration.ofSeconds(50);

    private final LocalSeries series;
    private final MembershipModule membership;
    private final WorkerPool disk;
    private final Supplier<List<Member>> recipients;

    public SeriesService(
            LocalSeries series, MembershipModule membership, WorkerPool disk, Supplier<List<Member>> recipients) {
        this.recipients = recipients;
        this.series = series;
        this.membership = membership;
        this.disk = disk;
    }

    public void register(RpcRegistry rpcs) {
        rpcs.async(PromQlGrpc.getSeriesUsageMethod(), Permission.READ, (request, caller) -> disk.submit(this::usage));
        rpcs.async(
                PromQlGrpc.getBackupSeriesMethod(),
                Permission.ADMIN,
                (request, caller) -> disk.submit(() -> page(request)));
        rpcs.async(
                PromQlGrpc.getRestoreSeriesMethod(),
                Permission.ADMIN,
                (page, caller) -> disk.submit(() -> restore(page)));
        rpcs.async(
                PromQlShardGrpc.getAcceptSeriesMethod(),
                Permission.PEER,
                (page, caller) -> disk.submit(() -> restore(page)));
        rpcs.async(PromQlGrpc.getHandOverSeriesMethod(), Permission.ADMIN, (request, caller) -> disk.submit(
                        () -> page(request))
                .thenCompose(this::handOver));
    }

    private SeriesUsageReply usage() {
        SeriesUsageReply.Builder reply = SeriesUsageReply.newBuilder()
                .setDiskBudgetBytes(series.config().limits().diskBytes());
        series.ifUsed(SeriesStore::usage).ifPresent(usage -> {
            reply.setActiveSeries(usage.activeSeries())
                    .putAllActiveByJob(usage.activeBySource())
                    .setDiskBytes(usage.diskBytes());
            usage.oldestMillis().ifPresent(millis -> reply.setFullResolutionSince(Timestamps.fromMillis(millis)));
        });
        return reply.build();
    }

    private BackupPage page(BackupRequest request) {
        return series.ifUsed(store -> store.page(request.getCursor()))
                .orElse(BackupPage.newBuilder()
                        .setTable(SeriesStore.BACKUP_TABLE)
                        .build());
    }

    private RestoreReply restore(BackupPage page) {
        if (!page.getTable().equals(SeriesStore.BACKUP_TABLE)) {
            throw CallFailure.invalid("this page holds no series", "use `gossamer restore`");
        }
        try {
            return RestoreReply.newBuilder()
                    .setRows(page.getRowsCount() == 0 ? 0 : series.open().restore(page))
                    .build();
        } catch (StorageException e) {
            throw LocalSeries.unavailable(e);
        }
    }

    /** The partner is tried first, so that adopting its copy adds no sample twice. */
    private CompletableFuture<HandOverSeriesReply> handOver(BackupPage page) {
        HandOverSeriesReply reply = HandOverSeriesReply.newBuilder()
                .setChunks(page.getRowsCount())
                .setNextCursor(page.getNextCursor())
                .build();
        if (page.getRowsCount() == 0) {
            return CompletableFuture.completedFuture(reply);
        }
        List<NodeRef> candidates = recipients.get().stream()
                .map(member -> membership.directory().ref(member.id()))
                .limit(5)
                .toList();
        return membership
                .fanout()
                .withTimeout(HAND_OVER_TIMEOUT)
                .anyOf(candidates, Fanout.call(PromQlShardGrpc.getAcceptSeriesMethod(), page))
                .thenApply(asked -> {
                    if (asked.answer()
                            .filter(answer -> answer.getRows() == page.getRowsCount())
                            .isEmpty()) {
                        String reasons = asked.unreached().stream()
                                .map(node -> " (" + node.getNode().getName() + ": " + node.getReason() + ")")
                                .collect(Collectors.joining());
                        throw new CallFailure(
                                CallFailure.Kind.UNAVAILABLE,
                                "no other node took this node's metrics" + reasons,
                                "save them with `gossamer backup --metrics`, and leave without --hand-over");
                    }
                    return reply;
                });
    }
}
