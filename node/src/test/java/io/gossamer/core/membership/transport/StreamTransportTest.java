package io.gossamer.core.membership.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossamer.core.os.DatagramChannels;
import io.gossamer.model.Endpoint;
import io.gossamer.model.NodeId;
import io.gossamer.swim.SwimTimer;
import io.gossamer.wire.gossip.ClusterKey;
import io.gossamer.wire.gossip.Envelope;
import io.gossamer.wire.gossip.Gossip;
import io.gossamer.wire.gossip.SyncCodec;
import io.gossamer.wire.gossip.SyncReply;
import io.gossamer.wire.gossip.SyncRequest;
import io.netty.channel.EventLoopGroup;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Exchanges over real sockets on loopback. */
class StreamTransportTest {
    private static final long TIMEOUT_NANOS = 20_000_000_000L;

    private final EventLoopGroup group = DatagramChannels.newGroup(1);
    private final CompletableFuture<Long> failed = new CompletableFuture<>();
    private final StreamTransport server = transport(1, new Broken());
    private final StreamTransport client = transport(2, new Broken());

    private static StreamTransport transport(int node, StreamTransport.Peer peer) {
        Envelope envelope = new Envelope(ClusterKey.of("test", ""), new NodeId(node, node), 1, 16);
        return new StreamTransport(envelope, new Loop(), peer, TIMEOUT_NANOS);
    }

    private InetSocketAddress bind(StreamTransport transport) throws IOException {
        return transport.bind(
                group.next(),
                DatagramChannels.serverSocketChannel(),
                DatagramChannels.socketChannel(),
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    }

    @AfterEach
    void close() {
        server.close();
        client.close();
        group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(5_000);
    }

    /** The machine runs eight exchanges at most, and would wait for this one for ever. */
    @Test
    void anExchangeWhoseAnswerCannotBeTakenInHasFailed() throws Exception {
        InetSocketAddress address = bind(server);
        bind(client);
        SyncRequest request = new SyncRequest(sender(2), 1, Optional.empty(), List.of(), Optional.empty());
        group.next().execute(() -> client.request(new Endpoint("127.0.0.1", address.getPort()), request, 7));
        assertThat(failed.get(20, TimeUnit.SECONDS)).isEqualTo(7);
    }

    /** Its answers would pile up in memory, of which there is little. */
    @Test
    void whoAsksOnWithoutReadingIsCutOff() throws Exception {
        InetSocketAddress address = bind(server);
        Envelope envelope = new Envelope(ClusterKey.of("test", ""), new NodeId(2, 2), 1, 16);
        SyncRequest request = new SyncRequest(sender(2), 1, Optional.empty(), List.of(), Optional.empty());
        try (Socket greedy = new Socket()) {
            greedy.setReceiveBufferSize(4096);
            greedy.connect(address);
            greedy.setSoTimeout((int) (TIMEOUT_NANOS / 1_000_000));
            assertThatThrownBy(() -> {
                        for (int i = 0; i < 100_000; i++) {
                            greedy.getOutputStream().write(envelope.sealFrame(SyncCodec.encode(request)));
                        }
                    })
                    .isInstanceOf(IOException.class);
        }
        assertThat(server.tally().value("requests_refused", "unread")
                        + server.tally().value("requests_refused", "rate"))
                .isPositive();
    }

    private static Gossip.Sender sender(int node) {
        return new Gossip.Sender(new NodeId(node, node), 1, 1, Optional.empty(), false);
    }

    /** Answers, and throws at answers. */
    private final class Broken implements StreamTransport.Peer {
        @Override
        public Optional<SyncReply> onSyncRequest(long nowNanos, Endpoint source, SyncRequest request) {
            return Optional.of(new SyncReply(
                    sender(1), SyncReply.Outcome.EQUAL, List.of(), List.of(), List.of(), Optional.empty()));
        }

        @Override
        public void onSyncReply(long nowNanos, long exchangeId, SyncReply reply) {
            throw new NoClassDefFoundError("some/Part");
        }

        @Override
        public void onSyncFailed(long nowNanos, long exchangeId) {
            failed.complete(exchangeId);
        }
    }

    private static final class Loop implements SwimLoop {
        @Override
        public long nowNanos() {
            return System.nanoTime();
        }

        @Override
        public void schedule(long delayNanos, SwimTimer timer) {
            throw new AssertionError("a socket sets no timers");
        }

        @Override
        public void later(long delayNanos, Runnable work) {
            throw new AssertionError("nothing was refused");
        }
    }
}
