package io.gossamer.storage.series;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;

/** A cursor over a byte array that grows when written to. Reading beyond the array throws {@link IndexOutOfBoundsException}. */
final class Bytes {
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    byte[] array;
    int position;

    Bytes(int capacity) {
        array = new byte[capacity];
    }

    Bytes(byte[] array) {
        this.array = array;
    }

    static long zigzag(long value) {
        return value << 1 ^ value >> 63;
    }

    static long unzigzag(long value) {
        return value >>> 1 ^ -(value & 1);
    }

    /** Bytes that have been written stay unchanged in the old array, so a reader may keep it. */
    void reserve(int more) {
        if (position + more > array.length) {
            array = Arrays.copyOf(array, Math.max(position + more, array.length + array.length / 2));
        }
    }

    Bytes putByte(int value) {
        reserve(1);
        array[position++] = (byte) value;
        return this;
    }

    Bytes putVarint(long value) {
        long rest = value;
        for (; (rest & ~0x7fL) != 0; rest >>>= 7) {
            putByte((int) rest | 0x80);
        }
        return putByte((int) rest);
    }

    Bytes putSigned(long value) {
        return putVarint(zigzag(value));
    }

    Bytes putLong(long value) {
        reserve(Long.BYTES);
        LONGS.set(array, position, value);
        position += Long.BYTES;
        return this;
    }

    Bytes putBytes(byte[] value) {
        putVarint(value.length).reserve(value.length);
        System.arraycopy(value, 0, array, position, value.length);
        position += value.length;
        return this;
    }

    Bytes putString(String value) {
        return putBytes(value.getBytes(StandardCharsets.UTF_8));
    }

    int getByte() {
        return array[position++] & 0xff;
    }

    long getVarint() {
        long value = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = array[position++];
            value |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return value;
            }
        }
    }

    /** Reads a number from zero to {@code max}. */
    int getCount(int max) {
        return (int) Objects.checkIndex(getVarint(), max + 1L);
    }

    long getSigned() {
        return unzigzag(getVarint());
    }

    long getLong() {
        position += Long.BYTES;
        return (long) LONGS.get(array, position - Long.BYTES);
    }

    /** The eight bytes at an index, with zeros beyond the array. */
    long peekLong(int index) {
        if (index + Long.BYTES <= array.length) {
            return (long) LONGS.get(array, index);
        }
        long value = 0;
        for (int i = array.length - 1; i >= index; i--) {
            value = value << 8 | (array[i] & 0xff);
        }
        return value;
    }

    byte[] getBytes() {
        int length = getCount(array.length);
        Objects.checkFromIndexSize(position, length, array.length);
        position += length;
        return Arrays.copyOfRange(array, position - length, position);
    }

    String getString() {
        return new String(getBytes(), StandardCharsets.UTF_8);
    }

    byte[] toArray() {
        return Arrays.copyOf(array, position);
    }
}
