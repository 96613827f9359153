package io.gossamer.logs.helper;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.jna.Memory;
import com.sun.jna.Native;
import com.sun.jna.NativeLibrary;
import com.sun.jna.Pointer;
import io.gossamer.core.os.libc.LibC;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** A Unix socket that carries short texts, each with at most one descriptor, which Java's own sockets cannot pass. For one thread. */
final class MessageSocket implements AutoCloseable {
    /** Includes the start of the helper on a busy host. */
    private static final int TIMEOUT_SECONDS = 5;

    private static final int TEXT_BYTES_MAX = 4_096;
    private static final int AF_UNIX = 1;
    private static final int SOCK_SEQPACKET = 5;
    private static final int SOCK_CLOEXEC = 0x80000;
    private static final int SO_RCVTIMEO = 20;
    private static final int SO_SNDTIMEO = 21;
    private static final int SCM_RIGHTS = 1;
    private static final int MSG_NOSIGNAL = 0x4000;
    private static final int MSG_CMSG_CLOEXEC = 0x40000000;
    private static final short POLLIN = 1;
    private static final int ADDRESS_BYTES = 110;

    /** Offsets in {@link #memory}, which begins with a {@code struct msghdr}. */
    private static final int CONTROL_LENGTH = 40;

    private static final int VECTOR = 56;
    private static final int CONTROL = 72;
    private static final int TEXT = 96;

    /** Of a {@code struct cmsghdr} with one descriptor. The kernel closes any that do not fit. */
    private static final int CONTROL_BYTES = 20;

    record Message(String text, Optional<Descriptor> file) {}

    private static final class Calls {
        static {
            Native.register(Calls.class, NativeLibrary.getProcess());
        }

        static native int listen(int socket, int backlog);

        static native int accept4(int socket, long address, long addressBytes, int flags);

        static native long sendmsg(int socket, long message, int flags);
    }

    private final Descriptor socket;
    private final Memory memory = new Memory(TEXT + TEXT_BYTES_MAX);
    private final long address = Pointer.nativeValue(memory);

    MessageSocket(Descriptor socket) {
        this.socket = socket;
        memory.clear();
        memory.setLong(0, TIMEOUT_SECONDS);
        LibC.setsockopt(socket.number(), LibC.SOL_SOCKET, SO_RCVTIMEO, address, 16);
        LibC.setsockopt(socket.number(), LibC.SOL_SOCKET, SO_SNDTIMEO, address, 16);
    }

    static MessageSocket create() throws IOException {
        return new MessageSocket(Descriptor.of(LibC.socket(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0)));
    }

    void connect(Path path) throws IOException {
        writeAddress(path);
        Descriptor.checked(LibC.connect(socket.number(), address, ADDRESS_BYTES));
    }

    void listen(Path path) throws IOException {
        writeAddress(path);
        Descriptor.checked(LibC.bind(socket.number(), address, ADDRESS_BYTES));
        Descriptor.checked(Calls.listen(socket.number(), 8));
    }

    private void writeAddress(Path path) {
        memory.clear();
        memory.setShort(0, (short) AF_UNIX);
        memory.setString(2, path.toString(), UTF_8.name());
    }

    /** Empty if nobody connects in that time. */
    Optional<MessageSocket> accept(Duration patience) throws IOException {
        memory.setInt(0, socket.number());
        memory.setShort(4, POLLIN);
        return Descriptor.checked(LibC.poll(address, 1, (int) patience.toMillis())) == 0
                ? Optional.empty()
                : Optional.of(new MessageSocket(Descriptor.of(Calls.accept4(socket.number(), 0, 0, SOCK_CLOEXEC))));
    }

    void send(String text) throws IOException {
        send(new Message(text, Optional.empty()));
    }

    void send(Message message) throws IOException {
        byte[] bytes = message.text().getBytes(UTF_8);
        if (bytes.length > TEXT_BYTES_MAX) {
            throw new IOException("the path is too long");
        }
        writeHeader(bytes.length, message.file().isPresent());
        memory.write(TEXT, bytes, 0, bytes.length);
        message.file().ifPresent(file -> {
            memory.setLong(CONTROL, CONTROL_BYTES);
            memory.setInt(CONTROL + 8, LibC.SOL_SOCKET);
            memory.setInt(CONTROL + 12, SCM_RIGHTS);
            memory.setInt(CONTROL + 16, file.number());
        });
        Descriptor.checked(Calls.sendmsg(socket.number(), address, MSG_NOSIGNAL));
    }

    /** @param withFile whether to take a descriptor that comes with it, which the caller must then close */
    Message receive(boolean withFile) throws IOException {
        writeHeader(TEXT_BYTES_MAX, withFile);
        int length = (int) Descriptor.checked(LibC.recvmsg(socket.number(), address, MSG_CMSG_CLOEXEC));
        if (length == 0) {
            throw new IOException("the connection was closed");
        }
        boolean hasFile = memory.getLong(CONTROL_LENGTH) >= CONTROL_BYTES && memory.getInt(CONTROL + 12) == SCM_RIGHTS;
        return new Message(
                new String(memory.getByteArray(TEXT, length), UTF_8),
                hasFile ? Optional.of(new Descriptor(memory.getInt(CONTROL + 16))) : Optional.empty());
    }

    private void writeHeader(int textBytes, boolean withFile) {
        memory.clear(TEXT);
        memory.setLong(16, address + VECTOR);
        memory.setLong(24, 1);
        memory.setLong(32, withFile ? address + CONTROL : 0);
        memory.setLong(CONTROL_LENGTH, withFile ? CONTROL_BYTES : 0);
        memory.setLong(VECTOR, address + TEXT);
        memory.setLong(VECTOR + 8, textBytes);
    }

    @Override
    public void close() {
        socket.close();
        memory.close();
    }
}
