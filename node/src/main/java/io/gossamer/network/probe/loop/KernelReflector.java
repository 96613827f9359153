package io.gossamer.network.probe.loop;

import io.gossamer.model.Tally;
import io.gossamer.network.probe.kernel.ControlMessages;
import io.gossamer.network.probe.kernel.DatagramBatch;
import io.gossamer.network.probe.kernel.DepartureQueue;
import io.gossamer.network.probe.kernel.StampClock;
import io.gossamer.network.probe.kernel.StampedSocket;
import io.gossamer.network.probe.reflector.StampReflector;
import io.gossamer.time.Clock;
import io.gossamer.wire.stamp.StampPacket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.OptionalLong;

/**
 * The Session-Reflector's side of {@link KernelLoop}. T2 is when the kernel got a request; T3 is when the answer is expected to leave, by
 * what the kernel said of the answers before it. One thread.
 */
final class KernelReflector {
    /** More than are answered between two readings of the error queue, but in a flood. */
    private static final int SENT_MAX = 64;

    private final Clock clock;
    private final StampReflector reflector;
    private final StampClock stamps;
    private final Tally tally;
    private final DepartureQueue queue = new DepartureQueue();
    private final Sent[] sent = new Sent[SENT_MAX];
    private final EgressLatency first = new EgressLatency();
    /** Those right behind the first one find the way through the kernel in the processor's cache. */
    private final EgressLatency following = new EgressLatency();

    /** Made once: to make a lambda that captures something in each slot is dear without an optimising compiler. */
    private final DepartureQueue.Listener onLeft = this::left;

    private long readSinceNanos;
    private StampedSocket socket;
    private boolean hasAnswered;
    /** Who asked last of those that this node does not know. */
    private InetAddress stranger;

    /** @param number the socket's, as {@link DepartureQueue} tells it */
    private record Sent(int number, StampReflector.Answer answer, long writtenNanos, EgressLatency latency) {}

    KernelReflector(Clock clock, StampReflector reflector, StampClock stamps, Tally tally) {
        this.clock = clock;
        this.reflector = reflector;
        this.stamps = stamps;
        this.tally = tally;
    }

    void listensOn(StampedSocket bound) {
        socket = bound;
        socket.stampDepartures();
        reflector.listensOn(bound.port());
    }

    /** Answers one request, in its place in the batch. Is {@code true} where a stranger was answered that had asked before. */
    boolean answer(DatagramBatch batch, int index, long sinceNanos) {
        InetSocketAddress source = batch.source(index).orElse(null);
        if (source == null) {
            reflector.socketError();
            return false;
        }
        ByteBuffer packet = batch.payload(index);
        StampReflector.Answer answer = reflector
                .reflect(packet, source, receipt(batch.control(index), sinceNanos))
                .orElse(null);
        if (answer == null) {
            return false;
        }
        if (!socket.mark(answer.trafficClass())) {
            tally.count("marks_refused");
        }
        EgressLatency latency = hasAnswered ? following : first;
        if (!hasAnswered) {
            socket.rehearse(batch, index);
            hasAnswered = true;
        }
        long writtenNanos = answer.stamp(latency.nanos());
        if (!socket.sendBack(batch, index, packet.limit())) {
            reflector.writeFailed();
        } else if (socket.departures().isPresent()) {
            int number = socket.departures().getAsInt() - 1;
            sent[Math.floorMod(number, SENT_MAX)] = new Sent(number, answer, writtenNanos, latency);
        }
        return !answer.toPeer() && asksAgain(source.getAddress());
    }

    /** Whoever has just joined the mesh may ask once before this node hears of it, and is no stranger then. */
    private boolean asksAgain(InetAddress address) {
        boolean again = address.equals(stranger);
        stranger = address;
        return again;
    }

    private StampReflector.Receipt receipt(ControlMessages control, long sinceNanos) {
        long nowNanos = clock.monotonicNanos();
        int ttl = control.ttl().orElse(StampPacket.TTL_UNKNOWN);
        OptionalLong stamp = control.stampNanos();
        long arrivedNanos =
                stamp.isEmpty() ? nowNanos : stamps.likeliestArrival(stamp.getAsLong(), sinceNanos, nowNanos);
        // not from a new reading of the wall clock: a thread that is put aside between two readings would make T2 and
        // T3 late
        return new StampReflector.Receipt(
                arrivedNanos, arrivedNanos + stamps.offsetNanos(), ttl, control.trafficClass());
    }

    /** The thread has slept: what comes next is not in the processor's cache. */
    void woke() {
        hasAnswered = false;
    }

    /**
     * Takes what the kernel says of when the answers left, after each batch of them. It has said so by then, unless a queue of the device
     * holds them; what stays in the socket's error queue takes room from requests, and ends the next sleep.
     */
    void readDepartures(long sinceNanos) {
        readSinceNanos = sinceNanos;
        queue.read(socket, onLeft);
    }

    private void left(int number, long stampNanos) {
        OptionalLong leftNanos = stamps.arrival(stampNanos, readSinceNanos, clock.monotonicNanos());
        Sent one = sent[Math.floorMod(number, SENT_MAX)];
        if (leftNanos.isPresent() && one != null && one.number() == number) {
            one.latency().add(leftNanos.getAsLong() - one.writtenNanos());
            one.answer().left(leftNanos.getAsLong());
        }
    }
}
