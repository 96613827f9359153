package io.gossamer.tracing.query;

import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.tracing.tree.SpanNode;
import io.gossamer.tracing.tree.SpanTree;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The spans of one trace from all nodes. A span that several nodes hold is here once. */
public final class AssembledTrace {
    private final TraceId id;
    private final Map<SpanRecord, String> hosts = new LinkedHashMap<>();
    private @Nullable SpanTree tree;

    AssembledTrace(TraceId id) {
        this.id = id;
    }

    void add(SpanRecord record, String holder) {
        hosts.putIfAbsent(
                record,
                record.origin().node().isEmpty() ? holder : record.origin().node());
    }

    public TraceId id() {
        return id;
    }

    /** As they were reported, without merging parts. */
    public List<SpanRecord> records() {
        return List.copyOf(hosts.keySet());
    }

    /** The earliest recorded start, or {@code otherwise} if no span has one. */
    long startNanos(long otherwise) {
        return hosts.keySet().stream()
                .mapToLong(SpanRecord::startNanos)
                .filter(start -> start != 0)
                .min()
                .orElse(otherwise);
    }

    List<SpanNode> newNodes() {
        List<SpanNode> nodes = new ArrayList<>();
        hosts.forEach((record, host) -> nodes.add(SpanNode.of(record, host)));
        return nodes;
    }

    SpanTree tree() {
        if (tree == null) {
            tree = new SpanTree(newNodes());
        }
        return tree;
    }
}
