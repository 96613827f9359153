package io.gossamer.telemetry.spans;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The spans of one trace, linked by id. Any input gives a forest: repeats and parts of a span are merged, a span without its parent
 * becomes a root, and a cycle is cut at its earliest span. The result does not depend on the input's order, and nothing recurses.
 */
public final class SpanTree {
    /** Bounds the search for a parent among spans that all report one id. */
    private static final int SAME_ID_MAX = 256;

    private final List<SpanNode> spans;

    /** @param parts at least one; the list is reordered */
    public SpanTree(List<SpanNode> parts) {
        parts.sort(SpanTree::compareIdentity);
        List<SpanNode> merged = merge(parts);
        for (SpanNode span : merged) {
            span.parent = findParent(merged, span);
        }
        merged.sort((a, b) ->
                a.timed != b.timed ? Boolean.compare(b.timed, a.timed) : Long.compare(a.startNanos, b.startNanos));
        for (SpanNode span : merged) {
            if (span.parent != null) {
                span.parent.children.add(span);
            }
        }
        spans = new ArrayList<>(merged.size());
        walk(merged, span -> span.parent == null && span.parentId == 0);
        walk(merged, span -> span.parent == null);
        walk(merged, span -> true);
    }

    /** Depth first, so a parent precedes its children. */
    public List<SpanNode> spans() {
        return spans;
    }

    /** The earliest span without a parent id, or else the earliest whose parent is missing. */
    public SpanNode root() {
        return spans.get(0);
    }

    private static int compareIdentity(SpanNode a, SpanNode b) {
        if (a.id != b.id) {
            return Long.compare(a.id, b.id);
        }
        int order = Boolean.compare(a.shared, b.shared);
        order = order != 0 ? order : Boolean.compare(b.isClient(), a.isClient());
        order = order != 0 ? order : a.service.compareTo(b.service);
        order = order != 0 ? order : Integer.compare(a.instance, b.instance);
        order = order != 0 ? order : Long.compare(a.startNanos, b.startNanos);
        order = order != 0 ? order : Long.compare(b.durationNanos, a.durationNanos);
        order = order != 0 ? order : a.operation.compareTo(b.operation);
        return order != 0 ? order : a.host.compareTo(b.host);
    }

    private static List<SpanNode> merge(List<SpanNode> sorted) {
        List<SpanNode> merged = new ArrayList<>(sorted.size());
        SpanNode last = null;
        for (SpanNode span : sorted) {
            if (last != null && last.id == span.id) {
                // Some instrumentation reuses the client's id without setting the shared flag.
                span.shared |= span.isServer() && (last.isClient() || last.shared);
                if (last.shared == span.shared && last.mayShareProcessWith(span)) {
                    last.absorb(span);
                    continue;
                }
            }
            merged.add(span);
            last = span;
        }
        return merged;
    }

    private static @Nullable SpanNode findParent(List<SpanNode> byId, SpanNode span) {
        if (span.shared) {
            SpanNode client = byId.get(firstIndex(byId, span.id));
            if (!client.shared) {
                return client;
            }
        }
        if (span.parentId == 0 || span.parentId == span.id) {
            return null;
        }
        int first = firstIndex(byId, span.parentId);
        SpanNode found = null;
        for (int i = first; i < Math.min(byId.size(), first + SAME_ID_MAX) && byId.get(i).id == span.parentId; i++) {
            SpanNode candidate = byId.get(i);
            if (found == null || (candidate.shared && (span.shared || candidate.mayShareProcessWith(span)))) {
                found = candidate;
            }
        }
        return found;
    }

    private static int firstIndex(List<SpanNode> byId, long id) {
        int low = 0;
        int high = byId.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (byId.get(middle).id < id) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private void walk(List<SpanNode> all, Predicate<SpanNode> isRoot) {
        for (int i = 0; i < all.size() && spans.size() < all.size(); i++) {
            if (all.get(i).depth < 0 && isRoot.test(all.get(i))) {
                walkFrom(all.get(i));
            }
        }
    }

    private void walkFrom(SpanNode root) {
        if (root.parent != null) {
            root.parent.children.remove(root);
            root.parent = null;
        }
        root.depth = 0;
        Deque<SpanNode> pending = new ArrayDeque<>();
        pending.push(root);
        while (!pending.isEmpty()) {
            SpanNode span = pending.pop();
            spans.add(span);
            for (int i = span.children.size() - 1; i >= 0; i--) {
                SpanNode child = span.children.get(i);
                child.depth = span.depth + 1;
                child.remoteAncestor = span.isLocal() ? span.remoteAncestor : span;
                pending.push(child);
            }
        }
    }
}
