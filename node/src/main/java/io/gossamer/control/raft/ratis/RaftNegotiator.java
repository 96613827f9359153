package io.gossamer.control.raft.ratis;

import io.gossamer.core.tls.NodeTls;
import io.gossamer.core.tls.RaftSecurity;
import java.net.InetSocketAddress;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.grpc.GrpcUtil;
import org.apache.ratis.thirdparty.io.grpc.netty.GrpcHttp2ConnectionHandler;
import org.apache.ratis.thirdparty.io.grpc.netty.InternalProtocolNegotiationEvent;
import org.apache.ratis.thirdparty.io.grpc.netty.InternalProtocolNegotiator;
import org.apache.ratis.thirdparty.io.grpc.netty.InternalProtocolNegotiators;
import org.apache.ratis.thirdparty.io.grpc.netty.ProtocolNegotiationEvent;
import org.apache.ratis.thirdparty.io.netty.buffer.ByteBuf;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandler;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelInboundHandlerAdapter;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslHandler;
import org.apache.ratis.thirdparty.io.netty.util.AsciiString;

/**
 * Serves TLS and plaintext on the Raft port, so that voters can switch one at a time; {@link RaftAccess} refuses plaintext afterwards.
 * It mirrors {@code GrpcNegotiator}, whose types Ratis's shaded gRPC cannot use.
 */
final class RaftNegotiator implements InternalProtocolNegotiator.ProtocolNegotiator {
    private final NodeTls tls;
    private final RaftSecurity security;
    private NodeTls.Material builtFor;
    private SslContext serverContext;

    RaftNegotiator(NodeTls tls, RaftSecurity security) {
        this.security = security;
        this.tls = tls;
    }

    static GrpcTlsConfig config(NodeTls tls) {
        return GrpcTlsConfig.newBuilder()
                .setKeyManager(tls.peerKeyManager())
                .setTrustManager(tls.peerTrustManager())
                .setMutualTls(true)
                .setProtocols(NodeTls.PEER_PROTOCOL)
                .build();
    }

    private synchronized SslContext serverContext() {
        if (!tls.material().equals(builtFor)) {
            builtFor = tls.material();
            serverContext = GrpcUtil.buildSslContextForServer(config(tls));
        }
        return serverContext;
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
                if (!secure && refusesPlaintext(context.channel())) {
                    first.release();
                    context.close();
                    return;
                }
                InternalProtocolNegotiator.ProtocolNegotiator chosen = secure
                        ? InternalProtocolNegotiators.serverTls(serverContext())
                        : InternalProtocolNegotiators.serverPlaintext();
                context.pipeline().addAfter(context.name(), null, chosen.newHandler(grpc));
                context.fireUserEventTriggered(InternalProtocolNegotiationEvent.getDefault());
                closeWhenUntrusted(context.channel());
                context.fireChannelRead(bytes);
                context.pipeline().remove(this);
            }
        };
    }

    /**
     * Keeps strangers away from the HTTP/2 parser of Ratis's own Netty, which we cannot update. Until TLS is required, an unknown address
     * may be a new member's, so only its calls are refused, and it need not reconnect.
     */
    private boolean refusesPlaintext(Channel channel) {
        return security.requiresTls()
                && channel.remoteAddress() instanceof InetSocketAddress source
                && !security.acceptsPlaintextRaft(source.getAddress());
    }

    private void closeWhenUntrusted(Channel channel) {
        SslHandler ssl = channel.pipeline().get(SslHandler.class);
        if (ssl == null) {
            return;
        }
        // Closed from below gRPC's handler, which would wait for open streams.
        ChannelHandlerContext transport = channel.pipeline().context(ssl);
        Runnable remove = tls.connections()
                .add(
                        channel.remoteAddress(),
                        channel.localAddress(),
                        () -> !ssl.handshakeFuture().isSuccess()
                                || !tls.isRevoked(ssl.engine().getSession()),
                        transport::close);
        channel.closeFuture().addListener(closed -> remove.run());
    }
}
