package io.gossamer.telemetry.spans;

import io.opentelemetry.proto.trace.v1.Span.SpanKind;

/** Finds the calls between services in a trace. The counts agree with Zipkin's dependency links. */
public final class ServiceCalls {
    /** @param messaging from a producer to a consumer that names no broker, which Zipkin does not count */
    public record Edge(String caller, String callee, boolean messaging) {}

    /** Receives each call with the span that gives its time and duration. */
    public interface Sink {
        void call(Edge edge, SpanNode span, boolean error);
    }

    private ServiceCalls() {}

    public static void find(SpanTree tree, Sink sink) {
        SpanNode root = tree.root();
        boolean rootAdopts = root.parentId == 0 && !root.shared && !root.isLocal();
        for (SpanNode span : tree.spans()) {
            // As in Zipkin, a span that is cut off from its caller counts as called by the root.
            SpanNode upstream =
                    span.remoteAncestor == null && rootAdopts && !span.equals(root) ? root : span.remoteAncestor;
            switch (span.kind) {
                case SPAN_KIND_SERVER -> {
                    String caller =
                            upstream == null || upstream.service.isEmpty() ? span.remoteService : upstream.service;
                    emit(sink, new Edge(caller, span.service, false), span, failed(span));
                }
                case SPAN_KIND_PRODUCER ->
                    emit(sink, new Edge(span.service, span.remoteService, false), span, span.error);
                case SPAN_KIND_CONSUMER -> {
                    SpanNode producer = span.remoteAncestor;
                    if (span.remoteService.isEmpty()
                            && producer != null
                            && producer.kind == SpanKind.SPAN_KIND_PRODUCER) {
                        emit(sink, new Edge(producer.service, span.service, true), span, span.error);
                    } else {
                        emit(sink, new Edge(span.remoteService, span.service, false), span, span.error);
                    }
                }
                default -> {
                    if (span.isClient()
                            ? span.children.isEmpty()
                            : !span.service.isEmpty() && !span.remoteService.isEmpty()) {
                        toUninstrumented(span, upstream == null ? "" : upstream.service, sink);
                    }
                }
            }
        }
    }

    private static void toUninstrumented(SpanNode span, String upstream, Sink sink) {
        if (!upstream.equals(span.service)) {
            emit(sink, new Edge(upstream, span.service, false), span, false);
        }
        emit(
                sink,
                new Edge(span.service.isEmpty() ? upstream : span.service, span.remoteService, false),
                span,
                failed(span));
    }

    private static boolean failed(SpanNode span) {
        SpanNode client = span.parent;
        return span.error || (client != null && client.isClient() && client.id == span.parentId && client.error);
    }

    private static void emit(Sink sink, Edge edge, SpanNode span, boolean error) {
        if (!edge.caller().isEmpty() && !edge.callee().isEmpty()) {
            sink.call(edge, span, error);
        }
    }
}
