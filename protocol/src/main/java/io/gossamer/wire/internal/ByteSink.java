package io.gossamer.wire.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.CodedOutputStream;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/** An append-only buffer that writes protobuf's primitive encodings. Written bytes never change, so views need no copy. */
public final class ByteSink {
    public static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private byte[] bytes;
    private int size;

    public ByteSink() {
        this(256);
    }

    public ByteSink(int capacity) {
        bytes = new byte[capacity];
    }

    public int size() {
        return size;
    }

    public ByteSink varint(long value) {
        if ((value & ~0x7fL) != 0 || size == bytes.length) {
            return longVarint(value);
        }
        bytes[size++] = (byte) value;
        return this;
    }

    private ByteSink longVarint(long value) {
        reserve(CodedOutputStream.computeUInt64SizeNoTag(value));
        long rest = value;
        while ((rest & ~0x7fL) != 0) {
            bytes[size++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        bytes[size++] = (byte) rest;
        return this;
    }

    public ByteSink signed(long value) {
        return varint(CodedOutputStream.encodeZigZag64(value));
    }

    public ByteSink fixed64(long value) {
        reserve(Long.BYTES);
        LONGS.set(bytes, size, value);
        size += Long.BYTES;
        return this;
    }

    public ByteSink bigEndian64(long value) {
        return fixed64(Long.reverseBytes(value));
    }

    /** Appends the low eight bits. */
    public ByteSink octet(int value) {
        reserve(1);
        bytes[size++] = (byte) value;
        return this;
    }

    public ByteSink string(String value) {
        return bytes(value.getBytes(UTF_8));
    }

    public ByteSink bytes(byte[] value) {
        return slice(value, 0, value.length);
    }

    /** Appends what {@code other} holds from {@code offset} on, with its length. */
    public ByteSink tail(ByteSink other, int offset) {
        return slice(other.bytes, offset, other.size - offset);
    }

    public ByteBuffer view() {
        return ByteBuffer.wrap(bytes, 0, size);
    }

    /** The result must not be changed. */
    public byte[] toArray() {
        return size == bytes.length ? bytes : Arrays.copyOf(bytes, size);
    }

    /** Releases the unused capacity. */
    public void trim() {
        bytes = toArray();
    }

    /** Appends part of an array, with its length. */
    public ByteSink slice(byte[] source, int offset, int length) {
        return varint(length).raw(source, offset, length);
    }

    /** Appends bytes without their length. */
    public ByteSink raw(byte[] source) {
        return raw(source, 0, source.length);
    }

    private ByteSink raw(byte[] source, int offset, int length) {
        reserve(length);
        System.arraycopy(source, offset, bytes, size, length);
        size += length;
        return this;
    }

    private void reserve(int more) {
        if (size + more > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(size + more, bytes.length * 2));
        }
    }
}
