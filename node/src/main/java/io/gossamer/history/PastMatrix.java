package io.gossamer.history;

import io.gossamer.core.membership.MemberDirectory;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.RelayedQuery;
import io.gossamer.core.rpc.Relays;
import io.gossamer.core.rpc.WorkerPool;
import io.gossamer.model.Tally;
import io.gossamer.proto.MatrixCell;
import io.gossamer.proto.MatrixNode;
import io.gossamer.proto.MatrixReply;
import io.gossamer.proto.MatrixRequest;
import io.gossamer.proto.MeshGrpc;
import io.gossamer.proto.NodeRef;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/** Assembles the matrix at a past time from every node's own history. Thread-safe; never blocks. */
final class PastMatrix {
    /** Gathers at once at this node: somebody who drags a slider, and somebody else. */
    static final int GATHERS_MAX = 4;

    private final MemberDirectory members;
    private final RelayedQuery<MatrixRequest, MatrixReply> query;
    private final WorkerPool readers;
    private final LocalPastMatrix local;
    private final Tally tally;
    private final AtomicInteger underWay = new AtomicInteger();

    PastMatrix(MemberDirectory members, Relays relays, WorkerPool readers, LocalPastMatrix local, Tally tally) {
        this.members = members;
        this.query = relays.declare(MeshGrpc.getMatrixMethod());
        this.readers = readers;
        this.local = local;
        this.tally = tally;
    }

    CompletableFuture<MatrixReply> gather(MatrixRequest request) {
        if (request.getLocalOnly()) {
            return own(request);
        }
        if (underWay.incrementAndGet() > GATHERS_MAX) {
            underWay.decrementAndGet();
            tally.count("past_gathers_refused");
            throw new CallFailure(
                    CallFailure.Kind.BUSY,
                    "this node is already running " + GATHERS_MAX + " historical matrix queries",
                    "try again in a few seconds, or ask another node");
        }
        tally.count("past_gathers");
        return own(request)
                .thenCompose(own -> addOthers(own, request))
                .whenComplete((reply, failure) -> underWay.decrementAndGet());
    }

    private CompletableFuture<MatrixReply> own(MatrixRequest request) {
        return readers.submit(() -> local.matrix(members.view(), request));
    }

    private CompletableFuture<MatrixReply> addOthers(MatrixReply own, MatrixRequest request) {
        Map<String, Integer> indexes = new HashMap<>();
        List<NodeRef> others = new ArrayList<>();
        for (MatrixNode node : own.getNodesList()) {
            indexes.put(node.getId(), indexes.size());
            others.add(NodeRef.newBuilder()
                    .setId(node.getId())
                    .setName(node.getName())
                    .build());
        }
        others.removeIf(members::isSelf);
        MatrixReply.Builder reply = own.toBuilder();
        MatrixRequest remote =
                request.toBuilder().setLocalOnly(true).setMeasuredOnly(true).build();
        return query.gather(others, remote, (from, answer) -> merge(reply, indexes, from.get(0), answer))
                .thenApply(unreached -> reply.addAllUnreached(unreached).build());
    }

    /** Takes only the peer's own links, and only for the requested time. */
    private static void merge(
            MatrixReply.Builder reply, Map<String, Integer> indexes, NodeRef peer, MatrixReply answer) {
        if (!answer.getAt().equals(reply.getAt())) {
            throw new IllegalStateException("its clock differs");
        }
        for (MatrixCell cell : answer.getCellsList()) {
            Integer from = indexes.get(idAt(answer, cell.getFrom()));
            Integer to = indexes.get(idAt(answer, cell.getTo()));
            if (from != null && to != null && reply.getNodes(from).getId().equals(peer.getId())) {
                reply.addCells(cell.toBuilder().setFrom(from).setTo(to));
            }
        }
    }

    private static String idAt(MatrixReply matrix, int index) {
        return index < 0 || index >= matrix.getNodesCount()
                ? ""
                : matrix.getNodes(index).getId();
    }
}
