package io.gossamer.swarm;

import io.gossamer.core.rpc.BindFailure;
import io.gossamer.core.rpc.Fanout;
import io.gossamer.core.rpc.LocalAccessPolicy;
import io.gossamer.core.rpc.PeerChannels;
import io.gossamer.core.rpc.Permission;
import io.gossamer.core.rpc.Relays;
import io.gossamer.core.rpc.RpcRegistry;
import io.gossamer.core.rpc.grpc.GrpcServer;
import io.gossamer.history.reports.ReportBuilder;
import io.gossamer.history.series.PartialSums;
import io.gossamer.model.Endpoint;
import io.gossamer.model.NodeId;
import io.gossamer.model.Tally;
import io.gossamer.proto.ArchiveGrpc;
import io.gossamer.proto.HistorySumsGrpc;
import io.gossamer.proto.HoldingsReply;
import io.gossamer.proto.LocateTraceReply;
import io.gossamer.proto.PastIncidentsReply;
import io.gossamer.proto.ScanSeriesReply;
import io.gossamer.proto.ScanSeriesRequest;
import io.gossamer.proto.SeriesEnd;
import io.gossamer.proto.SeriesSlice;
import io.gossamer.proto.SeriesStep;
import io.gossamer.proto.TraceExchangeGrpc;
import io.gossamer.proto.TraceShardGrpc;
import io.gossamer.storage.trace.TraceStore;
import io.gossamer.tracing.query.LocalShard;
import io.netty.channel.EventLoopGroup;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.jspecify.annotations.NullMarked;

/**
 * The gRPC server of one simulated member. It relays queries, reads its trace store and adds up history with the daemon's own code. Its link history is
 * made up: one link, with the same counts in the first step of any period.
 */
@NullMarked
public final class Holder implements AutoCloseable {
    public static final int PROBES_SENT = 100;
    public static final int PROBES_LOST = 3;

    private final Tally tally = new Tally("holder");
    private final Map<String, List<String>> directory = new ConcurrentHashMap<>();
    private final PeerChannels peers;
    private final GrpcServer server;
    private volatile Optional<TraceStore> store = Optional.empty();
    private volatile Optional<SeriesEnd> origin = Optional.empty();

    /**
     * @param world every member's gRPC address
     * @param onQuery runs before each read of the trace store or the history's holdings
     */
    public Holder(String name, Map<NodeId, Endpoint> world, EventLoopGroup loops, Executor workers, Runnable onQuery)
            throws BindFailure {
        peers = new PeerChannels(id -> Optional.ofNullable(world.get(id)), loops, workers, tally);
        Relays relays = new Relays(
                () -> {
                    throw new IllegalStateException("a holder starts no query");
                },
                0,
                new Fanout(peers, Duration.ofSeconds(2), tally),
                tally);
        relays.declare(TraceShardGrpc.getReadShardMethod(), LocalShard::merge);
        relays.declare(ArchiveGrpc.getHoldingsMethod());
        relays.declare(ArchiveGrpc.getIncidentsMethod());
        relays.declare(HistorySumsGrpc.getSumPeriodMethod(), PartialSums::merge);
        RpcRegistry rpcs = new RpcRegistry();
        relays.register(rpcs);
        LocalShard shard = new LocalShard(() -> store, minute -> List.of(), () -> name);
        rpcs.unary(TraceShardGrpc.getReadShardMethod(), Permission.PEER, (request, caller) -> {
            onQuery.run();
            tally.add("fetches", "", request.hasFetch() ? 1 : 0);
            return shard.read(request);
        });
        rpcs.unary(ArchiveGrpc.getHoldingsMethod(), Permission.PEER, (request, caller) -> {
            onQuery.run();
            return HoldingsReply.newBuilder()
                    .addAllOriginals(origin.stream().toList())
                    .build();
        });
        rpcs.unary(ArchiveGrpc.getScanSeriesMethod(), Permission.PEER, (request, caller) -> {
            tally.count("pages_read");
            return history(request);
        });
        rpcs.async(HistorySumsGrpc.getSumPeriodMethod(), Permission.PEER, (request, caller) -> {
            onQuery.run();
            return PartialSums.ofOwnHistory(
                    origin.orElseThrow(),
                    request,
                    ReportBuilder.fold(request),
                    page -> CompletableFuture.completedFuture(history(page)));
        });
        rpcs.unary(
                TraceExchangeGrpc.getLocateTraceMethod(),
                Permission.PEER,
                (request, caller) -> LocateTraceReply.newBuilder()
                        .addAllHolders(directory.getOrDefault(request.getTraceId(), List.of()))
                        .build());
        rpcs.unary(
                ArchiveGrpc.getIncidentsMethod(),
                Permission.READ,
                (request, caller) -> PastIncidentsReply.getDefaultInstance());
        server = new GrpcServer(
                GrpcServer.Settings.of(Optional.of("127.0.0.1"), 0),
                loops,
                workers,
                rpcs.all(),
                new LocalAccessPolicy(() -> false),
                tally);
        server.start();
    }

    private static ScanSeriesReply history(ScanSeriesRequest request) {
        return ScanSeriesReply.newBuilder()
                .addSlices(SeriesSlice.newBuilder()
                        .setTo(SeriesEnd.newBuilder()
                                .setId(new NodeId(0, 1).toString())
                                .setName("peer"))
                        .addSteps(SeriesStep.newBuilder()
                                .setStartUnixMillis(request.getStartUnixMillis())
                                .setLengthMillis(request.getStepMillis())
                                .setUpMillis(request.getStepMillis())
                                .setSent(PROBES_SENT)
                                .setLost(PROBES_LOST)))
                .build();
    }

    public int port() {
        return server.port();
    }

    /** Gives it data. It closes the store. */
    public void hold(TraceStore traces, SeriesEnd self) {
        store = Optional.of(traces);
        origin = Optional.of(self);
    }

    /** Makes it an owner of a trace's directory entry, with the sorted ids of the holders. */
    public void list(String traceId, List<String> holders) {
        directory.put(traceId, holders);
    }

    /** Requests for the spans of traces. */
    public long fetches() {
        return tally.value("fetches", "");
    }

    /** Requests for history that was not added up here. */
    public long pagesRead() {
        return tally.value("pages_read", "");
    }

    public long queriesRelayed() {
        return tally.value("queries_relayed", "");
    }

    /** Drops its calls to other members at once, and stops listening. */
    @Override
    public void close() {
        peers.close();
        server.close();
        store.ifPresent(TraceStore::close);
    }
}
