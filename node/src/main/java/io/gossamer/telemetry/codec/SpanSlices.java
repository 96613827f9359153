package io.gossamer.telemetry.codec;

import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.ByteSource;
import io.gossamer.storage.trace.SpanRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Hands over the spans of a protobuf request a slice at a time. A large request that is decoded whole outlives young garbage
 * collections, and the full collections that follow pause probing.
 */
public final class SpanSlices {
    private static final int SLICE_SPANS = 512;

    /** A wire format. */
    public interface Decoder {
        void read(ByteSource in, DecodeBudget budget, Sink<SpanRecord> spans) throws IOException, StorageException;
    }

    /** Receives what has been decoded. */
    public interface Sink<T> {
        void accept(T decoded) throws IOException, StorageException;
    }

    /** What a first pass over a request found. */
    private static final class Census implements Sink<SpanRecord> {
        int spans;
        boolean anyUntimed;

        @Override
        public void accept(SpanRecord span) throws TooLargeException {
            DecodeBudget.checkRecords(++spans);
            anyUntimed |= span.startNanos() == 0;
        }
    }

    private SpanSlices() {}

    /** Passes on nothing if any part of the request is malformed or exceeds a limit. */
    public static void read(ByteBuffer body, Decoder decoder, Sink<List<SpanRecord>> slices)
            throws IOException, StorageException {
        int sliceSpans = sliceSpans(body, decoder);
        List<SpanRecord> slice = new ArrayList<>();
        decoder.read(new ByteSource(body), DecodeBudget.unlimited(), span -> {
            if (slice.size() == sliceSpans) {
                slices.accept(List.copyOf(slice));
                slice.clear();
            }
            slice.add(span);
        });
        DecodeBudget.checkRecords(slice.size());
        slices.accept(slice);
    }

    private static int sliceSpans(ByteBuffer body, Decoder decoder) throws IOException, StorageException {
        if (body.remaining() <= DecodeBudget.SMALL_BODY_BYTES) {
            return Integer.MAX_VALUE;
        }
        Census census = new Census();
        decoder.read(new ByteSource(body), new DecodeBudget(), census);
        // The store indexes a span without a timestamp by the others of its trace, so they must stay together.
        return census.anyUntimed ? Integer.MAX_VALUE : SLICE_SPANS;
    }
}
