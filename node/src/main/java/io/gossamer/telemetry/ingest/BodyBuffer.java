package io.gossamer.telemetry.ingest;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** Holds the body that is being decoded. The array is reused, so that bodies do not fill the old generation. Confined to the ingest thread. */
final class BodyBuffer {
    private static final int INITIAL_BYTES = 64 << 10;
    private static final int RETAINED_BYTES_MAX = 4 << 20;

    private byte[] retained = {};

    /** Reads a stream to its end, or throws a {@link Refusal}. The result is valid until the next call. */
    ByteBuffer read(InputStream in, int bytesMax) throws IOException {
        byte[] bytes = retained;
        int length = in.readNBytes(bytes, 0, bytes.length);
        while (length == bytes.length && length <= bytesMax) {
            long wanted = Math.max(Math.max(INITIAL_BYTES, 2L * length), length + 1L + in.available());
            bytes = Arrays.copyOf(
                    bytes, (int) Math.min(wanted, length < RETAINED_BYTES_MAX ? RETAINED_BYTES_MAX : bytesMax + 1L));
            if (bytes.length <= RETAINED_BYTES_MAX) {
                retained = bytes;
            }
            length += in.readNBytes(bytes, length, bytes.length - length);
        }
        if (length > bytesMax) {
            throw Refusal.tooLarge(bytesMax);
        }
        return ByteBuffer.wrap(bytes, 0, length);
    }
}
