package io.gossamer.metrics.series;

import com.google.protobuf.util.Timestamps;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.RpcRegistry;
import io.gossamer.core.rpc.WorkerPool;
import io.gossamer.mirror.Parcel;
import io.gossamer.mirror.Recipients;
import io.gossamer.proto.BackupPage;
import io.gossamer.proto.BackupRequest;
import io.gossamer.proto.HandOverSeriesReply;
import io.gossamer.proto.PromQlGrpc;
import io.gossamer.proto.PromQlShardGrpc;
import io.gossamer.proto.RestoreReply;
import io.gossamer.proto.SeriesUsageReply;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.series.SeriesStore;

/** The RPCs that describe this node's series and move them: into a backup and back, or to another node before this one leaves. */
public final class SeriesService {
    private final LocalSeries series;
    private final WorkerPool disk;
    private final Recipients recipients;

    public SeriesService(LocalSeries series, WorkerPool disk, Recipients recipients) {
        this.recipients = recipients;
        this.series = series;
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
        rpcs.async(
                PromQlGrpc.getHandOverSeriesMethod(),
                Permission.ADMIN,
                (request, caller) -> disk.submit(() -> handOver(page(request))));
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
    private HandOverSeriesReply handOver(BackupPage page) {
        try {
            Parcel<BackupPage, RestoreReply> parcel = new Parcel<>(PromQlShardGrpc.getAcceptSeriesMethod(), page);
            if (page.getRowsCount() > 0 && recipients.deliver(parcel).reply().getRows() != page.getRowsCount()) {
                throw CallFailure.invalid("some chunks were unreadable", "");
            }
        } catch (CallFailure refused) {
            throw new CallFailure(
                    CallFailure.Kind.UNAVAILABLE,
                    "no other node took this node's metrics (" + refused.getMessage() + ")",
                    "save them with `gossamer backup --metrics`, and leave without --hand-over",
                    refused);
        }
        return HandOverSeriesReply.newBuilder()
                .setChunks(page.getRowsCount())
                .setNextCursor(page.getNextCursor())
                .build();
    }
}
