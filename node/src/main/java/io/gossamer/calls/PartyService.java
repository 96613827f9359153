package io.gossamer.calls;

import io.gossamer.control.service.ReplicationModule;
import io.gossamer.core.membership.MembershipModule;
import io.gossamer.core.rpc.Fanout;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.RpcRegistry;
import io.gossamer.inventory.ProgramDirectory;
import io.gossamer.proto.CallPartiesGrpc;
import io.gossamer.proto.CallParty;
import io.gossamer.proto.ResolveCallPartiesReply;
import io.gossamer.proto.ResolveCallPartiesRequest;
import io.gossamer.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Serves {@code ResolveCallParties}, and asks it of the leader, so that only one node lists the programs of all. Thread-safe. */
final class PartyService {
    /** The list is renewed after this time for each node of the mesh, and at most every ten seconds. */
    private static final long FRESH_NANOS_PER_NODE = Duration.ofMillis(200).toNanos();

    private static final long FRESH_NANOS_MIN = Duration.ofSeconds(10).toNanos();

    private final String node;
    private final Clock clock;
    private final MembershipModule membership;
    private final ReplicationModule replication;
    private final ProgramDirectory programs;
    private @Nullable CompletableFuture<MeshParties> latest;
    private long fetchedNanos;

    PartyService(
            String node,
            Clock clock,
            MembershipModule membership,
            ReplicationModule replication,
            ProgramDirectory programs) {
        this.node = node;
        this.clock = clock;
        this.membership = membership;
        this.replication = replication;
        this.programs = programs;
    }

    void register(RpcRegistry rpcs) {
        rpcs.async(
                CallPartiesGrpc.getResolveCallPartiesMethod(), Permission.PEER, (request, caller) -> answer(request));
    }

    /** Without a leader that can answer, this node lists the programs itself. */
    CompletableFuture<List<CallParty>> askLeader(List<CallParty> questions) {
        ResolveCallPartiesRequest request = ResolveCallPartiesRequest.newBuilder()
                .setNode(node)
                .addAllParties(questions)
                .build();
        return replication
                .consensus()
                .view()
                .leader()
                .map(membership.directory()::ref)
                .filter(leader -> !membership.directory().isSelf(leader))
                .map(leader -> membership
                        .fanout()
                        .one(leader, Fanout.call(CallPartiesGrpc.getResolveCallPartiesMethod(), request))
                        .exceptionallyCompose(failure -> answer(request)))
                .orElseGet(() -> answer(request))
                .thenApply(ResolveCallPartiesReply::getPartiesList);
    }

    private CompletableFuture<ResolveCallPartiesReply> answer(ResolveCallPartiesRequest request) {
        return parties()
                .thenApply(mesh -> ResolveCallPartiesReply.newBuilder()
                        .addAllParties(request.getPartiesList().stream()
                                .limit(RemoteParties.QUESTIONS_MAX)
                                .map(question -> mesh.resolve(request.getNode(), question))
                                .toList())
                        .build());
    }

    private synchronized CompletableFuture<MeshParties> parties() {
        long now = clock.monotonicNanos();
        long freshNanos = Math.max(
                FRESH_NANOS_MIN,
                FRESH_NANOS_PER_NODE * membership.view().members().size());
        if (latest == null || now - fetchedNanos > freshNanos) {
            latest = programs.map().thenApply(MeshParties::new);
            fetchedNanos = now;
        }
        return latest;
    }
}
