package io.gossamer.history;

import com.google.protobuf.util.Timestamps;
import io.gossamer.control.ControlView;
import io.gossamer.core.membership.MemberDirectory;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Fanout;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.RpcRegistry;
import io.gossamer.core.rpc.WorkerPool;
import io.gossamer.model.NodeId;
import io.gossamer.proto.HistoryReply;
import io.gossamer.proto.HistoryRequest;
import io.gossamer.proto.MeshGrpc;
import io.gossamer.proto.NodeRef;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The RPC that reads the history of a link or target from the node that measured it, or else from the voters. Disk reads use their own threads. */
public final class HistoryService {
    static final int HISTORY_POINTS_MAX = 20_000;
    static final double HISTORY_STEP_SECONDS_MIN = 10;
    static final long HISTORY_STEP_DAYS_MAX = 20;
    static final long HISTORY_RANGE_DAYS_MAX = 400;

    private final MemberDirectory members;
    private final Fanout fanout;
    private final WorkerPool readers;
    private final LocalHistory local;
    private final Supplier<ControlView> control;
    private final Function<String, NodeId> targetIds;
    private final Supplier<List<NodeRef>> voters;

    HistoryService(
            MemberDirectory members,
            Fanout fanout,
            WorkerPool readers,
            LocalHistory local,
            Supplier<ControlView> control,
            Function<String, NodeId> targetIds,
            Supplier<List<NodeRef>> voters) {
        this.voters = voters;
        this.members = members;
        this.fanout = fanout;
        this.readers = readers;
        this.local = local;
        this.control = control;
        this.targetIds = targetIds;
    }

    void register(RpcRegistry rpcs) {
        rpcs.async(MeshGrpc.getHistoryMethod(), Permission.READ, (request, caller) -> history(request));
    }

    public CompletableFuture<HistoryReply> history(HistoryRequest request) {
        if (!request.getTarget().isEmpty()) {
            return historyOfTarget(request);
        }
        if (request.getFrom().isEmpty() || request.getTo().isEmpty()) {
            throw CallFailure.invalid("a history query requires one link", "give both `from` and `to`");
        }
        return resolve(request.getFrom())
                .thenCompose(from -> resolve(request.getTo()).thenCompose(to -> historyOfLink(from, to, request)));
    }

    /** Finds a member, or a former one that the archive still names. */
    private CompletableFuture<NodeRef> resolve(String name) {
        return FormerNode.of(members.view(), control.get(), name)
                .map(CompletableFuture::completedFuture)
                .orElseGet(() -> readers.submit(() -> local.idsNamed(name, false).stream()
                        .findFirst()
                        .map(id -> NodeRef.newBuilder()
                                .setId(id.toString())
                                .setName(name)
                                .build())
                        .orElseGet(() -> members.resolve(name))));
    }

    private CompletableFuture<HistoryReply> historyOfLink(NodeRef from, NodeRef to, HistoryRequest request) {
        checkRange(request);
        if (from.getId().equals(to.getId())) {
            throw new CallFailure(
                    CallFailure.Kind.NOT_FOUND,
                    "there is no link from a node to itself",
                    "give two nodes, from and to");
        }
        HistoryRequest there = request.toBuilder()
                .setFrom(from.getId())
                .setTo(to.getId())
                .setLocalOnly(true)
                .build();
        return historyAt(from, to, there, request);
    }

    private CompletableFuture<HistoryReply> historyOfTarget(HistoryRequest request) {
        if (!request.getTo().isEmpty()) {
            throw CallFailure.invalid(
                    "a history query takes either a link or a target", "give `to` or `target`, not both");
        }
        checkRange(request);
        NodeRef from =
                members.resolve(request.getFrom().isEmpty() ? members.self().toString() : request.getFrom());
        HistoryRequest there =
                request.toBuilder().setFrom(from.getId()).setLocalOnly(true).build();
        NodeRef target = NodeRef.newBuilder().setName(request.getTarget()).build();
        return historyAt(from, target, there, request);
    }

    private CompletableFuture<HistoryReply> historyAt(
            NodeRef from, NodeRef to, HistoryRequest there, HistoryRequest request) {
        if (request.getLocalOnly() || members.isSelf(from)) {
            return readers.submit(() -> readLocal(from, to, there));
        }
        return fanout.one(from, Fanout.call(MeshGrpc.getHistoryMethod(), there))
                .thenApply(reply -> reply.toBuilder().setTo(to).build())
                .exceptionallyCompose(failure -> {
                    if (!Fanout.isSilence(failure)) {
                        throw CallFailure.of(failure);
                    }
                    return fullestCopy(from, to, there)
                            .thenApply(copy -> copy.toBuilder()
                                    .setFrom(from)
                                    .setTo(to)
                                    .addUnreached(fanout.unreached(from, failure))
                                    .build());
                });
    }

    /** What this node or a voter holds of a silent node's link. */
    private CompletableFuture<HistoryReply> fullestCopy(NodeRef from, NodeRef to, HistoryRequest request) {
        HistoryReply empty = HistoryReply.newBuilder()
                .setStepSeconds(request.getStepSeconds())
                .build();
        List<NodeRef> others = voters.get().stream()
                .filter(voter -> !members.isSelf(voter) && !voter.getId().equals(from.getId()))
                .toList();
        CompletableFuture<HistoryReply> own = readers.submit(() -> readLocal(from, to, request))
                .completeOnTimeout(empty, 5, TimeUnit.SECONDS)
                .exceptionally(failure -> empty);
        return fanout.all(others, Fanout.call(MeshGrpc.getHistoryMethod(), request))
                .thenCombine(
                        own,
                        (gathered, mine) -> Stream.concat(Stream.of(mine), gathered.replies().values().stream())
                                .max(Comparator.comparingLong(reply -> reply.getPointsList().stream()
                                        .mapToLong(point -> point.getMeasures().getSent())
                                        .sum()))
                                .orElse(empty));
    }

    private static void checkRange(HistoryRequest request) {
        if (request.getLimit() < 0 || request.getLimit() > HISTORY_POINTS_MAX) {
            throw CallFailure.invalid(
                    "invalid limit: " + Integer.toUnsignedString(request.getLimit()),
                    "at most " + HISTORY_POINTS_MAX + " points per call; continue from the last point's end");
        }
        if ((request.hasStart() && !Timestamps.isValid(request.getStart()))
                || (request.hasEnd() && !Timestamps.isValid(request.getEnd()))) {
            throw CallFailure.invalid("start or end is not a time", "RFC 3339, e.g. 2030-01-31T23:59:00Z");
        }
        if (request.hasStart() && request.hasEnd()) {
            long millis = Timestamps.toMillis(request.getEnd()) - Timestamps.toMillis(request.getStart());
            if (millis <= 0) {
                throw CallFailure.invalid("the range ends before it starts", "`start` is inclusive, `end` exclusive");
            }
            if (millis > HISTORY_RANGE_DAYS_MAX * 86_400_000L) {
                throw CallFailure.invalid("the range is too long", "at most " + HISTORY_RANGE_DAYS_MAX + " days");
            }
        }
        // after the range: who asks for one that is too long often has its step from that
        if (request.hasStepSeconds() // written so that NaN is refused too
                && !(request.getStepSeconds() >= HISTORY_STEP_SECONDS_MIN
                        && request.getStepSeconds() <= HISTORY_STEP_DAYS_MAX * 86_400.0)) {
            throw CallFailure.invalid(
                    "invalid step_seconds: " + request.getStepSeconds(),
                    "use 10 seconds to " + HISTORY_STEP_DAYS_MAX + " days");
        }
    }

    private HistoryReply readLocal(NodeRef from, NodeRef to, HistoryRequest request) {
        NodeId toId = request.getTarget().isEmpty() ? NodeId.parse(to.getId()) : targetIds.apply(request.getTarget());
        return local.history(from, members.isSelf(from), toId, request).toBuilder()
                .setTo(to)
                .build();
    }
}
