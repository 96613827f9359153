package io.gossamer.tracing.query;

import io.gossamer.proto.ShardReply;
import io.gossamer.proto.ShardRequest;
import io.gossamer.proto.SpanColumns;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.GroupedSpan;
import io.gossamer.storage.trace.SpanSummary;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.storage.trace.TraceStore;
import io.gossamer.telemetry.spans.SpanNode;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;

/** Packs spans without their attributes into columns, and regroups the columns of all shards by trace. */
final class SpanRows {
    /** The most rows in one reply, at about 60 bytes each. */
    static final int ROWS_MAX = 200_000;

    private static final int NAME_CHARS_MAX = 1 << 20;
    private static final int KIND = 7;
    private static final int SHARED = 8;
    private static final int ERROR = 16;
    private static final int UNTIMED = 32;

    /** Consecutive rows of one trace. */
    private record Run(String host, SpanColumns columns, MapColumns map, int from, int to) {}

    private final SpanColumns.Builder columns = SpanColumns.newBuilder();
    private final Map<String, Integer> strings = new HashMap<>();

    /** The indexes of the service, operation and remote service of each {@link SpanSummary#group}. */
    private final IdentityHashMap<Object, int[]> names = new IdentityHashMap<>();

    private long nameChars;

    boolean hasTooManyNames() {
        return nameChars > NAME_CHARS_MAX;
    }

    SpanColumns.Builder columns() {
        return columns;
    }

    static void scan(TraceStore store, ShardRequest request, ShardReply.Builder reply) throws StorageException {
        SpanRows rows = new SpanRows();
        int partitions = Math.max(1, request.getScan().getPartitions());
        int partition = request.getScan().getPartition();
        if (request.getScan().getMapColumns()) {
            MapColumns.Writer map = new MapColumns.Writer();
            store.summaries().scan(request.getFromNanos(), request.getToNanos(), partition, partitions, span -> {
                if (rows.columns.getSpanIdCount() < ROWS_MAX && !rows.hasTooManyNames() && !map.isFull()) {
                    rows.add(span);
                    map.add(span);
                } else {
                    reply.setTruncated(true);
                }
            });
            reply.setColumns(rows.columns).setMapColumns(map.columns);
            return;
        }
        store.scan(request.getFromNanos(), request.getToNanos(), span -> {
            if (GroupedSpan.partition(span.traceLow(), partitions) != partition) {
                return;
            }
            if (rows.columns.getSpanIdCount() < ROWS_MAX && !rows.hasTooManyNames()) {
                rows.add(span);
            } else {
                reply.setTruncated(true);
            }
        });
        reply.setColumns(rows.columns);
    }

    void add(SpanSummary span) {
        int[] indexes = names.get(span.group());
        if (indexes == null) {
            indexes = new int[] {index(span.service()), index(span.operation()), index(span.remoteService())};
            names.put(span.group(), indexes);
        }
        int kind = span.kind().getNumber();
        columns.addTraceHigh(span.traceHigh())
                .addTraceLow(span.traceLow())
                .addSpanId(span.spanId())
                .addParentId(span.parentId())
                .addStartNanos(span.startNanos())
                .addDurationNanos(span.durationNanos())
                .addFlags(
                        kind | (span.shared() ? SHARED : 0) | (span.error() ? ERROR : 0) | (span.timed() ? 0 : UNTIMED))
                .addService(indexes[0])
                .addOperation(indexes[1])
                .addRemoteService(indexes[2])
                .addInstance(span.instance());
    }

    private int index(String text) {
        Integer index = strings.get(text);
        if (index == null) {
            index = strings.size();
            strings.put(text, index);
            columns.addStrings(text);
            nameChars += text.length();
        }
        return index;
    }

    static void forEachTrace(Map<String, ShardReply> replies, BiConsumer<TraceId, List<SpanNode>> sink) {
        Map<TraceId, List<Run>> traces = new LinkedHashMap<>();
        replies.forEach((host, reply) -> {
            SpanColumns rows = reply.getColumns();
            MapColumns map = new MapColumns(reply.getMapColumns());
            int to = 0;
            for (int from = 0; from < rows.getSpanIdCount(); from = to) {
                TraceId id = new TraceId(rows.getTraceHigh(from), rows.getTraceLow(from));
                while (to < rows.getSpanIdCount()
                        && rows.getTraceLow(to) == id.low()
                        && rows.getTraceHigh(to) == id.high()) {
                    to++;
                }
                traces.computeIfAbsent(id, absent -> new ArrayList<>(2)).add(new Run(host, rows, map, from, to));
            }
        });
        joinShortenedIds(traces);
        traces.forEach((id, runs) -> {
            List<SpanNode> spans = new ArrayList<>();
            for (Run run : runs) {
                for (int row = run.from(); row < run.to(); row++) {
                    spans.add(run.map().fill(node(run.host(), run.columns(), row), row));
                }
            }
            sink.accept(id, spans);
        });
    }

    /** Old instrumentation drops the high half of a trace id. Its calls are still paired, as in Zipkin. */
    private static void joinShortenedIds(Map<TraceId, List<Run>> traces) {
        if (traces.keySet().stream().anyMatch(id -> id.high() == 0)) {
            for (TraceId full : traces.keySet().stream()
                    .filter(id -> id.high() != 0)
                    .sorted()
                    .toList()) {
                List<Run> shortened = traces.remove(new TraceId(0, full.low()));
                if (shortened != null) {
                    Objects.requireNonNull(traces.get(full)).addAll(shortened);
                }
            }
        }
    }

    static SpanNode node(String host, SpanColumns rows, int row) {
        int flags = rows.getFlags(row);
        SpanNode node = new SpanNode();
        node.id = rows.getSpanId(row);
        node.parentId = rows.getParentId(row);
        node.startNanos = rows.getStartNanos(row);
        node.durationNanos = rows.getDurationNanos(row);
        node.timed = (flags & UNTIMED) == 0;
        node.kind = Objects.requireNonNullElse(SpanKind.forNumber(flags & KIND), SpanKind.SPAN_KIND_UNSPECIFIED);
        node.shared = (flags & SHARED) != 0;
        node.error = (flags & ERROR) != 0;
        node.service = rows.getStrings(rows.getService(row));
        node.operation = rows.getStrings(rows.getOperation(row));
        node.remoteService = rows.getStrings(rows.getRemoteService(row));
        node.instance = rows.getInstance(row);
        node.host = host;
        return node;
    }
}
