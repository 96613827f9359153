package io.gossamer.core.outbound;

import io.gossamer.core.outbound.Progress.Phase;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.handler.proxy.ProxyHandler;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.Future;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ClosedChannelException;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/**
 * Opens the connections of one exchange, one at a time: lookup, TCP, proxy tunnel and TLS. It sets no timeouts; the owner closes it
 * when time is up. Confined to the event loop.
 */
public final class Connector implements AutoCloseable {
    private static final String TAIL = "tail";

    private final EventLoop loop;
    private final Class<? extends Channel> channelType;
    private final Resolver resolver;
    private final Optional<Proxy> proxy;
    private final ClientTls tls;
    private final Progress progress;
    private final List<Channel> channels = new ArrayList<>();
    private @Nullable AddressRace<Channel> race;
    private long connectNanos;
    private boolean closed;

    public Connector(
            EventLoop loop,
            Class<? extends Channel> channelType,
            Resolver resolver,
            Optional<Proxy> proxy,
            ClientTls tls,
            Progress progress) {
        this.loop = loop;
        this.channelType = channelType;
        this.resolver = resolver;
        this.proxy = proxy;
        this.tls = tls;
        this.progress = progress;
    }

    /** Connects to the host, through a tunnel if there is a proxy. */
    public CompletableFuture<Channel> connect(String host, int port) {
        if (proxy.isEmpty()) {
            return direct(host, port);
        }
        Proxy via = proxy.get();
        return open(via.url().host(), address -> {
                    ProxyHandler tunnel = via.tunnel(new InetSocketAddress(address, via.port()));
                    tunnel.setConnectTimeoutMillis(0);
                    return dial(InetSocketAddress.createUnresolved(host, port), tunnel);
                })
                .thenCompose(channel -> {
                    progress.enter(Phase.PROXY);
                    return completion(channel.pipeline().get(ProxyHandler.class).connectFuture(), channel);
                });
    }

    /** Performs the TLS handshake, offering the given ALPN protocols. */
    public CompletableFuture<Channel> secure(Channel channel, String serverName, int port, List<String> protocols) {
        progress.enter(Phase.TLS);
        try {
            SSLEngine engine = tls.newEngine(serverName, port, protocols, progress::saw);
            SslHandler handler = new SslHandler(engine);
            handler.setHandshakeTimeoutMillis(0);
            append(channel, handler);
            return completion(handler.handshakeFuture(), channel).thenApply(secured -> {
                progress.log(() -> "Negotiated " + engine.getSession().getProtocol() + " "
                        + engine.getSession().getCipherSuite() + " with " + serverName);
                return secured;
            });
        } catch (GeneralSecurityException unusable) {
            return CompletableFuture.failedFuture(unusable);
        }
    }

    /** The TCP handshake time of the address that worked, excluding time spent on others. */
    public long connectNanos() {
        return connectNanos;
    }

    @Override
    public void close() {
        closed = true;
        if (race != null) {
            race.cancel();
        }
        channels.forEach(Channel::close);
    }

    static void append(Channel channel, ChannelHandler... handlers) {
        for (ChannelHandler handler : handlers) {
            channel.pipeline().addBefore(TAIL, null, handler);
        }
    }

    /** Takes over a connection of an earlier exchange. */
    void adopt(Channel channel) {
        channels.add(channel);
    }

    /** Gives up a connection, so that it outlasts this exchange. Returns false if it is closed or closing. */
    boolean release(Channel channel) {
        return !closed && channel.isActive() && channels.remove(channel);
    }

    Optional<Proxy> proxy() {
        return proxy;
    }

    Progress progress() {
        return progress;
    }

    CompletableFuture<Channel> direct(String host, int port) {
        return open(host, address -> dial(new InetSocketAddress(address, port)));
    }

    private CompletableFuture<Channel> open(String host, Function<InetAddress, CompletableFuture<Channel>> dial) {
        channels.forEach(Channel::close);
        channels.clear();
        progress.enter(Phase.LOOKUP);
        proxy.ifPresent(via -> progress.log(() -> "Using proxy " + via.url().origin()));
        return resolver.resolve(host).thenCompose(addresses -> {
            if (closed) {
                return CompletableFuture.failedFuture(new ClosedChannelException());
            }
            progress.enter(Phase.CONNECT);
            AddressRace<Channel> started = new AddressRace<>(loop, addresses, dial);
            race = started;
            progress.follow(started);
            return started.start();
        });
    }

    private CompletableFuture<Channel> dial(InetSocketAddress remote, ChannelHandler... handlers) {
        long startNanos = progress.elapsedNanos();
        ChannelFuture connecting = new Bootstrap()
                .group(loop)
                .channel(channelType)
                .disableResolver()
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, 0)
                .option(
                        ChannelOption.AUTO_CLOSE,
                        false) // a server may answer and close before it has read the whole request
                .handler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        channel.pipeline().addLast(handlers).addLast(TAIL, new CloseAtEnd());
                    }
                })
                .connect(remote);
        Channel channel = connecting.channel();
        if (channel.isRegistered()) {
            channels.add(channel);
        }
        CompletableFuture<Channel> connected = completion(connecting, channel).thenApply(open -> {
            connectNanos = progress.elapsedNanos() - startNanos;
            progress.log(
                    () -> "Connected to " + NetUtil.toSocketAddressString((InetSocketAddress) open.remoteAddress()));
            return open;
        });
        connected.exceptionally(failure -> channel.close().channel());
        return connected;
    }

    private static CompletableFuture<Channel> completion(Future<?> future, Channel channel) {
        if (future.cause() != null) {
            // A socket that could not be created would notify its listeners on another thread.
            return CompletableFuture.failedFuture(future.cause());
        }
        CompletableFuture<Channel> done = new CompletableFuture<>();
        future.addListener(result -> {
            if (result.isSuccess()) {
                done.complete(channel);
            } else {
                done.completeExceptionally(result.cause());
            }
        });
        return done;
    }

    private static final class CloseAtEnd extends ChannelInboundHandlerAdapter {
        /** A server that ends TLS may keep TCP open until we do the same. The task runs after the data that came with the alert. */
        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            if (event instanceof SslCloseCompletionEvent) {
                context.executor().execute(context::close);
            }
            context.fireUserEventTriggered(event);
        }

        /** Errors reach the caller through futures; this keeps them out of the log. */
        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            context.close();
        }
    }
}
