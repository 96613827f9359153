package io.gossamer.metrics.export;

import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Set;

/**
 * How far a batch has come. A retry or a restart builds the same requests from it, and skips those that are done. Otherwise a request
 * would mix new samples with repeated ones, and Prometheus rejects such a request whole.
 *
 * @param end the position in the log after the batch, or {@link Long#MAX_VALUE} if no batch has begun
 * @param done the digests of the requests that the store has answered for good
 */
record Checkpoint(long end, Set<Long> done) {
    static Checkpoint decode(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        long end = in.remaining() >= Long.BYTES ? in.getLong() : Long.MAX_VALUE;
        Set<Long> done = new HashSet<>();
        while (in.remaining() >= Long.BYTES) {
            done.add(in.getLong());
        }
        return new Checkpoint(end, done);
    }

    byte[] encode() {
        ByteBuffer out = ByteBuffer.allocate(Long.BYTES * (1 + done.size())).putLong(end);
        done.forEach(out::putLong);
        return out.array();
    }
}
