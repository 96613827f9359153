package io.gossamer.core.rpc;

import io.gossamer.core.events.EventLog;
import io.gossamer.core.http.HttpRoutes;
import io.gossamer.core.http.HttpServer;
import io.gossamer.core.http.JsonApi;
import io.gossamer.core.http.StaticRoutes;
import io.gossamer.core.http.page.StaticFiles;
import io.gossamer.core.logging.LogLevels;
import io.gossamer.core.module.Registry;
import io.gossamer.core.os.Niceness;
import io.gossamer.core.rpc.grpc.GrpcServer;
import io.gossamer.daemon.status.EventsModule;
import io.gossamer.model.Endpoint;
import io.gossamer.model.NodeId;
import io.gossamer.model.Tally;
import io.gossamer.network.links.relay.PeerService;
import io.gossamer.network.links.relay.SummaryIntake;
import io.gossamer.time.ManualClock;
import io.gossamer.wire.Ed25519;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** The gRPC and HTTP servers with adjustable limits, for tests of transport, streams and the summary relay. */
public final class TestNode implements AutoCloseable {
    public final Tally tally = new Tally("query");
    public final Tally httpTally = new Tally("http");
    public final List<SummaryIntake.Delivery> taken = new CopyOnWriteArrayList<>();
    public final ScriptedReports reports = new ScriptedReports();
    public final WorkerPool workers = new WorkerPool(Niceness.threads("test-worker"), 2, tally);
    public final EventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    public final ManualClock clock = new ManualClock();
    public final TestSeal seal = new TestSeal();
    public final Registry registry = new Registry();
    public final EventLog log = new EventLog(clock);
    public final EventsModule events = new EventsModule(log, workers, 64, httpTally);
    public final AccessPolicy policy = new LocalAccessPolicy(() -> false);
    public final PeerChannels peers;
    public final GrpcServer grpc;
    public final HttpServer http;

    public TestNode() throws Exception {
        this(new ConcurrentHashMap<>());
    }

    /** @param world the gRPC addresses of all nodes; this one adds itself */
    public TestNode(Map<NodeId, Endpoint> world) throws Exception {
        this(world, loopback(0), StaticFiles.NONE, routes -> {});
    }

    public TestNode(HttpServer.Settings settings, StaticFiles files) throws Exception {
        this(new ConcurrentHashMap<>(), settings, files, routes -> {});
    }

    public TestNode(Consumer<HttpRoutes> routes) throws Exception {
        this(new ConcurrentHashMap<>(), loopback(0), StaticFiles.NONE, routes);
    }

    private TestNode(
            Map<NodeId, Endpoint> world, HttpServer.Settings settings, StaticFiles files, Consumer<HttpRoutes> routes)
            throws Exception {
        // Stream tests add megabytes of events.
        LogLevels.set("io.gossamer.event", "warn");
        peers = new PeerChannels(id -> Optional.ofNullable(world.get(id)), loops, workers, tally);
        events.register(registry);
        reports.register(registry.rpcs());
        registry.rpcs()
                .grpcOnly(
                        new PeerService(
                                id(),
                                world::containsKey,
                                Ed25519.verifier(),
                                (delivery, receivedNanos, replay) -> taken.add(delivery),
                                peers,
                                change -> CompletableFuture.failedFuture(new AssertionError("unexpected change")),
                                clock,
                                tally),
                        Permission.PEER);
        routes.accept(registry.http());
        JsonApi.addRoutes(registry.rpcs(), registry.http(), httpTally);
        StaticRoutes.addRoutes(files, registry.http());
        http = new HttpServer(settings, loops, workers, registry.http(), policy, httpTally);
        http.start();
        grpc = new GrpcServer(
                GrpcServer.Settings.of(Optional.of("127.0.0.1"), 0),
                loops,
                workers,
                registry.rpcs().all(),
                policy,
                tally);
        grpc.start();
        world.put(id(), new Endpoint("127.0.0.1", grpc.port()));
    }

    public static HttpServer.Settings loopback(int port) {
        return new HttpServer.Settings(
                Optional.of("127.0.0.1"),
                port,
                List.of("n1"),
                List.of(),
                256,
                Duration.ofSeconds(20),
                Duration.ofSeconds(60));
    }

    public NodeId id() {
        return seal.id();
    }

    public void happen(String kind, String text) {
        log.add(kind, "", text);
    }

    @Override
    public void close() {
        http.close();
        grpc.close();
        peers.close();
        workers.close();

        loops.shutdownGracefully(0, 1, java.util.concurrent.TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
