package io.gossamer.daemon;

import io.gossamer.config.GossamerConfig;
import io.gossamer.config.ScaleConfig;
import io.gossamer.core.environment.StartupException;
import io.gossamer.core.http.HostName;
import io.gossamer.core.http.HttpRoutes;
import io.gossamer.core.http.HttpServer;
import io.gossamer.core.http.JsonApi;
import io.gossamer.core.http.StaticRoutes;
import io.gossamer.core.http.openapi.OpenApiRoute;
import io.gossamer.core.http.page.PageFiles;
import io.gossamer.core.module.NodeContext;
import io.gossamer.core.module.Registry;
import io.gossamer.core.rpc.AccessPolicy;
import io.gossamer.core.rpc.BindFailure;
import io.gossamer.core.rpc.Rpc;
import io.gossamer.core.rpc.grpc.GrpcServer;
import io.gossamer.model.Tally;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The gRPC and HTTP servers of a node, serving what its modules registered. */
@NullMarked
public final class ApiServers implements AutoCloseable {

    private static final int HTTP_CONNECTIONS_MAX = 512;

    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(30);

    private final NodeContext context;
    private final Registry registry;
    private final AccessPolicy policy;
    private final Deque<Runnable> closers = new ArrayDeque<>();
    private final GrpcServer grpc;
    private final HttpServer http;

    public ApiServers(NodeContext context, Registry registry, AccessPolicy policy) {
        this.context = context;
        this.registry = registry;
        this.policy = policy;
        OpenApiRoute.add(registry.http());
        JsonApi.addRoutes(registry.rpcs(), registry.http(), context.apiTally());
        StaticRoutes.addRoutes(new PageFiles(), registry.http());
        watchLimits();
        GossamerConfig.Network network = context.config().network();
        this.grpc = grpcServer(
                network.bind(), network.ports().grpc(), registry.rpcs().all());
        this.http = httpServer(network.bind(), network.ports().http(), registry.http());
    }

    /** Also the limit of calls, since a stream of the replicated state is one. */
    private int connectionsMax() {
        return context.config().section(ScaleConfig.SECTION).connectionsMax();
    }

    private void watchLimits() {
        Tally tally = context.apiTally();
        registry.limits()
                .watch(
                        connectionsMax() + " gRPC or " + HTTP_CONNECTIONS_MAX + " HTTP connections",
                        "connections refused",
                        "raise scale.connections_max for gRPC",
                        () -> tally.value("connections_refused", "too_many"));
        registry.limits()
                .watch(
                        connectionsMax() + " concurrent gRPC calls",
                        "calls refused",
                        "raise scale.connections_max",
                        () -> tally.value("calls_refused", "too_many"));
    }

    private GrpcServer grpcServer(Optional<String> bind, int port, List<Rpc<?, ?>> rpcs) {
        GrpcServer server = new GrpcServer(
                new GrpcServer.Settings(bind, port, connectionsMax(), connectionsMax()),
                context.scheduler().apiLoop(),
                context.scheduler().workers(),
                rpcs,
                policy,
                context.apiTally());
        closers.push(server::close);
        return server;
    }

    private HttpServer httpServer(Optional<String> bind, int port, HttpRoutes routes) {
        GossamerConfig config = context.config();
        HttpServer server = new HttpServer(
                new HttpServer.Settings(
                        bind,
                        port,
                        HostName.with(config.node().name()),
                        config.api().allowedOrigins(),
                        HTTP_CONNECTIONS_MAX,
                        REQUEST_TIMEOUT,
                        REPLY_TIMEOUT),
                context.scheduler().apiLoop(),
                context.scheduler().httpWorkers(),
                routes,
                policy,
                context.apiTally());
        closers.push(server::close);
        return server;
    }

    /** Binds every port, or throws an error that names the key to change. */
    public void start() throws StartupException {
        try {
            grpc.start();
            http.start();
            for (Registry.ExtraPort extra : registry.ports()) {
                start(extra);
            }
        } catch (BindFailure e) {
            throw new StartupException(e);
        }
    }

    private void start(Registry.ExtraPort extra) throws BindFailure {
        if (extra.protocol() == Registry.Protocol.HTTP) {
            httpServer(extra.bind(), extra.port(), registry.http().only(extra.serves()))
                    .start(extra.configKey());
        } else {
            List<Rpc<?, ?>> rpcs = registry.rpcs().all().stream()
                    .filter(rpc -> rpc.permission() == extra.serves())
                    .toList();
            grpcServer(extra.bind(), extra.port(), rpcs).start(extra.configKey());
        }
    }

    public int grpcPort() {
        return grpc.port();
    }

    public int httpPort() {
        return http.port();
    }

    @Override
    public void close() {
        closers.forEach(Runnable::run);
    }
}
