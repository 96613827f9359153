package io.gossamer.tracing.query;

import io.gossamer.storage.trace.Peer;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.telemetry.spans.ServiceCalls;
import io.gossamer.telemetry.spans.ServiceCalls.Edge;
import io.gossamer.telemetry.spans.SpanNode;
import io.gossamer.telemetry.spans.SpanTree;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One call on the service map.
 *
 * @param span gives the call's time and duration
 * @param upstream the caller's span, if that is another one
 * @param linked known from a span link
 */
record Call(
        Edge edge, TraceId trace, SpanNode span, @Nullable SpanNode upstream, boolean error, boolean linked) {
    private static final int ANCESTORS_MAX = 100;

    /**
     * Finds Zipkin's calls, and those to and from peers that send no spans.
     *
     * @param nodesMissing a missing parent is then probably on such a node, so its child is not counted as called by the root
     */
    static void find(TraceId trace, SpanTree tree, boolean nodesMissing, Consumer<Call> sink) {
        ServiceCalls.find(tree, (edge, span, error) -> {
            SpanNode upstream = upstream(span, edge.caller());
            boolean adopted = upstream == null
                    && !edge.caller().equals(span.remoteService)
                    && (span.isServer() || !edge.caller().equals(span.service));
            if (!(adopted && nodesMissing)) {
                sink.accept(new Call(edge, trace, span, upstream, error, false));
            }
        });
        for (SpanNode span : tree.spans()) {
            if (span.remoteService.isEmpty() && !span.service.isEmpty() && standsForPeer(span)) {
                Edge edge = span.kind == SpanKind.SPAN_KIND_CONSUMER
                        ? new Edge(span.peer.name(), span.service, false)
                        : new Edge(span.service, span.peer.name(), false);
                sink.accept(new Call(edge, trace, span, null, span.error, false));
            }
        }
    }

    /** The call that a span link stands for, if any. */
    static @Nullable Call ofLink(TraceId trace, SpanNode span, SpanNode target) {
        boolean consumer = span.kind == SpanKind.SPAN_KIND_CONSUMER;
        boolean message = consumer && target.kind == SpanKind.SPAN_KIND_PRODUCER;
        boolean countedAsParent = target.id == span.parentId
                && (span.isServer() || (message && span.remoteService.isEmpty() && !span.isParentMissing()));
        if (countedAsParent
                || target.service.isEmpty()
                || span.service.isEmpty()
                || (!message && target.service.equals(span.service))) {
            return null;
        }
        return new Call(
                new Edge(target.service, span.service, consumer),
                trace,
                span,
                target,
                span.error,
                !span.links.isEmpty());
    }

    private static @Nullable SpanNode upstream(SpanNode span, String service) {
        SpanNode ancestor = span.parent();
        for (int i = 0; ancestor != null && i < ANCESTORS_MAX; i++, ancestor = ancestor.parent()) {
            if (ancestor.service.equals(service)) {
                return span.isServer() || span.kind == SpanKind.SPAN_KIND_CONSUMER || !span.service.equals(service)
                        ? ancestor
                        : null;
            }
        }
        return null;
    }

    /** Libraries nest spans for one call, such as HTTP under a database client, or processing under a receive. One of them counts. */
    private static boolean standsForPeer(SpanNode span) {
        if (span.peer.name().isEmpty() || span.isServer() || span.isLocal()) {
            return false;
        }
        for (SpanNode child : span.children()) {
            boolean answered = span.isClient()
                    && span.peer.type() != Peer.Type.QUEUE
                    && (child.isServer() || !child.service.equals(span.service));
            boolean repeated = child.kind == span.kind
                    && child.service.equals(span.service)
                    && (child.peer.equals(span.peer)
                            || (!span.peer.isBackend() && !child.peer.name().isEmpty()));
            if (answered || repeated) {
                return false;
            }
        }
        SpanNode parent = span.parent();
        return span.peer.isBackend()
                || parent == null
                || parent.kind == SpanKind.SPAN_KIND_CONSUMER
                || !parent.peer.isBackend()
                || !parent.service.equals(span.service);
    }

    /** The client span of a call that has both halves. */
    @Nullable
    SpanNode client() {
        SpanNode parent = span.parent();
        return !linked && span.isServer() && parent != null && parent.isClient() ? parent : null;
    }
}
