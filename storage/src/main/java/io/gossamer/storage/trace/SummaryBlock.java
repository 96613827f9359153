package io.gossamer.storage.trace;

import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * The encoded summary of the segments whose ids differ only in their last four bits. Immutable.
 *
 * @param links a varint for each trace that a segment links to: 28 bits of the trace's hash and the last four of the segment's id
 * @param body four sections, each with its length: strings, groups, cells, and the spans of the sampled traces
 */
@SuppressWarnings("ArrayRecordComponent") // never compared or changed
record SummaryBlock(byte[] links, byte[] body) {
    static final int SEGMENTS = 16;

    static final int ENTRY = 1;
    static final int LINKED = 2;
    /** Flags of a sampled span, beside those of {@link Row}. */
    static final int SAME_TRACE = 32;

    static final int SAME_INSTANCE = 64;

    static long linkEntry(TraceId target, int segment) {
        return (Hashes.of(target) >>> 36) * SEGMENTS + segment % SEGMENTS;
    }

    /** The segments that may link to a trace, by their position in the block. */
    static BitSet segmentsLinkingTo(byte[] links, TraceId target) throws IOException {
        BitSet segments = new BitSet();
        long first = linkEntry(target, 0);
        for (ByteSource in = new ByteSource(ByteBuffer.wrap(links)); in.hasMore(); ) {
            long position = in.varint() - first;
            if (position >= 0 && position < SEGMENTS) {
                segments.set((int) position);
            }
        }
        return segments;
    }

    void forEachCell(BiConsumer<SpanGroup, SummaryCell> visitor) throws IOException {
        ByteSource in = new ByteSource(ByteBuffer.wrap(body));
        List<SpanGroup> groups = readGroups(in);
        SummaryCell cell = new SummaryCell();
        for (in.enter(); in.hasMore(); ) {
            SpanGroup group = groups.get(in.varint32());
            cell.read(in);
            visitor.accept(group, cell);
        }
    }

    void forEachSampled(Consumer<GroupedSpan> visitor) throws IOException {
        ByteSource in = new ByteSource(ByteBuffer.wrap(body));
        List<SpanGroup> groups = readGroups(in);
        in.skip(in.varint32());
        long high = 0;
        long low = 0;
        long start = 0;
        int instance = 0;
        for (in.enter(); in.hasMore(); ) {
            int flags = in.varint32();
            if ((flags & SAME_TRACE) == 0) {
                high = in.fixed64();
                low = in.fixed64();
            }
            instance = (flags & SAME_INSTANCE) == 0 ? in.varint32() : instance;
            SpanGroup group = groups.get(in.varint32());
            long id = in.fixed64();
            long parent = in.fixed64();
            start += in.signed();
            long duration = in.varint();
            visitor.accept(new GroupedSpan(
                    high,
                    low,
                    id,
                    parent,
                    start,
                    duration,
                    (flags & Row.UNTIMED) == 0,
                    (flags & Row.SHARED) != 0,
                    (flags & Row.ERROR) != 0,
                    instance,
                    group,
                    readLinks(in)));
        }
    }

    private static List<SpanLink> readLinks(ByteSource in) throws IOException {
        int count = in.varint32();
        List<SpanLink> links = count == 0 ? List.of() : new ArrayList<>();
        for (int i = 0; i < count; i++) {
            links.add(new SpanLink(new TraceId(in.fixed64(), in.fixed64()), in.fixed64()));
        }
        return links;
    }

    private static List<SpanGroup> readGroups(ByteSource in) throws IOException {
        List<String> strings = new ArrayList<>();
        int outer = in.enter();
        while (in.hasMore()) {
            strings.add(in.string());
        }
        in.leave(outer);
        List<SpanGroup> groups = new ArrayList<>();
        outer = in.enter();
        String[] texts = new String[8];
        while (in.hasMore()) {
            SpanKind kind =
                    Objects.requireNonNullElse(SpanKind.forNumber(in.varint32()), SpanKind.SPAN_KIND_UNSPECIFIED);
            int flags = in.varint32();
            Peer.Type type = Peer.Type.of(in.varint32());
            for (int i = 0; i < texts.length; i++) {
                texts[i] = strings.get(in.varint32());
            }
            groups.add(new SpanGroup(
                    new SpanName(texts[0], texts[1], texts[2]),
                    kind,
                    (flags & ENTRY) != 0,
                    (flags & LINKED) != 0,
                    new Deployment(texts[3], texts[4], texts[5], texts[6]),
                    new Peer(type, texts[7])));
        }
        in.leave(outer);
        return groups;
    }
}
