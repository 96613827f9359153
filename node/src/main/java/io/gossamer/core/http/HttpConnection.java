package io.gossamer.core.http;

import io.gossamer.core.http.message.HttpCall;
import io.gossamer.core.http.message.HttpReply;
import io.gossamer.core.http.message.SecurityHeaders;
import io.gossamer.core.rpc.AccessPolicy;
import io.gossamer.core.rpc.Caller;
import io.gossamer.core.rpc.WorkerPool;
import io.gossamer.model.Tally;
import io.grpc.Context;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One client connection. A request is routed, authorised and admitted on its head, before its body is buffered. Reading pauses while
 * it is handled, so a pipelining client waits instead of filling memory.
 */
final class HttpConnection extends SimpleChannelInboundHandler<HttpObject> {
    private static final Logger LOG = LoggerFactory.getLogger(HttpConnection.class);

    private final HttpRoutes routes;
    private final HostCheck hosts;
    private final AccessPolicy policy;
    private final WorkerPool workers;
    private final ReplyBudget budget;
    private final Tally tally;
    private @Nullable PendingRequest pending;

    /** Of the requests that end with this connection. */
    private final Context.CancellableContext connected = Context.ROOT.withCancellation();

    /** The reply to a rejected request. The rest of its body is discarded, because closing early would reset the connection. */
    private @Nullable ChannelFuture rejection;

    HttpConnection(
            HttpRoutes routes,
            HostCheck hosts,
            AccessPolicy policy,
            WorkerPool workers,
            ReplyBudget budget,
            Tally tally) {
        this.routes = routes;
        this.hosts = hosts;
        this.policy = policy;
        this.workers = workers;
        this.budget = budget;
        this.tally = tally;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, HttpObject message) {
        if (rejection == null) {
            read(context, message);
        }
        if (rejection != null
                && (message instanceof LastHttpContent
                        || message.decoderResult().isFailure())) {
            rejection.addListener(ChannelFutureListener.CLOSE);
        }
    }

    private void read(ChannelHandlerContext context, HttpObject message) {
        if (message instanceof HttpRequest) {
            tally.count("requests");
        }
        if (message.decoderResult().isFailure()) {
            rejectUnreadable(context, unreadable(message.decoderResult().cause()));
        } else if (message instanceof HttpRequest head) {
            readHead(context, head);
        } else if (message instanceof HttpContent content && pending != null) {
            readBody(context, pending, content);
        }
    }

    private void readHead(ChannelHandlerContext context, HttpRequest head) {
        if (head.protocolVersion().equals(HttpVersion.HTTP_1_0)
                && !head.headers().contains("Host")) {
            // Optional in HTTP/1.0, and health checks omit it. Browsers, which the Host check is for, always send it.
            head.headers().set("Host", "localhost");
        }
        HttpCall call;
        try {
            call = HttpCall.of(head, context.channel());
        } catch (IllegalArgumentException e) {
            tally.count("requests_refused", "malformed");
            rejectUnreadable(
                    context,
                    HttpReply.error(400, "the request's target cannot be decoded", "percent-encode it in UTF-8"));
            return;
        }
        try {
            HttpRoutes.Match match = routes.find(call);
            checkHost(call, match.route());
            Caller caller = policy.authorize(call.caller(), match.route().permission());
            pending = new PendingRequest(
                    match.route(), call.routed(match.variables(), caller), HttpUtil.isKeepAlive(head));
            pending.reserve(HttpUtil.getContentLength(head, 0L));
            if (HttpUtil.is100ContinueExpected(head)) {
                context.writeAndFlush(new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
            }
        } catch (RuntimeException e) {
            reject(context, call, e);
        }
    }

    private void checkHost(HttpCall call, HttpRoute route) {
        // Over TLS the browser checks the name against the certificate, which defeats DNS rebinding.
        Optional<HttpReply> refusal = hosts.refusal(
                call, route.acceptsAnyHost() || call.caller().tls().isPresent(), policy.externalUrl());
        if (refusal.isPresent()) {
            tally.count("requests_refused", "host_or_origin");
            throw new BodyAdmission.Rejection(refusal.get());
        }
    }

    private void readBody(ChannelHandlerContext context, PendingRequest request, HttpContent content) {
        try {
            request.append(content.content());
        } catch (RuntimeException e) {
            reject(context, request.head(), e);
            return;
        }
        if (content instanceof LastHttpContent) {
            pending = null;
            context.channel().config().setAutoRead(false);
            dispatch(context, request);
        }
    }

    private void dispatch(ChannelHandlerContext context, PendingRequest request) {
        HttpCall call = request.complete();
        Runnable handle = () -> CompletableFuture.completedFuture(call)
                .thenCompose(whole -> request.route().handler().handle(context, whole))
                .exceptionally(failure -> Optional.of(call.failed(failure)))
                .thenAccept(reply -> finish(context, request, reply));
        if (request.route().isCancellable()) {
            handle = connected.wrap(handle);
        }
        if (request.route().runsOnEventLoop()) {
            handle.run();
        } else if (!workers.tryExecute(handle)) {
            tally.count("requests_refused", "busy");
            finish(context, request, Optional.of(busy()));
        }
    }

    /** Any thread. */
    private void finish(ChannelHandlerContext context, PendingRequest request, Optional<HttpReply> reply) {
        request.release();
        HttpCall head = request.head();
        boolean keepAlive = request.keepAlive();
        ChannelFutureListener next =
                keepAlive ? written -> context.channel().config().setAutoRead(true) : ChannelFutureListener.CLOSE;
        reply.ifPresent(whole -> context.executor()
                .execute(() -> write(context, head, whole, keepAlive).addListener(next)));
    }

    private void reject(ChannelHandlerContext context, HttpCall call, RuntimeException cause) {
        abandon();
        HttpReply reply = cause instanceof BodyAdmission.Rejection rejected ? rejected.reply() : call.failed(cause);
        if (reply.status() == 413) {
            tally.count("requests_refused", "body_too_large");
        }
        rejection = write(context, call, reply, false);
    }

    private void rejectUnreadable(ChannelHandlerContext context, HttpReply reply) {
        abandon();
        FullHttpResponse response = response(reply, false);
        HttpUtil.setKeepAlive(response, false);
        rejection = context.writeAndFlush(response);
    }

    private void abandon() {
        if (pending != null) {
            pending.release();
            pending = null;
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        abandon();
        connected.close();
        context.fireChannelInactive();
    }

    static HttpReply busy() {
        return HttpReply.error(
                503,
                "this node has too many requests in progress",
                "try again, or ask another node",
                Map.of("retry-after", "1"));
    }

    private HttpReply unreadable(Throwable cause) {
        if (cause instanceof TooLongHttpLineException) {
            tally.count("requests_refused", "uri_too_long");
            return HttpReply.error(
                    414,
                    "the request's first line is longer than " + HttpServer.LINE_BYTES_MAX + " bytes",
                    "shorten the query; PromQL can also be sent with POST");
        }
        if (cause instanceof TooLongHttpHeaderException) {
            tally.count("requests_refused", "header_too_large");
            return HttpReply.error(
                    431, "the request's header is larger than " + HttpServer.HEADER_BYTES_MAX + " bytes", "");
        }
        tally.count("requests_refused", "malformed");
        return HttpReply.error(400, "this is not an HTTP/1.1 request", "");
    }

    private ChannelFuture write(ChannelHandlerContext context, HttpCall call, HttpReply reply, boolean keepAlive) {
        boolean headOnly = HttpMethod.HEAD.equals(call.method());
        int size = headOnly ? 0 : reply.body().length;
        if (!budget.tryTake(size)) {
            tally.count("requests_refused", "busy");
            HttpReply refusal = HttpReply.error(
                    503,
                    "this node is sending too many large replies",
                    "try again, ask for less, or ask another node",
                    Map.of("retry-after", "1"));
            return write(context, call, refusal, keepAlive);
        }
        tally.count("replies", Integer.toString(reply.status() / 100) + "xx");
        FullHttpResponse response = response(reply, headOnly);
        call.origin()
                .filter(hosts::isListed)
                .ifPresent(origin -> response.headers()
                        .set(HttpHeaderNames.ACCESS_CONTROL_ALLOW_ORIGIN, origin)
                        .add(HttpHeaderNames.VARY, "origin"));
        HttpUtil.setKeepAlive(response, keepAlive);
        ChannelFuture written = context.writeAndFlush(response);
        written.addListener(done -> budget.giveBack(size));
        return written;
    }

    static FullHttpResponse response(HttpReply reply, boolean headOnly) {
        FullHttpResponse response = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1,
                HttpResponseStatus.valueOf(reply.status()),
                headOnly ? Unpooled.EMPTY_BUFFER : Unpooled.wrappedBuffer(reply.body()));
        HttpHeaders headers = response.headers();
        headers.set(HttpHeaderNames.CONTENT_TYPE, reply.contentType());
        headers.set(HttpHeaderNames.CONTENT_LENGTH, reply.body().length);
        SecurityHeaders.addTo(headers);
        headers.set(HttpHeaderNames.CACHE_CONTROL, HttpHeaderValues.NO_STORE);
        reply.headers().forEach(headers::set);
        return response;
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (cause.getCause() instanceof SSLException) {
            tally.count("connections_failed", "tls");
            context.close();
            return;
        }
        // a client that resets its connection is no event; anything else is a bug and ends this connection only
        tally.count("connections_failed", cause instanceof IOException ? "reset" : "bug");
        if (!(cause instanceof IOException)) {
            LOG.warn("an HTTP connection failed", cause);
        }
        context.close();
    }
}
