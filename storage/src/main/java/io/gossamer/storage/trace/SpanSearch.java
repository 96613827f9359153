package io.gossamer.storage.trace;

import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.trace.v1.Span;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BooleanSupplier;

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

    SpanSearch(SpanFilter filter, long from, long to, int limit) {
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
        filter.attributes().forEach((key, value) -> terms.add(Hashes.attributeTerm(key, value)));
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
        while (row.next()) {
            if (row.startNanos() >= from
                    && row.startNanos() < to
                    && namesMatch.getAsBoolean()
                    && (!filter.error() || row.error())
                    && row.durationNanos() >= filter.minDurationNanos()
                    && (filter.maxDurationNanos() == 0 || row.durationNanos() <= filter.maxDurationNanos())
                    && (filter.attributes().isEmpty() || attributesMatch(row))) {
                hits.merge(row.traceId(), row.startNanos(), Math::max);
            }
        }
        if (hits.size() >= limit) {
            long[] starts =
                    hits.values().stream().mapToLong(Long::longValue).sorted().toArray();
            from = starts[starts.length - limit];
            hits.values().removeIf(start -> start < from);
        }
    }

    static boolean nameMatches(String wanted, String name) {
        return wanted.isEmpty() || wanted.toLowerCase(Locale.ROOT).equals(name.toLowerCase(Locale.ROOT));
    }

    private boolean attributesMatch(Segment row) throws IOException {
        List<KeyValue> own = row.details().attributes();
        List<KeyValue> resource =
                row.details().origin(row.shape().origin()).resource().getAttributesList();
        for (Map.Entry<String, String> wanted : filter.attributes().entrySet()) {
            if (!contains(own, wanted)
                    && !contains(resource, wanted)
                    && !(wanted.getValue().isEmpty() && hasEvent(row, wanted.getKey()))) {
                return false;
            }
        }
        return true;
    }

    private static boolean contains(List<KeyValue> attributes, Map.Entry<String, String> wanted) {
        for (KeyValue attribute : attributes) {
            if (attribute.getKey().equals(wanted.getKey())
                    && (wanted.getValue().isEmpty()
                            || wanted.getValue().equals(Attributes.text(attribute.getValue())))) {
                return true;
            }
        }
        return false;
    }

    private static boolean hasEvent(Segment row, String name) throws IOException {
        return row.error() && name.equals("error")
                || Span.parseFrom(row.details().remainder()).getEventsList().stream()
                        .anyMatch(event -> event.getName().equals(name));
    }
}
