package io.gossamer.calls.observer;

import io.gossamer.calls.wire.ConnectionTable;
import io.gossamer.calls.wire.Packet;
import io.gossamer.calls.wire.WireLimits;
import io.gossamer.core.os.SpareCpu;
import io.gossamer.core.os.libc.LibC;
import io.gossamer.core.os.libc.NativeBlock;
import io.gossamer.proto.CallReport;
import io.gossamer.time.Clock;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.function.Consumer;

/** Reads the host's packets window by window. When a window's budget is spent, it looks away until the next. For one thread. */
final class Capture implements AutoCloseable {
    private static final long WINDOW_MICROS = 1_000L * ReportFiles.WINDOW_MILLIS;

    /** A packet costs the applications about twice as much if it has this many bytes. */
    private static final int BYTES_PER_PACKET = 8_192;

    /** Reading this many bytes costs the observer as much as a packet. */
    private static final int READ_BYTES_PER_PACKET = 2_048;

    /** The kernel may still hold packets that are younger than this. */
    private static final long DELAY_MICROS = 2_500L * PacketRing.DELAY_MILLIS;

    /** For each window. Each wakes this process. */
    private static final int CONNECTS_MAX = 100;

    /** A larger change between the two clocks is a step of the wall clock, by which the kernel dates packets. */
    private static final long STEP_MICROS = 50_000;

    /** A host with fewer idle cores in one window is short of CPU, and the next window gets a smaller budget. */
    private static final double SPARE_CORES_MIN = 1 / 3.0;

    private static final int BACK_OFF_DIVISOR = 5;

    private static final short POLLIN = 1;

    private final Clock clock;
    private final long budgetPerWindow;
    private final SpareCpu spareCpu = new SpareCpu(Path.of("/proc"));
    private final Consumer<RuntimeException> onDefect;
    private final KernelHost host = new KernelHost();
    private final ConnectionTable table = new ConnectionTable(host);
    private final AddressChanges addressChanges = new AddressChanges();
    private final CaptureDepth depth;
    private final PacketSocket calls;
    private final PacketSocket connects;
    private final PacketRing ring;
    private final PacketRing.Reader reader = this::read;
    private final NativeBlock polled = NativeBlock.of(24);
    private final NativeBlock syn = NativeBlock.of(WireLimits.CAPTURED_BYTES);
    private final byte[] synBytes = new byte[WireLimits.CAPTURED_BYTES];
    private final Packet synPacket = new Packet();

    private long wallOffsetMicros;
    private long endMicros;
    private long packetsPerWindow;
    private long spent;
    private long dropped;
    private int connectsLeft;
    private boolean incomplete;
    private boolean lookedAway;
    private boolean begun;

    /**
     * @param packetsPerSecond the budget
     * @param onDefect is told of a packet that could not be read
     */
    Capture(Clock clock, Collection<Integer> excludedPorts, int packetsPerSecond, Consumer<RuntimeException> onDefect)
            throws IOException {
        this.clock = clock;
        this.onDefect = onDefect;
        budgetPerWindow = (long) packetsPerSecond * ReportFiles.WINDOW_MILLIS / 1_000;
        depth = new CaptureDepth(excludedPorts, table.wholePorts());
        calls = new PacketSocket(depth.filter());
        connects = new PacketSocket(SocketFilter.forConnects(excludedPorts));
        ring = new PacketRing(calls);
        polled.bytes()
                .putInt(0, calls.fd)
                .putShort(4, POLLIN)
                .putInt(8, addressChanges.fd)
                .putShort(12, POLLIN)
                .putInt(16, connects.fd)
                .putShort(20, POLLIN);
        endMicros = nowMicros();
        wallOffsetMicros = clock.wallNanos() / 1_000 - endMicros;
    }

    private long nowMicros() {
        return clock.monotonicNanos() / 1_000;
    }

    /** Blocks until the window is over. */
    CallReport.Builder nextWindow() throws IOException {
        long startMicros = endMicros;
        boolean shortOfCpu = spareCpu.takeCores(clock.monotonicNanos()).orElse(SPARE_CORES_MIN) < SPARE_CORES_MIN;
        packetsPerWindow = shortOfCpu ? budgetPerWindow / BACK_OFF_DIVISOR : budgetPerWindow;
        spent = 0;
        incomplete = false;
        host.beginWindow();
        readAddressChanges();
        // The SYNs that came after the last window's share are stale.
        connectsLeft = Integer.MAX_VALUE;
        readConnects(false);
        connectsLeft = CONNECTS_MAX;
        connects.watch(true);
        calls.watch(true);
        if (!begun) {
            begun = true;
            table.findEarlierWaits();
        }
        // Binding a socket again takes the kernel some milliseconds.
        long watchedFrom = lookedAway ? nowMicros() : startMicros;
        long watchedUntil = readUntil(startMicros + WINDOW_MICROS, true);
        lookedAway = spent >= packetsPerWindow;
        if (lookedAway) {
            calls.watch(false);
            connects.watch(false);
            readUntil(Math.max(startMicros + WINDOW_MICROS, nowMicros() + DELAY_MICROS), false);
            table.doubtWaits();
        }
        endMicros = nowMicros();
        checkForLoss();
        CallReport.Builder report = CallReport.newBuilder()
                .setAtMillis(clock.wallMillis())
                .setDurationMillis((int) ((endMicros - startMicros) / 1_000))
                .setWatchedShare(
                        (float) ((lookedAway ? watchedUntil : endMicros) - watchedFrom) / (endMicros - startMicros))
                .setBackedOff(lookedAway && shortOfCpu)
                .setIncomplete(incomplete)
                .setDroppedPackets(dropped)
                .addAllHostAddresses(host.addresses());
        table.endWindow(endMicros - DELAY_MICROS, report);
        return report;
    }

    /** Returns the time at which it stopped. */
    private long readUntil(long deadlineMicros, boolean withinBudget) throws IOException {
        while (true) {
            checkClock();
            depth.update(calls);
            while (ring.readBlock(reader)) {
                depth.update(calls);
                if (withinBudget && spent >= packetsPerWindow) {
                    return nowMicros();
                }
                readConnects(true);
            }
            long now = nowMicros();
            if (now >= deadlineMicros) {
                return now;
            }
            int ready =
                    LibC.poll(polled.address(), connectsLeft > 0 ? 3 : 2, (int) ((deadlineMicros - now) / 1_000 + 1));
            if (ready > 0 && polled.bytes().getShort(14) != 0) {
                readAddressChanges();
            }
            if (ready > 0 && connectsLeft > 0 && polled.bytes().getShort(22) != 0) {
                readConnects(true);
            }
        }
    }

    private void readAddressChanges() throws IOException {
        if (addressChanges.take()) {
            host.addNewAddresses();
        }
    }

    private void read(byte[] bytes, int offset, int captured, int length, long unixMicros) {
        spent += 1 + Math.max(length / BYTES_PER_PACKET, captured / READ_BYTES_PER_PACKET);
        if (captured >= WireLimits.LONG_CAPTURED_BYTES) {
            depth.add(length);
        }
        try {
            table.add(bytes, offset, captured, length, unixMicros - wallOffsetMicros);
        } catch (RuntimeException defect) {
            incomplete = true;
            onDefect.accept(defect);
        }
    }

    private void readConnects(boolean lookUp) {
        for (; connectsLeft > 0; connectsLeft--) {
            int length = (int) LibC.read(connects.fd, syn.address(), synBytes.length);
            if (length <= 0) {
                return;
            }
            syn.bytes().get(0, synBytes, 0, length);
            if (lookUp && synPacket.parse(synBytes, 0, length, length, 0)) {
                host.onConnect(synPacket.source(), synPacket.destination());
            }
        }
    }

    private void checkClock() {
        long before = nowMicros();
        long offset = clock.wallNanos() / 1_000 - before;
        boolean interrupted = nowMicros() - before > STEP_MICROS / 10;
        if (!interrupted && Math.abs(offset - wallOffsetMicros) > STEP_MICROS) {
            wallOffsetMicros = offset;
            incomplete = true;
        }
    }

    private void checkForLoss() throws IOException {
        long lost = ring.takeDropped();
        dropped += lost;
        depth.endWindow(lost > 0);
        incomplete |= lost > 0;
        if (incomplete) {
            table.doubtWaits();
        }
    }

    @Override
    public void close() {
        calls.close();
        connects.close();
        addressChanges.close();
        host.close();
    }
}
