package io.gossamer.text;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Reads user-supplied text with any line ends: UTF-8, or UTF-16 with a byte order mark. */
public final class TextFiles {
    /** Applies to pipes and devices as well as to regular files. */
    public static final int BYTES_MAX = 1 << 20;

    private static final Set<String> STANDARD_INPUT = Set.of("/dev/stdin", "/dev/fd/0", "/proc/self/fd/0");

    private static final int REMEMBERED_MAX = 10_000;
    private static final Set<Path> READ = ConcurrentHashMap.newKeySet();

    private TextFiles() {}

    /** The files that this process has read here. In a daemon, these are its configuration, secrets and keys. */
    public static Set<Path> filesRead() {
        return Set.copyOf(READ);
    }

    /** Adds a directory of secrets to {@link #filesRead}, since its files are read only when they are needed. */
    public static void reserve(Path directory) {
        READ.add(directory.toAbsolutePath());
    }

    /**
     * Returns the text with LF line ends and no byte order mark.
     *
     * @throws IOException with a message for the user that does not repeat the path
     */
    public static String read(Path file) throws IOException {
        if (Files.isDirectory(file)) {
            throw new IOException("is a directory, not a file");
        }
        // Opening standard input by name fails for a socket, and for a pipe or file that another user opened.
        if (STANDARD_INPUT.contains(file.toString()) && !(Files.isRegularFile(file) && Files.isReadable(file))) {
            return readAll(System.in);
        }
        try (InputStream in = Files.newInputStream(file)) {
            if (READ.size() < REMEMBERED_MAX) {
                READ.add(file.toAbsolutePath());
            }
            return readAll(in);
        } catch (NoSuchFileException missing) {
            throw new IOException("no such file", missing);
        } catch (AccessDeniedException denied) {
            throw new IOException("permission denied", denied);
        }
    }

    private static String readAll(InputStream in) throws IOException {
        byte[] bytes = in.readNBytes(BYTES_MAX + 1);
        if (bytes.length > BYTES_MAX) {
            throw new IOException("larger than 1MiB");
        }
        return decode(bytes);
    }

    /** Like {@link #read}, for bytes already in memory. */
    public static String decode(byte[] bytes) throws IOException {
        CharBuffer decoded = CharBuffer.allocate(bytes.length);
        boolean marked = bytes.length >= 2 && (bytes[0] ^ bytes[1]) == 1 && (bytes[0] & 0xfe) == 0xfe;
        boolean malformed = (marked ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8)
                .newDecoder()
                .decode(ByteBuffer.wrap(bytes), decoded, true)
                .isError();
        String text = decoded.flip().toString().replace("\r\n", "\n").replace('\r', '\n');
        if (text.indexOf(0) == 0 || text.indexOf(0) == 1) {
            throw new IOException(
                    "it starts with a zero byte, as UTF-16 without a byte order mark does; save the file as UTF-8");
        }
        if (malformed) {
            long line = 1 + text.chars().filter(c -> c == '\n').count();
            throw new IOException("line " + line + " is not UTF-8 or UTF-16 text; save the file as UTF-8");
        }
        int start = text.startsWith("\uFEFF") ? 1 : 0;
        int end = text.length() - (text.endsWith("\032") ? 1 : 0); // the end-of-file mark of DOS tools
        return text.substring(start, end);
    }
}
