package io.gossamer.core.outbound;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http2.Http2Frame;
import io.netty.handler.codec.http2.Http2GoAwayFrame;
import io.netty.util.AttributeKey;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.Future;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Holds HTTP connections between requests. Confined to the event loop, which closes them when it ends. */
public final class ConnectionPool {
    /** Spans the default scrape interval, and ends before firewalls usually forget a connection. */
    private static final Duration IDLE_MAX = Duration.ofSeconds(90);

    /** A changed address or certificate takes effect only on a new connection. */
    private static final Duration AGE_MAX = Duration.ofMinutes(5);

    private static final AttributeKey<Long> FIRST_USE_NANOS = AttributeKey.valueOf("firstUseNanos");

    /** The most recently used is first, so that surplus connections expire. */
    private final Deque<Idle> idle = new ArrayDeque<>();

    ConnectionPool() {}

    Optional<Channel> take(Object route) {
        return idle.stream()
                .filter(each -> each.route.equals(route) && each.channel.isActive())
                .findFirst()
                .map(each -> each.channel.pipeline().remove(each).channel());
    }

    void put(Object route, Channel channel) {
        long now = System.nanoTime();
        Long firstUse = channel.attr(FIRST_USE_NANOS).setIfAbsent(now);
        if (firstUse != null && now - firstUse > AGE_MAX.toNanos()) {
            channel.close();
        } else {
            Idle waiting = new Idle(route, channel);
            idle.addFirst(waiting);
            Connector.append(channel, waiting);
        }
    }

    /** Closes a connection on which the server speaks unasked, because those bytes would pass for the next response. */
    private final class Idle extends ChannelInboundHandlerAdapter {
        final Object route;
        final Channel channel;
        private final Future<?> expiry;

        Idle(Object route, Channel channel) {
            this.route = route;
            this.channel = channel;
            expiry = channel.eventLoop().schedule(this::close, IDLE_MAX.toNanos(), TimeUnit.NANOSECONDS);
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            ReferenceCountUtil.release(message);
            if (!(message instanceof Http2Frame) || message instanceof Http2GoAwayFrame) {
                close();
            }
        }

        private void close() {
            idle.remove(this);
            channel.close();
        }

        @Override
        public void handlerRemoved(ChannelHandlerContext context) {
            idle.remove(this);
            expiry.cancel(false);
        }
    }
}
