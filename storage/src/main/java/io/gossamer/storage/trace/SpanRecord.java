package io.gossamer.storage.trace;

import static java.util.Objects.requireNonNull;

import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Status;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** An OTLP span with its origin. A span without a timestamp starts at zero and ends at its duration. Immutable. */
public final class SpanRecord implements Telemetry {
    private static final String PEER_SERVICE = "peer.service";
    private static final String PEER_NAME = "service.peer.name";
    static final Set<String> RELATION_KEYS =
            Set.of(Attributes.SHARED, Attributes.REMOTE_SERVICE, PEER_SERVICE, PEER_NAME);

    /** For a flat span, a hash of the attributes from which its {@link Peer} is derived. */
    final long peerHash;

    private final boolean mayHaveRelation;
    private final Origin origin;
    private final @Nullable FlatSpan flat;
    private volatile @Nullable Span message;

    public SpanRecord(Origin origin, Span span) {
        this.origin = origin;
        flat = null;
        peerHash = 0;
        mayHaveRelation = true;
        message = span;
    }

    /** A record whose OTLP message is built only if {@link #span} is called. */
    public SpanRecord(Origin origin, FlatSpan span) {
        this.origin = origin;
        flat = span;
        int roles = 0;
        long preferred = 0;
        long fallback = 0;
        for (EncodedAttribute attribute : span.attributes()) {
            roles |= attribute.roles;
            if ((attribute.roles & AttributeKey.PEER) != 0) {
                preferred = Hashes.append(preferred, attribute.hash);
            } else if (attribute.roles == AttributeKey.PEER_FALLBACK) {
                fallback = Hashes.append(fallback, attribute.hash);
            }
        }
        mayHaveRelation = (roles & AttributeKey.RELATION) != 0;
        peerHash = (roles & AttributeKey.PEER_HOST) != 0 ? preferred : Hashes.append(preferred, fallback);
    }

    @Override
    public Origin origin() {
        return origin;
    }

    public Span span() {
        Span span = message;
        if (span == null) {
            span = requireNonNull(flat).toBuilder().build();
            message = span;
        }
        return span;
    }

    /** The flat form, if the record was made from one. */
    public @Nullable FlatSpan flat() {
        return flat;
    }

    @Override
    public TraceId traceId() {
        return flat != null ? flat.traceId() : TraceId.of(span().getTraceId());
    }

    public long spanId() {
        return flat != null ? flat.spanId() : Ids.toLong(span().getSpanId());
    }

    /** Zero for a root span. */
    public long parentId() {
        return flat != null ? flat.parentId() : Ids.toLong(span().getParentSpanId());
    }

    public Span.SpanKind kind() {
        return flat != null
                ? Objects.requireNonNullElse(Span.SpanKind.forNumber(flat.kind()), Span.SpanKind.UNRECOGNIZED)
                : span().getKind();
    }

    public long startNanos() {
        return flat != null ? flat.startNanos() : span().getStartTimeUnixNano();
    }

    public long durationNanos() {
        return Math.max(0, (flat != null ? flat.endNanos() : span().getEndTimeUnixNano()) - startNanos());
    }

    public boolean error() {
        return (flat != null ? flat.rest() : span()).getStatus().getCodeValue()
                == Status.StatusCode.STATUS_CODE_ERROR_VALUE;
    }

    /** Whether this is the server half of a Zipkin span that shares its id with the client half. */
    public boolean shared() {
        return mayHaveRelation && attribute(Attributes.SHARED).equals("true");
    }

    /** The service at the other end of the call, or empty if the span names none. */
    public String remoteService() {
        if (!mayHaveRelation) {
            return "";
        }
        if (origin.isZipkin()) {
            return attribute(Attributes.REMOTE_SERVICE);
        }
        String name = attribute(PEER_SERVICE);
        return name.isEmpty() ? attribute(PEER_NAME) : name;
    }

    private String attribute(String key) {
        if (flat == null) {
            return Attributes.text(span().getAttributesList(), key);
        }
        EncodedAttribute found = flat.find(key);
        return found == null ? "" : found.text();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof SpanRecord that && span().equals(that.span()) && origin.equals(that.origin);
    }

    @Override
    public int hashCode() {
        return 31 * origin.hashCode() + span().hashCode();
    }

    @Override
    public String toString() {
        return origin + " " + span();
    }
}
