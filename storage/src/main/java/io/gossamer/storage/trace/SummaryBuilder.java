package io.gossamer.storage.trace;

import io.gossamer.wire.internal.ByteSink;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Summarizes up to {@link SummaryBlock#SEGMENTS} segments, one at a time. Not thread-safe. */
final class SummaryBuilder {
    /** The limits are per service, so that one service's names never displace another's. */
    static final int OPERATIONS_MAX = 1_000;

    private static final int PEERS_MAX = 200;
    private static final int BIN_BITS = 16;
    private static final int GROUP_BITS = 24;

    private static final class Cell {
        final int group;
        final long minute;
        long errors;
        long maxNanos = -1;
        TraceId slowest = new TraceId(0, 0);

        @Nullable
        TraceId failed;

        Cell(int group, long minute) {
            this.group = group;
            this.minute = minute;
        }
    }

    private record Names(Set<String> operations, Set<String> peers, Set<String> ownAddresses) {}

    private final Map<String, Names> namesByService = new HashMap<>();
    private final Map<SpanGroup, Integer> groupIndexes = new HashMap<>();
    private final Map<String, Integer> stringIndexes = new HashMap<>();
    private final List<Cell> cells = new ArrayList<>();
    private final LongIntMap cellIndexes = new LongIntMap(256);
    /** Span counts by cell and bin. */
    private final LongIntMap counts = new LongIntMap(4_096);

    private final ByteSink strings = new ByteSink();
    private final ByteSink groups = new ByteSink();
    private final ByteSink sample = new ByteSink();
    private final ByteSink links = new ByteSink();
    private @Nullable GroupedSpan lastSampled;

    void add(SegmentRef segment) throws IOException {
        IdentityHashMap<SpanGroup, Integer> known = new IdentityHashMap<>();
        LongIntMap linkTargets = new LongIntMap(16);
        SpanGrouper.read(segment, span -> true, span -> {
            Integer group = known.get(span.group());
            if (group == null) {
                group = index(span.group());
                known.put(span.group(), group);
            }
            count(group, span);
            if (GroupedSpan.partition(span.traceLow(), SpanSummaries.SAMPLE_ONE_IN) == 0) {
                addToSample(group, span);
            }
            for (int i = 0; i < span.links().size(); i++) {
                linkTargets.put(SummaryBlock.linkEntry(span.links().get(i).traceId(), segment.info().id), 0);
            }
        });
        for (long entry : linkTargets.keys()) {
            links.varint(entry);
        }
    }

    private void count(int group, GroupedSpan span) {
        long minute = span.startNanos() / SegmentInfo.MINUTE_NANOS;
        long cellKey = minute << GROUP_BITS | group;
        int index = cellIndexes.get(cellKey);
        if (index == LongIntMap.ABSENT) {
            index = cells.size();
            cellIndexes.put(cellKey, index);
            cells.add(new Cell(group, minute));
        }
        long key = (long) index << BIN_BITS | SummaryCell.binOf(span.durationNanos());
        counts.increment(key);

        // Ties go to the greater id, so that examples do not depend on the order of arrival.
        Cell cell = cells.get(index);
        if (span.durationNanos() >= cell.maxNanos || span.error()) {
            TraceId trace = new TraceId(span.traceHigh(), span.traceLow());
            if (span.durationNanos() > cell.maxNanos
                    || (span.durationNanos() == cell.maxNanos && trace.compareTo(cell.slowest) > 0)) {
                cell.maxNanos = span.durationNanos();
                cell.slowest = trace;
            }
            if (span.error()) {
                cell.errors++;
                cell.failed = cell.failed == null || trace.compareTo(cell.failed) > 0 ? trace : cell.failed;
            }
        }
    }

    private void addToSample(int group, GroupedSpan span) {
        GroupedSpan last = lastSampled;
        lastSampled = span;
        boolean sameTrace = last != null && last.traceLow() == span.traceLow() && last.traceHigh() == span.traceHigh();
        boolean sameInstance = last != null && last.instance() == span.instance();
        sample.varint((span.timed() ? 0 : Row.UNTIMED)
                | (span.shared() ? Row.SHARED : 0)
                | (span.error() ? Row.ERROR : 0)
                | (sameTrace ? SummaryBlock.SAME_TRACE : 0)
                | (sameInstance ? SummaryBlock.SAME_INSTANCE : 0));
        if (!sameTrace) {
            sample.fixed64(span.traceHigh()).fixed64(span.traceLow());
        }
        if (!sameInstance) {
            sample.varint(span.instance());
        }
        sample.varint(group)
                .fixed64(span.spanId())
                .fixed64(span.parentId())
                .signed(span.startNanos() - (last == null ? 0 : last.startNanos()))
                .varint(span.durationNanos())
                .varint(span.links().size());
        for (SpanLink link : span.links()) {
            sample.fixed64(link.traceId().high()).fixed64(link.traceId().low()).fixed64(link.spanId());
        }
    }

    private int index(SpanGroup unlimited) {
        return groupIndexes.computeIfAbsent(withinLimits(unlimited), group -> {
            groups.varint(group.kind().getNumber())
                    .varint((group.entry() ? SummaryBlock.ENTRY : 0) | (group.linked() ? SummaryBlock.LINKED : 0))
                    .varint(group.peer().type().code());
            Deployment at = group.deployment();
            for (String text : List.of(
                    group.name().service(),
                    group.name().operation(),
                    group.name().remoteService(),
                    at.environment(),
                    at.namespace(),
                    at.version(),
                    at.zone(),
                    group.peer().name())) {
                groups.varint(stringIndexes.computeIfAbsent(text, absent -> {
                    strings.string(text);
                    return stringIndexes.size();
                }));
            }
            return groupIndexes.size();
        });
    }

    private SpanGroup withinLimits(SpanGroup group) {
        SpanName name = group.name();
        Names names = namesByService.computeIfAbsent(
                name.service(), absent -> new Names(new HashSet<>(), new HashSet<>(), new HashSet<>()));
        Peer peer = group.peer();
        boolean peerFits = peer.name().isEmpty()
                || admit(
                        group.kind() == SpanKind.SPAN_KIND_SERVER ? names.ownAddresses() : names.peers(),
                        peer.name(),
                        PEERS_MAX);
        return new SpanGroup(
                new SpanName(
                        name.service(),
                        admit(names.operations(), name.operation(), OPERATIONS_MAX)
                                ? name.operation()
                                : SpanGroup.OTHER,
                        peerFits || name.remoteService().isEmpty() ? name.remoteService() : SpanGroup.OTHER),
                group.kind(),
                group.entry(),
                group.linked(),
                group.deployment(),
                peerFits ? peer : new Peer(peer.type(), SpanGroup.OTHER));
    }

    private static boolean admit(Set<String> names, String name, int limit) {
        return names.contains(name) || (names.size() < limit && names.add(name));
    }

    SummaryBlock build() {
        ByteSink totals = new ByteSink();
        long[] keys = RadixSort.sorted(counts.keys());
        int end = 0;
        for (int start = 0; start < keys.length; start = end) {
            long index = keys[start] >>> BIN_BITS;
            while (end < keys.length && keys[end] >>> BIN_BITS == index) {
                end++;
            }
            Cell cell = cells.get((int) index);
            totals.varint(cell.group).varint(cell.minute).varint(cell.errors).varint(cell.maxNanos);
            totals.fixed64(cell.slowest.high()).fixed64(cell.slowest.low());
            if (cell.failed != null) {
                totals.fixed64(cell.failed.high()).fixed64(cell.failed.low());
            }
            totals.varint(end - start);
            for (int i = start; i < end; i++) {
                totals.varint(keys[i] - (i == start ? index << BIN_BITS : keys[i - 1]))
                        .varint(counts.get(keys[i]));
            }
        }
        return new SummaryBlock(
                links.toArray(),
                new ByteSink()
                        .tail(strings, 0)
                        .tail(groups, 0)
                        .tail(totals, 0)
                        .tail(sample, 0)
                        .toArray());
    }
}
