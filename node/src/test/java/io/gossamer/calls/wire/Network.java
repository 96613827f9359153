package io.gossamer.calls.wire;

import com.google.protobuf.InvalidProtocolBufferException;
import io.gossamer.core.os.sockets.HostAddress;
import io.gossamer.proto.CallCounts;
import io.gossamer.proto.CallReport;
import io.gossamer.topology.CallTotals;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Builds packets, and passes them to a table as a host with the addresses 10.0.0.1 and fd00::1 would. */
@NullMarked
public final class Network {
    /** @param length before it was cut */
    @SuppressWarnings("ArrayRecordComponent") // Frames are never compared.
    record Frame(byte[] bytes, int length, long micros) {}

    static final int TCP = 6;
    static final int UDP = 17;

    private static final List<HostAddress> OWN = List.of(
            end("10.0.0.1", 0).address(),
            end("fd00::1", 0).address(),
            end("127.0.0.1", 0).address());

    final ConnectionTable table = new ConnectionTable(new Host() {
        @Override
        public boolean hasAddress(HostAddress address) {
            return OWN.contains(address);
        }

        @Override
        public boolean listensOn(int port) {
            return port == 45_000;
        }

        @Override
        public CallReport.@Nullable Owner ownerOf(Endpoint client, Endpoint server) {
            return null;
        }

        @Override
        public boolean isHeld(Endpoint client, Endpoint server) {
            return holdsSockets;
        }

        @Override
        public boolean hasReadAll(Endpoint local, Endpoint remote) {
            return drained;
        }

        @Override
        public boolean hasSentAll(Endpoint local, Endpoint remote) {
            return drained;
        }

        @Override
        public long waitMillis(Endpoint client, Endpoint server) {
            return waitingSinceMicros == 0 ? 0 : (micros - waitingSinceMicros) / 1_000;
        }

        @Override
        public List<Wait> waits() {
            return List.of(new Wait(
                    end("10.0.0.1", 40_000), end("10.0.0.2", 7_000), CallReport.Owner.getDefaultInstance(), 1));
        }
    });

    /** What the kernel says of all sockets. */
    boolean holdsSockets;

    boolean drained;

    private long waitingSinceMicros;

    /** Whether packets are cut as the filter does it. Otherwise all are cut alike, as those of the transcripts are. */
    private boolean filters;

    /** If it is set, packets go here and not to the table. */
    @Nullable
    List<Frame> held;

    private final List<CallReport> reports = new ArrayList<>();
    private final byte[] buffer = new byte[WireLimits.WHOLE_BYTES];
    private long micros = 1_000_000;
    private int flows;

    static Endpoint end(String address, int port) {
        try {
            return new Endpoint(HostAddress.of(InetAddress.getByName(address)), port);
        } catch (UnknownHostException invalid) {
            throw new IllegalArgumentException(invalid);
        }
    }

    /** A connection of this host to another, of which nothing has been seen yet. */
    public Flow flow() {
        return flow(end("10.0.0.1", 40_000 + flows % 4_000), end("10.0.0.2", 7_000));
    }

    /** Every other one has sequence numbers that soon wrap around. */
    Flow flow(Endpoint client, Endpoint server) {
        flows++;
        return new Flow(this, client, server, flows % 2 == 1 ? Integer.MAX_VALUE - 20 * flows : flows * 0x9e37_79b9);
    }

    public Network withFilter() {
        filters = true;
        return this;
    }

    /** From now on, the kernel says that all clients wait. */
    void beginWaits() {
        waitingSinceMicros = micros;
    }

    private int capturedBytes(byte[] packet) {
        Packet parsed = new Packet();
        if (!filters || !parsed.parse(packet, 0, packet.length, packet.length, 0)) {
            return WireLimits.CAPTURED_BYTES;
        }
        List<Integer> ports = table.wholePorts().list();
        if (ports.contains(parsed.tuple.sourcePort) || ports.contains(parsed.tuple.destinationPort)) {
            return WireLimits.WHOLE_BYTES;
        }
        String text = new String(packet, StandardCharsets.ISO_8859_1);
        boolean ends = text.endsWith("\r\n\r\n") || text.startsWith("\1\3\0\1\0\10\0\0", text.length() - 16);
        return WireLimits.CAPTURED_BYTES + (ends ? WireLimits.FINAL_MARK : WireLimits.OTHER_MARK);
    }

    public void pass(long millis) {
        passMicros(1_000 * millis);
    }

    int millis() {
        return (int) (micros / 1_000);
    }

    void passMicros(long more) {
        micros += more;
    }

    /** @param missing how many bytes at the end were sent, but are not given */
    void send(byte[] packet, int missing) {
        Frame frame = new Frame(
                Arrays.copyOf(packet, Math.min(packet.length, capturedBytes(packet))),
                packet.length + missing,
                micros++);
        if (held == null) {
            add(frame);
        } else {
            held.add(frame);
        }
    }

    void add(Frame frame) {
        // The table may overwrite the headers.
        System.arraycopy(frame.bytes(), 0, buffer, 0, frame.bytes().length);
        table.add(buffer, 0, frame.bytes().length, frame.length(), frame.micros());
    }

    static byte[] ip(Endpoint from, Endpoint to, int protocol, byte[] payload, int missing) {
        byte[] source = from.address().toInetAddress().getAddress();
        ByteBuffer packet = ByteBuffer.allocate((source.length == 4 ? 20 : 40) + payload.length);
        if (source.length == 4) {
            packet.putShort((short) 0x4500)
                    .putShort((short) (packet.capacity() + missing))
                    .putInt(0x4000);
            packet.put((byte) 64).put((byte) protocol).putShort((short) 0);
        } else {
            packet.putInt(0x6000_0000)
                    .putShort((short) (payload.length + missing))
                    .put((byte) protocol)
                    .put((byte) 64);
        }
        return packet.put(source)
                .put(to.address().toInetAddress().getAddress())
                .put(payload)
                .array();
    }

    static byte[] udp(Endpoint from, Endpoint to, byte[] data) {
        ByteBuffer datagram = ByteBuffer.allocate(8 + data.length)
                .putShort((short) from.port())
                .putShort((short) to.port());
        return ip(
                from,
                to,
                UDP,
                datagram.putShort((short) datagram.capacity())
                        .putShort((short) 0)
                        .put(data)
                        .array(),
                0);
    }

    /** A query if the status is negative. A reply with the status 0 gives the address 10.0.0.2. */
    static byte[] dns(int id, String name, int status) {
        ByteBuffer message = ByteBuffer.allocate(512).putShort((short) id);
        message.putShort((short) (status < 0 ? 0x0100 : 0x8180 | status)).putShort((short) 1);
        message.putShort((short) (status == 0 ? 1 : 0)).putInt(0);
        for (String label : name.split("\\.", -1)) {
            message.put((byte) label.length()).put(label.getBytes(StandardCharsets.US_ASCII));
        }
        message.put((byte) 0).putInt(0x0001_0001);
        if (status == 0) {
            message.putShort((short) 0xc00c)
                    .putInt(0x0001_0001)
                    .putInt(60)
                    .putShort((short) 4)
                    .putInt(0x0a00_0002);
        }
        return Arrays.copyOf(message.array(), message.position());
    }

    /** An ICMP message that says that the packet's port, or else its host, cannot be reached. */
    void reject(byte[] packet, Endpoint sender, boolean port) {
        boolean v4 = packet[0] >> 4 == 4;
        ByteBuffer message = ByteBuffer.allocate(8 + packet.length)
                .put((byte) (v4 ? 3 : 1))
                .put((byte) (v4 ? (port ? 3 : 1) : (port ? 4 : 3)))
                .put(8, packet);
        send(ip(sender, sender, v4 ? 1 : 58, message.array(), 0), 0);
    }

    /** Lets two seconds pass, and ends the window. */
    public CallReport window() {
        pass(2_000);
        try {
            CallReport report = CallReport.parseFrom(endWindow().toByteString());
            reports.add(report);
            return report;
        } catch (InvalidProtocolBufferException invalid) {
            throw new AssertionError(invalid);
        }
    }

    CallReport endWindow() {
        CallReport.Builder report = CallReport.newBuilder();
        table.endWindow(micros, report);
        return report.build();
    }

    /** Ends a window. Returns the events of all windows so far, and the state at the end. */
    public CallCounts counts() {
        CallTotals totals = new CallTotals();
        window().getRowsList().forEach(row -> totals.addState(row.getCounts()));
        reports.forEach(report -> report.getRowsList().forEach(row -> totals.addEvents(row.getCounts(), 1)));
        return totals.build();
    }

    /** Each as "count KIND code operation: text", without the parts that are empty. */
    public static List<String> failures(CallCounts counts) {
        return counts.getFailuresList().stream()
                .map(each -> (each.getCount() + " " + each.getKind() + " " + each.getCode() + " " + each.getOperation())
                                .replaceAll(" +", " ")
                                .strip()
                        + (each.getText().isEmpty() ? "" : ": " + each.getText()))
                .toList();
    }
}
