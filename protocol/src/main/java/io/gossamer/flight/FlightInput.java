package io.gossamer.flight;

import com.google.protobuf.CodedInputStream;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/** Reads a recording with protobuf's decoder, and reports damage as a {@link FlightFormatException}. */
@NullMarked
final class FlightInput {
    private interface Read<T> {
        T get() throws IOException;
    }

    private final CodedInputStream in;
    private final int length;

    FlightInput(byte[] bytes) {
        in = CodedInputStream.newInstance(bytes);
        length = bytes.length;
    }

    boolean isAtEnd() {
        return read(in::isAtEnd);
    }

    int get() {
        return read(in::readRawByte) & 0xff;
    }

    long getVar() {
        return read(in::readUInt64);
    }

    long getZigZag() {
        return read(in::readSInt64);
    }

    long getLong() {
        return Long.reverseBytes(read(in::readFixed64));
    }

    /** A count of things that each take at least one byte. */
    int getSize() {
        long size = getVar();
        if (size < 0 || size > length - in.getTotalBytesRead()) {
            throw new FlightFormatException("a length exceeds the remaining data");
        }
        return (int) size;
    }

    byte[] getBytes() {
        return read(in::readByteArray);
    }

    String getText() {
        return read(in::readString);
    }

    private static <T> T read(Read<T> read) {
        try {
            return read.get();
        } catch (IOException damaged) {
            throw new FlightFormatException("it is truncated or damaged", damaged);
        }
    }
}
