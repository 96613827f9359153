package io.gossamer.workloads.docker.helper;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Decodes the engine's reply to a request for logs with timestamps. For one thread. */
final class LogFrames implements Closeable {
    private static final int HEADER_BYTES = 8;
    private static final int STDERR = 2;
    private static final int PART_BYTES = 16 << 10;

    /** The engine cuts lines at 16 KiB, and escaping can make a part three times as long. */
    private static final int FRAME_BYTES_MAX = 256 << 10;

    /** Podman gives each part of a long line a time of its own. */
    private static final Pattern PART_TIME =
            Pattern.compile("(?<=.)\\d{4}-\\d\\d-\\d\\dT[\\d:]{8}\\.\\d{9}(?:Z|[+-]\\d\\d:\\d\\d) ");

    /** @param text one character for each byte, without a line ending */
    record Frame(String time, boolean stderr, boolean partial, String text) {}

    private final InputStream in;
    private final boolean tty;
    private final boolean podman;
    /** The time of a terminal's line that has not ended yet, or empty. */
    private String unfinished = "";

    /** @param tty whether the container has a terminal, whose output comes without headers */
    LogFrames(InputStream in, boolean tty, boolean podman) {
        this.podman = podman;
        this.in = in;
        this.tty = tty;
    }

    /** Null at the end. A record that the end cuts short is left for the next request. */
    @Nullable
    Frame next() throws IOException {
        if (tty) {
            return nextOfTerminal();
        }
        byte[] header = in.readNBytes(HEADER_BYTES);
        if (header.length < HEADER_BYTES) {
            return null;
        }
        int length = ByteBuffer.wrap(header).getInt(4);
        if (length < 0 || length > FRAME_BYTES_MAX) {
            throw new IOException("the engine sent a record of " + length + " bytes");
        }
        String body = new String(in.readNBytes(length), ISO_8859_1);
        if (header[0] > STDERR) {
            throw new IOException(body.strip());
        }
        return body.length() < length ? null : frame(body, header[0] == STDERR);
    }

    private @Nullable Frame nextOfTerminal() throws IOException {
        String line = Engine.readLine(in, FRAME_BYTES_MAX);
        if (!line.endsWith("\n") && line.length() < FRAME_BYTES_MAX) {
            return null;
        }
        Frame frame = frame(unfinished + line, false);
        String stamp = frame.time() + " ";
        unfinished = frame.partial() ? stamp : "";
        // Each part of a long line begins with a time, which for Docker is that line's.
        String text = podman
                ? PART_TIME.matcher(frame.text()).replaceAll("")
                : frame.text().replace(stamp, "");
        return new Frame(frame.time(), false, frame.partial(), text);
    }

    private Frame frame(String body, boolean stderr) throws IOException {
        int space = body.indexOf(' ');
        if (space < 0 || !body.startsWith("T", 10)) {
            throw new IOException("the engine sent a record without a time");
        }
        int ending = body.endsWith("\r\n") ? 2 : body.endsWith("\n") ? 1 : 0;
        return new Frame(
                body.substring(0, space),
                stderr,
                // Podman's parts have any size. Docker's local driver gives the last part of a long line no line ending
                // either.
                ending == 0 && (podman || body.length() - space > PART_BYTES),
                body.substring(space + 1, body.length() - ending).replace('\n', ' '));
    }

    /** Whether the next record may have to be waited for. */
    boolean isIdle() throws IOException {
        return in.available() == 0;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
