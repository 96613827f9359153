package io.gossamer.logs.follow;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossamer.logs.format.LogParser;
import io.gossamer.storage.trace.LogEntry;
import io.gossamer.telemetry.ingest.HostLogBatch;
import io.gossamer.time.Clock;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Receives syslog over UDP and TCP on one port. While the store is busy or the budget is used up, it does not read TCP, which slows those
 * senders down. Senders of UDP cannot wait, so over the budget their routine messages are dropped unparsed, to save their errors and requests.
 */
final class SyslogListener implements Closeable {
    static final int CONNECTIONS_MAX = 128;

    private static final int MESSAGE_BYTES_MAX = 64 << 10;
    private static final int BATCH_BYTES = 1 << 20;
    private static final long BATCH_WAIT_NANOS = Duration.ofMillis(200).toNanos();

    /** Beyond this pause, even the urgent datagrams cost too much, and are left to the kernel. */
    private static final long TRIAGE_NANOS_MAX = Duration.ofSeconds(1).toNanos();

    private static final long OVERLOAD_SHOWN_NANOS = Duration.ofSeconds(30).toNanos();

    private final Clock clock;
    private final Predicate<InetAddress> allowed;
    private final LogSink sink;
    private final LogParser parser = LogParser.forMessages(ZoneId.systemDefault());
    private final LongSupplier pauseNanos;
    private final SyslogTriage triage = new SyslogTriage();
    private final Selector selector = Selector.open();
    private final Selector onlyUdp = Selector.open();
    private final ByteBuffer datagram = ByteBuffer.allocate(MESSAGE_BYTES_MAX);
    private final List<LogEntry> batch = new ArrayList<>();
    private final AtomicLong refused = new AtomicLong();
    private final AtomicLong dropped = new AtomicLong();
    private final AtomicLong shed = new AtomicLong();
    private boolean overBudget;
    private volatile Optional<Overload> overload = Optional.empty();
    private int batchBytes;
    private long batchNanos;
    private long observedNanos;
    private volatile String problem = "";

    private record Connection(String sender, ByteBuffer buffer) {}

    private record Overload(String sender, boolean unread, long untilNanos) {}

    /** @param pauseNanos charges the budget with this thread's work, and returns how long it must pause */
    SyslogListener(
            InetSocketAddress address,
            Clock clock,
            Predicate<InetAddress> allowed,
            LogSink sink,
            LongSupplier pauseNanos)
            throws IOException {
        this.pauseNanos = pauseNanos;
        this.clock = clock;
        this.allowed = allowed;
        this.sink = sink;
        try {
            DatagramChannel udp = DatagramChannel.open();
            udp.configureBlocking(false).register(selector, SelectionKey.OP_READ);
            udp.register(onlyUdp, SelectionKey.OP_READ);
            udp.setOption(StandardSocketOptions.SO_RCVBUF, 4 << 20).bind(address);
            ServerSocketChannel tcp = ServerSocketChannel.open();
            tcp.configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT);
            tcp.bind(address);
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    /** Runs until the thread is interrupted. */
    void run() throws IOException, InterruptedException {
        while (!Thread.currentThread().isInterrupted()) {
            selector.select(this::handle, batch.isEmpty() ? 0 : 100);
            flushIfDue();
            long pause = pauseNanos.getAsLong();
            if (pause > 0) {
                pause(pause);
            }
        }
    }

    private void pause(long nanos) throws IOException, InterruptedException {
        long now = clock.monotonicNanos();
        boolean unread = nanos > TRIAGE_NANOS_MAX;
        overload = Optional.of(new Overload(triage.busiest(), unread, now + nanos + OVERLOAD_SHOWN_NANOS));
        if (unread) {
            flush();
            TimeUnit.NANOSECONDS.sleep(nanos - TRIAGE_NANOS_MAX);
        }
        overBudget = true;
        long end = clock.monotonicNanos() + Math.min(nanos, TRIAGE_NANOS_MAX);
        do {
            onlyUdp.select(
                    this::handle,
                    Math.max(1, Math.min(100, TimeUnit.NANOSECONDS.toMillis(end - clock.monotonicNanos()))));
            flushIfDue();
        } while (end - clock.monotonicNanos() > 0 && !Thread.currentThread().isInterrupted());
        overBudget = false;
    }

    private void flushIfDue() throws InterruptedException {
        if (batchBytes >= BATCH_BYTES || clock.monotonicNanos() - batchNanos >= BATCH_WAIT_NANOS) {
            flush();
        }
    }

    private void flush() throws InterruptedException {
        while (!batch.isEmpty()) {
            try {
                sink.store(HostLogBatch.of(List.copyOf(batch)));
                break;
            } catch (IOException e) {
                problem = "Syslog is not being read, so UDP messages are lost: " + e.getMessage();
                Thread.sleep(1_000);
            }
        }
        problem = "";
        batch.clear();
        batchBytes = 0;
    }

    private void handle(SelectionKey key) {
        try {
            if (key.channel() instanceof DatagramChannel udp) {
                receive(udp);
            } else if (key.channel() instanceof ServerSocketChannel server) {
                accept(server.accept());
            } else if (batchBytes < BATCH_BYTES
                    && !read((SocketChannel) key.channel(), (Connection) key.attachment())) {
                key.channel().close();
            }
        } catch (IOException e) {
            dropped.incrementAndGet();
        }
    }

    private void receive(DatagramChannel udp) throws IOException {
        for (int i = 0;
                i < 1_000
                        && batchBytes < BATCH_BYTES
                        && udp.receive(datagram.clear()) instanceof InetSocketAddress from;
                i++) {
            if (allowed.test(from.getAddress())) {
                addDatagram(from.getAddress().getHostAddress());
            } else {
                refused.incrementAndGet();
            }
        }
    }

    private void addDatagram(String sender) {
        if (triage.count(sender, clock.monotonicNanos()) > SyslogTriage.ROUTINE_PER_SECOND
                && overBudget
                && !SyslogTriage.mayBeUrgent(datagram.array(), datagram.position())) {
            shed.incrementAndGet();
        } else {
            add(new String(datagram.array(), 0, datagram.position(), UTF_8), sender);
        }
    }

    private void accept(@Nullable SocketChannel channel) throws IOException {
        if (channel == null) {
            return;
        }
        InetAddress from = channel.socket().getInetAddress();
        if (!allowed.test(from) || selector.keys().size() - 2 >= CONNECTIONS_MAX) {
            (allowed.test(from) ? dropped : refused).incrementAndGet();
            channel.close();
            return;
        }
        channel.setOption(StandardSocketOptions.SO_KEEPALIVE, true)
                .configureBlocking(false)
                .register(
                        selector,
                        SelectionKey.OP_READ,
                        new Connection(from.getHostAddress(), ByteBuffer.allocate(MESSAGE_BYTES_MAX)));
    }

    /** Returns whether the connection stays open. */
    private boolean read(SocketChannel channel, Connection connection) {
        boolean ended;
        try {
            ended = channel.read(connection.buffer()) < 0;
        } catch (IOException reset) {
            ended = true;
        }
        boolean fits = SyslogMessage.frames(connection.buffer().flip(), ended, message -> {
            triage.count(connection.sender(), clock.monotonicNanos());
            add(message, connection.sender());
        });
        connection.buffer().compact();
        if (!fits) {
            dropped.incrementAndGet();
        }
        return fits && !ended;
    }

    private void add(String message, String sender) {
        batchNanos = batch.isEmpty() ? clock.monotonicNanos() : batchNanos;
        // Equal messages must differ in their time, or the store takes them for a retry.
        long now = clock.wallNanos();
        observedNanos = now <= observedNanos && observedNanos - now < 1_000_000_000L ? observedNanos + 1 : now;
        batch.add(SyslogMessage.parse(message, sender, observedNanos, parser));
        batchBytes += message.length() + 200;
    }

    /** Messages and connections from senders that are not allowed. Any thread. */
    long refused() {
        return refused.get();
    }

    /** Connections that were closed for a limit. Any thread. */
    long dropped() {
        return dropped.get();
    }

    /** Routine datagrams that were dropped over the budget. Any thread. */
    long shed() {
        return shed.get();
    }

    /** Any thread. */
    Optional<String> problem() {
        return Optional.of(problem)
                .filter(text -> !text.isEmpty())
                .or(() -> overload.filter(latest -> latest.untilNanos() - clock.monotonicNanos() > 0)
                        .map(latest -> "Syslog arrives faster than it is read, mostly from " + latest.sender()
                                + ". TCP senders wait, and "
                                + (latest.unread() ? "any UDP message may be lost" : "routine UDP messages are dropped")
                                + ". Log less, or raise host.logs.cpu_percent."));
    }

    @Override
    public void close() throws IOException {
        for (SelectionKey key : List.copyOf(selector.keys())) {
            key.channel().close();
        }
        selector.close();
        onlyUdp.close();
    }
}
