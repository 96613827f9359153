package io.gossamer.tracing.query;

import io.gossamer.proto.ShardReply;
import io.gossamer.proto.ShardRequest;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.Otlp;
import io.gossamer.storage.trace.RecordBudget;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.StoredSpan;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.storage.trace.TraceStore;
import io.gossamer.traceql.RecordView;
import io.gossamer.traceql.SpanCondition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads traces by id from this node's store, for {@link TraceFetcher}. */
final class ShardTraces {
    /** An outline has this many rows in reserve for roots and failures. */
    private static final int RESERVED_ROWS = 10_000;

    private static final int FIRST_TRANCHE = 1_024;

    private final TraceStore store;
    private final List<TraceId> ids;
    private final RecordBudget budget;

    /** A kept span is stored twice and must not count twice against the budget. */
    private final Set<SpanRecord> records = new LinkedHashSet<>();

    private final Map<TraceId, Long> arrivals = new HashMap<>();

    private ShardTraces(TraceStore store, ShardRequest request) {
        this.store = store;
        ids = request.getFetch().getTraceIdsList().stream().map(TraceId::of).toList();
        budget = new RecordBudget(request.getMaxBytes());
    }

    static void fetch(
            TraceStore store,
            String node,
            ShardRequest request,
            ShardReply.Builder reply,
            @Nullable BiConsumer<String, List<SpanRecord>> direct)
            throws StorageException {
        ShardTraces read = new ShardTraces(store, request);
        if (request.getFetch().getOutlineRows() > 0) {
            read.outline(
                    Math.min(TraceFetcher.OUTLINE_ROWS_MAX, request.getFetch().getOutlineRows()), reply);
            return;
        }
        if (request.getFetch().getImportantFirst()) {
            read.loadImportant(read.matching(request.getFetch().getTraceqlList(), node));
        }
        read.load(span -> true);
        if (direct != null && !read.budget.isExceeded()) {
            Otlp.byOrigin(List.copyOf(read.records)).forEach(spans -> direct.accept(node, spans));
        } else {
            Otlp.resourceSpans(List.copyOf(read.records))
                    .forEach(spans -> reply.addResourceSpans(spans.toByteString()));
        }
        read.arrivals.forEach(
                (id, nanos) -> reply.addArrivalsBuilder().setTraceId(id.bytes()).setStartNanos(nanos));
        reply.setTruncated(read.budget.isExceeded());
    }

    /** Adds a hit if any span of one trace meets a condition. */
    static void test(TraceStore store, ShardRequest request, ShardReply.Builder reply) throws StorageException {
        Predicate<SpanRecord> condition = SearchConditions.test(request.getFind());
        store.visit(List.of(TraceId.of(request.getOnlyTraceId())), span -> {
            boolean matches = span.startNanos() >= request.getFromNanos()
                    && span.startNanos() < request.getToNanos()
                    && condition.test(span.span());
            if (matches) {
                reply.addHitsBuilder().setTraceId(request.getOnlyTraceId()).setStartNanos(span.startNanos());
            }
            return !matches;
        });
    }

    private void load(Predicate<StoredSpan> wanted) throws StorageException {
        if (budget.isExceeded()) {
            return;
        }
        store.visit(ids, span -> {
            if (!wanted.test(span)) {
                return true;
            }
            SpanRecord record = span.span();
            if (!span.timed()) {
                arrivals.merge(record.traceId(), span.startNanos(), Math::min);
            }
            return !records.add(record) || budget.add(record);
        });
    }

    /** The ids of the first spans that meet each TraceQL filter. */
    private Set<Long> matching(List<String> filters, String node) throws StorageException {
        Set<Long> all = new HashSet<>();
        for (String filter : filters) {
            SpanCondition condition = SpanCondition.parse(filter);
            Set<Long> found = new HashSet<>();
            store.visit(ids, span -> {
                SpanRecord record = span.span();
                String source = record.origin().node();
                if (condition.test(new RecordView(record, source.isEmpty() ? node : source))) {
                    found.add(span.spanId());
                }
                return found.size() < FIRST_TRANCHE / filters.size();
            });
            all.addAll(found);
        }
        return all;
    }

    /** A parent usually lasts longer than its children, so the longest spans form the top of the tree. */
    private void loadImportant(Set<Long> matches) throws StorageException {
        Map<Long, Long> parents = new HashMap<>();
        List<Long> failed = new ArrayList<>();
        LongStream.Builder durations = LongStream.builder();
        store.visit(ids, span -> {
            if (parents.size() < TraceFetcher.OUTLINE_ROWS_MAX && parents.put(span.spanId(), span.parentId()) == null) {
                durations.add(span.durationNanos());
            }
            if (span.error() && failed.size() < FIRST_TRANCHE) {
                failed.add(span.spanId());
                parents.put(span.spanId(), span.parentId());
            }
            return true;
        });
        Set<Long> paths = new HashSet<>();
        for (Long id : Stream.concat(matches.stream(), failed.stream()).toList()) {
            while (id != null && paths.add(id)) {
                id = parents.get(id);
            }
        }
        AtomicInteger roots = new AtomicInteger();
        load(span -> span.parentId() == 0 && roots.incrementAndGet() <= FIRST_TRANCHE);
        if (!matches.isEmpty()) {
            load(span -> matches.contains(span.spanId()));
        }
        load(span -> paths.contains(span.spanId()));
        long[] sorted = durations.build().sorted().toArray();
        long loadedAbove = Long.MAX_VALUE;
        for (int count = FIRST_TRANCHE; count < sorted.length; count *= 4) {
            long upper = loadedAbove;
            long lower = sorted[sorted.length - count];
            load(span -> span.durationNanos() > lower && span.durationNanos() <= upper);
            loadedAbove = lower;
        }
    }

    /** Beyond the limit, rows are added only for roots, failures, and the spans that start first and end last. */
    private void outline(int rowsMax, ShardReply.Builder reply) throws StorageException {
        LongSummaryStatistics extent = new LongSummaryStatistics();
        store.visit(ids, span -> {
            extent.accept(span.startNanos());
            extent.accept(span.startNanos() + span.durationNanos());
            return true;
        });
        SpanRows rows = new SpanRows();
        Set<Long> seen = new HashSet<>();
        Set<Long> ends = new HashSet<>(List.of(extent.getMin(), extent.getMax()));
        store.visit(ids, span -> {
            long identity = Long.rotateLeft(span.spanId() * 0x9E3779B97F4A7C15L, 32)
                    + 31 * (span.startNanos() + 31 * span.durationNanos())
                    + Objects.hash(span.instance(), span.kind().getNumber(), span.error());
            boolean atEnd = ends.remove(span.startNanos());
            atEnd |= ends.remove(span.startNanos() + span.durationNanos());
            int limit = rowsMax + (span.error() || span.parentId() == 0 ? RESERVED_ROWS : 0);
            if (atEnd || (seen.size() < limit && !rows.hasTooManyNames())) {
                if (seen.add(identity)) {
                    rows.add(span);
                }
            } else if (!seen.contains(identity)) {
                reply.setTruncated(true);
            }
            return true;
        });
        reply.setColumns(rows.columns());
    }
}
