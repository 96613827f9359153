package io.gossamer.network.bandwidth.active;

import io.gossamer.network.probe.kernel.NoKernelStampsException;
import io.gossamer.network.probe.kernel.OutgoingBatch;
import io.gossamer.network.probe.kernel.StampedSocket;
import io.gossamer.time.Clock;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/**
 * Sends trains to one receiver that asked for them, each by one call of the kernel: with a call for each packet it is the host that
 * paces them. Every other train is one datagram even, which the kernel cuts up: where a device passes it on uncut, its packets come in
 * all at once and say nothing, and the other trains do. One thread.
 */
public final class TrainSender implements AutoCloseable {
    private static final int RECEIVE_BUFFER_BYTES = 4096;

    /** So often a train of which the kernel does not take the next packet is tried again, and so long it is waited in between. */
    private static final int TRIES_MAX = 200;

    private static final long AGAIN_NANOS = 1_000_000;

    private final Clock clock;
    private final StampedSocket socket;
    private final OutgoingBatch packets;
    private final byte[] token;

    private TrainSender(Clock clock, StampedSocket socket, InetSocketAddress to, byte[] token) {
        this.clock = clock;
        this.socket = socket;
        this.packets = new OutgoingBatch(Train.PACKETS, Train.payloadBytes(to.getAddress() instanceof Inet6Address));
        this.token = token.clone();
        socket.address(packets, to);
    }

    /**
     * @param bind the address to send from; empty: as the system routes
     * @param token as the receiver gave it
     */
    public static TrainSender open(Clock clock, Optional<InetAddress> bind, InetSocketAddress to, byte[] token)
            throws IOException, NoKernelStampsException {
        InetSocketAddress from =
                bind.map(address -> new InetSocketAddress(address, 0)).orElseGet(() -> new InetSocketAddress(0));
        return new TrainSender(clock, StampedSocket.open(from, RECEIVE_BUFFER_BYTES), to, token);
    }

    /** Returns how long sending half of it took, nanoseconds. Throws where the kernel took nothing of it, which says why. */
    public long send(int train) throws IOException {
        for (int i = 0; i < Train.PACKETS; i++) {
            Train.write(packets.payload(i), token, train, i);
        }
        socket.segment(train % 2 == 0 ? packets.payload(0).capacity() : 0);
        long startNanos = clock.monotonicNanos();
        sendAll();
        return (clock.monotonicNanos() - startNanos) / 2;
    }

    /** What the kernel does not take after all those tries is left out, and will be missed by the receiver. */
    private void sendAll() throws IOException {
        int next = 0;
        for (int tries = 0; next < Train.PACKETS && tries < TRIES_MAX; tries++) {
            int taken = socket.send(packets, next, Train.PACKETS - next);
            next += taken;
            if (taken == 0) {
                LockSupport.parkNanos(AGAIN_NANOS);
            }
        }
        if (next == 0) {
            throw new IOException(
                    "the local kernel blocked all packets (" + socket.refusal() + "): check the outbound firewall");
        }
    }

    @Override
    public void close() {
        socket.close();
    }
}
