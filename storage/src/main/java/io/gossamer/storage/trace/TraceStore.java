package io.gossamer.storage.trace;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gossamer.storage.database.PrivateDirectory;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.internal.LogGap;
import io.gossamer.storage.trace.internal.LogScan;
import io.gossamer.storage.trace.internal.LogSelection;
import io.gossamer.storage.trace.internal.MetricSource;
import io.gossamer.time.Clock;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One node's spans, logs and application metrics. When an append returns, its records are in the write-ahead log and visible to
 * queries; they survive a process crash at once, and a power cut after the next {@link #sync}.
 *
 * <p>Thread-safe and blocking; it starts no Java thread. Time ranges are [from, to) in Unix nanoseconds.
 */
public final class TraceStore implements AutoCloseable {
    /** {@link #get} refuses to load more than this many records at once. */
    public static final int RECORDS_PER_READ_MAX = 250_000;

    /** {@link #logs} ends its result with the entry that exceeds a {@link RecordBudget} of this size. */
    public static final int BATCH_BYTES_MAX = 8 << 20;

    private static final Logger LOG = LoggerFactory.getLogger(TraceStore.class);
    private static final String FORMAT_VERSION = "1";
    static final String PIN_PREFIX = "pin/";
    private static final int ROWS_PER_WRITE = 1024;

    /** Records in arrival order, the position after them, and whether retention deleted records before they were read. */
    public record Page(List<Telemetry> records, long next, boolean gap) {}

    /** Part of a copy of a whole tier, the position after it, and whether it reached the end. */
    public record Slice(List<Telemetry> records, long next, boolean last) {}

    /** The size of a store. {@code oldestMillis} is when its oldest recent segment was last written, or zero. */
    public record Usage(long diskBytes, long spans, long logs, long keptSpans, long oldestMillis) {}

    private interface Operation<T> {
        T run() throws IOException;
    }

    private interface Action {
        void run() throws IOException;
    }

    private final ReentrantReadWriteLock lifecycle = new ReentrantReadWriteLock();
    final TraceDatabase database;
    private final Path directory;
    private final LongSupplier wallMillis;
    private final RetentionClock clock;
    private final SegmentLog recent;
    private final SegmentLog kept;
    private final MetricStore metrics;
    private final SpanSummaries summaries;
    private final TraceRetention retention;
    private final LogEraser eraser;
    private final Set<TraceId> pinned = ConcurrentHashMap.newKeySet();
    private volatile StoreLimits limits;
    private boolean closed;
    private volatile boolean salvaged;

    private TraceStore(Path directory, TraceDatabase database, StoreLimits limits, Clock time) throws IOException {
        this.database = database;
        this.limits = limits;
        this.directory = directory;
        this.wallMillis = time::wallMillis;
        recent = new SegmentLog(database, Tier.RECENT);
        kept = new SegmentLog(database, Tier.KEPT);
        metrics = new MetricStore(database);
        eraser = new LogEraser(
                database,
                List.of(recent, kept),
                readState(database, LogEraser.ERASED).keySet());
        summaries = new SpanSummaries(directory.resolve("summaries"), recent, work -> call(work::run));
        readState(database, PIN_PREFIX).keySet().forEach(id -> pinned.add(TraceId.parse(id)));
        if (!pinned.isEmpty() || PinFile.read(directory).isPresent()) {
            PinFile.write(directory, pinned);
        }
        clock = new RetentionClock(database, time, Math.max(recent.newestMillis(), kept.newestMillis()));
        retention = new TraceRetention(directory, database, recent, kept, metrics, pinned, clock);
        retention.alsoCount(summaries::diskBytes);
        retention.enforce(limits);
    }

    /** Opens or creates a store whose clock never steps. */
    public static TraceStore open(Path directory, StoreLimits limits, LongSupplier wallMillis) throws StorageException {
        return open(directory, limits, RetentionClock.steady(wallMillis));
    }

    /** Opens or creates a store. A damaged one is rebuilt from what is readable; one of another format version is refused and left untouched. */
    public static TraceStore open(Path directory, StoreLimits limits, Clock clock) throws StorageException {
        try {
            if (!TraceSalvage.isPending(directory)) {
                try {
                    return openOnce(directory, limits, clock);
                } catch (IOException e) {
                    if (!TraceDatabase.isCorruption(e)) {
                        throw e;
                    }
                    LOG.error("Trace store is corrupt ({}); rebuilding it from its readable files", e.getMessage());
                }
            }
            TraceSalvage.run(directory, limits.diskBytes(), clock.wallMillis());
            TraceStore rebuilt = openOnce(directory, limits, clock);
            rebuilt.salvaged = true;
            return rebuilt;
        } catch (IOException e) {
            throw new StorageException(
                    "Cannot open the trace store in " + directory + ": "
                            + (e instanceof FileSystemException ? e : e.getMessage()),
                    e);
        }
    }

    private static TraceStore openOnce(Path directory, StoreLimits limits, Clock clock) throws IOException {
        Path marker = PrivateDirectory.create(directory).resolve("FORMAT");
        String version = Files.exists(marker) ? Files.readString(marker).trim() : "";
        if (version.isEmpty()) {
            Files.writeString(marker, FORMAT_VERSION + "\n");
        } else if (!version.equals(FORMAT_VERSION)) {
            throw new IOException("it has format " + version + " and this release reads format " + FORMAT_VERSION
                    + "; upgrade Gossamer or move the directory away");
        }
        TraceDatabase database = new TraceDatabase(directory, limits.diskBytes());
        try {
            return new TraceStore(directory, database, limits, clock);
        } catch (IOException | RuntimeException e) {
            database.close();
            throw e;
        }
    }

    /** Stores spans and returns how many were not duplicates. */
    public int appendSpans(List<SpanRecord> spans) throws StorageException {
        return append(Tier.RECENT, spans, duplicate -> {});
    }

    /** Stores log entries and returns how many were not duplicates. */
    public int appendLogs(List<LogEntry> logs) throws StorageException {
        return append(Tier.RECENT, logs, duplicate -> {});
    }

    /** Stores records, reports each duplicate, and returns how many were new. After a failure, some may be stored. */
    public int append(Tier tier, List<? extends Telemetry> records, Consumer<Telemetry> onDuplicate)
            throws StorageException {
        long now = clock.arrivalMillis();
        ToLongFunction<TraceId> fallbackNanos = fallbackTimes(records, wallMillis.getAsLong());
        List<Telemetry> duplicates = new ArrayList<>();
        run(() -> {
            RowTemplate.Cache templates = new RowTemplate.Cache();
            for (int from = 0; from < records.size(); from += ROWS_PER_WRITE) {
                retention.beforeWrite(limits);
                List<Row> rows = new ArrayList<>();
                for (Telemetry record : records.subList(from, Math.min(records.size(), from + ROWS_PER_WRITE))) {
                    rows.add(new Row(record, fallbackNanos, templates));
                }
                log(tier).append(rows, now, 0, duplicates::add);
            }
        });
        duplicates.forEach(onDuplicate);
        return records.size() - duplicates.size();
    }

    /** A record without a timestamp is indexed with the rest of its trace in the batch, or else at the time it arrived. */
    private static ToLongFunction<TraceId> fallbackTimes(List<? extends Telemetry> records, long nowMillis) {
        Map<TraceId, Long> starts = new HashMap<>();
        return trace -> {
            if (starts.isEmpty()) {
                Otlp.only(SpanRecord.class, records).stream()
                        .filter(span -> span.startNanos() != 0)
                        .forEach(span -> starts.merge(span.traceId(), span.startNanos(), Math::min));
            }
            return starts.computeIfAbsent(trace, id -> nowMillis * 1_000_000);
        };
    }

    /** Returns the spans of those traces that are stored here, in either tier. Identical spans appear once. */
    public Map<TraceId, List<SpanRecord>> get(Collection<TraceId> traces) throws StorageException {
        Set<Telemetry> distinct = new LinkedHashSet<>();
        for (Tier tier : Tier.values()) {
            distinct.addAll(records(tier, traces, false));
        }
        Map<TraceId, List<SpanRecord>> found = new LinkedHashMap<>();
        distinct.forEach(span ->
                found.computeIfAbsent(span.traceId(), id -> new ArrayList<>()).add((SpanRecord) span));
        return found;
    }

    /** Streams the spans of the traces until the sink returns false. A span that is in both tiers is passed twice. */
    public void get(Collection<TraceId> traces, Predicate<SpanRecord> sink) throws StorageException {
        visit(traces, span -> sink.test(span.span()));
    }

    /** Like {@link #get(Collection, Predicate)}, but loads the details only of those spans that the visitor asks for. */
    public void visit(Collection<TraceId> traces, StoredSpan.Visitor visitor) throws StorageException {
        AtomicBoolean wanted = new AtomicBoolean(true);
        for (Tier tier : Tier.values()) {
            run(() -> forEachRow(log(tier), traces, wanted::get, row -> {
                if (wanted.get() && !row.isLog()) {
                    wanted.set(visitor.visit(row));
                }
            }));
        }
    }

    /** Whether either tier has a span or log entry of the trace. */
    public boolean contains(TraceId trace) throws StorageException {
        AtomicBoolean found = new AtomicBoolean();
        for (Tier tier : Tier.values()) {
            run(() -> forEachRow(log(tier), Set.of(trace), () -> !found.get(), row -> found.set(true)));
        }
        return found.get();
    }

    /** False if the trace certainly has no log entry. Reads only the index. */
    public boolean mayHaveLogs(TraceId trace) throws StorageException {
        return call(() -> recent.mayHaveLogs(trace) || kept.mayHaveLogs(trace));
    }

    /** Deletes all spans and logs. */
    public void clear() throws StorageException {
        run(() -> {
            for (SegmentLog log : List.of(recent, kept)) {
                log.sealIfOpenedBefore(Long.MAX_VALUE);
                log.dropBefore(log.firstReceivedAfter(Long.MAX_VALUE, Long.MAX_VALUE));
            }
        });
    }

    /** Returns the spans, and optionally the logs, that one tier holds of the traces. */
    public List<Telemetry> records(Tier tier, Collection<TraceId> traces, boolean withLogs) throws StorageException {
        List<Telemetry> found = new ArrayList<>();
        run(() -> forEachRow(log(tier), traces, row -> {
            if (found.size() >= RECORDS_PER_READ_MAX) {
                throw new IOException(
                        "the requested traces have more than " + RECORDS_PER_READ_MAX + " spans on this node");
            }
            if (withLogs || !row.isLog()) {
                unlessDeleted(row, found::add);
            }
        }));
        return found;
    }

    /** Copies the spans and logs of the traces from the recent to the kept tier, and returns how many there were. */
    public long keep(Collection<TraceId> traces) throws StorageException {
        long now = clock.arrivalMillis();
        AtomicLong count = new AtomicLong();
        List<Row> rows = new ArrayList<>();
        RecordBudget budget = new RecordBudget(BATCH_BYTES_MAX);
        Action write = () -> {
            retention.beforeWrite(limits);
            kept.append(rows, now, 0, duplicate -> {});
            count.addAndGet(rows.size());
            rows.clear();
            budget.reset();
        };
        run(() -> {
            forEachRow(recent, traces, row -> {
                Telemetry record = row.record();
                rows.add(new Row(record, trace -> row.startNanos()));
                if (!budget.add(record) || rows.size() == ROWS_PER_WRITE) {
                    write.run();
                }
            });
            write.run();
        });
        return count.get();
    }

    private static void forEachRow(SegmentLog log, Collection<TraceId> traces, SegmentRef.Visitor visitor)
            throws IOException {
        forEachRow(log, traces, () -> true, visitor);
    }

    /** {@code proceed} is asked before each segment. */
    private static void forEachRow(
            SegmentLog log, Collection<TraceId> traces, BooleanSupplier proceed, SegmentRef.Visitor visitor)
            throws IOException {
        Set<TraceId> wanted = new HashSet<>(traces);
        LongIntMap lowHalves = new LongIntMap(Math.max(64, Math.min(4_096, 8 * wanted.size())));
        wanted.forEach(trace -> lowHalves.put(trace.low(), 0));
        for (SegmentRef ref : log.segmentsOf(wanted)) {
            if (!proceed.getAsBoolean()) {
                return;
            }
            ref.read(row -> {
                while (row.nextOf(lowHalves)) {
                    if (wanted.contains(row.traceId())) {
                        visitor.visit(row);
                    }
                }
            });
        }
    }

    /** Returns the newest matching log entries, newest first. */
    public List<LogEntry> logs(LogFilter filter, long from, long to, int limit) throws StorageException {
        return logs(filter, entry -> true, from, to, limit);
    }

    /** The same, for entries that also meet a condition. */
    public List<LogEntry> logs(LogFilter filter, Predicate<LogEntry> condition, long from, long to, int limit)
            throws StorageException {
        LogSearch search = new LogSearch(filter, condition, from, to, limit);
        search.tiers = Set.of(Tier.values());
        scanLogs(search);
        return search.found();
    }

    /**
     * Visits each matching log entry of the recent tier once, in no particular order but beginning with the newest ones. Kept copies are
     * left out, so that entries can be counted.
     */
    public void scanLogs(LogFilter filter, long from, long to, Consumer<LogEntry> visitor) throws StorageException {
        Predicate<LogEntry> keepNone = entry -> {
            visitor.accept(entry);
            return false;
        };
        scanLogs(new LogSearch(filter, keepNone, from, to, 1));
    }

    /** Runs a scan of logs. */
    public void scanLogs(LogScan<?> scan) throws StorageException {
        run(() -> new LogScanner<>(scan, eraser.pending()).run(recent, kept));
    }

    /** What retention has deleted of the recent logs in a range. Internal. */
    public List<LogGap> logGaps(long from, long to) {
        return retention.gaps.within(from, to);
    }

    /** Hides these logs from now on, and refuses them. They must be given again after each opening. Internal. */
    public void hideLogs(List<LogSelection> deletions) {
        eraser.select(List.copyOf(deletions));
    }

    /** Removes some of the hidden logs from the disk. Returns false once none are left. */
    public boolean eraseHiddenLogs() throws StorageException {
        return call(eraser::step);
    }

    private void unlessDeleted(Segment row, Consumer<Telemetry> sink) throws IOException {
        Telemetry record = row.record();
        if (!eraser.isDeleted(record)) {
            sink.accept(record);
        }
    }

    /** Visits the recent spans that overlap the range, in arrival order. Kept copies are left out, so that sampling does not bias statistics. */
    public void scan(long from, long to, Consumer<SpanSummary> visitor) throws StorageException {
        long start = Math.max(0, from);
        run(() -> {
            for (SegmentRef ref : recent.segments()) {
                if (ref.info().spans > 0 && ref.info().hasStartIn(start - ref.info().maxDuration, to)) {
                    ref.read(row -> {
                        while (row.next()) {
                            if (!row.isLog()
                                    && row.startNanos() < to
                                    && row.startNanos() >= start - row.durationNanos()) {
                                visitor.accept(row);
                            }
                        }
                    });
                }
            }
        });
    }

    /** Runs a scan, which can read every field of a span. */
    public void scan(SpanScan scan) throws StorageException {
        run(() -> scan.run(recent, kept));
    }

    public SpanSummaries summaries() {
        return summaries;
    }

    /** Visits part of the recent records that start in the ranges, at a cost that does not grow with their number. */
    public void sample(SegmentSample sample) throws StorageException {
        run(() -> sample.read(recent.segments(), eraser::isDeleted));
    }

    /** Streams the recent spans and logs of the traces. Records of a trace that is no longer {@code wanted} are not decoded. */
    public void recent(Collection<TraceId> traces, Predicate<TraceId> wanted, Consumer<Telemetry> sink)
            throws StorageException {
        run(() -> forEachRow(recent, traces, row -> {
            if (wanted.test(row.traceId())) {
                unlessDeleted(row, sink);
            }
        }));
    }

    /** Counts recent spans by the epoch minute of their start, for every minute that overlaps the range. Reads no disk. */
    public NavigableMap<Long, Long> spansPerMinute(long from, long to) throws StorageException {
        NavigableMap<Long, Long> counts = new TreeMap<>();
        for (SegmentRef ref : call(() -> recent.segments())) {
            for (long minute : ref.info().spansPerMinute.keys()) {
                if (minute >= from / SegmentInfo.MINUTE_NANOS && minute * SegmentInfo.MINUTE_NANOS < to) {
                    counts.merge(minute, (long) ref.info().spansPerMinute.get(minute), Long::sum);
                }
            }
        }
        return counts;
    }

    /** Returns the distinct names of stored spans, up to about 50,000 in each tier. The service with the most loses its oldest first. */
    public List<SpanName> names() throws StorageException {
        Set<SpanName> names = call(recent::names);
        names.addAll(kept.names());
        return List.copyOf(names);
    }

    /** Streams the metric points from the hour of a time on, as they were received: hour by hour, each series in order of time. */
    public void metricSamples(long sinceMillis, MetricSource.SampleVisitor visitor) throws StorageException {
        List<Long> ids = call(metrics::seriesIds);
        int first = nextMetricHour((int) (sinceMillis / 3_600_000));
        for (int hour = first; hour != Integer.MAX_VALUE; hour = nextMetricHour(hour + 1)) {
            int current = hour;
            for (long id : ids) {
                List<MetricSample> samples = call(() -> metrics.samples(id, current));
                if (!samples.isEmpty() && !visitor.visit(samples)) {
                    return;
                }
            }
        }
    }

    private int nextMetricHour(int hour) throws StorageException {
        return call(() -> metrics.firstHourFrom(hour));
    }

    /**
     * Returns the first recent spans that start in the range, ordered by start and then by position. Of those that start at {@code from},
     * positions up to {@code afterPosition} are left out.
     */
    public <T> List<SpanPage.Entry<T>> earliest(
            long from, long afterPosition, long to, int limit, Function<SpanSummary, T> mapper)
            throws StorageException {
        return call(() -> new SpanPage<>(from, afterPosition, to, limit, mapper).read(recent.segments()));
    }

    /** Reads up to {@code limit} records from a position, which is zero or came from this store. Positions survive restarts. */
    public Page read(Tier tier, long position, int limit) throws StorageException {
        List<Telemetry> records = new ArrayList<>();
        long next = call(() -> follow(log(tier), position, limit, row -> unlessDeleted(row, records::add)));
        return new Page(
                records, next, position != 0 && segmentOf(position) < log(tier).firstId());
    }

    /** Visits the spans, and the trace ids of spans and logs, in at most one segment from a position, and returns the next position: the same one at the end. */
    public long follow(Tier tier, long position, Consumer<TraceId> traces, Consumer<SpanSummary> visitor)
            throws StorageException {
        return call(() -> follow(log(tier), position, SegmentBuilder.ROWS_MAX, row -> {
            TraceId trace = row.traceId();
            if (!trace.isZero()) {
                traces.accept(trace);
            }
            if (!row.isLog()) {
                visitor.accept(row);
            }
        }));
    }

    private long follow(SegmentLog log, long position, int limit, SegmentRef.Visitor visitor) throws IOException {
        SegmentRef ref = log.segmentFrom(segmentOf(position));
        // Moved records were passed when they arrived. Kept ones are passed again, for a reader that copies the whole
        // tier.
        while (log == recent && log.isMoved(ref.info().id)) {
            ref = log.segmentFrom(ref.info().id + 1);
        }
        int first = ref.info().id == segmentOf(position) ? (int) position : 0;
        if (first >= ref.info().rows()) {
            return ref.sealed()
                    ? follow(log, position(ref.info().id + 1, 0), limit, visitor)
                    : position(ref.info().id, first);
        }
        int end = (int) Math.min(ref.info().rows(), (long) first + limit);
        ref.read(row -> {
            while (row.next() && row.row() < end) {
                if (row.row() >= first) {
                    visitor.visit(row);
                }
            }
        });
        return ref.sealed() && end == ref.info().rows() ? position(ref.info().id + 1, 0) : position(ref.info().id, end);
    }

    /** Reads about a mebibyte from a position. Unlike {@link #read}, it includes records that were moved to escape eviction. */
    public Slice slice(Tier tier, long position) throws StorageException {
        return call(() -> {
            SegmentRef ref = log(tier).segmentFrom(segmentOf(position));
            int first = ref.info().id == segmentOf(position) ? (int) position : 0;
            List<Telemetry> records = new ArrayList<>();
            RecordBudget budget = new RecordBudget(1 << 20);
            AtomicInteger nextRow = new AtomicInteger();
            ref.read(row -> {
                while (!budget.isExceeded() && row.next()) {
                    if (row.row() >= first) {
                        unlessDeleted(row, record -> {
                            records.add(record);
                            budget.add(record);
                        });
                        nextRow.set(row.row() + 1);
                    }
                }
            });
            return budget.isExceeded()
                    ? new Slice(records, position(ref.info().id, nextRow.get()), false)
                    : new Slice(records, position(ref.info().id + 1, 0), !ref.sealed());
        });
    }

    /** Counts the records from a position to the end. */
    public long remaining(Tier tier, long position) throws StorageException {
        long count = 0;
        for (SegmentRef ref : call(() -> log(tier).segments())) {
            if (ref.info().id >= segmentOf(position) && (tier == Tier.KEPT || !recent.isMoved(ref.info().id))) {
                count += ref.info().rows() - (ref.info().id == segmentOf(position) ? (int) position : 0);
            }
        }
        return count;
    }

    private static long position(int segment, int row) {
        return (long) segment << 32 | row;
    }

    private static int segmentOf(long position) {
        return (int) (position >>> 32);
    }

    /** Exempts a trace from retention, or ends the exemption. */
    public void setPinned(TraceId trace, boolean pin) throws StorageException {
        putState(PIN_PREFIX + trace, pin ? "" : null);
        synchronized (pinned) {
            if (pin ? pinned.add(trace) : pinned.remove(trace)) {
                run(() -> PinFile.write(directory, pinned));
            }
        }
    }

    public Set<TraceId> pinned() {
        return Set.copyOf(pinned);
    }

    /** Saves a small value, such as a read position, in the same log as the records. Null deletes it. */
    public void putState(String key, @Nullable String value) throws StorageException {
        run(() -> database.write(batch -> {
            if (value == null) {
                batch.delete(database.state, key.getBytes(UTF_8));
            } else {
                batch.put(database.state, key.getBytes(UTF_8), value.getBytes(UTF_8));
            }
        }));
    }

    /** Returns the saved values whose keys begin with a prefix, by the rest of the key. */
    public Map<String, String> state(String prefix) throws StorageException {
        return call(() -> readState(database, prefix));
    }

    private static Map<String, String> readState(TraceDatabase database, String prefix) throws IOException {
        Map<String, String> values = new TreeMap<>();
        database.scan(
                database.state,
                prefix.getBytes(UTF_8),
                (prefix + Character.MAX_VALUE).getBytes(UTF_8),
                (key, value) ->
                        values.put(new String(key, UTF_8).substring(prefix.length()), new String(value, UTF_8)));
        return values;
    }

    public Usage usage() throws StorageException {
        return call(() -> {
            List<SegmentInfo> infos =
                    recent.segments().stream().map(SegmentRef::info).toList();
            return new Usage(
                    retention.diskBytes(),
                    infos.stream().mapToLong(info -> info.spans).sum(),
                    infos.stream().mapToLong(info -> info.logs).sum(),
                    kept.segments().stream().mapToLong(ref -> ref.info().spans).sum(),
                    infos.stream()
                            .filter(info -> !recent.isMoved(info.id))
                            .findFirst()
                            .orElseThrow()
                            .receivedMillis);
        });
    }

    /** The services that use most of a tier, largest first. */
    public List<ServiceUsage> usageByService(Tier tier, int limit) throws StorageException {
        return call(() -> log(tier).usageByService(log(tier).diskBytes(), limit));
    }

    /** Whether this opening had to rebuild the store. */
    public boolean wasSalvaged() {
        return salvaged;
    }

    /** Describes the last rebuild, for a week or until its quarantine directory is deleted. */
    public Optional<String> damage() throws StorageException {
        String[] report = state(TraceSalvage.REPORT).getOrDefault("", "").split("\n", 3);
        return report.length == 3
                        && clock.expiryMillis() - Long.parseLong(report[0])
                                < Duration.ofDays(7).toMillis()
                        && Files.exists(Path.of(report[1]))
                ? Optional.of(report[2])
                : Optional.empty();
    }

    /** Applies the limits, which also hold from now on. Call this every few seconds. */
    public void maintain(StoreLimits current) throws StorageException {
        limits = current;
        run(() -> retention.enforce(current));
    }

    /** Forces the write-ahead log to the device. */
    public void sync() throws StorageException {
        run(database::sync);
    }

    /** Says why appends are refused for lack of space, if they are. */
    public Optional<String> shortage() {
        return Optional.ofNullable(retention.shortage());
    }

    /** Whether a write has failed. The store then stays read-only until it is reopened. */
    public boolean hasFailed() {
        return database.hasFailed();
    }

    private SegmentLog log(Tier tier) {
        return tier == Tier.RECENT ? recent : kept;
    }

    private void run(Action action) throws StorageException {
        call(() -> {
            action.run();
            return true;
        });
    }

    private <T> T call(Operation<T> operation) throws StorageException {
        lifecycle.readLock().lock();
        try {
            if (closed) {
                throw new StorageException("Trace store is closed");
            }
            return operation.run();
        } catch (IOException e) {
            throw new StorageException("Trace store: " + e.getMessage(), e);
        } finally {
            lifecycle.readLock().unlock();
        }
    }

    @Override
    public void close() {
        lifecycle.writeLock().lock();
        try {
            if (!closed) {
                closed = true;
                try (database) {
                    recent.sealIfItHasFields();
                    kept.sealIfItHasFields();
                    database.flush();
                }
            }
        } catch (IOException e) {
            LOG.warn("Trace store was not flushed; the next start replays its write-ahead log: {}", e.getMessage());
        } finally {
            lifecycle.writeLock().unlock();
        }
    }
}
