package io.gossamer.core.rpc;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.util.HexFormat;

/** Buffers JSON text as UTF-8. Strings are escaped as protobuf's printer escapes them, which is safe within HTML. Not thread-safe. */
final class JsonSink {
    /** By ASCII character; empty if it stands for itself. */
    private static final byte[][] ESCAPES = new byte[128][];

    static {
        for (char c = 0; c < ESCAPES.length; c++) {
            int named = "\"\\\b\f\n\r\t".indexOf(c);
            String numbered = c < ' ' || "<>&='".indexOf(c) >= 0 ? numbered(c) : "";
            ESCAPES[c] = (named < 0 ? numbered : "\\" + "\"\\bfnrt".charAt(named)).getBytes(UTF_8);
        }
    }

    private final OutputStream out;
    private final byte[] buffer = new byte[4_096];
    private int size;

    JsonSink(OutputStream out) {
        this.out = out;
    }

    private static String numbered(char c) {
        return "\\u" + HexFormat.of().toHexDigits(c);
    }

    void write(char ascii) throws IOException {
        if (size == buffer.length) {
            drain();
        }
        buffer[size++] = (byte) ascii;
    }

    void write(String json) throws IOException {
        write(json.getBytes(UTF_8));
    }

    void write(byte[] json) throws IOException {
        write(json, 0, json.length);
    }

    private void write(byte[] json, int from, int to) throws IOException {
        for (int at = from; at < to; ) {
            if (size == buffer.length) {
                drain();
            }
            int length = Math.min(to - at, buffer.length - size);
            System.arraycopy(json, at, buffer, size, length);
            size += length;
            at += length;
        }
    }

    /** Quotes and escapes valid UTF-8. */
    void writeString(byte[] text, int from, int to) throws IOException {
        write('"');
        int written = from;
        for (int at = from; at < to; at++) {
            byte next = text[at];
            if (next >= 0 && ESCAPES[next].length > 0) {
                write(text, written, at);
                write(ESCAPES[next]);
                written = at + 1;
            } else if (next == (byte) 0xe2 && text[at + 1] == (byte) 0x80 && (text[at + 2] & 0xfe) == 0xa8) {
                // The line and paragraph separators end a line in JavaScript.
                write(text, written, at);
                write(numbered((char) (0x2028 + (text[at + 2] & 1))));
                written = at + 3;
            }
        }
        write(text, written, to);
        write('"');
    }

    void drain() throws IOException {
        out.write(buffer, 0, size);
        size = 0;
    }
}
