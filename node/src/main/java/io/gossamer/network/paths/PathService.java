package io.gossamer.network.paths;

import io.gossamer.core.membership.MemberDirectory;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Fanout;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.RpcRegistry;
import io.gossamer.proto.MeshGrpc;
import io.gossamer.proto.NodeRef;
import io.gossamer.proto.PathReply;
import io.gossamer.proto.PathRequest;
import java.util.concurrent.CompletableFuture;

/** The RPC that shows the routers between two nodes. */
final class PathService {
    static final int PATH_FLOWS = 8;

    static final int PATH_PROBES_MAX = 30;

    private final MemberDirectory members;
    private final Fanout fanout;
    private final PathTracker paths;

    PathService(MemberDirectory members, Fanout fanout, PathTracker paths) {
        this.members = members;
        this.fanout = fanout;
        this.paths = paths;
    }

    void register(RpcRegistry rpcs) {
        rpcs.async(MeshGrpc.getPathMethod(), Permission.READ, (request, caller) -> path(request));
    }

    /** Asked of the node that sends: only its own sockets have the ports of its probes. */
    CompletableFuture<PathReply> path(PathRequest request) {
        if (request.getFrom().isEmpty() || request.getTo().isEmpty()) {
            throw CallFailure.invalid("a path requires two nodes", "give both `from` and `to`");
        }
        if (Integer.compareUnsigned(request.getFlow(), PATH_FLOWS) >= 0) {
            throw CallFailure.invalid(
                    "invalid flow: " + Integer.toUnsignedString(request.getFlow()), "use 0 to " + (PATH_FLOWS - 1));
        }
        if (Integer.compareUnsigned(request.getProbes(), PATH_PROBES_MAX) > 0) {
            throw CallFailure.invalid(
                    "invalid probes: " + Integer.toUnsignedString(request.getProbes()), "at most " + PATH_PROBES_MAX);
        }
        NodeRef from = members.resolve(request.getFrom());
        NodeRef to = members.resolve(request.getTo());
        if (from.getId().equals(to.getId())) {
            throw new CallFailure(
                    CallFailure.Kind.NOT_FOUND,
                    "there is no path from a node to itself",
                    "give two nodes, from and to");
        }
        PathRequest there = request.toBuilder()
                .setFrom(from.getId())
                .setTo(to.getId())
                .setLocalOnly(true)
                .build();
        if (request.getLocalOnly() || members.isSelf(from)) {
            return CompletableFuture.completedFuture(paths.answer(there));
        }
        return fanout.one(from, Fanout.call(MeshGrpc.getPathMethod(), there)).exceptionally(failure -> {
            if (!Fanout.isSilence(failure)) {
                throw CallFailure.of(failure);
            }
            return PathReply.newBuilder()
                    .setFrom(from)
                    .setTo(to)
                    .addUnreached(fanout.unreached(from, failure))
                    .build();
        });
    }
}
