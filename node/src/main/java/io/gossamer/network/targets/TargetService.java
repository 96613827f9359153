package io.gossamer.network.targets;

import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Fanout;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.RpcRegistry;
import io.gossamer.network.targets.probe.TargetProber;
import io.gossamer.network.targets.spec.TargetDefinitions;
import io.gossamer.network.targets.spec.TargetSpec;
import io.gossamer.proto.AddTargetRequest;
import io.gossamer.proto.MeshGrpc;
import io.gossamer.proto.NodeRef;
import io.gossamer.proto.TargetAdminGrpc;
import io.gossamer.proto.TargetsReply;
import io.gossamer.proto.TargetsRequest;
import io.gossamer.proto.TestTargetReply;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/** The RPC handlers for targets. Results are collected by the voters, so a non-voter asks one of them. */
final class TargetService {
    private static final int TESTS_MAX = 16;

    private final Semaphore tests = new Semaphore(TESTS_MAX);
    private final TargetScheduler scheduler;
    private final TargetCatalog catalog;
    private final Fanout fanout;
    private final Supplier<List<NodeRef>> votersToAsk;

    /** @param votersToAsk in the order in which they are tried; empty on a voter */
    TargetService(
            TargetCatalog catalog, TargetScheduler scheduler, Fanout fanout, Supplier<List<NodeRef>> votersToAsk) {
        this.catalog = catalog;
        this.scheduler = scheduler;
        this.fanout = fanout;
        this.votersToAsk = votersToAsk;
    }

    void register(RpcRegistry rpcs) {
        rpcs.async(MeshGrpc.getTargetsMethod(), Permission.READ, (request, caller) -> targets(request));
        rpcs.async(MeshGrpc.getAddTargetMethod(), Permission.OPERATE, (request, caller) -> catalog.add(request));
        rpcs.async(
                TargetAdminGrpc.getApplyTargetsMethod(),
                Permission.OPERATE,
                (request, caller) -> catalog.apply(request));
        rpcs.async(
                TargetAdminGrpc.getEditTargetMethod(), Permission.OPERATE, (request, caller) -> catalog.edit(request));
        rpcs.async(TargetAdminGrpc.getTestTargetMethod(), Permission.OPERATE, (request, caller) -> test(request));
        rpcs.async(MeshGrpc.getRemoveTargetMethod(), Permission.OPERATE, (request, caller) -> catalog.remove(request));
    }

    CompletableFuture<TargetsReply> targets(TargetsRequest given) {
        TargetsRequest request = given.getName().isEmpty()
                ? given
                : given.toBuilder()
                        .setName(catalog.known(given.getName()).getName())
                        .build();
        TargetsReply local = catalog.targets(request);
        if (request.getLocalOnly() || local.getTargetsCount() == 0) {
            return CompletableFuture.completedFuture(local);
        }
        TargetsRequest there = request.toBuilder().setLocalOnly(true).build();
        return fanout.anyOf(votersToAsk.get(), Fanout.call(MeshGrpc.getTargetsMethod(), there))
                .thenApply(asked -> asked.answer().orElse(local).toBuilder()
                        .addAllUnreached(asked.unreached())
                        .build());
    }

    private CompletableFuture<TestTargetReply> test(AddTargetRequest request) {
        TargetSpec target = TargetSpec.of(
                request.getUrl().isEmpty() ? catalog.known(request.getName()) : TargetDefinitions.toRecord(request));
        TargetProber prober = scheduler.meter().prober();
        if (!tests.tryAcquire()) {
            throw new CallFailure(
                    CallFailure.Kind.BUSY, TESTS_MAX + " test probes are already running", "try again shortly");
        }
        CompletableFuture<TestTargetReply> result = prober.test(target);
        result.whenComplete((reply, failure) -> tests.release());
        return result.copy(); // a caller that cancels must not free the permit early
    }
}
