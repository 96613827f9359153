package io.gossamer.storage.trace;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.UnsafeByteOperations;
import java.util.Arrays;

/** An append-only buffer that writes protobuf's primitive encodings. Written bytes never change, so views need no copy. */
final class ByteSink {
    private byte[] bytes = new byte[256];
    private int size;

    int size() {
        return size;
    }

    ByteSink varint(long value) {
        reserve(10);
        long rest = value;
        while ((rest & ~0x7fL) != 0) {
            bytes[size++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        bytes[size++] = (byte) rest;
        return this;
    }

    ByteSink signed(long value) {
        return varint(CodedOutputStream.encodeZigZag64(value));
    }

    ByteSink fixed64(long value) {
        reserve(Long.BYTES);
        for (int shift = 0; shift < Long.SIZE; shift += 8) {
            bytes[size++] = (byte) (value >>> shift);
        }
        return this;
    }

    ByteSink string(String value) {
        return bytes(value.getBytes(UTF_8));
    }

    ByteSink bytes(byte[] value) {
        return slice(value, 0, value.length);
    }

    /** Appends what {@code other} holds from {@code offset} on, with its length. */
    ByteSink tail(ByteSink other, int offset) {
        return slice(other.bytes, offset, other.size - offset);
    }

    ByteString view() {
        return UnsafeByteOperations.unsafeWrap(bytes, 0, size);
    }

    byte[] toArray() {
        return Arrays.copyOf(bytes, size);
    }

    private ByteSink slice(byte[] source, int offset, int length) {
        varint(length);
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
