package io.gossamer.logs.follow;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** The encoding of a log file. Lines are found in its bytes, so that positions stay exact. */
final class LogEncoding {
    static final LogEncoding UTF_8 = new LogEncoding(StandardCharsets.UTF_8, 1);
    private static final LogEncoding UTF_16LE = new LogEncoding(StandardCharsets.UTF_16LE, 2);
    private static final LogEncoding UTF_16BE = new LogEncoding(StandardCharsets.UTF_16BE, 2);

    /** How much of a file {@link #of} needs. */
    static final int HEAD_BYTES = 4;

    private static final char BYTE_ORDER_MARK = 0xfeff;

    final Charset charset;
    /** The bytes in a code unit. */
    final int width;

    private final char terminator;

    private LogEncoding(Charset charset, int width) {
        this(charset, width, '\n');
    }

    private LogEncoding(Charset charset, int width, char terminator) {
        this.terminator = terminator;
        this.charset = charset;
        this.width = width;
    }

    /** The configured encoding, or else that of the byte order mark, or UTF-8. A file that was truncated keeps the one that it had before. */
    static LogEncoding of(Optional<Charset> configured, byte[] head, LogEncoding before) throws IOException {
        Optional<Charset> exact = configured.filter(charset -> !charset.equals(StandardCharsets.UTF_16));
        if (exact.isPresent()) {
            return new LogEncoding(exact.get(), exact.get().name().startsWith("UTF-16") ? 2 : 1);
        }
        for (LogEncoding wide : List.of(UTF_16LE, UTF_16BE)) {
            if (wide.unit(head, 0) == BYTE_ORDER_MARK) {
                return wide;
            }
        }
        if (before.width == 1 && (head[0] == 0) != (head[1] == 0) && (head[2] == 0) != (head[3] == 0)) {
            throw new IOException(
                    "it has zero bytes, as UTF-16 without a byte order mark does; set its encoding to UTF-16LE or UTF-16BE");
        }
        return head[0] == 0 || head[1] == 0 ? before : UTF_8;
    }

    private int unit(byte[] bytes, int at) {
        if (width == 1) {
            return bytes[at] & 0xff;
        }
        int high = charset.equals(StandardCharsets.UTF_16LE) ? 1 : 0;
        return ((bytes[at + high] & 0xff) << 8) | (bytes[at + 1 - high] & 0xff);
    }

    /** Bytes without any line feed have their lines ended by carriage returns. Elsewhere, one is part of its line, as in a progress bar. */
    LogEncoding forLinesOf(byte[] bytes, int length) {
        int whole = length - length % width;
        return lineEnd(bytes, 0, whole) < whole ? this : new LogEncoding(charset, width, '\r');
    }

    /** The index of the next line end, or {@code length}, which must be a multiple of the width. */
    int lineEnd(byte[] bytes, int start, int length) {
        int end = start;
        if (width == 1) {
            while (end < length && bytes[end] != terminator) {
                end++;
            }
        } else {
            while (end < length && unit(bytes, end) != terminator) {
                end += width;
            }
        }
        return end;
    }

    /** The index after the last line end, or zero. */
    int wholeLinesEnd(byte[] bytes, int length) {
        int end = length - length % width;
        while (end > 0 && unit(bytes, end - width) != terminator) {
            end -= width;
        }
        return end;
    }

    /** A line without its byte order mark and carriage return, and without the zeros that truncation leaves if a writer does not append. */
    String decode(byte[] bytes, int lineStart, int lineEnd) {
        int start = lineStart;
        while (start < lineEnd && unit(bytes, start) == 0) {
            start += width;
        }
        int end = lineEnd > start && unit(bytes, lineEnd - width) == '\r' ? lineEnd - width : lineEnd;
        String line = new String(bytes, start, end - start, charset);
        return !line.isEmpty() && line.charAt(0) == BYTE_ORDER_MARK ? line.substring(1) : line;
    }
}
