package io.gossamer.storage.trace;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One pass over the spans that start in a range, newest segment first, for {@link TraceStore#scan(SpanScan)}. The {@code require}
 * methods only let it skip segments and rows: the visitor may still receive spans that do not meet them. Not thread-safe.
 */
public final class SpanScan {
    /** Receives the spans. */
    public interface Visitor {
        /** Called before each segment with the latest start among the spans not yet visited. False ends the scan. */
        boolean proceed(long latestStartNanos);

        void visit(SpanView span);
    }

    private record AttributeTerms(String name, List<String> texts, long key, List<Long> values, boolean nested) {}

    private final String node;
    private final long from;
    private final long to;
    private final Visitor visitor;
    private final List<Long> names = new ArrayList<>();
    private final List<AttributeTerms> attributes = new ArrayList<>();
    private final Map<Long, Origin> origins = new HashMap<>();
    private @Nullable TraceId trace;
    private boolean error;
    private long minDuration;
    private boolean withKept;
    private long expiredBefore;

    /** @param node the name of this node */
    public SpanScan(String node, long from, long to, Visitor visitor) {
        this.node = node;
        this.from = from;
        this.to = to;
        this.visitor = visitor;
    }

    /** Also reads the kept tier, so a span may be visited twice. */
    public SpanScan includeKept() {
        withKept = true;
        return this;
    }

    /** A service, operation or remote service; empty requires nothing. */
    public void requireName(String name) {
        if (!name.isEmpty()) {
            names.add(Hashes.nameTerm(name));
        }
    }

    public void requireError() {
        error = true;
    }

    public void requireDuration(long minNanos) {
        minDuration = Math.max(minDuration, minNanos);
    }

    public void requireTrace(TraceId id) {
        trace = id;
    }

    /**
     * @param texts the value or one of its elements has one of these texts; none for any value
     * @param nested whether the attribute may be on an event, a link or the scope
     */
    public void requireAttribute(String key, List<String> texts, boolean nested) {
        long hash = Hashes.of(key);
        attributes.add(new AttributeTerms(
                key,
                List.copyOf(texts),
                Hashes.attributeTerm(hash, ""),
                texts.stream().map(text -> Hashes.attributeTerm(hash, text)).toList(),
                nested));
    }

    /** After the scan: the time before which retention has deleted recent spans, or zero. */
    public long expiredBeforeNanos() {
        return expiredBefore;
    }

    void run(SegmentLog recent, SegmentLog kept) throws IOException {
        if (recent.firstId() > 0) {
            SegmentInfo oldest = recent.segmentFrom(0).info();
            expiredBefore = oldest.rows() == 0 ? to : oldest.minStart;
        }
        List<SegmentRef> segments = new ArrayList<>();
        for (SegmentLog log : withKept ? List.of(recent, kept) : List.of(recent)) {
            segments.addAll(trace == null ? log.segments() : log.segmentsOf(Set.of(trace)));
        }
        segments.removeIf(ref -> !mayMatch(ref.info()));
        segments.sort((a, b) -> Long.compare(b.info().maxStart, a.info().maxStart));
        for (SegmentRef ref : segments) {
            if (!visitor.proceed(Math.min(to - 1, ref.info().maxStart))) {
                return;
            }
            try {
                read(ref);
            } catch (SegmentRef.ExpiredException expired) {
                expiredBefore = Math.max(expiredBefore, ref.info().maxStart);
            }
        }
    }

    private boolean mayMatch(SegmentInfo info) {
        return (error ? info.errors : info.spans) > 0 && info.hasStartIn(from, to) && info.maxDuration >= minDuration;
    }

    private void read(SegmentRef ref) throws IOException {
        if (ref.sealed() && !(names.isEmpty() && attributes.isEmpty()) && !mayHaveTerms(ref)) {
            return;
        }
        try {
            SpanCursor cursor = new SpanCursor(ref.snapshot(), node, origins);
            for (AttributeTerms wanted : attributes) {
                cursor.require(wanted.name(), wanted.texts(), wanted.nested());
            }
            cursor.forEach(from, to, visitor);
        } catch (UncheckedIOException failed) {
            throw failed.getCause();
        }
    }

    private boolean mayHaveTerms(SegmentRef ref) throws IOException {
        ByteBuffer filter = ref.source().load(Part.TERMS);
        if (!ref.info().nestedTermsSeen) {
            ref.info().nestedTermsSeen = NestedTerms.areIn(filter);
        }
        boolean nestedIndexed = ref.info().nestedTermsSeen;
        for (AttributeTerms wanted : attributes) {
            if (wanted.nested() && !nestedIndexed) {
                continue;
            }
            if ((nestedIndexed && !wanted.values().isEmpty() && !mayContainAny(filter, wanted.values()))
                    || !TermFilter.mayContain(filter, wanted.key())) {
                return false;
            }
        }
        return names.stream().allMatch(term -> TermFilter.mayContain(filter, term));
    }

    private static boolean mayContainAny(ByteBuffer filter, List<Long> terms) {
        for (long term : terms) {
            if (TermFilter.mayContain(filter, term)) {
                return true;
            }
        }
        return false;
    }
}
