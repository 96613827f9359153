package io.gossamer.history;

import com.google.protobuf.Message;
import io.gossamer.core.membership.MemberDirectory;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.Fanout;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.RelayedQuery;
import io.gossamer.core.rpc.Relays;
import io.gossamer.core.rpc.RpcRegistry;
import io.gossamer.core.rpc.WorkerPool;
import io.gossamer.history.series.ArchiveNodes;
import io.gossamer.history.series.PartialSums;
import io.gossamer.history.series.SeriesFold;
import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.proto.ArchiveGrpc;
import io.gossamer.proto.HistorySumsGrpc;
import io.gossamer.proto.HoldingsRequest;
import io.gossamer.proto.NodeRef;
import io.gossamer.proto.ReportsGrpc;
import io.gossamer.proto.ScanSeriesRequest;
import io.gossamer.proto.SeriesEnd;
import io.gossamer.proto.SeriesSums;
import io.gossamer.proto.SumSeriesRequest;
import io.gossamer.proto.Unreached;
import io.gossamer.storage.database.StorageException;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reaches other members through the fan-out, and this node through its handlers. Thread-safe. */
public final class MeshNodes implements ArchiveNodes {
    private static final Duration FANOUT_TIMEOUT_MIN = Duration.ofSeconds(8);
    private static final Duration PAGE_TIMEOUT = Duration.ofSeconds(60);

    private final MemberDirectory members;
    private final Fanout fanout;
    private final Duration fanoutTimeout;
    private final WorkerPool readers;
    private final Map<String, RelayedQuery<?, ?>> relayed = new HashMap<>();
    private final Map<String, RelayedQuery<SumSeriesRequest, SeriesSums>> summed = new HashMap<>();
    private final Map<String, Handler<?, ?>> handlers = new ConcurrentHashMap<>();

    /** Answers from this node's disk. */
    public interface Handler<Q, R> {
        R answer(Q request) throws StorageException;
    }

    MeshNodes(MemberDirectory members, Fanout fanout, Relays relays, Duration configuredTimeout, WorkerPool readers) {
        this.members = members;
        this.fanout = fanout;
        this.fanoutTimeout = Collections.max(List.of(configuredTimeout, FANOUT_TIMEOUT_MIN));
        this.readers = readers;
        Stream.<MethodDescriptor<? extends Message, ? extends Message>>of(
                        ArchiveGrpc.getHoldingsMethod(),
                        ArchiveGrpc.getTimelineMethod(),
                        ArchiveGrpc.getIncidentsMethod(),
                        ReportsGrpc.getScanSpansMethod())
                .forEach(method -> relayed.put(method.getFullMethodName(), relays.declare(method)));
        Stream.of(HistorySumsGrpc.getSumGroupsMethod(), HistorySumsGrpc.getSumPeriodMethod())
                .forEach(method -> summed.put(method.getFullMethodName(), relays.declare(method, PartialSums::merge)));
    }

    /** Offers sums over this node's own history as an RPC. */
    public void serveSums(
            RpcRegistry rpcs,
            MethodDescriptor<SumSeriesRequest, SeriesSums> method,
            Function<SumSeriesRequest, SeriesFold> folds) {
        rpcs.async(method, Permission.PEER, (request, caller) -> {
            SeriesFold fold = folds.apply(request);
            return asArchived(request.getScan())
                    .thenCompose(self -> PartialSums.ofOwnHistory(
                            self, request, fold, page -> askSelf(ArchiveGrpc.getScanSeriesMethod(), page)));
        });
    }

    /** This node with the name, zone and tags by which the asking node selected it. */
    private CompletableFuture<SeriesEnd> asArchived(ScanSeriesRequest scan) {
        HoldingsRequest period = HoldingsRequest.newBuilder()
                .setStartUnixMillis(scan.getStartUnixMillis())
                .setEndUnixMillis(scan.getEndUnixMillis())
                .build();
        return askSelf(ArchiveGrpc.getHoldingsMethod(), period)
                .thenApply(held -> held.getOriginalsList().stream()
                        .filter(origin -> origin.getId().equals(members.self().toString()))
                        .findAny()
                        .orElseThrow(
                                () -> new CallFailure(CallFailure.Kind.NOT_FOUND, "no history in that period", "")));
    }

    /** Sets how this node answers a method. */
    public <Q, R> void answerLocally(MethodDescriptor<Q, R> method, Handler<Q, R> handler) {
        handlers.put(method.getFullMethodName(), handler);
    }

    /** Sets how this node answers a method, and offers that as an RPC. */
    public <Q extends Message, R extends Message> void serve(
            RpcRegistry rpcs, MethodDescriptor<Q, R> method, Permission permission, Handler<Q, R> handler) {
        answerLocally(method, handler);
        rpcs.async(method, permission, (request, caller) -> askSelf(method, request));
    }

    <Q, R> CompletableFuture<R> askSelf(MethodDescriptor<Q, R> method, Q request) {
        @SuppressWarnings("unchecked") // answerLocally stores each handler under its own method
        Handler<Q, R> handler = (Handler<Q, R>) Objects.requireNonNull(handlers.get(method.getFullMethodName()));
        return readers.submit(() -> {
            try {
                return handler.answer(request);
            } catch (StorageException e) {
                throw new IllegalStateException(e.getMessage(), e);
            }
        });
    }

    @Override
    public <Q, R> List<Unreached> askAll(MethodDescriptor<Q, R> method, Q request, BiConsumer<NodeRef, R> replies) {
        MembershipView view = members.view();
        List<Unreached> unreached = new ArrayList<>();
        List<NodeRef> asked = new ArrayList<>();
        for (NodeRef node : members.others()) {
            MemberState state =
                    view.member(NodeId.parse(node.getId())).map(Member::state).orElse(MemberState.DEAD);
            if (state == MemberState.DEAD || state == MemberState.STOPPED) {
                unreached.add(Unreached.newBuilder()
                        .setNode(node)
                        .setReason("it is " + state.name().toLowerCase(Locale.ROOT))
                        .build());
            } else {
                asked.add(node);
            }
        }
        Fanout timed = fanout.withTimeout(fanoutTimeout);
        CompletableFuture<R> own = askSelf(method, request).orTimeout(fanoutTimeout.toMillis(), TimeUnit.MILLISECONDS);
        unreached.addAll(askOthers(asked, method, request, replies).join());
        NodeRef self = members.ref(view.self());
        try {
            replies.accept(self, own.join());
        } catch (CompletionException e) {
            unreached.add(timed.unreached(self, e));
        }
        return unreached;
    }

    @SuppressWarnings("unchecked") // each query is stored under its own method
    private <Q, R> CompletableFuture<List<Unreached>> askOthers(
            List<NodeRef> asked, MethodDescriptor<Q, R> method, Q request, BiConsumer<NodeRef, R> replies) {
        RelayedQuery<Message, Message> query = (RelayedQuery<Message, Message>) relayed.get(method.getFullMethodName());
        return query == null
                ? fanout.withTimeout(fanoutTimeout).each(asked, node -> Fanout.call(method, request), replies)
                : query.gather(
                        asked,
                        (Message) request,
                        fanoutTimeout,
                        (from, reply) -> replies.accept(from.get(0), (R) reply));
    }

    @Override
    public void askForSums(
            List<NodeRef> holders,
            MethodDescriptor<SumSeriesRequest, SeriesSums> method,
            SumSeriesRequest request,
            BiConsumer<List<NodeRef>, SeriesSums> sums) {
        Objects.requireNonNull(summed.get(method.getFullMethodName()))
                .gather(
                        holders.stream().filter(node -> !members.isSelf(node)).toList(),
                        request,
                        PartialSums.TIMEOUT,
                        sums)
                .join();
    }

    @Override
    public <Q, R> CompletableFuture<R> ask(NodeRef node, MethodDescriptor<Q, R> method, Q request) {
        CompletableFuture<R> reply = members.isSelf(node)
                ? askSelf(method, request).orTimeout(PAGE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                : fanout.withTimeout(PAGE_TIMEOUT).one(node, Fanout.call(method, request));
        return reply.exceptionally(failure -> {
            throw CallFailure.of(failure);
        });
    }

    @Override
    public SeriesEnd describe(NodeRef node) {
        return members.view()
                .member(NodeId.parse(node.getId()))
                .map(MeshNodes::describe)
                .orElseGet(() -> SeriesEnd.newBuilder()
                        .setId(node.getId())
                        .setName(node.getName())
                        .build());
    }

    static SeriesEnd describe(Member member) {
        return SeriesEnd.newBuilder()
                .setId(member.id().toString())
                .setName(member.name())
                .setZone(member.profile().zone().path())
                .putAllTags(member.profile().tags())
                .build();
    }
}
