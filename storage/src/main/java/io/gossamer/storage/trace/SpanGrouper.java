package io.gossamer.storage.trace;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.WireFormat;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import io.opentelemetry.proto.trace.v1.SpanFlags;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Reads the spans of one segment with their groups. Attributes are parsed once per group, not per span. */
final class SpanGrouper {
    private static final byte[][] KEYS =
            Peer.KEYS.stream().map(key -> key.getBytes(UTF_8)).toArray(byte[][]::new);
    private static final int LINKS_TAG = Span.LINKS_FIELD_NUMBER << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED;
    private static final int FLAGS_TAG = Span.FLAGS_FIELD_NUMBER << 3 | WireFormat.WIRETYPE_FIXED32;
    private static final int PEER_PORT = Peer.KEYS.indexOf("net.peer.port");
    private static final byte UNREAD = 0;
    private static final byte IRRELEVANT = -1;

    private final Segment row;
    private final List<SpanGroup> groups = new ArrayList<>();
    private final LongIntMap groupIndexes = new LongIntMap(256);

    /** For each of the peer's keys, the dictionary entry of the last row that had it. */
    private final int[] entries = new int[KEYS.length];
    /** For each dictionary entry, the index of its key plus one. */
    private byte[] keyOfEntry = new byte[1024];

    private SpanGrouper(Segment row) {
        this.row = row;
    }

    /** Visits the wanted spans. The segment's attributes are loaded only if there are any. */
    static void read(SegmentRef ref, Predicate<SpanSummary> wanted, Consumer<GroupedSpan> visitor) throws IOException {
        if (ref.info().spans > 0) {
            ref.read(row -> {
                SpanGrouper grouper = new SpanGrouper(row);
                while (row.next()) {
                    if (!row.isLog() && wanted.test(row)) {
                        visitor.accept(grouper.span());
                    }
                }
            });
        }
    }

    private GroupedSpan span() throws IOException {
        SegmentDetails details = row.details();
        SpanKind kind = row.kind();
        boolean entry = kind == SpanKind.SPAN_KIND_SERVER || kind == SpanKind.SPAN_KIND_CONSUMER || row.parentId() == 0;
        List<SpanLink> links = List.of();
        for (ByteSource rest = details.remainderSource(); rest.hasMore(); ) {
            int tag = rest.varint32();
            if (tag == FLAGS_TAG) {
                // The flag is in the second of four little-endian bytes.
                rest.skip(Integer.BYTES);
                entry |= ((rest.array()[rest.position() - 3] << 8) & SpanFlags.SPAN_FLAGS_CONTEXT_IS_REMOTE_MASK_VALUE)
                        != 0;
            } else if (tag == LINKS_TAG) {
                links = links.isEmpty() ? new ArrayList<>() : links;
                links.add(SpanLink.of(Span.Link.parseFrom(rest.copy(rest.varint32()))));
            } else {
                rest.skipField(tag);
            }
        }
        return new GroupedSpan(
                row.traceHigh(),
                row.traceLow(),
                row.spanId(),
                row.parentId(),
                row.startNanos(),
                row.durationNanos(),
                row.timed(),
                row.shared(),
                row.error(),
                row.instance(),
                group(details, kind, entry, !links.isEmpty()),
                links);
    }

    private SpanGroup group(SegmentDetails details, SpanKind kind, boolean entry, boolean linked) throws IOException {
        int present = 0;
        for (int i = 0; i < details.attributeCount(); i++) {
            int index = details.attributeEntry(i);
            int key = keyOf(details, index) - 1;
            if (key >= 0) {
                entries[key] = index;
                present |= 1 << key;
            }
        }
        // Values that differ from span to span would defeat the cache, so they are left out unless they are needed.
        boolean server = kind == SpanKind.SPAN_KIND_SERVER;
        if (server || (present & (1 << Peer.HOST)) != 0) {
            present &= (1 << Peer.URL) - 1;
        }
        if (server) {
            present &= ~(1 << PEER_PORT);
        }
        long hash = 4L * row.shapeIndex() + (entry ? 2 : 0) + (linked ? 1 : 0);
        for (int left = present; left != 0; left &= left - 1) {
            hash = Hashes.mix(hash, entries[Integer.numberOfTrailingZeros(left)]);
        }
        int known = groupIndexes.getOrNumber(hash);
        return known != LongIntMap.ABSENT ? groups.get(known) : addGroup(details, present, entry, linked);
    }

    /** @param present a bit for each of the {@link #entries} that counts */
    private SpanGroup addGroup(SegmentDetails details, int present, boolean entry, boolean linked) throws IOException {
        SpanKind kind = row.kind();
        @Nullable String[] values = new String[entries.length];
        for (int key = 0; key < values.length; key++) {
            values[key] = (present & (1 << key)) == 0
                    ? null
                    : Attributes.text(details.entry(entries[key]).getValue());
        }
        SpanGroup group = new SpanGroup(
                row.shape().name(),
                kind,
                entry,
                linked,
                Deployment.of(details.origin(row.shape().origin())),
                Peer.of(kind, row.remoteService(), values));

        groups.add(group);
        return group;
    }

    private int keyOf(SegmentDetails details, int entry) throws IOException {
        if (entry >= keyOfEntry.length) {
            keyOfEntry = Arrays.copyOf(keyOfEntry, 2 * entry);
        }
        if (keyOfEntry[entry] == UNREAD) {
            int key = details.keyAmong(entry, KEYS);
            keyOfEntry[entry] = key < 0 ? IRRELEVANT : (byte) (key + 1);
        }
        return keyOfEntry[entry];
    }
}
