package io.gossamer.storage.trace;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.rocksdb.ColumnFamilyHandle;

/** One {@link Tier}: a sequence of sealed segments followed by the open one. Thread-safe; sealed segments are read without the lock. */
final class SegmentLog {
    private static final int NAMES_MAX = 50_000;

    private final TraceDatabase database;
    private final ColumnFamilyHandle family;
    private final byte journalPrefix;
    private final byte[] rangeKey;
    private final NavigableMap<Integer, SegmentRef> sealed = new TreeMap<>();
    /** The newest segment of each name, least recently seen first. */
    private final Map<SpanName, Integer> names = new LinkedHashMap<>(16, 0.75f, true);

    private final RecentContent recent = new RecentContent();
    private TraceIndex traceIndex = new TraceIndex();
    private final SegmentBuilder open;
    private long openedMillis;
    private int firstId;

    SegmentLog(TraceDatabase database, Tier tier) throws IOException {
        this.database = database;
        family = tier == Tier.RECENT ? database.recent : database.kept;
        journalPrefix = (byte) (tier == Tier.RECENT ? 0 : 1);
        rangeKey = ("segments/" + journalPrefix).getBytes(UTF_8);
        ByteBuffer range =
                ByteBuffer.wrap(Objects.requireNonNullElse(database.get(database.state, rangeKey), new byte[8]));
        firstId = range.getInt();
        open = new SegmentBuilder(range.getInt());
        for (int id = firstId; id < open.info.id; id++) {
            load(id);
        }
        recoverJournal();
    }

    private void load(int id) throws IOException {
        Segment.Source source = source(id);
        SegmentRef ref =
                new SegmentRef(SegmentInfo.decode(id, source.load(Part.INFO).array()), source, true);
        sealed.put(id, ref);
        addNames(id, Segment.readShapes(source.load(Part.SHAPES)));
        if (id >= TraceIndex.groupStart(open.info.id)) {
            LongIntMap traces = new LongIntMap(512);
            for (Segment segment = new Segment(source); segment.next(); ) {
                traces.put(Hashes.of(segment.traceId()), 0);
            }
            for (long hash : traces.keys()) {
                traceIndex.add(id, hash);
            }
        }
        if (id == open.info.id - 1) {
            // A sender whose acknowledgement was lost in the restart sends its batch again.
            rows(ref.source()).forEach(row -> recent.put(row.contentHash, id));
        }
    }

    private void recoverJournal() throws IOException {
        List<ByteString> columns = new ArrayList<>(Collections.nCopies(Part.COLUMNS, ByteString.EMPTY));
        database.scan(database.journal, journalKey(open.info.id, 0), journalKey(open.info.id + 1, 0), (key, value) -> {
            CodedInputStream in = CodedInputStream.newInstance(value);
            open.info.receivedMillis = in.readInt64();
            for (int column = 0; column < Part.COLUMNS; column++) {
                columns.set(column, columns.get(column).concat(in.readBytes()));
            }
        });
        for (Row row : rows(column -> ByteBuffer.wrap(columns.get(column).toByteArray()))) {
            open.add(row);
            recent.put(row.contentHash, open.info.id);
        }
        seal();
    }

    private static List<Row> rows(Segment.Source source) throws IOException {
        List<Row> rows = new ArrayList<>();
        for (Segment segment = new Segment(source); segment.next(); ) {
            rows.add(new Row(segment.record(), id -> segment.startNanos()));
        }
        return rows;
    }

    /**
     * Writes rows to the write-ahead log and reports those that are duplicates. An earlier copy counts only if it is in segment
     * {@code survivingFrom} or later.
     */
    synchronized void append(List<Row> rows, long nowMillis, int survivingFrom, Consumer<Telemetry> onDuplicate)
            throws IOException {
        boolean unwritten = false;
        for (Row row : rows) {
            if (recent.get(row.contentHash) >= Math.max(firstId, survivingFrom)) {
                onDuplicate.accept(row.record);
                continue;
            }
            if (open.info.rows() == 0) {
                openedMillis = nowMillis;
            }
            recent.put(row.contentHash, open.info.id);
            open.info.receivedMillis = nowMillis;
            open.add(row);
            unwritten = !open.isFull();
            if (!unwritten) {
                seal();
            }
        }
        if (unwritten) {
            database.put(database.journal, journalKey(open.info.id, open.info.rows()), open.takeJournalEntry());
        }
        // After a failed write, a "duplicate" may exist only in memory.
        database.checkWritable();
    }

    synchronized void sealIfOpenedBefore(long millis) throws IOException {
        if (openedMillis <= millis) {
            seal();
        }
    }

    private void seal() throws IOException {
        if (open.info.rows() == 0) {
            return;
        }
        int id = open.info.id;
        boolean endsGroup = id == TraceIndex.groupEnd(id);
        for (long hash : open.traceHashes()) {
            traceIndex.add(id, hash);
        }
        database.write(batch -> {
            for (int column = 0; column < Part.COLUMNS; column++) {
                batch.put(family, Part.key(id, column), open.column(column));
            }
            batch.put(family, Part.key(id, Part.INFO), open.info.encode());
            batch.put(family, Part.key(id, Part.TERMS), TermFilter.build(open.terms()));
            for (int bucket = 0; endsGroup && bucket < TraceIndex.BUCKETS; bucket++) {
                batch.put(family, Part.key(id, Part.TRACE_INDEX + bucket), traceIndex.encode(bucket));
            }
            batch.deleteRange(database.journal, journalKey(id, 0), journalKey(id + 1, 0));
            batch.put(database.state, rangeKey, range(firstId, id + 1));
        });
        sealed.put(id, new SegmentRef(open.info, source(id), true));
        addNames(id, open.shapes());
        open.startNext();
        if (endsGroup) {
            traceIndex = new TraceIndex();
        }
    }

    private void addNames(int id, Collection<Segment.Shape> shapes) {
        for (Segment.Shape shape : shapes) {
            if (!shape.log() && names.put(shape.name(), id) == null && names.size() > NAMES_MAX) {
                names.remove(names.keySet().iterator().next());
            }
        }
    }

    synchronized Set<SpanName> names() {
        Set<SpanName> all = new HashSet<>(names.keySet());
        open.shapes().stream().filter(shape -> !shape.log()).forEach(shape -> all.add(shape.name()));
        return all;
    }

    /** Returns the segments in arrival order, leaving out the open one if it lacks one of the terms. */
    synchronized List<SegmentRef> segments(List<Long> terms) throws IOException {
        List<SegmentRef> all = new ArrayList<>(sealed.values());
        if (terms.stream().allMatch(open::hasTerm)) {
            all.add(snapshotOfOpen());
        }
        return all;
    }

    /** Returns the first segment whose id is at least {@code id}, or else the open one. */
    synchronized SegmentRef segmentFrom(int id) throws IOException {
        Map.Entry<Integer, SegmentRef> entry = sealed.ceilingEntry(id);
        return entry != null ? entry.getValue() : snapshotOfOpen();
    }

    /** Returns the segments that may hold one of the traces, in arrival order. */
    List<SegmentRef> segmentsOf(Set<TraceId> traces) throws IOException {
        Map<Integer, List<Long>> hashesByBucket = new HashMap<>();
        for (TraceId trace : traces) {
            long hash = Hashes.of(trace);
            hashesByBucket
                    .computeIfAbsent(TraceIndex.bucketOf(hash), bucket -> new ArrayList<>())
                    .add(hash);
        }
        Set<Integer> ids = new TreeSet<>();
        int firstGroup;
        int openGroup;
        synchronized (this) {
            firstGroup = TraceIndex.groupStart(firstId);
            openGroup = TraceIndex.groupStart(open.info.id);
            hashesByBucket.forEach((bucket, hashes) ->
                    hashes.forEach(hash -> TraceIndex.search(traceIndex.bucket(bucket), openGroup, hash, ids)));
            if (traces.stream().anyMatch(open::hasTrace)) {
                ids.add(open.info.id);
            }
        }
        for (int group = firstGroup; group < openGroup; group += TraceIndex.GROUP_SIZE) {
            for (Map.Entry<Integer, List<Long>> entry : hashesByBucket.entrySet()) {
                byte[] bucket =
                        database.get(family, Part.key(TraceIndex.groupEnd(group), Part.TRACE_INDEX + entry.getKey()));
                if (bucket != null) {
                    for (long hash : entry.getValue()) {
                        TraceIndex.search(ByteBuffer.wrap(bucket).asIntBuffer(), group, hash, ids);
                    }
                }
            }
        }
        List<SegmentRef> found = new ArrayList<>();
        for (int id : ids) {
            SegmentRef ref = segmentFrom(id);
            if (ref.info().id == id) {
                found.add(ref);
            }
        }
        return found;
    }

    synchronized int firstId() {
        return firstId;
    }

    /** Returns the id of the first segment that is open or received a record after {@code millis}. */
    synchronized int firstReceivedAfter(long millis) {
        return sealed.values().stream()
                .map(SegmentRef::info)
                .filter(info -> info.receivedMillis > millis)
                .findFirst()
                .orElse(open.info)
                .id;
    }

    /** Returns the id of the first segment after the oldest table file. */
    int firstAfterOldestFile() {
        return database.files(family).stream()
                .mapToInt(file -> Part.segmentOf(file.largestKey()) + 1)
                .min()
                .orElse(0);
    }

    long diskBytes() throws IOException {
        return database.tableBytes(family);
    }

    /** Forgets the segments before {@code id} and deletes the table files that hold nothing else. */
    synchronized void dropBefore(int id) throws IOException {
        if (id > firstId) {
            // The new range must be durable before the files go, or a power cut would leave it pointing at nothing.
            database.put(database.state, rangeKey, range(id, open.info.id));
            database.sync();
            firstId = id;
            sealed.headMap(id).clear();
            names.values().removeIf(newest -> newest < id);
        }
        if (firstId > 0) {
            database.deleteFiles(family, Part.key(0, 0), Part.key(firstId, 0));
        }
    }

    private SegmentRef snapshotOfOpen() throws IOException {
        return new SegmentRef(SegmentInfo.decode(open.info.id, open.info.encode()), open.columns()::get, false);
    }

    private Segment.Source source(int id) {
        return part -> {
            byte[] value = database.get(family, Part.key(id, part));
            if (value == null) {
                throw new SegmentRef.ExpiredException();
            }
            return ByteBuffer.wrap(value);
        };
    }

    private byte[] journalKey(int id, int rows) {
        return ByteBuffer.allocate(9).put(journalPrefix).putInt(id).putInt(rows).array();
    }

    private static byte[] range(int first, int next) {
        return ByteBuffer.allocate(8).putInt(first).putInt(next).array();
    }
}
