package io.gossamer.storage.trace;

import io.gossamer.storage.trace.internal.LogCells;
import io.gossamer.storage.trace.internal.LogScan;
import io.gossamer.storage.trace.internal.LogSelection;
import io.gossamer.storage.trace.internal.Needle;
import io.gossamer.storage.trace.internal.ParallelScan;
import io.gossamer.storage.trace.internal.ScanBuffer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Runs a {@link LogScan}. It rules out segments by time, words, cells, fields and bytes, in that order, before it decodes a row. */
final class LogScanner<S> implements ParallelScan.Reader<LogScanner.Block> {
    /** Bounds what a scan remembers of its origins. */
    private static final int ORIGIN_BYTES_MAX = 256 << 10;

    record Block(SegmentRef ref, long firstPosition) {}

    private final LogScan<S> scan;
    private final List<LogSelection> hiddenLogs;
    private final long startPosition;
    private final boolean hasWords;
    private final ScanBuffer buffer = new ScanBuffer();

    private final Map<Long, Optional<S>> selectedByHash = new HashMap<>();
    private int originBytes;
    private final List<Finder> finders = new ArrayList<>();

    /** Finds the rows of a selection, a segment at a time. */
    static final class Finder {
        private final BitSet rows = new BitSet();
        private final LogScanner<?> scanner;

        Finder(LogSelection selection) {
            scanner = new LogScanner<>(selection.scan(row -> rows.set((int) row.position())), List.of());
        }

        /** The result is valid until the next call. */
        BitSet rowsIn(SegmentRef snapshot) throws IOException {
            rows.clear();
            scanner.read(snapshot, 0);
            return rows;
        }
    }

    LogScanner(LogScan<S> scan, List<LogSelection> hidden) {
        hidden.forEach(selection -> finders.add(new Finder(selection)));
        this.scan = scan;
        hiddenLogs = hidden;
        startPosition = scan.order == LogScan.Order.ARRIVAL ? scan.position : Long.MIN_VALUE;
        hasWords = scan.required.stream().anyMatch(any -> any.stream().allMatch(Needle::hasWords));
    }

    void run(SegmentLog recent, SegmentLog kept) throws IOException {
        List<Block> blocks = new ArrayList<>();
        if (scan.tiers.contains(Tier.RECENT)) {
            addBlocks(recent, 0, blocks);
        }
        if (scan.tiers.contains(Tier.KEPT)) {
            addBlocks(kept, Long.MIN_VALUE, blocks);
        }
        if (scan.order != LogScan.Order.ARRIVAL) {
            blocks.sort(Comparator.comparingLong(block -> scan.order == LogScan.Order.NEWEST_FIRST
                    ? -block.ref().info().maxStart
                    : block.ref().info().minStart));
        }
        new ParallelScan<>(scan, blocks, fork -> new LogScanner<>(fork, hiddenLogs)).run(this);
    }

    @Override
    public boolean read(Block block) throws IOException {
        return read(block.ref(), block.firstPosition());
    }

    /** Returns whether the scan goes on. */
    private boolean read(SegmentRef ref, long firstPosition) throws IOException {
        try {
            return !ref.info().hasStartIn(scan.fromNanos, scan.toNanos)
                    || !mayHaveWords(ref)
                    || readSnapshot(ref.snapshot(), firstPosition);
        } catch (SegmentRef.ExpiredException expired) {
            return true; // Same result as a query that began a moment later.
        } catch (UncheckedIOException failed) {
            if (failed.getCause() instanceof SegmentRef.ExpiredException) {
                return true;
            }
            throw new IOException(failed.getMessage(), failed);
        }
    }

    private void addBlocks(SegmentLog log, long base, List<Block> blocks) throws IOException {
        for (SegmentRef ref : scan.trace == null ? log.segments() : log.segmentsOf(Set.of(scan.trace))) {
            SegmentInfo info = ref.info();
            long first = base + ((long) info.id << 32);
            if (base == 0) {
                scan.position = first + info.rows();
            }
            // Moved records were passed when they arrived.
            if (info.logs > 0
                    && first + info.rows() > startPosition
                    && info.hasStartIn(scan.fromNanos, scan.toNanos)
                    && !(scan.order == LogScan.Order.ARRIVAL && log.isMoved(info.id))) {
                blocks.add(new Block(ref, first));
            }
        }
    }

    private boolean mayHaveWords(SegmentRef ref) throws IOException {
        if (!hasWords || !ref.sealed()) {
            return true;
        }
        ByteBuffer filter = ref.source().load(Part.WORDS);
        for (List<Needle> any : scan.required) {
            boolean possible = !filter.hasRemaining();
            for (Needle needle : any) {
                possible = possible || needle.allWordsMatch(word -> TermFilter.mayContain(filter, word));
            }
            if (!possible) {
                return false;
            }
        }
        return true;
    }

    private boolean readSnapshot(SegmentRef ref, long firstPosition) throws IOException {
        scan.checkDeadline();
        ByteBuffer summary = ref.source().load(Part.CELLS);
        LogCells cells = summary.hasRemaining() ? new LogCells(summary) : null;
        LogCursor cursor = new LogCursor(ref, cells, firstPosition, buffer);
        BitSet hidden = new BitSet();
        for (Finder finder : finders) {
            hidden.or(finder.rowsIn(ref));
        }
        BitSet rows = new BitSet();
        if (cells != null && hidden.isEmpty() && scan.trace == null && startPosition <= firstPosition) {
            rows = readCells(ref, cells, cursor);
        } else {
            rows.set(
                    startPosition > firstPosition ? (int) startPosition : 0,
                    ref.info().rows());
            rows.andNot(hidden);
        }
        return rows.isEmpty() || readRows(cursor, cells, rows);
    }

    /** Returns the rows that the cells and columns could not settle. */
    private BitSet readCells(SegmentRef ref, LogCells cells, LogCursor cursor) throws IOException {
        CellReader<S> reader = new CellReader<>(scan, ref.source(), cells, cursor);
        while (cells.next()) {
            S stream = cells.lastNanos < scan.fromNanos || cells.firstNanos >= scan.toNanos
                    ? null
                    : select(cursor, cells, cells.origin);
            if (stream != null) {
                reader.read(stream);
            }
        }
        return reader.remaining;
    }

    private @Nullable S select(LogCursor cursor, @Nullable LogCells cells, int index) throws IOException {
        if (cells == null) {
            return scan.select(cursor.origins().get(index));
        }
        Optional<S> selected = selectedByHash.get(cells.originHash(index));
        if (selected == null) {
            if (originBytes > ORIGIN_BYTES_MAX) {
                selectedByHash.clear();
                originBytes = 0;
            }
            Origin origin = cursor.origins().get(index);
            originBytes += origin.encodedBytes();
            selected = Optional.ofNullable(scan.select(origin));
            selectedByHash.put(cells.originHash(index), selected);
        }
        return selected.orElse(null);
    }

    private boolean readRows(LogCursor cursor, @Nullable LogCells cells, BitSet rows) throws IOException {
        scan.segmentsRead++;
        List<@Nullable S> selected = new ArrayList<>();
        for (int index = 0; index < cursor.origins().size(); index++) {
            selected.add(select(cursor, cells, index));
        }
        if (selected.stream().allMatch(Objects::isNull)) {
            return true;
        }
        for (int i = 0; i < scan.required.size() && !rows.isEmpty(); i++) {
            BitSet any = new BitSet();
            scan.required.get(i).forEach(needle -> any.or(cursor.rowsWith(needle)));
            rows.and(any);
        }
        return rows.isEmpty() || visit(cursor, rows, selected);
    }

    private boolean visit(LogCursor cursor, BitSet rows, List<@Nullable S> selected) throws IOException {
        cursor.loadRows();
        boolean backward = scan.order == LogScan.Order.NEWEST_FIRST;
        for (int row = backward ? rows.length() - 1 : rows.nextSetBit(0);
                row >= 0;
                row = backward ? rows.previousSetBit(row - 1) : rows.nextSetBit(row + 1)) {
            S origin = cursor.moveTo(row).isLog() ? selected.get(cursor.shape().origin()) : null;
            if (origin != null
                    && cursor.timeNanos() >= scan.fromNanos
                    && cursor.timeNanos() < scan.toNanos
                    && (scan.trace == null || scan.trace.equals(cursor.traceId()))
                    && !scan.visit(origin, cursor)) {
                scan.position = cursor.position() + 1;
                return false;
            }
        }
        return true;
    }
}
