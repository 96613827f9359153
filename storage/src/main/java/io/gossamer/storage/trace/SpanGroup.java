package io.gossamer.storage.trace;

import io.opentelemetry.proto.trace.v1.Span.SpanKind;

/**
 * What the spans that are summarized together have in common.
 *
 * @param entry a request enters the service here: a server, consumer or root span, or one whose flags say that its parent is remote
 * @param linked the spans have span links
 */
public record SpanGroup(SpanName name, SpanKind kind, boolean entry, boolean linked, Deployment deployment, Peer peer) {
    /** Stands for the names beyond a limit. */
    public static final String OTHER = "(other)";
}
