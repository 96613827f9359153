package io.gossamer.storage.trace;

import io.gossamer.storage.database.StorageException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Per-minute totals of the recent spans, a sample of them by trace id, and an index of their links. Kept copies are left out.
 *
 * <p>Summaries are derived from segments, a block at a time, and a block's file is named after a fingerprint of its segments. A block
 * whose segments have changed or that has no file is built again. That one rule covers ingest, stores of earlier releases, eviction,
 * crashes and damage. Thread-safe and blocking.
 */
public final class SpanSummaries {
    /** The stored sample is partition 0 of this many. */
    public static final int SAMPLE_ONE_IN = 32;

    /** Part of every fingerprint, so a new format replaces the files of the old one. */
    private static final int FORMAT = 1;
    /** About half a million spans per update and two million per query, which is a second or two. */
    private static final int BUILDS_PER_UPDATE = 8;

    private static final int BUILDS_PER_QUERY = 32;

    /** Runs work on the store unless it is closed. */
    interface Guard {
        boolean call(Work work) throws StorageException;
    }

    interface Work {
        boolean run() throws IOException;
    }

    private interface Reader {
        void read(Block block, SummaryBlock summary) throws IOException;
    }

    /** Segments that are summarized together. Only a {@code complete} block, which can gain no segment, has a file. */
    private record Block(List<SegmentRef> segments, boolean complete) {
        String name() {
            return segments.get(0).info().id / SummaryBlock.SEGMENTS + "-"
                    + HexFormat.of().toHexDigits(fingerprint(segments.size()));
        }

        long fingerprint(int count) {
            long hash = FORMAT;
            for (SegmentRef segment : segments.subList(0, count)) {
                SegmentInfo info = segment.info();
                hash = Hashes.mix(hash + info.receivedMillis, (long) info.id << 32 | info.spans);
                hash = Hashes.mix(hash + info.minStart, info.maxStart + 31 * info.maxDuration + info.errors);
            }
            return hash;
        }

        boolean isOpen() {
            return !segments.get(0).sealed();
        }
    }

    private final SegmentLog log;
    private final SummaryFiles files;
    private final Guard guard;

    /** The newest block grows in memory as its segments are sealed. These fields are guarded by this object's lock. */
    private @Nullable SummaryBuilder growing;

    private int grownSegments;
    private long grownFingerprint;
    private @Nullable SummaryBlock grown;

    SpanSummaries(Path directory, SegmentLog log, Guard guard) {
        this.log = log;
        this.guard = guard;
        files = new SummaryFiles(directory);
    }

    long diskBytes() {
        return files.bytes();
    }

    /** Summarizes new segments and some that lack a summary, and deletes outdated files. Call this every second or so. */
    public void update() throws StorageException {
        guard.call(this::updateFiles);
    }

    private synchronized boolean updateFiles() throws IOException {
        List<Block> blocks = blocks();
        Set<String> names = new HashSet<>();
        List<Block> missing = new ArrayList<>();
        for (Block block : blocks) {
            if (block.complete()) {
                String name = block.name();
                names.add(name);
                if (!files.has(name) && missing.size() < BUILDS_PER_UPDATE) {
                    missing.add(block);
                }
            }
        }
        files.deleteAllBut(names);
        for (Block block : missing) {
            if (!files.write(block.name(), summarize(block))) {
                break;
            }
        }
        for (Block block : blocks) {
            if (!block.complete() && !block.isOpen()) {
                grow(block);
            }
        }
        return true;
    }

    /** Visits the totals of the minutes from {@code firstMinute} to before {@code endMinute}. False if some are not summarized yet. */
    public boolean totals(long firstMinute, long endMinute, BiConsumer<SpanGroup, SummaryCell> visitor)
            throws StorageException {
        long from = firstMinute * SegmentInfo.MINUTE_NANOS;
        long to = endMinute * SegmentInfo.MINUTE_NANOS;
        return read(
                info -> info.hasStartIn(from, to),
                true,
                (block, summary) -> summary.forEachCell((group, cell) -> {
                    if (cell.minute() >= firstMinute && cell.minute() < endMinute) {
                        visitor.accept(group, cell);
                    }
                }));
    }

    /**
     * Visits the spans that overlap the range, of the traces in one {@link GroupedSpan#partition}. Reads the stored sample if that
     * contains the partition, and else the segments. False if some spans are not summarized yet.
     */
    public boolean scan(long from, long to, int partition, int partitions, Consumer<GroupedSpan> visitor)
            throws StorageException {
        Predicate<SegmentInfo> overlaps = info -> info.hasStartIn(from - info.maxDuration, to);
        Predicate<SpanSummary> wanted = span -> GroupedSpan.partition(span.traceLow(), partitions) == partition
                && span.startNanos() < to
                && span.startNanos() >= from - span.durationNanos();
        if (partition == 0 && partitions >= SAMPLE_ONE_IN) {
            return read(
                    overlaps,
                    true,
                    (block, summary) -> summary.forEachSampled(span -> {
                        if (wanted.test(span)) {
                            visitor.accept(span);
                        }
                    }));
        }
        return guard.call(() -> {
            for (SegmentRef segment : log.segments()) {
                if (overlaps.test(segment.info())) {
                    SpanGrouper.read(segment, wanted, visitor);
                }
            }
            return true;
        });
    }

    /** Visits the spans that link to a trace until the visitor returns false. False if some spans are not summarized yet. */
    public boolean linksTo(TraceId target, Predicate<GroupedSpan> visitor) throws StorageException {
        boolean[] wanted = {true};
        return read(info -> wanted[0], false, (block, summary) -> {
            BitSet positions = SummaryBlock.segmentsLinkingTo(summary.links(), target);
            for (SegmentRef segment : block.segments()) {
                if (positions.get(segment.info().id % SummaryBlock.SEGMENTS)) {
                    SpanGrouper.read(segment, span -> wanted[0], span -> {
                        if (span.links().stream()
                                .anyMatch(link -> link.traceId().equals(target))) {
                            wanted[0] = visitor.test(span);
                        }
                    });
                }
            }
        });
    }

    private boolean read(Predicate<SegmentInfo> relevant, boolean withBody, Reader reader) throws StorageException {
        return guard.call(() -> {
            int builds = 0;
            for (Block block : blocks()) {
                if (hasSpans(block, relevant)) {
                    SummaryBlock summary = block.complete() ? files.read(block.name(), withBody) : null;
                    if (summary == null && (!block.complete() || ++builds <= BUILDS_PER_QUERY)) {
                        summary = block.isOpen() ? summarizeWhole(block) : summarizeAndSave(block);
                    }
                    if (summary != null) {
                        reader.read(block, summary);
                    }
                }
            }
            return builds <= BUILDS_PER_QUERY;
        });
    }

    private static boolean hasSpans(Block block, Predicate<SegmentInfo> relevant) {
        for (SegmentRef segment : block.segments()) {
            if (segment.info().spans > 0 && relevant.test(segment.info())) {
                return true;
            }
        }
        return false;
    }

    /** Newest first. The open segment is a block by itself. */
    private List<Block> blocks() throws IOException {
        List<SegmentRef> segments = log.segments();
        int end = segments.size() - 1;
        int newest = segments.get(end).info().id / SummaryBlock.SEGMENTS;
        List<Block> blocks = new ArrayList<>(List.of(new Block(List.of(segments.get(end)), false)));
        while (end > 0) {
            int index = segments.get(end - 1).info().id / SummaryBlock.SEGMENTS;
            int start = end - 1;
            while (start > 0 && segments.get(start - 1).info().id / SummaryBlock.SEGMENTS == index) {
                start--;
            }
            blocks.add(new Block(segments.subList(start, end), index < newest));
            end = start;
        }
        return blocks;
    }

    private synchronized SummaryBlock summarizeAndSave(Block block) throws IOException {
        if (!block.complete()) {
            return summarize(block);
        }
        SummaryBlock summary = files.read(block.name(), true);
        if (summary == null) {
            summary = summarize(block);
            files.write(block.name(), summary);
        }
        return summary;
    }

    private SummaryBlock summarize(Block block) throws IOException {
        if (block.complete() && !continuesGrowing(block)) {
            return summarizeWhole(block);
        }
        SummaryBuilder builder = grow(block);
        SummaryBlock summary = grown == null ? builder.build() : grown;
        grown = block.complete() ? null : summary;
        growing = block.complete() ? null : builder;
        return summary;
    }

    private static SummaryBlock summarizeWhole(Block block) throws IOException {
        SummaryBuilder builder = new SummaryBuilder();
        for (SegmentRef segment : block.segments()) {
            builder.add(segment);
        }
        return builder.build();
    }

    private boolean continuesGrowing(Block block) {
        return growing != null
                && grownSegments <= block.segments().size()
                && grownFingerprint == block.fingerprint(grownSegments);
    }

    private SummaryBuilder grow(Block block) throws IOException {
        SummaryBuilder builder = growing;
        if (builder == null || !continuesGrowing(block)) {
            builder = new SummaryBuilder();
            grownSegments = 0;
        }
        // A read that fails leaves part of a segment in the builder, which must then not be used again.
        growing = null;
        for (; grownSegments < block.segments().size(); grownSegments++) {
            grown = null;
            builder.add(block.segments().get(grownSegments));
        }
        grownFingerprint = block.fingerprint(grownSegments);
        growing = builder;
        return builder;
    }
}
