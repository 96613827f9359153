package io.gossamer.storage.trace;

import io.gossamer.wire.internal.ByteSink;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Who uses a segment's space, in bytes before compression.
 *
 * @param moved whether its records arrived earlier and were moved here to escape eviction
 */
record SegmentUsage(boolean moved, Map<String, Long> bytesByService) {
    private static final int TYPICAL_ROW_BYTES = 100;

    /** Segments written before 0.3.0 have no record of their usage, so their rows are divided evenly among their shapes. */
    static SegmentUsage read(SegmentRef ref) throws IOException {
        Map<String, Long> bytes = new HashMap<>();
        try {
            ByteSource in = new ByteSource(ref.source().load(Part.USAGE));
            boolean moved = in.varint32() != 0;
            while (in.hasMore()) {
                bytes.put(in.string(), (long) in.varint32());
            }
            return new SegmentUsage(moved, bytes);
        } catch (SegmentRef.ExpiredException absent) {
            List<Segment.Shape> shapes = Segment.readShapes(ref.source().load(Part.SHAPES));
            long each = (long) TYPICAL_ROW_BYTES * ref.info().rows() / Math.max(1, shapes.size());
            shapes.forEach(shape -> bytes.merge(shape.name().service(), each, Long::sum));
            return new SegmentUsage(false, bytes);
        }
    }

    byte[] encode() {
        ByteSink out = new ByteSink().varint(moved ? 1 : 0);
        bytesByService.forEach((service, bytes) -> {
            out.string(service);
            out.varint(bytes);
        });
        return out.toArray();
    }
}
