package io.gossamer.core.http;

import io.gossamer.core.rpc.AccessPolicy;
import io.gossamer.core.rpc.BindFailure;
import io.gossamer.core.rpc.ConnectionLimit;
import io.gossamer.core.rpc.SocketKind;
import io.gossamer.core.rpc.WorkerPool;
import io.gossamer.model.Tally;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.flow.FlowControlHandler;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The HTTP server of a node, on the daemon's event loops: reads requests within limits, has them answered on worker threads,
 * and holds the clients of streams. See {@link HttpRoutes} for what is where.
 */
public final class HttpServer implements AutoCloseable {
    /** Dashboards put hundreds of host names into the URL of a query. */
    static final int LINE_BYTES_MAX = 64 * 1024;

    static final int HEADER_BYTES_MAX = 16 * 1024;
    static final int BODY_BYTES_MAX = 64 * 1024;
    static final long REPLY_BYTES_MAX = 144L * 1024 * 1024;

    private final Settings settings;
    private final EventLoopGroup loops;
    private final WorkerPool workers;
    private final HttpRoutes routes;
    private final AccessPolicy policy;
    private final HostCheck hosts;
    private final ReplyBudget budget = new ReplyBudget(REPLY_BYTES_MAX);
    private final Tally tally;
    private final ChannelGroup connections = new DefaultChannelGroup(ImmediateEventExecutor.INSTANCE);
    private Channel listening;

    /**
     * Where to listen, who may ask, and how much is borne.
     *
     * @param bind address to listen on; empty: the wildcard address
     * @param port 0 lets the system choose
     * @param ownNames names by which this node may be called in a Host header: its own, its host's
     * @param allowedOrigins {@code api.allowed_origins}
     */
    public record Settings(
            Optional<String> bind,
            int port,
            List<String> ownNames,
            List<String> allowedOrigins,
            int connectionsMax,

            Duration requestTimeout,
            Duration replyTimeout) {}

    /**
     * @param loops the daemon's; not closed here
     */
    public HttpServer(
            Settings settings,
            EventLoopGroup loops,
            WorkerPool workers,
            HttpRoutes routes,
            AccessPolicy policy,
            Tally tally) {
        this.settings = settings;
        this.loops = loops;
        this.workers = workers;
        this.routes = routes;
        this.policy = policy;
        this.hosts = new HostCheck(settings.ownNames(), settings.allowedOrigins());
        this.tally = tally;
    }

    /** Listens. Throws {@link BindFailure} that names {@code network.ports.http}. */
    public void start() throws BindFailure {
        start("network.ports.http");
    }

    /** Listens, or throws an error that names {@code configKey}. */
    public void start(String configKey) throws BindFailure {
        InetSocketAddress address = SocketKind.bindAddress(settings.bind(), settings.port());
        SocketKind kind = SocketKind.of(loops);
        ChannelFuture bound = new ServerBootstrap()
                .group(loops)
                .channelFactory(kind::server)
                .option(ChannelOption.SO_BACKLOG, 128)
                .option(ChannelOption.SO_REUSEADDR, true)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .handler(new ConnectionLimit(settings.connectionsMax(), tally))
                .childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel connection) {
                        connections.add(connection);
                        addHandlers(connection.pipeline());
                    }
                })
                .bind(address)
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new BindFailure("HTTP", address, configKey, bound.cause());
        }
        listening = bound.channel();
    }

    private void addHandlers(ChannelPipeline pipeline) {
        HttpDecoderConfig limits = new HttpDecoderConfig()
                .setMaxInitialLineLength(LINE_BYTES_MAX)
                .setMaxHeaderSize(HEADER_BYTES_MAX)
                .setMaxChunkSize(64 << 10);
        policy.tls().ifPresent(tls -> pipeline.addLast(new TlsDetector(tls)));
        pipeline.addLast(new HttpServerCodec(limits))
                .addLast(new RequestDeadline(settings.requestTimeout(), settings.replyTimeout(), tally))
                .addLast(new FlowControlHandler())
                .addLast(new HttpConnection(routes, hosts, policy, workers, budget, tally));
    }

    /** The port that it really listens on. */
    public int port() {
        return ((InetSocketAddress) listening.localAddress()).getPort();
    }

    /** Stops listening and closes every connection. */
    @Override
    public void close() {
        if (listening != null) {
            listening.close().awaitUninterruptibly(1, TimeUnit.SECONDS);
        }
        connections.close().awaitUninterruptibly(1, TimeUnit.SECONDS);
    }
}
