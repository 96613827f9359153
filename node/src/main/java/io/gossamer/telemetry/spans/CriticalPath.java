package io.gossamer.telemetry.spans;

import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * Divides the root span's duration among the spans it was waiting for. Going back from a span's end, the path enters the child that
 * finished last, then the child that finished last before that one started, and so on. Consumers and background tasks, which
 * outlast their parent, are left out.
 */
public final class CriticalPath {
    /** A period in which one span was on the path. */
    public record Section(SpanNode span, long fromNanos, long toNanos) {}

    /** Sequential siblings may appear to overlap by this much, because some SDKs round start times to milliseconds. */
    private static final long OVERLAP_NANOS = 1_000_000;

    private CriticalPath() {}

    /** Returns the sections in time order, given each span's start on a common clock. */
    public static List<Section> of(SpanNode root, ToLongFunction<SpanNode> start) {
        ToLongFunction<SpanNode> end = span -> start.applyAsLong(span) + span.durationNanos;
        List<Section> path = new ArrayList<>();
        Deque<Section> pending = new ArrayDeque<>();
        pending.push(new Section(root, start.applyAsLong(root), end.applyAsLong(root)));
        while (!pending.isEmpty()) {
            Section section = pending.pop();
            List<SpanNode> children = awaitedChildren(section.span(), end);
            children.sort(Comparator.comparingLong(end).reversed());
            long cursor = section.toNanos();
            for (SpanNode child : children) {
                long from = Math.max(section.fromNanos(), start.applyAsLong(child));
                long to = Math.min(section.toNanos(), end.applyAsLong(child));
                boolean concurrent = to - cursor > Math.min(OVERLAP_NANOS, child.durationNanos / 2);
                to = Math.min(to, cursor);
                if (from < to && !concurrent) {
                    path.add(new Section(section.span(), to, cursor));
                    pending.push(new Section(child, from, to));
                    cursor = from;
                }
            }
            path.add(new Section(section.span(), section.fromNanos(), cursor));
        }
        path.removeIf(section -> section.fromNanos() >= section.toNanos());
        path.sort(Comparator.comparingLong(Section::fromNanos));
        return path;
    }

    private static List<SpanNode> awaitedChildren(SpanNode parent, ToLongFunction<SpanNode> end) {
        long parentEnd = end.applyAsLong(parent);
        long slack = Math.max(OVERLAP_NANOS, parent.durationNanos / 20);
        List<SpanNode> awaited = new ArrayList<>();
        List<SpanNode> outlasting = new ArrayList<>();
        for (SpanNode child : parent.children) {
            // The clocks of two hosts may differ, so only durations are compared between them.
            long overrun = child.host.equals(parent.host) && child.service.equals(parent.service)
                    ? end.applyAsLong(child) - parentEnd
                    : child.durationNanos - parent.durationNanos;
            if (child.kind != SpanKind.SPAN_KIND_CONSUMER) {
                (overrun <= slack || (parent.isClient() && child.isServer()) ? awaited : outlasting).add(child);
            }
        }
        // A parent that failed while nothing else kept it busy gave up waiting for the child that is still running.
        long lastQuarter = parentEnd - parent.durationNanos / 4;
        if (parent.error && awaited.stream().allMatch(child -> end.applyAsLong(child) < lastQuarter)) {
            awaited.addAll(outlasting);
        }
        return awaited;
    }
}
