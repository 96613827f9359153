package io.gossamer.core.outbound;

import io.gossamer.core.outbound.Progress.Phase;
import io.gossamer.text.Url;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequestEncoder;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2MultiplexHandler;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.handler.codec.http2.Http2StreamChannel;
import io.netty.handler.codec.http2.Http2StreamChannelBootstrap;
import io.netty.handler.codec.http2.Http2StreamFrameToHttpObjectCodec;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Future;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.function.Supplier;

/** One HTTP exchange, using HTTP/2 where TLS negotiates it. Confined to the connector's event loop. */
public final class HttpCall {
    /** As in browsers. */
    private static final int REDIRECTS_MAX = 20;

    private static final Set<Integer> REDIRECTS = Set.of(301, 302, 303, 307, 308);
    private static final Set<String> METHODS_WITH_BODY = Set.of("POST", "PUT", "PATCH");

    /** Optional behaviour. */
    public enum Option {
        FOLLOW_REDIRECTS,
        /** Without this the body is read and discarded. */
        KEEP_BODY,
        /** Cut the body off at {@link Response#LARGE_BODY_BYTES_MAX}. */
        LARGE_BODY,
        /** Complete as soon as the headers have arrived. */
        HEADERS_ONLY,
        /** Speak HTTP/2 even without TLS, as gRPC does. */
        HTTP2_ONLY
    }

    private record Reuse(ConnectionPool pool, Object settings) {}

    private final Connector connector;
    private final Progress progress;
    private final Set<Option> options;
    private final IntPredicate memory;
    private Optional<Reuse> reuse = Optional.empty();

    public HttpCall(Connector connector, Set<Option> options) {
        this(connector, options, bytes -> true);
    }

    /** @param memory is asked before bytes of a body are kept, and fails the call by refusing */
    public HttpCall(Connector connector, Set<Option> options, IntPredicate memory) {
        this.memory = memory;
        this.connector = connector;
        this.progress = connector.progress();
        this.options = options;
    }

    /**
     * Shares connections with other calls, instead of opening a fresh one. The request must be safe to repeat: it is sent again if a
     * reused connection ends without a response.
     *
     * @param settings equal only for calls with the same TLS settings and proxy
     */
    public HttpCall reusing(ConnectionPool pool, Object settings) {
        reuse = Optional.of(new Reuse(pool, settings));
        return this;
    }

    /** {@code serverName} is sent as SNI and expected in the certificate; usually it is the URL's host. */
    public CompletableFuture<Response> send(Request request, String serverName) {
        return follow(request, serverName, 0);
    }

    private CompletableFuture<Response> follow(Request request, String serverName, int redirects) {
        return sendOnce(request, serverName).thenCompose(response -> {
            String location = response.header("Location").orElse("");
            if (!options.contains(Option.FOLLOW_REDIRECTS)
                    || !REDIRECTS.contains(response.status())
                    || location.isEmpty()) {
                return CompletableFuture.completedFuture(response);
            }
            if (redirects == REDIRECTS_MAX) {
                return CompletableFuture.failedFuture(
                        new NetworkException("more than " + REDIRECTS_MAX + " redirects"));
            }
            try {
                Url to = Url.http(request.url().resolve(location).withCredentials());
                String nextName = to.host().equals(request.url().host()) ? serverName : to.host();
                return follow(request.redirected(response.status(), to), nextName, redirects + 1);
            } catch (IllegalArgumentException wrong) {
                return CompletableFuture.failedFuture(new NetworkException("invalid redirect: " + wrong.getMessage()));
            }
        });
    }

    private CompletableFuture<Response> sendOnce(Request request, String serverName) {
        Object route = List.of(request.url().origin(), serverName, reuse.map(Reuse::settings));
        Supplier<CompletableFuture<Response>> fresh =
                () -> connect(request.url(), serverName).thenCompose(channel -> exchange(channel, request, route));
        Optional<Channel> idle = reuse.flatMap(shared -> shared.pool().take(route));
        if (idle.isEmpty()) {
            return fresh.get();
        }
        connector.adopt(idle.get());
        return exchange(idle.get(), request, route)
                .exceptionallyCompose(failure ->
                        progress.phase() == Phase.FIRST_BYTE ? fresh.get() : CompletableFuture.failedFuture(failure));
    }

    private CompletableFuture<Channel> connect(Url url, String serverName) {
        CompletableFuture<Channel> connected = forwarder(url)
                .map(proxy -> connector.direct(proxy.url().host(), proxy.port()))
                .orElseGet(() -> connector.connect(url.host(), url.port()));
        if (url.scheme().equals("http")) {
            return connected;
        }
        List<String> protocols = options.contains(Option.HTTP2_ONLY) ? List.of("h2") : List.of("h2", "http/1.1");
        return connected.thenCompose(channel -> connector.secure(channel, serverName, url.port(), protocols));
    }

    /** Plain HTTP is handed to an HTTP proxy, not tunnelled: most proxies allow CONNECT only to port 443. */
    private Optional<Proxy> forwarder(Url url) {
        return connector
                .proxy()
                .filter(proxy -> proxy.isHttp() && url.scheme().equals("http") && !options.contains(Option.HTTP2_ONLY));
    }

    private CompletableFuture<Response> exchange(Channel channel, Request request, Object route) {
        progress.enter(Phase.FIRST_BYTE);
        CompletableFuture<Response> result = new CompletableFuture<>();
        ResponseReader reader = new ResponseReader(result, progress, options, memory);
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        boolean http2 = options.contains(Option.HTTP2_ONLY)
                || (tls != null && "h2".equals(tls.engine().getApplicationProtocol()));
        progress.log(() -> "> " + request.method() + " " + request.url().origin()
                + request.url().path() + (http2 ? " HTTP/2" : " HTTP/1.1"));
        request.headers().keySet().forEach(name -> progress.log(() -> "> " + name + ": ***"));
        FullHttpRequest message = message(request);
        Sent sent = http2 ? sendHttp2(channel, message, reader, result) : sendHttp1(channel, message, reader);
        if (reuse.isEmpty()) {
            return result;
        }
        ConnectionPool pool = reuse.get().pool();
        // In a later task, when the decoder has seen all that arrived with the response.
        return result.thenApplyAsync(
                response -> {
                    if (sent.endedCleanly().getAsBoolean() && connector.release(channel)) {
                        sent.handlers().forEach(channel.pipeline()::remove);
                        pool.put(route, channel);
                    }
                    return response;
                },
                channel.eventLoop());
    }

    /** The handlers that one request added to its connection, and whether both it and its response are complete. */
    private record Sent(List<ChannelHandler> handlers, BooleanSupplier endedCleanly) {}

    private static Sent sendHttp1(Channel channel, FullHttpRequest message, ResponseReader reader) {
        HttpRequestEncoder encoder = new HttpRequestEncoder();
        LenientResponseDecoder decoder =
                new LenientResponseDecoder(message.method().equals(HttpMethod.HEAD));
        Connector.append(channel, encoder, decoder, reader);
        Future<?> written = channel.writeAndFlush(message);
        return new Sent(List.of(encoder, decoder, reader), () -> written.isSuccess() && decoder.allowsReuse());
    }

    private static void startHttp2(Channel channel) {
        Http2Settings settings = new Http2Settings()
                .pushEnabled(false)
                .maxHeaderListSize(LenientResponseDecoder.HEADER_BYTES_MAX)
                .initialWindowSize(Response.BODY_BYTES_MAX);
        Connector.append(
                channel,
                Http2FrameCodecBuilder.forClient()
                        .initialSettings(settings)
                        .gracefulShutdownTimeoutMillis(0)
                        .build(),
                new Http2MultiplexHandler(new ChannelInboundHandlerAdapter()));
    }

    private static Sent sendHttp2(
            Channel channel, FullHttpRequest message, ResponseReader reader, CompletableFuture<Response> result) {
        if (channel.pipeline().get(Http2MultiplexHandler.class) == null) {
            startHttp2(channel);
        }
        ChannelHandler errors = new ChannelInboundHandlerAdapter() {
            @Override
            public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
                result.completeExceptionally(
                        cause instanceof Http2Exception ? new NetworkException("response is not valid HTTP/2") : cause);
            }
        };
        Connector.append(channel, errors);
        Future<Http2StreamChannel> stream = new Http2StreamChannelBootstrap(channel).open();
        stream.addListener(opened -> {
            if (opened.isSuccess()) {
                stream.getNow().pipeline().addLast(new Http2StreamFrameToHttpObjectCodec(false, false), reader);
                stream.getNow().writeAndFlush(message).addListener(ChannelFutureListener.FIRE_EXCEPTION_ON_FAILURE);
            } else {
                message.release();
                result.completeExceptionally(opened.cause());
            }
        });
        return new Sent(List.of(errors), () -> stream.getNow().stream().state() == Http2Stream.State.CLOSED);
    }

    private FullHttpRequest message(Request request) {
        Url url = request.url();
        Optional<Proxy> forwarder = forwarder(url);
        FullHttpRequest message = new DefaultFullHttpRequest(
                HttpVersion.HTTP_1_1,
                HttpMethod.valueOf(request.method()),
                forwarder.isPresent() ? url.toString() : url.requestTarget(),
                Unpooled.wrappedBuffer(request.body().toByteArray()));
        HttpHeaders headers = message.headers();
        headers.set("Host", url.authority())
                .set("User-Agent", "gossamer")
                .set("Accept", "*/*")
                .set("Connection", reuse.isPresent() ? "keep-alive" : "close");
        request.headers().forEach(headers::set);
        forwarder.ifPresent(proxy -> proxy.authorize(headers));
        if (!request.body().isEmpty() || METHODS_WITH_BODY.contains(request.method())) {
            headers.setInt("Content-Length", request.body().size());
        }
        return message;
    }
}
