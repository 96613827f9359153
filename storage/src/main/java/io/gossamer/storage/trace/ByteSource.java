package io.gossamer.storage.trace;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.WireFormat;
import io.gossamer.wire.internal.ByteSink;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Reads protobuf's primitive encodings from part of an array. Unlike {@link CodedInputStream}, it exposes positions, so that a caller
 * can hash or compare bytes in place. Not thread-safe.
 */
public final class ByteSource {
    private final byte[] bytes;
    private int position;
    private int limit;

    public ByteSource(byte[] bytes, int position, int limit) {
        this.bytes = bytes;
        this.position = position;
        this.limit = limit;
    }

    /** Reads what remains of a heap buffer, without moving it. */
    public ByteSource(ByteBuffer buffer) {
        this(buffer.array(), buffer.arrayOffset() + buffer.position(), buffer.arrayOffset() + buffer.limit());
    }

    public byte[] array() {
        return bytes;
    }

    public int position() {
        return position;
    }

    public int remaining() {
        return limit - position;
    }

    public boolean hasMore() {
        return position < limit;
    }

    /** The bytes up to the limit, not copied. */
    public ByteBuffer view() {
        return ByteBuffer.wrap(bytes, position, remaining());
    }

    /** The low 32 bits of a varint. */
    public int varint32() throws IOException {
        return position < limit && bytes[position] >= 0 ? bytes[position++] : (int) varint();
    }

    public long varint() throws IOException {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE && position < limit; shift += 7) {
            byte next = bytes[position++];
            value |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return value;
            }
        }
        throw malformed();
    }

    long signed() throws IOException {
        return CodedInputStream.decodeZigZag64(wideVarint());
    }

    /** Reads up to eight bytes without a branch per byte. That is faster where lengths vary, as those of times do. */
    private long wideVarint() throws IOException {
        long word = limit - position < Long.BYTES ? -1 : (long) ByteSink.LONGS.get(bytes, position);
        long lastBytes = ~word & 0x8080808080808080L;
        if (lastBytes == 0) {
            return varint();
        }
        position += (Long.numberOfTrailingZeros(lastBytes) + 1) >>> 3;
        word &= (lastBytes ^ (lastBytes - 1)) & 0x7f7f7f7f7f7f7f7fL;
        word = (word & 0x007f007f007f007fL) | ((word & 0x7f007f007f007f00L) >>> 1);
        word = (word & 0x00003fff00003fffL) | ((word & 0x3fff00003fff0000L) >>> 2);
        return (word & 0x000000000fffffffL) | ((word & 0x0fffffff00000000L) >>> 4);
    }

    public long fixed64() throws IOException {
        skip(Long.BYTES);
        return (long) ByteSink.LONGS.get(bytes, position - Long.BYTES);
    }

    /** Reads a length and that much text. */
    public String string() throws IOException {
        return text(varint32());
    }

    /** Invalid UTF-8 becomes U+FFFD. */
    public String text(int length) throws IOException {
        skip(length);
        return new String(bytes, position - length, length, UTF_8);
    }

    public byte[] copy(int length) throws IOException {
        skip(length);
        return Arrays.copyOfRange(bytes, position - length, position);
    }

    /** Reads a length and confines reading to that many bytes. Returns the argument for {@link #leave}. */
    public int enter() throws IOException {
        int outerLimit = limit;
        limit = endOf(varint32());
        return outerLimit;
    }

    /** Moves to the end of the field that was entered. */
    public void leave(int outerLimit) {
        position = limit;
        limit = outerLimit;
    }

    public void skip(int length) throws IOException {
        position = endOf(length);
    }

    /** Skips the value of a field whose tag has been read. */
    public void skipField(int tag) throws IOException {
        if (WireFormat.getTagFieldNumber(tag) == 0) {
            throw malformed();
        }
        switch (WireFormat.getTagWireType(tag)) {
            case WireFormat.WIRETYPE_VARINT -> varint();
            case WireFormat.WIRETYPE_FIXED32 -> skip(Integer.BYTES);
            case WireFormat.WIRETYPE_FIXED64 -> skip(Long.BYTES);
            case WireFormat.WIRETYPE_LENGTH_DELIMITED -> skip(varint32());
            case WireFormat.WIRETYPE_START_GROUP -> {
                CodedInputStream group = CodedInputStream.newInstance(bytes, position, remaining());
                group.skipField(tag);
                skip(group.getTotalBytesRead());
            }
            default -> throw malformed();
        }
    }

    private int endOf(int length) throws IOException {
        if (length < 0 || length > limit - position) {
            throw malformed();
        }
        return position + length;
    }

    private IOException malformed() {
        return new InvalidProtocolBufferException("invalid or truncated protobuf at byte " + position);
    }
}
