package io.gossamer.lab.stock;

import com.google.gson.JsonParseException;
import com.google.protobuf.ByteString;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.tukaani.xz.LZMA2Options;
import org.tukaani.xz.XZInputStream;
import org.tukaani.xz.XZOutputStream;

/**
 * The directory that holds one application's run: what its daemons received, what they sent to the webhook, and the {@link Truth}.
 *
 * <p>{@code received.bin.gz} is a gzip stream of frames in {@link DataOutputStream}'s encoding: the type as a byte, the time as a long,
 * the node as UTF, and the body after its length as an int. Both files can be read while the run goes on.
 */
public record Recording(Path directory) {
    /** Far above the 16 MiB that a daemon accepts; a larger length means a damaged file. */
    static final int BODY_BYTES_MAX = 64 << 20;

    /** What a frame's body is: an uncompressed OTLP export request, a webhook's JSON, or an {@code EvidenceFrame}. */
    public enum Type {
        TRACES(1),
        LOGS(2),
        METRICS(3),
        WEBHOOK(4),
        EVIDENCE(5);

        private final int code;

        Type(int code) {
            this.code = code;
        }

        private static Type of(int code) throws IOException {
            for (Type type : values()) {
                if (type.code == code) {
                    return type;
                }
            }
            throw new IOException("unknown frame type " + code);
        }
    }

    /** One request, with the wall-clock time of its receipt and the node that received it, or for a webhook, sent it. */
    public record Frame(Type type, long atMs, String node, ByteString body) {}

    /** Appends frames, each of which is readable once {@link #write} returns. Thread-safe. */
    public static final class Writer implements Closeable {
        private final DataOutputStream out;

        private Writer(Path file) throws IOException {
            out = new DataOutputStream(
                    new BufferedOutputStream(new GZIPOutputStream(Files.newOutputStream(file), 1 << 16, true)));
        }

        public synchronized void write(Frame frame) throws IOException {
            out.writeByte(frame.type().code);
            out.writeLong(frame.atMs());
            out.writeUTF(frame.node());
            out.writeInt(frame.body().size());
            frame.body().writeTo(out);
            out.flush();
        }

        /** Stamps the frame under the lock, so that the file is in order of time. */
        synchronized Frame writeNow(Type type, String node, ByteString body) throws IOException {
            Frame frame = new Frame(type, System.currentTimeMillis(), node, body);
            write(frame);
            return frame;
        }

        @Override
        public synchronized void close() throws IOException {
            out.close();
        }
    }

    /** The recording in a directory, or else those directly below it. Throws IllegalArgumentException if there is none. */
    public static List<Recording> findAll(Path directory) throws IOException {
        if (new Recording(directory).exists()) {
            return List.of(new Recording(directory));
        }
        List<Recording> found =
                below(directory).stream().filter(Recording::exists).toList();
        if (found.isEmpty()) {
            throw new IllegalArgumentException(directory + " holds no recording");
        }
        return found;
    }

    /** The recordings directly below a directory, including those of runs that failed to start. */
    public static List<Recording> below(Path directory) throws IOException {
        try (Stream<Path> children = Files.isDirectory(directory) ? Files.list(directory) : Stream.empty()) {
            return children.sorted()
                    .map(Recording::new)
                    .filter(each -> each.exists() || Files.exists(each.problems()))
                    .toList();
        }
    }

    /** Starts the frames again from empty. */
    public Writer create() throws IOException {
        Files.createDirectories(directory);
        Files.deleteIfExists(packed());
        return new Writer(received());
    }

    /** Compresses a finished recording with xz, which halves it. */
    public void pack() throws IOException {
        try (InputStream frames = new GZIPInputStream(Files.newInputStream(received()), 1 << 16);
                OutputStream out = new XZOutputStream(Files.newOutputStream(packed()), new LZMA2Options())) {
            frames.transferTo(out);
        }
        Files.delete(received());
    }

    /** Whether the directory holds a run. */
    public boolean exists() {
        return Files.exists(truthFile());
    }

    /** Passes on every whole frame in order. A file that is still growing, or was cut short, ends at its last whole frame. */
    public void read(Consumer<Frame> consumer) throws IOException {
        boolean isPacked = Files.exists(packed());
        try (InputStream file = new BufferedInputStream(Files.newInputStream(isPacked ? packed() : received()));
                DataInputStream in = new DataInputStream(
                        isPacked
                                ? new BufferedInputStream(new XZInputStream(file))
                                : new GZIPInputStream(file, 1 << 16))) {
            for (int code = in.read(); code >= 0; code = in.read()) {
                Type type = Type.of(code);
                long atMs = in.readLong();
                String node = in.readUTF();
                int length = in.readInt();
                if (length < 0 || length > BODY_BYTES_MAX) {
                    throw new IOException(received() + " is damaged: a frame has the length " + length);
                }
                byte[] body = new byte[length];
                in.readFully(body);
                consumer.accept(new Frame(type, atMs, node, ByteString.copyFrom(body)));
            }
        } catch (EOFException unfinished) {
            // Every whole frame has been passed on.
        }
    }

    /** The alerts of every webhook frame, in order. */
    public List<Notification> notifications() throws IOException {
        List<Notification> notifications = new ArrayList<>();
        read(frame -> {
            if (frame.type() == Type.WEBHOOK) {
                notifications.addAll(
                        Notification.parse(frame.atMs(), frame.body().toStringUtf8()));
            }
        });
        return notifications;
    }

    public Truth truth() throws IOException {
        try {
            return Truth.fromJson(Files.readString(truthFile()));
        } catch (JsonParseException | IllegalArgumentException | IllegalStateException invalid) {
            throw new IOException(truthFile() + " is invalid: " + invalid.getMessage(), invalid);
        }
    }

    /** Replaces the truth atomically. */
    public void write(Truth truth) throws IOException {
        Path next = Files.writeString(directory.resolve("truth.json.new"), truth.toJson());
        Files.move(next, truthFile(), StandardCopyOption.ATOMIC_MOVE);
    }

    /** The load generator's log. */
    Path requests() {
        return directory.resolve("requests.csv");
    }

    /** Markdown that an application's own steps wrote for the scoreboard. Most write none. */
    Path report() {
        return directory.resolve("report.md");
    }

    /** Steps that failed and scenarios that were disturbed, one a line. */
    Path problems() {
        return directory.resolve("problems.txt");
    }

    private Path received() {
        return directory.resolve("received.bin.gz");
    }

    private Path packed() {
        return directory.resolve("received.bin.xz");
    }

    private Path truthFile() {
        return directory.resolve("truth.json");
    }
}
