package io.gossamer.storage.trace.internal;

import io.gossamer.storage.trace.FlatSpan;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.Peer;
import io.gossamer.storage.trace.SpanRecord;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import io.opentelemetry.proto.trace.v1.Status.StatusCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The stored spans of a request, sorted in one pass for everything that counts or watches them. Those readers then work once per
 * {@link Group}, and not once per span. All lists are in order of arrival, and must not be changed.
 */
public final class SpanBatch {

    /**
     * What the spans of a group have in common.
     *
     * @param root whether they have neither a parent nor a client half
     * @param peer of client, producer and consumer spans only
     */
    public record Shape(
            Origin origin, String name, SpanKind kind, StatusCode status, boolean parentless, boolean root, Peer peer) {

        public String service() {
            return origin.service();
        }

        public boolean failed() {
            return status == StatusCode.STATUS_CODE_ERROR;
        }

        /** Whether a request enters its service through these spans. */
        public boolean isEntry() {
            return parentless || kind == SpanKind.SPAN_KIND_SERVER || kind == SpanKind.SPAN_KIND_CONSUMER;
        }

        @Override
        @SuppressWarnings("ReferenceEquality") // equal origins may have come from different nodes
        public boolean equals(@Nullable Object other) {
            return other instanceof Shape that
                    && origin == that.origin
                    && kind == that.kind
                    && status == that.status
                    && parentless == that.parentless
                    && root == that.root
                    && name.equals(that.name)
                    && peer.type() == that.peer.type()
                    && peer.name().equals(that.peer.name());
        }

        @Override
        public int hashCode() {
            return System.identityHashCode(origin)
                    + name.hashCode()
                    + 31 * peer.name().hashCode();
        }
    }

    /** The spans of one shape. There is at least one. */
    public static final class Group {
        private final Shape shape;
        private final List<SpanRecord> spans = new ArrayList<>();
        private SpanRecord longest;
        private long lastEndNanos;

        private Group(Shape shape, SpanRecord first) {
            this.shape = shape;
            longest = first;
        }

        private void add(SpanRecord span) {
            long nanos = span.durationNanos();
            spans.add(span);
            lastEndNanos = Math.max(lastEndNanos, span.startNanos() + nanos);
            if (nanos > longest.durationNanos()) {
                longest = span;
            }
        }

        public Shape shape() {
            return shape;
        }

        public List<SpanRecord> spans() {
            return spans;
        }

        public SpanRecord longest() {
            return longest;
        }

        public long lastEndNanos() {
            return lastEndNanos;
        }
    }

    private final Map<Shape, Group> byShape = new HashMap<>(128);
    private final List<Group> groups = new ArrayList<>();
    private final List<SpanRecord> requests = new ArrayList<>();
    private final List<SpanRecord> withEvents = new ArrayList<>();

    public SpanBatch(List<SpanRecord> spans) {
        spans.forEach(this::add);
    }

    private void add(SpanRecord span) {
        FlatSpan flat = span.flat();
        Span rest = flat == null ? span.span() : flat.rest();
        SpanKind kind = span.kind();
        boolean calls = kind == SpanKind.SPAN_KIND_CLIENT
                || kind == SpanKind.SPAN_KIND_PRODUCER
                || kind == SpanKind.SPAN_KIND_CONSUMER;
        boolean parentless = span.parentId() == 0;
        Shape shape = new Shape(
                span.origin(),
                flat == null ? rest.getName() : flat.name(),
                kind,
                rest.getStatus().getCode(),
                parentless,
                parentless && !span.shared(),
                calls ? Peer.of(span) : Peer.NONE);
        Group group = byShape.get(shape);
        if (group == null) {
            group = new Group(shape, span);
            byShape.put(shape, group);
            groups.add(group);
        }
        group.add(span);
        if (shape.isEntry() || kind == SpanKind.SPAN_KIND_PRODUCER) {
            requests.add(span);
        }
        if (rest.getEventsCount() > 0) {
            withEvents.add(span);
        }
    }

    public List<Group> groups() {
        return groups;
    }

    /** The entry spans, and those that produce a message. */
    public List<SpanRecord> requests() {
        return requests;
    }

    public List<SpanRecord> withEvents() {
        return withEvents;
    }
}
