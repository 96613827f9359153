package io.gossamer.storage.trace;

import io.opentelemetry.proto.trace.v1.Span;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** One search for the newest traces that have a span matching a filter. */
final class SpanSearch {
    private static final Comparator<TraceHit> NEWEST_FIRST =
            Comparator.comparingLong(TraceHit::startNanos).reversed().thenComparing(TraceHit::traceId);

    private final SpanFilter filter;
    private final long to;
    private final int limit;
    private final Map<TraceId, Long> hits = new HashMap<>();
    /** Rises to the start of the last hit once there are enough. */
    private long from;

    /** Null if all hits that tie with the last are wanted. */
    private final @Nullable TraceId firstId;

    /** When paging, the last hit once there are enough. */
    private @Nullable TraceHit last;

    SpanSearch(SpanFilter filter, long from, long to, int limit, @Nullable TraceId firstId) {
        this.firstId = firstId;
        this.filter = filter;
        this.from = from;
        this.to = to;
        this.limit = Math.max(1, limit);
    }

    List<Long> terms() {
        List<Long> terms = new ArrayList<>();
        for (String name : List.of(filter.service(), filter.operation(), filter.remoteService())) {
            if (!name.isEmpty()) {
                terms.add(Hashes.nameTerm(name));
            }
        }
        filter.attributes().forEach((key, value) -> terms.add(Hashes.attributeTerm(Hashes.of(key), value)));
        return terms;
    }

    List<TraceHit> run(List<SegmentRef> newestFirst) throws IOException {
        List<Long> terms = terms();
        for (SegmentRef ref : newestFirst) {
            SegmentInfo info = ref.info();
            if (info.hasStartIn(from, to)
                    && (filter.error() ? info.errors : info.spans) > 0
                    && info.maxDuration >= filter.minDurationNanos()) {
                ref.readIfIndexed(terms, this::search);
            }
        }
        return sortedHits();
    }

    private List<TraceHit> sortedHits() {
        return hits.entrySet().stream()
                .map(hit -> new TraceHit(hit.getKey(), hit.getValue()))
                .sorted(NEWEST_FIRST)
                .toList();
    }

    private void search(Segment row) throws IOException {
        BooleanSupplier namesMatch = row.where(shape -> !shape.log()
                && nameMatches(filter.service(), shape.name().service())
                && nameMatches(filter.operation(), shape.name().operation())
                && nameMatches(filter.remoteService(), shape.name().remoteService()));
        List<AttributeTest> tests = new ArrayList<>();
        int candidate = 0;
        while (candidate >= 0 && row.next()) {
            if (row.row() < candidate) {
                continue;
            }
            if (row.startNanos() >= from
                    && row.startNanos() < to
                    && namesMatch.getAsBoolean()
                    && isOnPage(row)
                    && (!filter.error() || row.error())
                    && row.durationNanos() >= filter.minDurationNanos()
                    && (filter.maxDurationNanos() == 0 || row.durationNanos() <= filter.maxDurationNanos())
                    && (filter.attributes().isEmpty() || attributesMatch(row, tests))) {
                hits.merge(row.traceId(), row.startNanos(), Math::max);
            }
            candidate = tests.isEmpty() ? 0 : tests.get(0).nextCandidate(row.row() + 1);
        }
        if (firstId != null && hits.size() > limit) {
            List<TraceHit> sorted = sortedHits();
            sorted.subList(limit, sorted.size()).forEach(hit -> hits.remove(hit.traceId()));
            last = sorted.get(limit - 1);
            from = last.startNanos();
        } else if (hits.size() >= limit) {
            long[] starts =
                    hits.values().stream().mapToLong(Long::longValue).sorted().toArray();
            from = starts[starts.length - limit];
            hits.values().removeIf(start -> start < from);
        }
    }

    private boolean isOnPage(Segment row) {
        return (firstId == null || row.startNanos() < to - 1 || row.traceId().compareTo(firstId) >= 0)
                && (last == null
                        || row.startNanos() > last.startNanos()
                        || row.traceId().compareTo(last.traceId()) < 0);
    }

    static boolean nameMatches(String wanted, String name) {
        return wanted.isEmpty() || wanted.equalsIgnoreCase(name);
    }

    /** One attribute condition, evaluated against the dictionaries of one segment. */
    private record AttributeTest(String key, String value, BitSet rows, BitSet origins) {
        /** The first row from this one on that may match, or -1. */
        int nextCandidate(int row) {
            return value.isEmpty() || !origins.isEmpty() ? row : rows.nextSetBit(row);
        }
    }

    /** Fills {@code tests} when the first row of a segment needs them. */
    private boolean attributesMatch(Segment row, List<AttributeTest> tests) throws IOException {
        if (tests.isEmpty()) {
            SegmentDetails details = row.details();
            for (Map.Entry<String, String> wanted : filter.attributes().entrySet()) {
                String key = wanted.getKey();
                String value = wanted.getValue();
                tests.add(new AttributeTest(
                        key,
                        value,
                        details.rowsWithAny(details.entriesMatching(key, value)),
                        details.originsMatching(key, value)));
            }
        }
        for (AttributeTest test : tests) {
            if (!test.rows().get(row.row())
                    && !test.origins().get(row.shape().origin())
                    && !(test.value().isEmpty() && hasEvent(row, test.key()))) {
                return false;
            }
        }
        return true;
    }

    private static boolean hasEvent(Segment row, String name) throws IOException {
        return row.error() && name.equals("error")
                || Span.parseFrom(row.details().remainder()).getEventsList().stream()
                        .anyMatch(event -> event.getName().equals(name));
    }
}
