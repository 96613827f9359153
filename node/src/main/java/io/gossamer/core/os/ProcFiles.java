package io.gossamer.core.os;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.OptionalLong;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads small files of /proc into one buffer, because a scan reads thousands. What is missing or forbidden is empty. For one thread. */
@NullMarked
public final class ProcFiles {
    private static final int BYTES_MAX = 8 << 20;

    private final String root;
    private byte[] buffer = new byte[8192];

    public ProcFiles(Path root) {
        this.root = root + "/";
    }

    public Path path(String name) {
        return Path.of(root + name);
    }

    /** The names in a directory, or null if it cannot be listed. */
    public String @Nullable [] list(String name) {
        return new File(root + name).list();
    }

    public String text(String name) {
        int length = read(name, false);
        return new String(buffer, 0, length, UTF_8);
    }

    /** Reads a file that the kernel hands over in one piece into {@link #buffer}, and returns its length. */
    public int readShort(String name) {
        return read(name, true);
    }

    /** Valid until the next read. */
    public byte[] buffer() {
        return buffer;
    }

    private int read(String name, boolean once) {
        try (InputStream in = new FileInputStream(root + name)) {
            int length = 0;
            for (int got = in.read(buffer); got > 0; got = in.read(buffer, length, buffer.length - length)) {
                length += got;
                if (once || length >= BYTES_MAX) {
                    break;
                }
                if (length == buffer.length) {
                    buffer = Arrays.copyOf(buffer, 2 * length);
                }
            }
            return length;
        } catch (IOException unavailable) {
            return 0;
        }
    }

    /** The number that follows {@code label} at the start of a line. */
    public static OptionalLong numberAfter(String text, String label) {
        int line = text.startsWith(label) ? 0 : text.indexOf("\n" + label) + 1;
        if (line == 0 && !text.startsWith(label)) {
            return OptionalLong.empty();
        }
        int start = line + label.length();
        while (start < text.length() && (text.charAt(start) == ' ' || text.charAt(start) == '\t')) {
            start++;
        }
        int end = start;
        while (end < text.length() && end - start < 18 && text.charAt(end) >= '0' && text.charAt(end) <= '9') {
            end++;
        }
        return end == start ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(text, start, end, 10));
    }

    /** The numbers of a file such as {@code sys/fs/file-nr}; empty if any word is not one. */
    public long[] numbers(String name) {
        try {
            return Arrays.stream(text(name).strip().split("\\s+"))
                    .mapToLong(Long::parseLong)
                    .toArray();
        } catch (NumberFormatException unavailable) {
            return new long[0];
        }
    }
}
