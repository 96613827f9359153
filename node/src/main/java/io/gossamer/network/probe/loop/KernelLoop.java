package io.gossamer.network.probe.loop;

import io.gossamer.core.os.Niceness;
import io.gossamer.model.Tally;
import io.gossamer.network.measure.delay.ReceiveStamp;
import io.gossamer.network.probe.classes.ClassWire;
import io.gossamer.network.probe.kernel.ControlMessages;
import io.gossamer.network.probe.kernel.DatagramBatch;
import io.gossamer.network.probe.kernel.NoKernelStampsException;
import io.gossamer.network.probe.kernel.SocketPoll;
import io.gossamer.network.probe.kernel.StampClock;
import io.gossamer.network.probe.kernel.StampedSocket;
import io.gossamer.network.probe.mtu.SizeWire;
import io.gossamer.network.probe.packet.ProbePackets;
import io.gossamer.network.probe.packet.StampReply;
import io.gossamer.network.probe.path.TracedPath;
import io.gossamer.network.probe.reflector.StampReflector;
import io.gossamer.time.Clock;
import io.gossamer.wire.MalformedPacketException;
import io.gossamer.wire.stamp.StampTrust;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * On Linux: a thread that sleeps from slot to slot and then reads all that has come in. The kernel has stamped it, so nobody need
 * wake up for a packet: a wake costs more than all that is done with one.
 *
 * <p>What waits for whom: a reply waits in its socket for the next tick, at no loss. A request waits at most one slot, which the
 * sender's formula takes out of its round trip. Where the next tick is further away than a slot, or a stranger asked lately (a
 * router or a tool that knows nothing of slots), the reflector's socket wakes the thread.
 */
public final class KernelLoop implements ProbeLoop {
    private static final Logger LOG = LoggerFactory.getLogger(KernelLoop.class);

    /** After a stranger's request its next ones are answered at once for so long: most tools ask once a second. */
    static final long PROMPT_NANOS = 10_000_000_000L;

    /** So many batches of one socket at a time, that a flood of datagrams does not keep the thread from its ticks. */
    private static final int BATCHES_MAX = 32;

    /** A socket that held so many at once would soon have no room: then each packet wakes the thread for a while. */
    private static final int FLOOD_BATCHES = 8;

    private static final int TASKS_MAX = 256;
    private static final int READINGS_MAX = 4;
    private static final int REFLECTOR = 0;
    private static final long MILLI = 1_000_000L;

    /** A trace sends its next packet when the answer to the last one ends the sleep; or when it has waited for too long, within this. */
    private static final int TRACING_MILLIS = 50;

    private final Clock clock;
    private final InetSocketAddress address;
    private final StampReflector reflector;
    private final Tally tally;
    private final List<StampedSocket> sockets = new ArrayList<>();
    private final DatagramBatch batch = new DatagramBatch(RECEIVE_BYTES);
    private final ProbePackets packets;
    private final StampClock stamps = new StampClock();
    private final KernelReflector answers;
    private final SlotReplies replies;
    private final FlowTracer tracer;
    private final KernelSender sender;
    private final Queue<Runnable> tasks = new ArrayBlockingQueue<>(TASKS_MAX);
    private final Thread thread = new Thread(this::run, "gossamer-probe");

    private SocketPoll poll;
    private int port;
    private Work work;
    private long promptUntilNanos;
    private long floodedUntilNanos;
    private long drainedNanos;
    private volatile boolean closed;

    /** @param dscp of the probes, 6 bits */
    public KernelLoop(Clock clock, InetSocketAddress address, int dscp, StampReflector reflector, Tally tally) {
        this.clock = clock;
        this.address = address;
        this.packets = new ProbePackets(dscp);
        this.reflector = reflector;
        this.answers = new KernelReflector(clock, reflector, stamps, tally);
        this.tally = tally;
        this.replies = new SlotReplies(stamps, tally);
        this.tracer = new FlowTracer(clock, packets, new SplittableRandom(), tally);
        this.sender = new KernelSender(clock, stamps, packets, sockets, tracer::isActive, tally);
        thread.setDaemon(true);
    }

    @Override
    public void bind() throws IOException {
        try {
            open(address);
            port = sockets.get(REFLECTOR).port();
            answers.listensOn(sockets.get(REFLECTOR));
            for (int i = 0; i < PORTS; i++) {
                open(new InetSocketAddress(address.getAddress(), 0));
                sockets.get(sockets.size() - 1).stampDepartures();
            }
            poll = new SocketPoll(sockets);
        } catch (IOException failed) {
            closeSockets();
            throw failed;
        }
    }

    private void open(InetSocketAddress where) throws IOException {
        try {
            sockets.add(StampedSocket.open(where, RECEIVE_BUFFER_BYTES));
        } catch (IOException | NoKernelStampsException refused) {
            throw ProbeLoop.cannotListen(where, refused.getMessage(), refused);
        }
    }

    @Override
    public void start(Work started) {
        work = started;
        thread.start();
    }

    private void run() {
        Niceness.stepAhead();
        long dueNanos = clock.monotonicNanos();
        promptUntilNanos = dueNanos;
        floodedUntilNanos = dueNanos;
        drainedNanos = dueNanos;
        try {
            while (!closed) {
                runTasks();
                boolean due = clock.monotonicNanos() - dueNanos >= 0;
                read(due || tracer.isActive() || clock.monotonicNanos() - floodedUntilNanos < 0);
                trace();
                if (due) {
                    dueNanos = work.tick(dueNanos);
                }
                sleepUntil(dueNanos);
            }
        } finally {
            tracer.close();
            closeSockets();
        }
    }

    private void trace() {
        try {
            tracer.tick();
        } catch (RuntimeException | Error broken) {
            count(broken);
        }
    }

    private void runTasks() {
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            try {
                task.run();
            } catch (RuntimeException | Error broken) {
                count(broken);
            }
        }
    }

    /** One broken call must not end all measuring, nor a class that cannot be loaded because its jar was replaced. */
    private void count(Throwable broken) {
        if (tally.value("loop_failed", "") == 0) {
            LOG.error("Unexpected error while probing; continuing", broken);
        }
        tally.count("loop_failed");
    }

    private void sleepUntil(long dueNanos) {
        long nowNanos = clock.monotonicNanos();
        long leftNanos = dueNanos - nowNanos;
        if (leftNanos > 0) {
            long millisMax = tracer.isActive() ? TRACING_MILLIS : 1_000;
            poll.sleep(wakers(nowNanos, leftNanos), (int) Math.min(millisMax, (leftNanos + MILLI - 1) / MILLI));
        }
    }

    /** How many of the sockets may end the sleep. */
    private int wakers(long nowNanos, long leftNanos) {
        if (nowNanos - floodedUntilNanos < 0 || tracer.isActive()) {
            return sockets.size();
        }
        return leftNanos > SLOT_NANOS || nowNanos - promptUntilNanos < 0 ? 1 : 0;
    }

    /** @param all the senders' sockets too, or else requests alone */
    private void read(boolean all) {
        readClocks();
        long sinceNanos = drainedNanos;
        poll.look();
        try {
            tracer.drain();
            answers.woke();
            drain(REFLECTOR, sinceNanos);
            if (all) {
                for (int socket = REFLECTOR + 1; socket < sockets.size(); socket++) {
                    if (poll.hasError(socket)) {
                        sender.readDepartures(socket, sinceNanos);
                    }
                    drain(socket, sinceNanos);
                }
                drainedNanos = clock.monotonicNanos();
                if (!replies.isEmpty()) {
                    readClocks(); // all in between had one wall clock, or is void
                    replies.deliver(sinceNanos, work);
                }
            }
        } catch (RuntimeException | Error broken) {
            count(broken);
        } finally {
            replies.clear();
        }
    }

    private void readClocks() {
        boolean sure = false;
        for (int i = 0; i < READINGS_MAX && !sure; i++) {
            long beforeNanos = clock.monotonicNanos();
            long wallNanos = clock.wallNanos();
            sure = stamps.reading(beforeNanos, wallNanos, clock.monotonicNanos());
        }
    }

    private void drain(int socket, long sinceNanos) {
        if (!poll.isReady(socket)) {
            return;
        }
        for (int batches = 0; batches < BATCHES_MAX; batches++) {
            int count = sockets.get(socket).receive(batch);
            if (count < 0) {
                countError(socket);
            }
            for (int i = 0; i < count; i++) {
                if (socket == REFLECTOR) {
                    countOverflow(REFLECTOR, batch.control(i));
                    if (answers.answer(batch, i, sinceNanos)) {
                        promptUntilNanos = clock.monotonicNanos() + PROMPT_NANOS;
                    }
                } else {
                    take(socket, i);
                }
            }
            if (socket == REFLECTOR) {
                answers.readDepartures(sinceNanos);
            }
            if (!batch.wasFull()) {
                return;
            }
            if (batches >= FLOOD_BATCHES) {
                floodedUntilNanos = clock.monotonicNanos() + PROMPT_NANOS;
            }
        }
        tally.count("reads_put_off");
    }

    private void countError(int socket) {
        if (socket == REFLECTOR) {
            reflector.socketError();
        } else {
            tally.count("replies_dropped", "socket_error");
        }
    }

    private void take(int socket, int index) {
        ControlMessages control = batch.control(index);
        countOverflow(socket, control);
        try {
            StampReply reply = packets.read(batch.payload(index), control.ttl(), control.trafficClass());
            if (tracer.onReply(reply, control.stampNanos())) {
                return;
            }
            replies.add(sender.departed(reply), control.stampNanos(), clock.monotonicNanos());
        } catch (MalformedPacketException malformed) {
            tally.count("replies_dropped", malformed.reason());
        }
    }

    private void countOverflow(int socket, ControlMessages control) {
        int dropped = sockets.get(socket).newlyDropped(control);
        if (dropped > 0) {
            tally.add("socket_overflows", socket == REFLECTOR ? "reflector" : "sender", dropped);
            if (socket != REFLECTOR) {
                work.onDropped(dropped);
            }
        }
    }

    @Override
    public int port() {
        return port;
    }

    @Override
    public ReceiveStamp stamps() {
        return ReceiveStamp.KERNEL;
    }

    @Override
    public long send(InetSocketAddress to, int sessionId, int sequence, ProbePackets.Question question) {
        return sender.send(to, sessionId, sequence, question);
    }

    @Override
    public Optional<SizeWire> sizes() {
        return Optional.of(sender);
    }

    @Override
    public Optional<ClassWire> classes() {
        return Optional.of(sender);
    }

    @Override
    public void trace(TraceOrder order, CompletableFuture<TracedPath> done) {
        execute(() -> tracer.begin(order, sender.socket(order.flow()), done));
    }

    @Override
    public void use(StampTrust trust) {
        packets.use(trust);
        reflector.use(trust);
    }

    /** Nothing was held back. */
    @Override
    public void flush() {}

    @Override
    public void execute(Runnable task) {
        if (closed || !tasks.offer(task)) {
            tally.count("tasks_dropped", closed ? "closed" : "full");
        }
        poll.ring();
    }

    @Override
    public void close() {
        closed = true;
        if (poll != null) {
            poll.ring();
        }
        if (thread.isAlive()) {
            joinThread();
        } else if (thread.getState() == Thread.State.NEW) {
            closeSockets();
        }
    }

    private void joinThread() {
        try {
            thread.join(2_000);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void closeSockets() {
        sockets.forEach(StampedSocket::close);
        sockets.clear();
        if (poll != null) {
            poll.close();
        }
    }
}
