package io.gossamer.storage.trace;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.IntBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;

/** One {@link Tier}: a sequence of sealed segments followed by the open one. Thread-safe; sealed segments are read without the lock. */
final class SegmentLog {
    /** In characters, with 64 more for each name: about 50,000 ordinary names. */
    private static final int NAMES_WEIGHT_MAX = 5_000_000;

    /** The term filters of about three million recent spans. */
    private static final int RECENT_TERM_BYTES_MAX = 6 << 20;

    private static final int KEPT_TERM_BYTES_MAX = 1 << 20;

    /** The word filters of a few million log lines. Only searches fill this cache. */
    private static final int RECENT_WORD_BYTES_MAX = 32 << 20;

    /** The summaries of about a hundred million log lines. Only queries fill this cache. */
    private static final int RECENT_CELL_BYTES_MAX = 12 << 20;

    /** The rows of those cells, for some tens of millions of lines. Only queries on fields fill this cache. */
    private static final int RECENT_CELL_ROW_BYTES_MAX = 2 << 20;

    /** Room in a write batch for the key of a part, and for its share of the small entries that follow. */
    private static final int PART_OVERHEAD_BYTES = 32;

    /** Selects the rows of a segment that are to be moved. */
    interface RowSelector {
        List<Row> select(Segment.Source segment) throws IOException;
    }

    /** The segments in which the complete groups before {@code endGroup}, which never change, may have the traces. */
    private record IndexHits(Set<TraceId> traces, int endGroup, Set<Integer> ids) {}

    private final TraceDatabase database;
    final ColumnFamilyHandle family;
    final Tier tier;
    private final byte[] rangeKey;
    private final NavigableMap<Integer, SegmentRef> sealed = new TreeMap<>();
    /** The newest segment of each name. */
    private final FairCache<SpanName, Integer> names = new FairCache<>(
            NAMES_WEIGHT_MAX,
            name -> 64L
                    + name.service().length()
                    + name.operation().length()
                    + name.remoteService().length());

    private final ServiceShares shares = new ServiceShares();

    /** The sealed segments that are {@link SegmentUsage#moved}, and so out of order by age. */
    private final NavigableSet<Integer> moved = new TreeSet<>();

    /** The values of {@link #sealed}, which every search copies. Null after a change. */
    private @Nullable List<SegmentRef> sealedList;

    /** A lookup asks for a trace's spans and then for its logs. */
    private volatile @Nullable IndexHits lastLookup;

    private boolean moving;

    private final RecentContent recent = new RecentContent();
    private TraceIndex traceIndex = new TraceIndex();
    private final TermCache terms;
    private final SealedSegment.Table table;

    /** By group, the buckets of the indexes that went with a damaged file or a flood. */
    private final Map<Integer, List<byte[]>> rebuiltIndexes = new ConcurrentHashMap<>();

    /** What is appended of these counts as a duplicate. */
    volatile Predicate<Telemetry> deleted = record -> false;

    private final SegmentBuilder open;
    private long openedMillis;
    private int firstId;

    SegmentLog(TraceDatabase database, Tier tier) throws IOException {
        this.database = database;
        family = tier == Tier.RECENT ? database.recent : database.kept;
        this.tier = tier;
        rangeKey = rangeKey(tier);
        terms = new TermCache(tier == Tier.RECENT ? RECENT_TERM_BYTES_MAX : KEPT_TERM_BYTES_MAX);
        table = new SealedSegment.Table(
                database,
                family,
                Map.of(
                        Part.TERMS,
                        terms,
                        Part.WORDS,
                        new TermCache(tier == Tier.RECENT ? RECENT_WORD_BYTES_MAX : KEPT_TERM_BYTES_MAX),
                        Part.CELL_ROWS,
                        new TermCache(tier == Tier.RECENT ? RECENT_CELL_ROW_BYTES_MAX : KEPT_TERM_BYTES_MAX),
                        Part.CELLS,
                        new TermCache(tier == Tier.RECENT ? RECENT_CELL_BYTES_MAX : KEPT_TERM_BYTES_MAX)));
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
        Segment.Source source = new SealedSegment(table, id);
        byte[] info = database.get(family, Part.key(id, Part.INFO));
        if (info == null) {
            return; // lost to damage, or evicted as a flood
        }
        SegmentRef ref = new SegmentRef(SegmentInfo.decode(id, info), source, true);
        register(ref, SegmentUsage.read(ref));
        addNames(id, Segment.readShapes(source.load(Part.SHAPES)));
        if (id >= TraceIndex.groupStart(open.info.id)) {
            index(new Segment(source), id, traceIndex);
        }
        if (id >= open.info.id - 2) {
            // A sender whose acknowledgement was lost in the restart sends its batch again. That may span three
            // segments.
            rows(ref.source()).forEach(row -> recent.put(row.contentHash, id));
        }
    }

    private static void index(Segment segment, int id, TraceIndex index) throws IOException {
        LongIntMap traces = new LongIntMap(512);
        while (segment.next()) {
            traces.put(Hashes.of(segment.traceId()), 0);
        }
        for (long hash : traces.keys()) {
            index.add(id, hash);
        }
    }

    private void register(SegmentRef ref, SegmentUsage usage) {
        sealed.put(ref.info().id, ref);
        sealedList = null;
        shares.add(usage);
        if (usage.moved()) {
            moved.add(ref.info().id);
        }
    }

    private void recoverJournal() throws IOException {
        for (Row row : readJournal(database, tier, open.info)) {
            open.add(row);
            recent.put(row.contentHash, open.info.id);
        }
        seal();
    }

    /** Returns the rows of an open segment, and sets its receive time. */
    static List<Row> readJournal(TraceDatabase database, Tier tier, SegmentInfo info) throws IOException {
        List<ByteString> columns = new ArrayList<>(Collections.nCopies(Part.OPEN_COLUMNS, ByteString.EMPTY));
        database.scan(
                database.journal, journalKey(tier, info.id, 0), journalKey(tier, info.id + 1, 0), (key, value) -> {
                    CodedInputStream in = CodedInputStream.newInstance(value);
                    info.receivedMillis = in.readInt64();
                    for (int column = 0; column < Part.OPEN_COLUMNS && !in.isAtEnd(); column++) {
                        columns.set(column, columns.get(column).concat(in.readBytes()));
                    }
                });
        return rows(new OpenSegment(columns.stream()
                .map(column -> ByteBuffer.wrap(column.toByteArray()))
                .toList()));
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
        recent.prefetch(rows);
        boolean unwritten = false;
        for (Row row : rows) {
            int earlier = recent.get(row.contentHash);
            if ((earlier >= Math.max(firstId, survivingFrom)
                            && (earlier == open.info.id || sealed.containsKey(earlier)))
                    || deleted.test(row.record)) {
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
        if (unwritten && !moving) {
            database.put(database.journal, journalKey(tier, open.info.id, open.info.rows()), open.takeJournalEntry());
        }
        // After a failed write, a "duplicate" may exist only in memory.
        database.checkWritable();
    }

    /**
     * Appends rows of the segments from {@code from} to before {@code id} again, with their first time of arrival. Segments that arrived in the same period of
     * {@code stepMillis} share new segments.
     */
    synchronized void move(int from, int id, Predicate<String> services, long stepMillis, RowSelector selector)
            throws IOException {
        List<SegmentRef> sources = new ArrayList<>();
        for (SegmentRef ref : between(from, id)) {
            if (SegmentUsage.read(ref).bytesByService().keySet().stream().anyMatch(services)) {
                sources.add(ref);
            }
        }
        if (sources.isEmpty()) {
            return;
        }
        sources.sort(Comparator.comparingLong(ref -> ref.info().receivedMillis));
        seal();
        moving = true;
        try {
            for (SegmentRef ref : sources) {
                if (ref.info().receivedMillis / stepMillis != open.info.receivedMillis / stepMillis) {
                    seal();
                }
                append(selector.select(ref.source()), ref.info().receivedMillis, id, duplicate -> {});
            }
            seal();
        } finally {
            moving = false;
        }
    }

    /** Seals the open segment if it is old, or if the clock has since stepped back. */
    synchronized void sealIfOlderThan(long ageMillis, long nowMillis) throws IOException {
        if (Math.abs(nowMillis - openedMillis) >= ageMillis) {
            seal();
        }
    }

    synchronized void sealIfOpenedBefore(long millis) throws IOException {
        if (openedMillis <= millis) {
            seal();
        }
    }

    /** After a rollback, an earlier release would seal the journal without its fields. */
    synchronized void sealIfItHasFields() throws IOException {
        if (open.columns().get(Part.OPEN_FIELDS).hasRemaining()) {
            seal();
        }
    }

    private void seal() throws IOException {
        if (open.info.rows() == 0) {
            return;
        }
        int id = open.info.id;
        SegmentUsage usage = new SegmentUsage(moving, open.bytesByService());
        boolean endsGroup = id == TraceIndex.groupEnd(id);
        for (long hash : open.traceHashes()) {
            traceIndex.add(id, hash);
        }
        Map<Integer, byte[]> parts = open.parts();
        parts.put(Part.INFO, open.info.encode());
        parts.put(Part.USAGE, usage.encode());
        SealedSegment segment = new SealedSegment(table, id);
        int batchBytes = parts.values().stream()
                .mapToInt(part -> part.length + PART_OVERHEAD_BYTES)
                .sum();
        database.write(batchBytes, batch -> {
            segment.put(batch, parts);
            for (int bucket = 0; endsGroup && bucket < TraceIndex.BUCKETS; bucket++) {
                batch.put(family, Part.key(id, Part.TRACE_INDEX + bucket), traceIndex.encode(bucket));
            }
            batch.deleteRange(database.journal, journalKey(tier, id, 0), journalKey(tier, id + 1, 0));
            batch.put(database.state, rangeKey, range(firstId, id + 1));
        });
        terms.put(id, Objects.requireNonNull(parts.get(Part.TERMS)));
        open.info.nestedTermsSeen = true;
        register(new SegmentRef(open.info, segment, true), usage);
        addNames(id, open.shapes());
        open.startNext();
        if (endsGroup) {
            traceIndex = new TraceIndex();
        }
    }

    private void addNames(int id, Collection<Segment.Shape> shapes) {
        for (Segment.Shape shape : shapes) {
            if (!shape.log()) {
                names.put(shape.name().service(), shape.name(), id);
            }
        }
    }

    synchronized Set<SpanName> names() {
        Set<SpanName> all = new HashSet<>();
        names.forEach((name, id) -> all.add(name));
        open.shapes().stream().filter(shape -> !shape.log()).forEach(shape -> all.add(shape.name()));
        return all;
    }

    /** Returns the segments in arrival order. */
    synchronized List<SegmentRef> segments() throws IOException {
        if (sealedList == null) {
            sealedList = new ArrayList<>(sealed.values());
        }
        List<SegmentRef> all = new ArrayList<>(sealedList);
        all.add(snapshotOfOpen());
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
            for (TraceId trace : traces) {
                if (open.hasTrace(trace)) {
                    ids.add(open.info.id);
                }
            }
        }
        IndexHits hits = lastLookup;
        if (hits == null || hits.endGroup() != openGroup || !hits.traces().equals(traces)) {
            hits = new IndexHits(traces, openGroup, searchGroups(firstGroup, openGroup, hashesByBucket));
            lastLookup = traces.size() == 1 ? hits : null;
        }
        ids.addAll(hits.ids());
        List<SegmentRef> found = new ArrayList<>();
        for (int id : ids) {
            SegmentRef ref = segmentFrom(id);
            if (ref.info().id == id) {
                found.add(ref);
            }
        }
        return found;
    }

    private Set<Integer> searchGroups(int firstGroup, int openGroup, Map<Integer, List<Long>> hashesByBucket)
            throws IOException {
        Set<Integer> ids = new HashSet<>();
        for (int group = firstGroup; group < openGroup; group += TraceIndex.GROUP_SIZE) {
            for (Map.Entry<Integer, List<Long>> entry : hashesByBucket.entrySet()) {
                byte[] bucket =
                        database.get(family, Part.key(TraceIndex.groupEnd(group), Part.TRACE_INDEX + entry.getKey()));
                IntBuffer entries = ByteBuffer.wrap(bucket != null ? bucket : rebuiltBucket(group, entry.getKey()))
                        .asIntBuffer();
                for (long hash : entry.getValue()) {
                    TraceIndex.search(entries, group, hash, ids);
                }
            }
        }
        return ids;
    }

    private byte[] rebuiltBucket(int group, int bucket) throws IOException {
        List<byte[]> buckets = rebuiltIndexes.get(group);
        if (buckets == null) {
            List<SegmentRef> survivors = between(group, group + TraceIndex.GROUP_SIZE);
            if (survivors.isEmpty()) {
                return new byte[0];
            }
            TraceIndex index = new TraceIndex();
            for (SegmentRef ref : survivors) {
                ref.read(segment -> index(segment, ref.info().id, index));
            }
            buckets = IntStream.range(0, TraceIndex.BUCKETS)
                    .mapToObj(index::encode)
                    .toList();
            rebuiltIndexes.put(group, buckets);
        }
        return buckets.get(bucket);
    }

    /** The sealed segments from one id to before another. */
    synchronized List<SegmentRef> between(int from, int to) {
        return List.copyOf(sealed.subMap(from, to).values());
    }

    /** Seals the open segment, and returns the id of the next. */
    synchronized int sealNow() throws IOException {
        seal();
        return open.info.id;
    }

    /** Gives a sealed segment other content with the same number of rows, unless it has expired. */
    synchronized void replace(int id, Map<Integer, byte[]> parts, Map<String, Long> bytesByService) throws IOException {
        SegmentRef ref = sealed.get(id);
        if (ref != null) {
            SegmentUsage before = SegmentUsage.read(ref);
            SegmentUsage after = new SegmentUsage(before.moved(), bytesByService);
            parts.put(Part.INFO, ref.info().encode());
            parts.put(Part.USAGE, after.encode());
            ((SealedSegment) ref.source()).replace(parts);
            shares.subtract(before);
            shares.add(after);
        }
    }

    /** Deletes a table file that holds exactly these segments. What was moved out of them becomes durable first. */
    synchronized void dropFile(int from, int to) throws IOException {
        database.sync();
        for (SegmentRef ref : between(from, to)) {
            forget(ref);
        }
        database.deleteFiles(family, Part.key(from, 0), Part.key(to, 0));
    }

    boolean mayHaveLogs(TraceId trace) throws IOException {
        for (SegmentRef ref : segmentsOf(Set.of(trace))) {
            if (ref.info().logs > 0) {
                return true;
            }
        }
        return false;
    }

    synchronized int firstId() {
        return firstId;
    }

    /**
     * Returns the id of the first segment that is open or received a record after {@code millis}. A segment that was stamped later than
     * {@code nowMillis}, by a clock that was ahead, expires with its successor.
     */
    synchronized int firstReceivedAfter(long millis, long nowMillis) {
        int first = firstId;
        for (SegmentRef ref : sealed.values()) {
            if (ref.info().receivedMillis <= millis && (!moved.contains(ref.info().id) || first == ref.info().id)) {
                first = ref.info().id + 1;
            } else if (ref.info().receivedMillis > millis && ref.info().receivedMillis <= nowMillis) {
                break;
            }
        }
        Integer next = sealed.ceilingKey(first);
        return next == null ? open.info.id : next;
    }

    synchronized long newestMillis() {
        return sealed.values().stream()
                .mapToLong(ref -> ref.info().receivedMillis)
                .max()
                .orElse(0);
    }

    synchronized boolean isMoved(int id) {
        return moved.contains(id);
    }

    synchronized List<SegmentRef> movedAndReceivedBy(long millis) {
        return moved.stream()
                .map(id -> Objects.requireNonNull(sealed.get(id)))
                .filter(ref -> ref.info().receivedMillis <= millis)
                .toList();
    }

    synchronized Set<String> servicesWithinFairShare() {
        return shares.withinFairShare();
    }

    /** The largest services first. */
    List<ServiceUsage> usageByService(long diskBytes, int limit) throws IOException {
        Map<String, Long> bytes;
        Map<String, Long> oldest = new HashMap<>();
        List<SegmentRef> oldestFirst;
        synchronized (this) {
            bytes = shares.bytes();
            open.bytesByService().forEach((service, size) -> bytes.merge(service, size, Long::sum));
            open.bytesByService().keySet().forEach(service -> oldest.put(service, openedMillis));
            oldestFirst = new ArrayList<>(sealed.values());
        }
        List<Map.Entry<String, Long>> largest = bytes.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .limit(limit)
                .toList();
        Set<String> unseen = largest.stream().map(Map.Entry::getKey).collect(Collectors.toCollection(HashSet::new));
        oldestFirst.sort(Comparator.comparingLong(ref -> ref.info().receivedMillis));
        for (int i = 0; i < oldestFirst.size() && !unseen.isEmpty(); i++) {
            SegmentRef ref = oldestFirst.get(i);
            ref.read(segment -> SegmentUsage.read(ref).bytesByService().keySet().stream()
                    .filter(unseen::remove)
                    .forEach(service -> oldest.put(service, ref.info().receivedMillis)));
        }
        // What is not in a table file yet is in the write-ahead log, uncompressed.
        double total = bytes.values().stream().mapToLong(Long::longValue).sum();
        double scale = diskBytes == 0 ? 1 : diskBytes / total;
        return largest.stream()
                .map(each -> new ServiceUsage(
                        each.getKey(), (long) (each.getValue() * scale), oldest.getOrDefault(each.getKey(), 0L)))
                .toList();
    }

    /** Hides a segment. Its space is freed when its file goes. */
    synchronized void forget(SegmentRef ref) throws IOException {
        if (sealed.remove(ref.info().id) != null) {
            sealedList = null;
            moved.remove(ref.info().id);
            ((SealedSegment) ref.source()).drop();
            shares.subtract(SegmentUsage.read(ref));
        }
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
            for (SegmentRef ref : List.copyOf(sealed.headMap(id).values())) {
                forget(ref);
            }
            names.removeIf(newest -> newest < id);
            rebuiltIndexes.keySet().removeIf(group -> TraceIndex.groupEnd(group) < id);
        }
        if (firstId > 0) {
            database.deleteFiles(family, Part.key(0, 0), Part.key(firstId, 0));
        }
    }

    private SegmentRef snapshotOfOpen() throws IOException {
        return new SegmentRef(
                SegmentInfo.decode(open.info.id, open.info.encode()), new OpenSegment(open.columns()), false);
    }

    static byte[] rangeKey(Tier tier) {
        return ("segments/" + prefix(tier)).getBytes(UTF_8);
    }

    static byte[] journalKey(Tier tier, int id, int rows) {
        return ByteBuffer.allocate(9).put(prefix(tier)).putInt(id).putInt(rows).array();
    }

    private static byte prefix(Tier tier) {
        return (byte) (tier == Tier.RECENT ? 0 : 1);
    }

    static byte[] range(int first, int next) {
        return ByteBuffer.allocate(8).putInt(first).putInt(next).array();
    }
}
