package io.gossamer.network.targets.probe;

import io.gossamer.core.os.DatagramChannels;
import io.gossamer.core.outbound.NetworkException;
import io.gossamer.core.outbound.Progress;
import io.gossamer.network.targets.spec.Outcome;
import io.gossamer.network.targets.spec.TargetUrl;
import io.gossamer.text.HostNames;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.DatagramPacket;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.handler.codec.LengthFieldPrepender;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ClosedChannelException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Header;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.Type;

/**
 * Sends one query to one address of a name server: over UDP, then over TCP if the reply is truncated (RFC 7766). Each query has its
 * own port and id (RFC 5452). Confined to the event loop.
 */
final class DnsProbe {
    private static final int MESSAGE_BYTES_MAX = 65_535;
    private static final int LENGTH_BYTES = 2;

    private final ProbeRun run;
    private final InetSocketAddress server;
    private final Message query;
    private final CompletableFuture<Outcome> result = new CompletableFuture<>();
    private long sentNanos;
    private boolean truncated;

    private DnsProbe(ProbeRun run, InetAddress address) {
        TargetUrl url = run.target().url();
        this.run = run;
        this.server = new InetSocketAddress(address, url.port());
        Name name = Name.fromConstantString(HostNames.withoutFinalDot(url.path()) + ".");
        this.query = Message.newQuery(Record.newRecord(name, Type.value(url.recordType()), DClass.IN));
    }

    static CompletableFuture<Outcome> probe(ProbeRun run) {
        return run.eachAddress(address -> {
            DnsProbe probe = new DnsProbe(run, address);
            probe.send(false);
            return probe.result;
        });
    }

    private void send(boolean tcp) {
        run.progress()
                .log(() -> "> " + query.getQuestion().getName() + " "
                        + run.target().url().recordType() + " over " + (tcp ? "TCP" : "UDP"));
        ChannelFuture opened = new Bootstrap()
                .group(run.loop())
                .channel(tcp ? DatagramChannels.socketChannel() : DatagramChannels.datagramChannel())
                .handler(new Reader(tcp))
                .connect(server);
        if (opened.cause() != null) {
            fail(opened.cause());
            return;
        }
        Channel channel = opened.channel();
        result.whenComplete((outcome, failure) -> channel.close());
        opened.addListener(connected -> {
            if (!connected.isSuccess()) {
                fail(connected.cause());
                return;
            }
            if (tcp) {
                channel.pipeline()
                        .addFirst(
                                new LengthFieldPrepender(LENGTH_BYTES),
                                new LengthFieldBasedFrameDecoder(
                                        MESSAGE_BYTES_MAX + LENGTH_BYTES, 0, LENGTH_BYTES, 0, LENGTH_BYTES));
            } else {
                sentNanos = run.progress().elapsedNanos();
            }
            channel.writeAndFlush(Unpooled.wrappedBuffer(query.toWire()))
                    .addListener(ChannelFutureListener.FIRE_EXCEPTION_ON_FAILURE);
        });
    }

    private void onReply(byte[] bytes) throws IOException {
        long nanos = run.progress().elapsedNanos() - sentNanos;
        Header header = new Header(bytes);
        if (header.getID() != query.getHeader().getID() || !header.getFlag(Flags.QR)) {
            return;
        }
        if (header.getFlag(Flags.TC) && !truncated) {
            truncated = true;
            run.progress().log(() -> "< truncated");
            run.progress().enter(Progress.Phase.TCP_RETRY);
            send(true);
            return;
        }
        Message reply = new Message(bytes);
        List<Record> records = reply.getSection(Section.ANSWER);
        records.forEach(record -> run.progress().log(() -> "< " + Type.string(record.getType()) + " " + data(record)));
        List<String> answers = records.stream().map(DnsProbe::data).toList();
        result.complete(Outcome.checked(
                run.target()
                        .expectations()
                        .checkDns(reply.getRcode(), run.target().url().recordType(), answers),
                nanos));
    }

    /** The strings of a TXT record are one text, split only because of a length limit. */
    private static String data(Record record) {
        return record instanceof TXTRecord text ? String.join("", text.getStrings()) : record.rdataToString();
    }

    private void fail(Throwable cause) {
        result.completeExceptionally(
                truncated
                        ? new NetworkException(
                                "reply truncated and TCP retry failed: " + NetworkException.describe(cause))
                        : cause);
    }

    /** Receives replies on one transport. */
    private final class Reader extends SimpleChannelInboundHandler<Object> {
        private final boolean tcp;

        Reader(boolean tcp) {
            this.tcp = tcp;
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, Object message) {
            try {
                if (tcp == truncated) {
                    onReply(ByteBufUtil.getBytes(
                            message instanceof DatagramPacket packet ? packet.content() : (ByteBuf) message));
                }
            } catch (IOException malformed) {
                fail(new NetworkException("malformed DNS response"));
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            if (!result.isDone()) {
                fail(new ClosedChannelException());
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            fail(cause);
        }
    }
}
