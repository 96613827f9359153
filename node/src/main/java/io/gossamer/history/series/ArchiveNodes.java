package io.gossamer.history.series;

import io.gossamer.proto.NodeRef;
import io.gossamer.proto.SeriesEnd;
import io.gossamer.proto.SeriesSums;
import io.gossamer.proto.SumSeriesRequest;
import io.gossamer.proto.Unreached;
import io.grpc.MethodDescriptor;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;

/** The nodes that hold history, this one included. */
public interface ArchiveNodes {
    /** Asks every member and waits. Replies are handed over one at a time; returns the members that gave none. */
    <Q, R> List<Unreached> askAll(MethodDescriptor<Q, R> method, Q request, BiConsumer<NodeRef, R> replies);

    /**
     * Asks those of these members that are not this node for their sums, and waits. Sums are handed over one at a time, with the members
     * that they cover.
     */
    void askForSums(
            List<NodeRef> holders,
            MethodDescriptor<SumSeriesRequest, SeriesSums> method,
            SumSeriesRequest request,
            BiConsumer<List<NodeRef>, SeriesSums> sums);

    /** Asks one member. The future completes within a deadline. */
    <Q, R> CompletableFuture<R> ask(NodeRef node, MethodDescriptor<Q, R> method, Q request);

    /** The zone and tags of a member, which need not be reachable. */
    SeriesEnd describe(NodeRef node);
}
