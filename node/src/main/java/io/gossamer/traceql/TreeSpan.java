package io.gossamer.traceql;

import io.gossamer.proto.CallAttribution;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.SpanView;
import io.gossamer.telemetry.spans.SpanNode;
import io.opentelemetry.proto.trace.v1.Span;
import org.jspecify.annotations.Nullable;

/** A span of an assembled trace. The separately reported parts of a Zipkin span are separate spans at one place in the tree. */
final class TreeSpan extends RecordView {
    /** The index of the span's node in the tree. */
    final int place;

    private final QueryTrace trace;
    private final SpanNode treeNode;

    TreeSpan(SpanRecord record, SpanNode treeNode, int place, QueryTrace trace) {
        super(record, treeNode.host);
        this.treeNode = treeNode;
        this.place = place;
        this.trace = trace;
    }

    /** A span whose parent is missing is no root, and neither is the server half of a shared span. */
    static boolean isRoot(SpanView span) {
        return span.parentId() == 0 && !span.shared();
    }

    /** Whether it is the server half of a Zipkin span whose client half is there too. */
    boolean sharesIdWithParent() {
        SpanNode parent = treeNode.parent();
        return parent != null && parent.id == treeNode.id;
    }

    /** Reads an intrinsic that needs the trace. */
    @Nullable
    Object read(Intrinsic field) {
        return switch (field) {
            case CHILD_COUNT -> (long) treeNode.children().size();
            case TRACE_DURATION -> trace.durationNanos;
            case ROOT_NAME -> trace.root == null ? null : trace.root.operation;
            case ROOT_SERVICE -> trace.root == null ? null : trace.root.service;
            case NESTED_SET_LEFT -> trace.left(place);
            case NESTED_SET_RIGHT -> trace.right(place);
            case NESTED_SET_PARENT -> isRoot(this) ? -1L : trace.left(trace.parents[place]);
            case TRACE_VERDICT -> Values.unlessEmpty(trace.verdicts.ofTrace());
            default -> readCall(field);
        };
    }

    private @Nullable Object readCall(Intrinsic field) {
        CallAttribution call = trace.verdicts.ofCalls().get(treeNode);
        if (call == null || kind() != Span.SpanKind.SPAN_KIND_CLIENT) {
            return null;
        }
        return switch (field) {
            case VERDICT -> call.getVerdict();
            case CAUSE -> call.getCause();
            case LINK -> call.getFrom() + "->" + call.getTo();
            case NETWORK_TIME -> Math.round(call.getNetworkSeconds() * 1e9);
            default -> throw new IllegalStateException(field + " does not need the trace");
        };
    }
}
