package io.gossamer.core.http;

import io.gossamer.core.tls.NodeTls;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;

/** Serves HTTPS and HTTP on one port, chosen by the client's first byte. The access policy decides what plaintext may do. */
final class TlsDetector extends ChannelInboundHandlerAdapter {
    private final NodeTls tls;

    TlsDetector(NodeTls tls) {
        this.tls = tls;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
        ByteBuf first = (ByteBuf) bytes;
        if (first.getByte(first.readerIndex()) == NodeTls.HANDSHAKE_RECORD) {
            context.pipeline().addAfter(context.name(), null, tls.httpServer().newHandler(context.alloc()));
        }
        Channel channel = context.channel();
        Runnable remove =
                tls.connections().add(channel.remoteAddress(), channel.localAddress(), () -> true, channel::close);
        channel.closeFuture().addListener(closed -> remove.run());
        context.fireChannelRead(bytes);
        context.pipeline().remove(this);
    }
}
