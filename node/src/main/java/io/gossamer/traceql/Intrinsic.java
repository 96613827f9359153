package io.gossamer.traceql;

import io.gossamer.storage.trace.Ids;
import io.gossamer.storage.trace.SpanView;
import io.gossamer.storage.trace.TraceId;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Status;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The fields that are not attributes. The first name is the one that results show. */
enum Intrinsic implements Expression {
    NAME(Type.STRING, Needs.SPAN, "name", "span:name"),
    STATUS(Type.STATUS, Needs.SPAN, "status", "span:status"),
    STATUS_MESSAGE(Type.STRING, Needs.SPAN, "statusMessage", "span:statusMessage"),
    KIND(Type.KIND, Needs.SPAN, "kind", "span:kind"),
    DURATION(Type.DURATION, Needs.SPAN, "duration", "span:duration"),
    SPAN_ID(Type.STRING, Needs.SPAN, "span:id"),
    PARENT_ID(Type.STRING, Needs.SPAN, "span:parentID"),
    TRACE_ID(Type.STRING, Needs.SPAN, "trace:id"),
    EVENT_NAME(Type.STRING, Needs.SPAN, "event:name"),
    EVENT_TIME(Type.DURATION, Needs.SPAN, "event:timeSinceStart"),
    LINK_TRACE_ID(Type.STRING, Needs.SPAN, "link:traceID"),
    LINK_SPAN_ID(Type.STRING, Needs.SPAN, "link:spanID"),
    SCOPE_NAME(Type.STRING, Needs.SPAN, "instrumentation:name"),
    SCOPE_VERSION(Type.STRING, Needs.SPAN, "instrumentation:version"),
    NODE(Type.STRING, Needs.SPAN, "span:node"),
    CHILD_COUNT(Type.NUMBER, Needs.TRACE, "span:childCount"),
    TRACE_DURATION(Type.DURATION, Needs.TRACE, "traceDuration", "trace:duration"),
    ROOT_NAME(Type.STRING, Needs.TRACE, "rootName", "trace:rootName"),
    ROOT_SERVICE(Type.STRING, Needs.TRACE, "rootServiceName", "trace:rootService"),
    NESTED_SET_LEFT(Type.NUMBER, Needs.TRACE, "nestedSetLeft"),
    NESTED_SET_RIGHT(Type.NUMBER, Needs.TRACE, "nestedSetRight"),
    NESTED_SET_PARENT(Type.NUMBER, Needs.TRACE, "nestedSetParent"),
    VERDICT(Type.STRING, Needs.PROBES, "span:verdict"),
    CAUSE(Type.STRING, Needs.PROBES, "span:cause"),
    LINK(Type.STRING, Needs.PROBES, "span:link"),
    NETWORK_TIME(Type.DURATION, Needs.PROBES, "span:networkTime"),
    TRACE_VERDICT(Type.STRING, Needs.PROBES, "trace:verdict");

    /** What must be at hand to read a field: the span, its whole trace, or also the measurements of the links that the trace crossed. */
    enum Needs {
        SPAN,
        TRACE,
        PROBES
    }

    final Needs needs;
    private final Type type;
    private final String label;
    private final String alias;

    Intrinsic(Type type, Needs needs, String... names) {
        this.type = type;
        this.needs = needs;
        label = names[0];
        alias = names[names.length - 1];
    }

    static @Nullable Intrinsic named(String name) {
        for (Intrinsic intrinsic : values()) {
            if (intrinsic.label.equals(name) || intrinsic.alias.equals(name)) {
                return intrinsic;
            }
        }
        return null;
    }

    List<String> names() {
        return label.equals(alias) ? List.of(label) : List.of(label, alias);
    }

    /** The number of hex digits, or zero if this is not an id. */
    int idDigits() {
        return switch (this) {
            case SPAN_ID, PARENT_ID, LINK_SPAN_ID -> 16;
            case TRACE_ID, LINK_TRACE_ID -> 32;
            default -> 0;
        };
    }

    @Nullable
    Object read(SpanView span) {
        return switch (this) {
            case NAME -> span.operation();
            case STATUS -> status(span);
            case STATUS_MESSAGE -> span.details().getStatus().getMessage();
            case KIND -> kind(span.kind());
            case DURATION -> span.durationNanos();
            case SPAN_ID -> hex(span.spanId());
            case PARENT_ID -> span.parentId() == 0 ? null : hex(span.parentId());
            case TRACE_ID -> hex(span.traceId());
            case EVENT_NAME -> Values.each(span.details().getEventsList(), Span.Event::getName);
            case EVENT_TIME ->
                Values.each(
                        span.details().getEventsList(),
                        event -> span.timed() ? event.getTimeUnixNano() - span.startNanos() : null);
            case LINK_TRACE_ID ->
                Values.each(span.details().getLinksList(), link -> hex(TraceId.of(link.getTraceId())));
            case LINK_SPAN_ID -> Values.each(span.details().getLinksList(), link -> hex(Ids.toLong(link.getSpanId())));
            case SCOPE_NAME -> span.origin().scope().getName();
            case SCOPE_VERSION -> span.origin().scope().getVersion();
            case NODE -> span.node();
            // A stored span knows only the sign, which is all that Plan.isLocal lets a query ask of it.
            case NESTED_SET_PARENT ->
                span instanceof TreeSpan inTree ? inTree.read(this) : Long.valueOf(TreeSpan.isRoot(span) ? -1 : 0);
            default -> ((TreeSpan) span).read(this);
        };
    }

    private static Keyword status(SpanView span) {
        if (span.error()) {
            return Keyword.ERROR;
        }
        return span.details().getStatus().getCode() == Status.StatusCode.STATUS_CODE_OK ? Keyword.OK : Keyword.UNSET;
    }

    private static Keyword kind(Span.SpanKind kind) {
        return switch (kind) {
            case SPAN_KIND_INTERNAL -> Keyword.INTERNAL;
            case SPAN_KIND_SERVER -> Keyword.SERVER;
            case SPAN_KIND_CLIENT -> Keyword.CLIENT;
            case SPAN_KIND_PRODUCER -> Keyword.PRODUCER;
            case SPAN_KIND_CONSUMER -> Keyword.CONSUMER;
            default -> Keyword.UNSPECIFIED;
        };
    }

    static String hex(long id) {
        return HexFormat.of().toHexDigits(id);
    }

    private static String hex(TraceId id) {
        return hex(id.high()) + hex(id.low());
    }

    @Override
    public Type type() {
        return type;
    }

    @Override
    public String toString() {
        return label;
    }
}
