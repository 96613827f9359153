package io.gossamer.core.outbound;

import io.gossamer.text.HostNames;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.Future;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** A thread-safe HTTP client. It starts its threads on first use. */
public final class HttpSender implements AutoCloseable {
    private static final int LOOKUPS_MAX = 32;

    private final EventLoopGroup group;
    private final ConnectionPool connections = new ConnectionPool();
    private final ThreadPoolExecutor lookups;

    /** So that {@code localhost} does not wait behind the lookups that a silent name server holds up. */
    private final ThreadPoolExecutor localLookups;

    private final Set<CompletableFuture<Response>> pending = ConcurrentHashMap.newKeySet();

    /** {@code name} prefixes the thread names. */
    public HttpSender(String name) {
        group = new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory(name, true), NioIoHandler.newFactory());
        lookups = lookupPool(name, LOOKUPS_MAX);
        localLookups = lookupPool(name, 1);
    }

    private static ThreadPoolExecutor lookupPool(String name, int threads) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                threads,
                threads,
                10,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(1024),
                new DefaultThreadFactory(name + "-lookup", true));
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    /** Sends without a proxy or redirects, trusting the JVM's authorities. */
    public CompletableFuture<Response> send(Request request, Duration timeout) {
        return send(request, timeout, Optional.empty(), ClientTls.SYSTEM, Set.of(HttpCall.Option.KEEP_BODY));
    }

    /** Completes within the timeout, with a response of any status or with a {@link NetworkException}. */
    public CompletableFuture<Response> send(
            Request request, Duration timeout, Optional<Proxy> proxy, ClientTls tls, Set<HttpCall.Option> options) {
        return send(
                timeout,
                proxy,
                tls,
                connector -> new HttpCall(connector, options)
                        .send(request, request.url().host()));
    }

    /** The same for a call that the caller sets up. */
    @SuppressWarnings("CollectionUndefinedEquality") // futures are compared by identity
    public CompletableFuture<Response> send(
            Duration timeout,
            Optional<Proxy> proxy,
            ClientTls tls,
            Function<Connector, CompletableFuture<Response>> call) {
        CompletableFuture<Response> result = new CompletableFuture<>();
        pending.add(result);
        result.whenComplete((response, failure) -> pending.remove(result));
        EventLoop loop = group.next();
        try {
            loop.execute(() -> {
                Progress progress = new Progress(System::nanoTime, false);
                Connector connector =
                        new Connector(loop, NioSocketChannel.class, host -> resolve(host, loop), proxy, tls, progress);
                Future<?> timer = loop.schedule(
                        () -> fail(result, progress.timeoutMessage()), timeout.toNanos(), TimeUnit.NANOSECONDS);
                result.whenCompleteAsync(
                        (response, failure) -> {
                            timer.cancel(false);
                            connector.close();
                        },
                        loop);
                call.apply(connector)
                        .handle((response, failure) -> failure == null
                                ? result.complete(response)
                                : fail(result, NetworkException.describe(failure)));
            });
        } catch (RejectedExecutionException closed) {
            fail(result, "the HTTP client is closed");
        }
        return result;
    }

    /** For {@link HttpCall#reusing}, in the calls of this sender only. */
    public ConnectionPool pool() {
        return connections;
    }

    /** Fails requests in flight. Does not wait. */
    @Override
    public void close() {
        group.shutdownGracefully(0, 1, TimeUnit.SECONDS)
                .addListener(stopped -> pending.forEach(result -> fail(result, "the HTTP client is closed")));
        lookups.shutdownNow();
        localLookups.shutdownNow();
    }

    private CompletableFuture<List<InetAddress>> resolve(String host, EventLoop loop) {
        return CompletableFuture.completedFuture(host)
                .thenApplyAsync(
                        name -> {
                            try {
                                return Resolver.system(name);
                            } catch (UnknownHostException unknown) {
                                throw new CompletionException(unknown);
                            }
                        },
                        HostNames.isAddress(host) ? loop : host.equals("localhost") ? localLookups : lookups)
                .whenCompleteAsync((addresses, failure) -> {}, loop);
    }

    private static boolean fail(CompletableFuture<Response> result, String message) {
        return result.completeExceptionally(new NetworkException(message));
    }
}
