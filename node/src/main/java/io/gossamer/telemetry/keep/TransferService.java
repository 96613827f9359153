package io.gossamer.telemetry.keep;

import com.google.protobuf.ByteString;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.RpcRegistry;
import io.gossamer.core.rpc.WorkerPool;
import io.gossamer.mirror.MirrorModule;
import io.gossamer.proto.HandOverTracesReply;
import io.gossamer.proto.HandOverTracesRequest;
import io.gossamer.proto.TraceBackupPage;
import io.gossamer.proto.TraceCopies;
import io.gossamer.proto.TraceIngestGrpc;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.Tier;
import io.gossamer.storage.trace.TraceStore;
import io.gossamer.telemetry.ingest.IngestGate;
import java.nio.ByteBuffer;
import java.util.List;

/** Moves all of a node's spans, logs and pins: to another node before it leaves, or into a backup and back. */
public final class TransferService {
    /** The kept tier goes first, because it matters most. A cursor is a tier's index here, then a position. */
    private static final List<Tier> TIERS = List.of(Tier.KEPT, Tier.RECENT);

    private record Step(TraceCopies copies, int records, ByteString nextCursor) {}

    private final CopyService copies;
    private final MirrorModule mirror;
    private final IngestGate gate;
    private final WorkerPool disk;

    public TransferService(CopyService copies, MirrorModule mirror, IngestGate gate, WorkerPool disk) {
        this.mirror = mirror;
        this.copies = copies;
        this.gate = gate;
        this.disk = disk;
    }

    public void register(RpcRegistry rpcs) {
        rpcs.async(
                TraceIngestGrpc.getHandOverTracesMethod(),
                Permission.ADMIN,
                (request, caller) -> disk.submit(() -> handOver(request)));
        rpcs.async(
                TraceIngestGrpc.getBackupTracesMethod(),
                Permission.READ,
                (request, caller) -> disk.submit(() -> backup(request)));
        rpcs.async(
                TraceIngestGrpc.getRestoreTracesMethod(),
                Permission.ADMIN,
                (page, caller) -> gate.queue().admitAndSubmit("restore", page.getSerializedSize(), () -> {
                    copies.store(TraceCopies.parseFrom(page.getCopies()));
                    return HandOverTracesReply.newBuilder()
                            .setRecords(page.getRecords())
                            .build();
                }));
    }

    private HandOverTracesReply handOver(HandOverTracesRequest request) {
        return gate.store()
                .query(store -> {
                    Step step = read(store, request.getCursor());
                    if (step.records() > 0) {
                        deliver(step.copies());
                    }
                    if (step.nextCursor().isEmpty()) {
                        mirror.markHandedOver();
                    }
                    return HandOverTracesReply.newBuilder()
                            .setRecords(step.records())
                            .setNextCursor(step.nextCursor())
                            .build();
                })
                .orElse(HandOverTracesReply.getDefaultInstance());
    }

    private void deliver(TraceCopies page) {
        try {
            mirror.recipients().deliver(CopyService.parcel(page));
        } catch (CallFailure refused) {
            throw new CallFailure(
                    CallFailure.Kind.CONFLICT,
                    "the traces could not be handed over: " + refused.getMessage(),
                    "try again, or save them with `gossamer backup --traces` and leave with --no-hand-over",
                    refused);
        }
    }

    private TraceBackupPage backup(HandOverTracesRequest request) {
        return gate.store()
                .query(store -> read(store, request.getCursor()))
                .map(step -> TraceBackupPage.newBuilder()
                        .setCopies(step.copies().toByteString())
                        .setRecords(step.records())
                        .setNextCursor(step.nextCursor())
                        .build())
                .orElse(TraceBackupPage.getDefaultInstance());
    }

    private Step read(TraceStore store, ByteString cursor) throws StorageException {
        if (!cursor.isEmpty()
                && (cursor.size() != 9
                        || cursor.byteAt(0) < 0
                        || cursor.byteAt(0) >= TIERS.size()
                        || cursor.byteAt(1) < 0
                        || cursor.byteAt(5) < 0)) {
            throw CallFailure.invalid("invalid cursor", "pass next_cursor unchanged");
        }
        ByteBuffer at = (cursor.isEmpty() ? cursor(0, 0) : cursor).asReadOnlyByteBuffer();
        int index = at.get();
        Tier tier = TIERS.get(index);
        TraceStore.Slice page = store.slice(tier, at.getLong());
        ByteString next = !page.last()
                ? cursor(index, page.next())
                : index + 1 < TIERS.size() ? cursor(index + 1, 0) : ByteString.EMPTY;
        return new Step(
                copies.encode(page.records(), store.pinned()).toBuilder()
                        .setRecent(tier == Tier.RECENT)
                        .build(),
                page.records().size(),
                next);
    }

    private static ByteString cursor(int tier, long position) {
        return ByteString.copyFrom(
                ByteBuffer.allocate(9).put((byte) tier).putLong(position).array());
    }
}
