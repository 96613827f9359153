package io.gossamer.core.os.sockets;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Lists the sockets of this network namespace through sock_diag(7), which is much cheaper than /proc and names control groups. For one thread. */
@NullMarked
public final class DiagSockets implements TcpSocket.Source, AutoCloseable {
    private static final int HEADER = 16;
    private static final int REQUEST_BYTES = 72;
    private static final int ATTRIBUTES = HEADER + 72;
    private static final short SOCK_DIAG_BY_FAMILY = 20;
    private static final short NLMSG_ERROR = 2;
    private static final short NLMSG_DONE = 3;
    private static final short DUMP_REQUEST = 0x301;
    private static final short SINGLE_REQUEST = 1;
    private static final long NO_COOKIE = -1;
    private static final byte AF_INET = 2;
    private static final byte AF_INET6 = 10;
    private static final byte IPPROTO_TCP = 6;
    private static final short INET_DIAG_CGROUP_ID = 21;

    private static final short INET_DIAG_INFO = 2;
    private static final byte AF_UNIX = 1;
    private static final byte SOCK_STREAM = 1;
    private static final int UNIX_REQUEST_BYTES = HEADER + 24;
    private static final int UNIX_ATTRIBUTES = HEADER + 16;
    private static final int SHOW_NAME_PEER_QUEUES_UID = 0x55;
    private static final short UNIX_DIAG_NAME = 0;
    private static final short UNIX_DIAG_PEER = 2;
    private static final short UNIX_DIAG_RQLEN = 4;
    private static final short UNIX_DIAG_UID = 7;

    /** Offsets in {@code struct tcp_info}. */
    private static final int RETRANSMITS = 2;
    /** A SYN is repeated after a second, but the clients of caches give up sooner. This is what is left after the longest usual round trip. */
    private static final int SYN_TIMER_MILLIS_MAX = 700;

    private static final int LAST_DATA_SENT = 44;
    private static final int LAST_DATA_RECEIVED = 52;
    private static final int LAST_ACK_RECEIVED = 56;
    private static final int DATA_SEGMENTS_IN = 152;
    private static final int DATA_SEGMENTS_OUT = 156;
    private static final int SEND_WINDOW = 228;

    private interface MessageReader {
        void read(ByteBuffer chunk, int start, int length);
    }

    private @Nullable DiagSocket socket;

    @Override
    public void list(int states, Consumer<TcpSocket> each) throws IOException {
        if (socket == null) {
            socket = DiagSocket.open();
        }
        try {
            if (!dump(socket, AF_INET, states, each)) {
                throw new IOException("the kernel refuses to list TCP sockets");
            }
            dump(socket, AF_INET6, states, each); // refused where IPv6 is off
        } catch (IOException | RuntimeException e) {
            close(); // the rest of the answer would be taken for the next one
            throw e;
        }
    }

    private static boolean dump(DiagSocket socket, byte family, int states, Consumer<TcpSocket> each)
            throws IOException {
        socket.request()
                .put(0, new byte[REQUEST_BYTES])
                .putInt(0, REQUEST_BYTES)
                .putShort(4, SOCK_DIAG_BY_FAMILY)
                .putShort(6, DUMP_REQUEST)
                .put(HEADER, family)
                .put(HEADER + 1, IPPROTO_TCP)
                .put(HEADER + 2, (byte) (states == 1 << TcpSocket.LISTEN ? 0 : 1 << (INET_DIAG_INFO - 1)))
                .putInt(HEADER + 4, states);
        socket.send(REQUEST_BYTES);
        return receive(
                socket,
                ATTRIBUTES,
                (chunk, start, length) ->
                        each.accept(parse(chunk, chunk.duplicate().order(ByteOrder.BIG_ENDIAN), start, length)));
    }

    /** Looks up one connection, which costs the kernel no walk through its tables. It may give the listener at the local end instead. */
    public Optional<TcpSocket> find(HostAddress local, int localPort, HostAddress remote, int remotePort)
            throws IOException {
        return find(local, localPort, remote, remotePort, 0);
    }

    /** The same with what the connection is waiting for. */
    public Optional<TcpSocket> findWithProgress(HostAddress local, int localPort, HostAddress remote, int remotePort)
            throws IOException {
        return find(local, localPort, remote, remotePort, 1 << (INET_DIAG_INFO - 1));
    }

    private Optional<TcpSocket> find(
            HostAddress local, int localPort, HostAddress remote, int remotePort, int extensions) throws IOException {
        if (socket == null) {
            socket = DiagSocket.open();
        }
        byte[] own = local.toInetAddress().getAddress();
        ByteBuffer request = socket.request()
                .put(0, new byte[REQUEST_BYTES])
                .putInt(0, REQUEST_BYTES)
                .putShort(4, SOCK_DIAG_BY_FAMILY)
                .putShort(6, SINGLE_REQUEST)
                .put(HEADER, own.length == 4 ? AF_INET : AF_INET6)
                .put(HEADER + 1, IPPROTO_TCP)
                .put(HEADER + 2, (byte) extensions)
                .put(HEADER + 12, own)
                .put(HEADER + 28, remote.toInetAddress().getAddress())
                .putLong(HEADER + 48, NO_COOKIE);
        request.duplicate()
                .order(ByteOrder.BIG_ENDIAN)
                .putShort(HEADER + 8, (short) localPort)
                .putShort(HEADER + 10, (short) remotePort);
        socket.send(REQUEST_BYTES);
        ByteBuffer reply = socket.receive();
        return reply.limit() >= ATTRIBUTES && reply.getShort(4) == SOCK_DIAG_BY_FAMILY
                ? Optional.of(parse(reply, reply.duplicate().order(ByteOrder.BIG_ENDIAN), 0, reply.limit()))
                : Optional.empty();
    }

    /** Lists nothing if the kernel lacks unix_diag. */
    public void listUnix(Consumer<UnixSocket> each) throws IOException {
        if (socket == null) {
            socket = DiagSocket.open();
        }
        try {
            socket.request()
                    .put(0, new byte[UNIX_REQUEST_BYTES])
                    .putInt(0, UNIX_REQUEST_BYTES)
                    .putShort(4, SOCK_DIAG_BY_FAMILY)
                    .putShort(6, DUMP_REQUEST)
                    .put(HEADER, AF_UNIX)
                    .putInt(HEADER + 4, 1 << TcpSocket.LISTEN | 1 << TcpSocket.ESTABLISHED)
                    .putInt(HEADER + 12, SHOW_NAME_PEER_QUEUES_UID);
            socket.send(UNIX_REQUEST_BYTES);
            receive(socket, UNIX_ATTRIBUTES, (chunk, start, length) -> {
                if (chunk.get(start + HEADER + 1) == SOCK_STREAM) {
                    each.accept(parseUnix(chunk, start, length));
                }
            });
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    /** Reads a {@code struct unix_diag_msg}. */
    private static UnixSocket parseUnix(ByteBuffer chunk, int start, int length) {
        ByteBuffer attributes =
                chunk.slice(start + UNIX_ATTRIBUTES, length - UNIX_ATTRIBUTES).order(chunk.order());
        String name = StandardCharsets.UTF_8
                .decode(attribute(attributes, UNIX_DIAG_NAME))
                .toString();
        ByteBuffer queues = attribute(attributes, UNIX_DIAG_RQLEN);
        return new UnixSocket(
                chunk.get(start + HEADER + 2) == TcpSocket.LISTEN,
                name.split("\0", 2)[0],
                Integer.toUnsignedLong(chunk.getInt(start + HEADER + 4)),
                Integer.toUnsignedLong(intAt(attribute(attributes, UNIX_DIAG_PEER), 0, 0)),
                intAt(queues, 0, 0),
                intAt(queues, 4, 0),
                intAt(attribute(attributes, UNIX_DIAG_UID), 0, -1));
    }

    /** The content of a netlink attribute; empty if there is none. */
    private static ByteBuffer attribute(ByteBuffer attributes, short type) {
        for (int at = 0; at + 4 <= attributes.limit(); ) {
            int size = Math.max(4, Short.toUnsignedInt(attributes.getShort(at)));
            if (attributes.getShort(at + 2) == type && at + size <= attributes.limit()) {
                return attributes.slice(at + 4, size - 4).order(attributes.order());
            }
            at += (size + 3) & ~3;
        }
        return attributes.slice(0, 0);
    }

    private static int intAt(ByteBuffer content, int offset, int absent) {
        return offset + 4 <= content.limit() ? content.getInt(offset) : absent;
    }

    /**
     * The kernel counts in ticks of up to 10 ms, so on a fast network a request and the reply before or after it bear the same time. The
     * delayed acknowledgement, which comes alone only if no reply does, then tells which was last.
     */
    private static TcpSocket.Progress progress(ByteBuffer info, int state, int unacknowledged, int timerMillis) {
        if (info.limit() < LAST_ACK_RECEIVED + 4 || state == TcpSocket.LISTEN) {
            return TcpSocket.Progress.UNKNOWN;
        }
        int sent = info.getInt(LAST_DATA_SENT);
        int received = info.getInt(LAST_DATA_RECEIVED);
        int acknowledgedAfter = sent - info.getInt(LAST_ACK_RECEIVED);
        boolean neverAnswered = intAt(info, DATA_SEGMENTS_IN, 0) == 0 && intAt(info, DATA_SEGMENTS_OUT, 0) > 0;
        boolean waiting = neverAnswered
                || sent < received
                || (sent == received && acknowledgedAfter >= 20 && acknowledgedAfter <= 250);
        boolean unanswered = Byte.toUnsignedInt(info.get(RETRANSMITS)) >= (state == TcpSocket.SYN_SENT ? 1 : 3)
                || (state == TcpSocket.SYN_SENT && timerMillis <= SYN_TIMER_MILLIS_MAX);
        return new TcpSocket.Progress(
                waiting && state == TcpSocket.ESTABLISHED ? sent : 0,
                unanswered,
                intAt(info, SEND_WINDOW, 0) > 0 ? unacknowledged : 0);
    }

    private static boolean receive(DiagSocket socket, int lengthMin, MessageReader reader) throws IOException {
        while (true) {
            ByteBuffer chunk = socket.receive();

            for (int at = 0; chunk.limit() - at >= HEADER; ) {
                int length = chunk.getInt(at);
                short type = chunk.getShort(at + 4);
                if (length < HEADER || length > chunk.limit() - at) {
                    throw new IOException("a netlink message claims " + length + " bytes");
                }
                if (type == NLMSG_DONE || type == NLMSG_ERROR) {
                    return type == NLMSG_DONE && (length < HEADER + 4 || chunk.getInt(at + HEADER) >= 0);
                }
                if (type == SOCK_DIAG_BY_FAMILY && length >= lengthMin) {
                    reader.read(chunk, at, length);
                }
                at += (length + 3) & ~3;
            }
        }
    }

    /** Reads a {@code struct inet_diag_msg}. Ports and addresses are big-endian. */
    private static TcpSocket parse(ByteBuffer chunk, ByteBuffer wire, int start, int length) {
        ByteBuffer attributes =
                chunk.slice(start + ATTRIBUTES, length - ATTRIBUTES).order(chunk.order());
        ByteBuffer cgroup = attribute(attributes, INET_DIAG_CGROUP_ID);
        int message = start + HEADER;
        boolean v4 = chunk.get(message) == AF_INET;
        return new TcpSocket(
                chunk.get(message + 1),
                address(wire, message + 8, v4),
                Short.toUnsignedInt(wire.getShort(message + 4)),
                address(wire, message + 24, v4),
                Short.toUnsignedInt(wire.getShort(message + 6)),
                chunk.getInt(message + 56),
                chunk.getInt(message + 60),
                chunk.getInt(message + 64),
                Integer.toUnsignedLong(chunk.getInt(message + 68)),
                cgroup.limit() >= 8 ? cgroup.getLong(0) : 0,
                progress(
                        attribute(attributes, INET_DIAG_INFO),
                        chunk.get(message + 1),
                        chunk.getInt(message + 60),
                        chunk.getInt(message + 52)));
    }

    private static HostAddress address(ByteBuffer wire, int at, boolean v4) {
        return v4 ? HostAddress.ofInet(wire.getInt(at)) : new HostAddress(wire.getLong(at), wire.getLong(at + 8));
    }

    @Override
    public void close() {
        if (socket != null) {
            socket.close();
            socket = null;
        }
    }
}
