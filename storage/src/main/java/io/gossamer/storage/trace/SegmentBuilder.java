package io.gossamer.storage.trace;

import com.google.protobuf.CodedOutputStream;
import io.gossamer.storage.trace.internal.FieldWriter;
import io.gossamer.wire.internal.ByteSink;
import io.opentelemetry.proto.trace.v1.Span;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongConsumer;

/**
 * The open segment. Every column is append-only, so a record is encoded once: the journal stores what each request added to the
 * columns, and sealing stores the same columns whole. Not thread-safe.
 */
final class SegmentBuilder {
    static final int ROWS_MAX = 4096;
    private static final int BYTES_MAX = 1 << 20;

    SegmentInfo info;
    private final ByteSink[] columns = new ByteSink[Part.OPEN_COLUMNS];
    private final int[] journaled = new int[Part.OPEN_COLUMNS];
    private final List<Segment.Shape> shapes = new ArrayList<>();
    private final LongIntMap shapeIndexes = new LongIntMap(256);
    private final LongIntMap origins = new LongIntMap(16);
    private final LongIntMap ids = new LongIntMap(ROWS_MAX);
    private final LongIntMap attributes = new LongIntMap(2 * ROWS_MAX);

    private final LongIntMap traces = new LongIntMap(512);
    private final LongIntMap keyHashes = new LongIntMap(64);
    private final Set<String> names = new HashSet<>();
    private final long[] previousIds = new long[Segment.IDS_PER_ROW];
    private final LongConsumer nestedTerms = this::addTermOnce;
    private ByteSink seekPoints = new ByteSink();
    private FieldWriter fields = new FieldWriter();
    private long previousStart;
    private long previousDuration;
    private int[] shapeBytes = new int[256];
    private int bytes;
    private long[] terms = new long[2 * ROWS_MAX];
    private int termCount;

    SegmentBuilder(int id) {
        info = new SegmentInfo(id);
        Arrays.setAll(columns, column -> new ByteSink());
    }

    /** Starts the next segment. The tables are reused, which spares the garbage collector; the columns are not, as queries may be reading them. */
    void startNext() {
        info = new SegmentInfo(info.id + 1);
        Arrays.setAll(columns, column -> new ByteSink(Math.min(BYTES_MAX, columns[column].size() * 9 / 8)));
        List.of(shapeIndexes, origins, ids, attributes, traces, keyHashes).forEach(LongIntMap::clear);
        seekPoints = new ByteSink();
        fields = new FieldWriter();
        shapes.clear();
        names.clear();
        Arrays.fill(journaled, 0);
        Arrays.fill(previousIds, 0);
        previousStart = 0;
        previousDuration = 0;
        Arrays.fill(shapeBytes, 0);
        bytes = 0;
        termCount = 0;
    }

    boolean isFull() {
        return info.rows() >= ROWS_MAX || bytes >= BYTES_MAX;
    }

    void add(Row row) {
        if (info.rows() > 0 && info.rows() % SeekPoints.BLOCK_ROWS == 0) {
            endBlock(seekPoints);
        }
        if (!row.fields.isEmpty()) {
            fields.add(info.rows(), row.line, row.fields, columns[Part.OPEN_FIELDS]);
        }
        info.add(row);
        int timeFlags = addTimes(row);
        int shape = shape(row);
        columns[Part.ROWS].varint(shape).varint(row.flags | timeFlags);
        addId(0, row.traceId.high());
        addId(1, row.traceId.low());
        addId(2, row.spanId);
        addId(3, row.parentId);
        traces.put(row.traceHash, 0);

        ByteSink details = columns[Part.DETAILS].varint(row.attributes.length);
        for (EncodedAttribute encoded : row.attributes) {
            int known = attributes.getOrNumber(encoded.hash);
            details.varint(known + 1L);
            if (known == LongIntMap.ABSENT) {

                columns[Part.ATTRIBUTES].bytes(encoded.bytes);
                index(encoded);
            }
        }
        details.bytes(row.remainder);
        if ((row.flags & Row.ERROR) != 0) {
            indexKey(Hashes.of("error"));
        }
        if (row.nested != null) {
            for (Span.Event event : row.nested.getEventsList()) {
                indexKey(Hashes.of(event.getName()));
            }
            NestedTerms.ofEventsAndLinks(row.nested, nestedTerms);
        }
        countBytes(shape);
    }

    /** Returns the flags that say how they are stored. */
    private int addTimes(Row row) {
        long delta = row.indexNanos - previousStart;
        long step = delta + row.durationNanos - previousDuration;
        previousStart = row.indexNanos;
        previousDuration = row.durationNanos;
        boolean stepped = step == 1 && !row.line.isEmpty() && (row.flags & Row.UNTIMED) == 0;
        long duration = stepped ? 0 : row.durationNanos;
        boolean micros = delta % 1000 == 0 && duration % 1000 == 0;
        columns[Part.TIMES].signed(micros ? delta / 1000 : delta).signed(micros ? duration / 1000 : duration);
        return (micros ? Row.MICROS : 0) | (stepped ? Row.OBSERVED_NEXT : 0);
    }

    private void endBlock(ByteSink part) {
        SeekPoints.writeBlockEnd(
                part, columns[Part.DETAILS].size(), attributes.size(), columns[Part.ATTRIBUTES].size());
    }

    byte[] seekPoints() {
        ByteSink part = new ByteSink().raw(seekPoints.toArray());
        endBlock(part);
        return part.toArray();
    }

    private void countBytes(int shape) {
        int before = bytes;
        bytes = fields.overheadBytes();
        for (ByteSink column : columns) {
            bytes += column.size();
        }
        if (shape >= shapeBytes.length) {
            shapeBytes = Arrays.copyOf(shapeBytes, 2 * shape);
        }
        shapeBytes[shape] += bytes - before;
    }

    Map<String, Long> bytesByService() {
        Map<String, Long> usage = new HashMap<>();
        for (int shape = 0; shape < shapes.size(); shape++) {
            usage.merge(shapes.get(shape).name().service(), (long) shapeBytes[shape], Long::sum);
        }
        return usage;
    }

    /** Writes 0 for a new id, 1 for the same id as in the previous row, or else 1 plus the distance back in the id column. */
    private void addId(int field, long id) {
        int code = 1;
        if (id != previousIds[field]) {
            previousIds[field] = id;
            int known = ids.getOrNumber(id);
            if (known == LongIntMap.ABSENT) {

                columns[Part.IDS].fixed64(id);
                code = 0;
            } else {
                code = 1 + ids.size() - known;
            }
        }
        columns[Part.ROWS].varint(code);
    }

    private int shape(Row row) {
        int known = shapeIndexes.getOrNumber(withNode(row.shapeHash, row.origin));
        if (known != LongIntMap.ABSENT) {
            return known;
        }
        addShape(row);
        return shapes.size() - 1;
    }

    private static long withNode(long hash, Origin origin) {
        return origin.node().isEmpty() ? hash : Hashes.mix(hash, Hashes.of(origin.node()));
    }

    private void addShape(Row row) {
        Segment.Shape shape = new Segment.Shape(
                origin(row.origin), row.origin.hashCode() >>> 4, (row.flags & Row.LOG) != 0, row.kind, row.name);

        ByteSink out = columns[Part.SHAPES]
                .varint(shape.origin())
                .varint(shape.instance())
                .varint(shape.log() ? 1 : 0)
                .varint(shape.kind());
        for (String name : List.of(row.name.service(), row.name.operation(), row.name.remoteService())) {
            out.string(name);
            if (names.add(name)) {
                addTerm(Hashes.nameTerm(name));
            }
        }
        shapes.add(shape);
    }

    private int origin(Origin origin) {
        long key = withNode(origin.contentHash(), origin);
        if (origins.get(key) == LongIntMap.ABSENT) {
            origins.put(key, origins.size());
            columns[Part.ORIGINS].bytes(origin.encode()).string(origin.node());
            origin.resource().getAttributesList().forEach(attribute -> index(EncodedAttribute.of(attribute)));
            NestedTerms.of(origin.scope().getAttributesList(), nestedTerms);
        }
        return origins.get(key);
    }

    private void index(EncodedAttribute attribute) {
        indexKey(attribute.keyHash);
        addTerm(attribute.term);
        if (!attribute.isString() && !attribute.isInteger()) {
            NestedTerms.ofElements(attribute.keyHash, attribute.toMessage().getValue(), nestedTerms);
        }
    }

    private void addTermOnce(long term) {
        if (keyHashes.get(term) == LongIntMap.ABSENT) {
            keyHashes.put(term, 0);
            addTerm(term);
        }
    }

    private void indexKey(long hash) {
        if (keyHashes.get(hash) == LongIntMap.ABSENT) {
            keyHashes.put(hash, 0);
            addTerm(Hashes.attributeTerm(hash, ""));
        }
    }

    private void addTerm(long term) {
        if (termCount == terms.length) {
            terms = Arrays.copyOf(terms, termCount * 2);
        }
        terms[termCount++] = term;
    }

    /** Returns the receive time and what each column gained since the previous call. */
    byte[] takeJournalEntry() {
        int size = CodedOutputStream.computeUInt64SizeNoTag(info.receivedMillis);
        for (int column = 0; column < Part.OPEN_COLUMNS; column++) {
            int gained = columns[column].size() - journaled[column];
            size += CodedOutputStream.computeUInt32SizeNoTag(gained) + gained;
        }
        ByteSink entry = new ByteSink(size).varint(info.receivedMillis);
        for (int column = 0; column < Part.OPEN_COLUMNS; column++) {
            entry.tail(columns[column], journaled[column]);
            journaled[column] = columns[column].size();
        }
        return entry.toArray();
    }

    /** The parts of the sealed segment, except its info and usage. */
    Map<Integer, byte[]> parts() throws IOException {
        Map<Integer, byte[]> parts = new TreeMap<>();
        for (int column = 0; column < Part.COLUMNS; column++) {
            parts.put(column, columns[column].toArray());
        }
        parts.put(Part.TERMS, TermFilter.build(terms()));
        if (info.rows() >= CommonAttributes.ROWS_MIN) {
            parts.put(
                    Part.COMMON,
                    CommonAttributes.encode(
                            columns[Part.ATTRIBUTES].view(), columns[Part.DETAILS].view(), info.rows()));
            parts.put(Part.SEEK, seekPoints());
        }
        if (info.logs > 0) {
            new LogIndexer(new OpenSegment(columns()), info.rows()).addParts(parts);
        }
        return parts;
    }

    List<ByteBuffer> columns() {
        List<ByteBuffer> views = new ArrayList<>(Part.OPEN_COLUMNS);
        for (ByteSink column : columns) {
            views.add(column.view());
        }
        return views;
    }

    List<Segment.Shape> shapes() {
        return shapes;
    }

    private long[] terms() {
        return NestedTerms.marked(terms, termCount);
    }

    long[] traceHashes() {
        return traces.keys();
    }

    boolean hasTrace(TraceId id) {
        return traces.get(Hashes.of(id)) != LongIntMap.ABSENT;
    }
}
