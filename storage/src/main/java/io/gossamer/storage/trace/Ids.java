package io.gossamer.storage.trace;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.nio.ByteBuffer;

/** Converts span ids between OTLP bytes and numbers. An absent id is zero. */
public final class Ids {
    private Ids() {}

    public static long toLong(ByteString id) {
        return endingAt(id, id.size());
    }

    public static ByteString toBytes(long id) {
        return id == 0
                ? ByteString.EMPTY
                : UnsafeByteOperations.unsafeWrap(
                        ByteBuffer.allocate(Long.BYTES).putLong(id).array());
    }

    static long endingAt(ByteString id, int end) {
        long value = 0;
        for (int i = Math.max(0, end - Long.BYTES); i < end; i++) {
            value = value << 8 | id.byteAt(i) & 0xff;
        }
        return value;
    }
}
