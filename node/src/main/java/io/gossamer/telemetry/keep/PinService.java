package io.gossamer.telemetry.keep;

import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.RpcRegistry;
import io.gossamer.core.rpc.WorkerPool;
import io.gossamer.proto.PinTraceReply;
import io.gossamer.proto.PinTraceRequest;
import io.gossamer.proto.PinnedTracesReply;
import io.gossamer.proto.PinnedTracesRequest;
import io.gossamer.proto.TraceExchangeGrpc;
import io.gossamer.proto.TraceIngestGrpc;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.storage.trace.TraceStore;
import io.gossamer.telemetry.ingest.StoreHolder;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/** Pins and unpins traces. A pin is stored beside the trace on each node that has part of it, so it needs no leader. */
public final class PinService {
    private static final int PINS_MAX = 1000;

    private final TracePeers peers;
    private final StoreHolder stores;
    private final WorkerPool disk;

    public PinService(TracePeers peers, StoreHolder stores, WorkerPool disk) {
        this.peers = peers;
        this.stores = stores;
        this.disk = disk;
    }

    public void register(RpcRegistry rpcs) {
        rpcs.async(TraceIngestGrpc.getPinTraceMethod(), Permission.OPERATE, (request, caller) -> pin(request));
        rpcs.async(TraceIngestGrpc.getPinnedTracesMethod(), Permission.READ, (request, caller) -> list(request));
        rpcs.async(
                TraceExchangeGrpc.getPinLocalTraceMethod(),
                Permission.PEER,
                (request, caller) -> disk.submit(() -> pinHere(request)));
        rpcs.async(
                TraceExchangeGrpc.getLocalPinnedTracesMethod(),
                Permission.PEER,
                (request, caller) -> disk.submit(this::listHere));
    }

    private CompletableFuture<PinTraceReply> pin(PinTraceRequest request) {
        return disk.submit(() -> pinHere(request)).thenCompose(local -> {
            AtomicInteger nodes = new AtomicInteger(local.getNodes());
            return peers.broadcast(
                            TraceExchangeGrpc.getPinLocalTraceMethod(),
                            request,
                            reply -> nodes.addAndGet(reply.getNodes()))
                    .thenApply(missing -> {
                        if (nodes.get() == 0 && missing.isEmpty()) {
                            throw new CallFailure(
                                    CallFailure.Kind.NOT_FOUND,
                                    "Trace " + request.getTraceId()
                                            + (request.getUnpin() ? " is not pinned" : " was not found"),
                                    request.getUnpin()
                                            ? "`gossamer traces pins` lists pinned traces"
                                            : "check the id; the trace may have expired");
                        }
                        return PinTraceReply.newBuilder()
                                .setNodes(nodes.get())
                                .putAllMissing(missing)
                                .build();
                    });
        });
    }

    private CompletableFuture<PinnedTracesReply> list(PinnedTracesRequest request) {
        return disk.submit(this::listHere).thenCompose(local -> {
            Set<String> traces = new TreeSet<>(local.getTraceIdsList());
            return peers.broadcast(
                            TraceExchangeGrpc.getLocalPinnedTracesMethod(),
                            request,
                            reply -> traces.addAll(reply.getTraceIdsList()))
                    .thenApply(missing -> PinnedTracesReply.newBuilder()
                            .addAllTraceIds(traces)
                            .putAllMissing(missing)
                            .build());
        });
    }

    private PinTraceReply pinHere(PinTraceRequest request) {
        TraceId trace = TraceId.parse(request.getTraceId());
        boolean changed = !trace.isZero()
                && stores.query(store -> {
                            boolean pinned = store.pinned().contains(trace);
                            if (request.getUnpin() ? !pinned : !store.contains(trace)) {
                                return false;
                            }
                            if (!pinned && store.pinned().size() >= PINS_MAX) {
                                throw new CallFailure(
                                        CallFailure.Kind.CONFLICT,
                                        "This node already has " + PINS_MAX + " pinned traces",
                                        "export and unpin some");
                            }
                            store.setPinned(trace, !request.getUnpin());
                            store.sync();
                            return true;
                        })
                        .orElse(false);
        return PinTraceReply.newBuilder().setNodes(changed ? 1 : 0).build();
    }

    private PinnedTracesReply listHere() {
        return PinnedTracesReply.newBuilder()
                .addAllTraceIds(stores.query(TraceStore::pinned).orElse(Set.of()).stream()
                        .map(TraceId::toString)
                        .toList())
                .build();
    }
}
