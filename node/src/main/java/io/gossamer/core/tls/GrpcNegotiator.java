package io.gossamer.core.tls;

import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.InternalProtocolNegotiationEvent;
import io.grpc.netty.InternalProtocolNegotiator;
import io.grpc.netty.InternalProtocolNegotiators;
import io.grpc.netty.ProtocolNegotiationEvent;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.AsciiString;

/** Serves TLS and plaintext gRPC on one port, chosen by the client's first byte. The access policy decides what plaintext may do. */
public final class GrpcNegotiator implements InternalProtocolNegotiator.ProtocolNegotiator {
    private final NodeTls tls;

    public GrpcNegotiator(NodeTls tls) {
        this.tls = tls;
    }

    @Override
    public AsciiString scheme() {
        return AsciiString.cached("https");
    }

    @Override
    public void close() {}

    @Override
    public ChannelHandler newHandler(GrpcHttp2ConnectionHandler grpc) {
        return new ChannelInboundHandlerAdapter() {
            @Override
            public void userEventTriggered(ChannelHandlerContext context, Object event) {
                if (!(event instanceof ProtocolNegotiationEvent)) { // That one is sent once the protocol is known.
                    context.fireUserEventTriggered(event);
                }
            }

            @Override
            public void channelRead(ChannelHandlerContext context, Object bytes) {
                ByteBuf first = (ByteBuf) bytes;
                boolean secure = first.getByte(first.readerIndex()) == NodeTls.HANDSHAKE_RECORD;
                InternalProtocolNegotiator.ProtocolNegotiator chosen = secure
                        ? InternalProtocolNegotiators.serverTls(tls.grpcServer())
                        : InternalProtocolNegotiators.serverPlaintext();
                context.pipeline().addAfter(context.name(), null, chosen.newHandler(grpc));
                context.fireUserEventTriggered(InternalProtocolNegotiationEvent.getDefault());
                closeWhenUntrusted(context.channel());
                context.fireChannelRead(bytes);
                context.pipeline().remove(this);
            }
        };
    }

    private static ChannelHandler addCloseMarker(Channel channel) {
        ChannelHandler marker = new ChannelInboundHandlerAdapter();
        channel.pipeline().addFirst(marker);
        return marker;
    }

    private void closeWhenUntrusted(Channel channel) {
        SslHandler ssl = channel.pipeline().get(SslHandler.class);

        // Closed from below gRPC's handler, which would wait for open streams.
        ChannelHandlerContext transport = channel.pipeline().context(ssl == null ? addCloseMarker(channel) : ssl);
        Runnable remove = tls.connections()
                .add(
                        channel.remoteAddress(),
                        channel.localAddress(),
                        () -> ssl == null
                                || !ssl.handshakeFuture().isSuccess()
                                || !tls.isRevoked(ssl.engine().getSession()),
                        transport::close);
        channel.closeFuture().addListener(closed -> remove.run());
    }
}
