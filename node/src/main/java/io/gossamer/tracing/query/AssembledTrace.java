package io.gossamer.tracing.query;

import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.telemetry.spans.Placement;
import io.gossamer.telemetry.spans.SpanNode;
import io.gossamer.telemetry.spans.SpanTree;
import io.gossamer.tracing.blame.RemoteCall;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** The spans of one trace from all nodes. A span that several nodes hold is here once. */
public final class AssembledTrace {
    private final TraceId id;
    private final Placement placement;
    private final Map<SpanRecord, String> hosts = new LinkedHashMap<>();
    private final Map<SpanRecord, Set<String>> otherReceivers = new HashMap<>();
    private @Nullable SpanTree tree;
    private @Nullable SpanTree outline;
    private @Nullable Map<SpanNode, List<RemoteCall>> hops;
    private boolean partial;
    private long arrivalNanos;
    private long heapBytes;

    AssembledTrace(TraceId id, Placement placement) {
        this.placement = placement;
        this.id = id;
    }

    void add(SpanRecord record, String holder) {
        String receiver =
                record.origin().node().isEmpty() ? holder : record.origin().node();
        String first = hosts.putIfAbsent(record, receiver);
        if (first != null && !first.equals(receiver)) {
            otherReceivers.computeIfAbsent(record, absent -> new HashSet<>(2)).add(receiver);
        }
    }

    public TraceId id() {
        return id;
    }

    /** As they were reported, without merging parts. */
    public List<SpanRecord> records() {
        return List.copyOf(hosts.keySet());
    }

    /** Whether the trace is too large to read whole. {@link #records} then has its root, its failures and its longest spans. */
    public boolean isPartial() {
        return partial;
    }

    /** All spans, also of a partial trace, whose nodes then have no records. */
    public SpanTree outline() {
        return outline == null ? tree() : outline;
    }

    void setOutline(List<SpanNode> spans) {
        partial = true;
        outline = spans.isEmpty() ? null : new SpanTree(spans);
    }

    void arrivedAt(long nanos) {
        arrivalNanos = arrivalNanos == 0 ? nanos : Math.min(arrivalNanos, nanos);
    }

    /** An estimate for the records, their tree and their summary. */
    public long heapBytes() {
        return heapBytes;
    }

    void addHeapBytes(long bytes) {
        heapBytes += bytes;
    }

    /** The earliest recorded start. If no span has one, the arrival time, or {@code otherwise} if that is not known either. */
    public long startNanos(long otherwise) {
        LongStream starts = outline == null
                ? hosts.keySet().stream().mapToLong(SpanRecord::startNanos)
                : outline.spans().stream().filter(span -> span.timed).mapToLong(span -> span.startNanos);
        return starts.filter(start -> start != 0).min().orElse(arrivalNanos != 0 ? arrivalNanos : otherwise);
    }

    List<SpanNode> newNodes() {
        List<SpanNode> nodes = new ArrayList<>();
        hosts.forEach((record, host) -> {
            SpanNode node = SpanNode.of(record, host);
            if (!otherReceivers.isEmpty()) {
                node.copies += otherReceivers.getOrDefault(record, Set.of()).size();
            }
            nodes.add(node);
        });
        placement.place(nodes);
        return nodes;
    }

    /** The links that each span's call crossed. */
    Map<SpanNode, List<RemoteCall>> hops() {
        if (hops == null) {
            hops = RemoteCall.hopsBySpan(tree().spans(), placement);
        }
        return hops;
    }

    SpanTree tree() {
        if (tree == null) {
            tree = new SpanTree(newNodes());
        }
        return tree;
    }
}
