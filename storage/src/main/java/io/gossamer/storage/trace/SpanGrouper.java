package io.gossamer.storage.trace;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import io.opentelemetry.proto.trace.v1.SpanFlags;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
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
    private final IdentityHashMap<Segment.Shape, Integer> shapes = new IdentityHashMap<>();
    /** For each of the peer's keys, the current row's dictionary entry plus one. */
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
        CodedInputStream rest = details.remainder().newCodedInput();
        for (int tag = rest.readTag(); tag != 0; tag = rest.readTag()) {
            if (tag == FLAGS_TAG) {
                entry |= (rest.readFixed32() & SpanFlags.SPAN_FLAGS_CONTEXT_IS_REMOTE_MASK_VALUE) != 0;
            } else if (tag == LINKS_TAG) {
                links = links.isEmpty() ? new ArrayList<>() : links;
                links.add(SpanLink.of(Span.Link.parseFrom(rest.readBytes())));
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
        Arrays.fill(entries, 0);
        for (int i = 0; i < details.attributeCount(); i++) {
            int index = details.attributeEntry(i);
            int key = keyOf(details, index);
            if (key > 0) {
                entries[key - 1] = index + 1;
            }
        }
        // Values that differ from span to span would defeat the cache, so they are left out unless they are needed.
        boolean server = kind == SpanKind.SPAN_KIND_SERVER;
        int keys = server || entries[Peer.HOST] != 0 ? Peer.URL : entries.length;
        entries[PEER_PORT] = server ? 0 : entries[PEER_PORT];

        long hash =
                4L * shapes.computeIfAbsent(row.shape(), shape -> shapes.size()) + (entry ? 2 : 0) + (linked ? 1 : 0);
        for (int key = 0; key < keys; key++) {
            hash = entries[key] == 0 ? hash : Hashes.mix(hash, entries[key]);
        }
        int known = groupIndexes.get(hash);
        if (known != LongIntMap.ABSENT) {
            return groups.get(known);
        }
        @Nullable String[] values = new String[entries.length];
        for (int key = 0; key < keys; key++) {
            values[key] = entries[key] == 0
                    ? null
                    : Attributes.text(details.entry(entries[key] - 1).getValue());
        }
        SpanGroup group = new SpanGroup(
                row.shape().name(),
                kind,
                entry,
                linked,
                Deployment.of(details.origin(row.shape().origin())),
                Peer.of(kind, row.remoteService(), values));
        groupIndexes.put(hash, groups.size());
        groups.add(group);
        return group;
    }

    private int keyOf(SegmentDetails details, int entry) {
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
