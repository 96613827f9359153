package io.gossamer.traceql;

import io.gossamer.proto.CallAttribution;
import io.gossamer.telemetry.spans.SpanNode;
import io.gossamer.telemetry.spans.SpanTree;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An assembled trace, numbered for structural operators. Each takes time in proportion to the trace's size. */
public final class QueryTrace {
    /** The network verdict of the trace, which may be empty, and of each cross-host call by its client span. */
    public record Verdicts(String ofTrace, Map<SpanNode, CallAttribution> ofCalls) {
        public static final Verdicts NONE = new Verdicts("", Map.of());
    }

    /** Parents come before their children. */
    final List<TreeSpan> spans = new ArrayList<>();
    /** By place in the tree; -1 for none. */
    final int[] parents;

    final Verdicts verdicts;
    final @Nullable SpanNode root;
    final long durationNanos;
    private final List<SpanNode> nodes;
    private final int[] descendants;

    public QueryTrace(SpanTree tree, Verdicts verdicts) {
        this.verdicts = verdicts;
        nodes = tree.spans();
        root = tree.root().parentId == 0 ? tree.root() : null;
        parents = new int[nodes.size()];
        descendants = new int[nodes.size()];
        IdentityHashMap<SpanNode, Integer> places = new IdentityHashMap<>();
        long start = Long.MAX_VALUE;
        long longest = 0;
        long end = 0;
        for (SpanNode node : nodes) {
            int place = places.size();
            parents[place] = places.getOrDefault(node.parent(), -1);
            places.put(node, place);
            node.records.forEach(record -> spans.add(new TreeSpan(record, node, place, this)));
            longest = Math.max(longest, node.durationNanos);
            if (node.timed) {
                start = Math.min(start, node.startNanos);
                end = Math.max(end, node.startNanos + node.durationNanos);
            }
        }
        durationNanos = Math.max(longest, end - start);
        for (int place = nodes.size() - 1; place >= 0; place--) {
            if (parents[place] >= 0) {
                descendants[parents[place]] += 1 + descendants[place];
            }
        }
    }

    /** The number given on entering a place in a depth-first walk, from 1; zero for no place. */
    long left(int place) {
        return place < 0 ? 0 : 2L * place - nodes.get(place).depth() + 1;
    }

    long right(int place) {
        return left(place) + 2L * descendants[place] + 1;
    }

    /** The spans that have the relation to one of the given spans. Sets hold indexes into {@link #spans}. */
    BitSet related(Stage.Relation relation, BitSet to) {
        BitSet given = new BitSet();
        to.stream().forEach(span -> given.set(spans.get(span).place));
        BitSet places = relation == Stage.Relation.SIBLING ? siblings(given) : lineage(relation, given);
        BitSet found = new BitSet();
        for (int span = 0; span < spans.size(); span++) {
            found.set(span, places.get(spans.get(span).place));
        }
        return found;
    }

    private BitSet lineage(Stage.Relation relation, BitSet given) {
        boolean down = relation == Stage.Relation.CHILD || relation == Stage.Relation.DESCENDANT;
        boolean transitive = relation == Stage.Relation.DESCENDANT || relation == Stage.Relation.ANCESTOR;
        BitSet found = new BitSet();
        for (int i = 0; i < parents.length; i++) {
            int child = down ? i : parents.length - 1 - i;
            int from = down ? parents[child] : child;
            if (parents[child] >= 0 && (given.get(from) || (transitive && found.get(from)))) {
                found.set(down ? child : parents[child]);
            }
        }
        return found;
    }

    private BitSet siblings(BitSet given) {
        int[] givenChildren = new int[parents.length];
        given.stream().filter(place -> parents[place] >= 0).forEach(place -> givenChildren[parents[place]]++);
        BitSet found = new BitSet();
        for (int place = 0; place < parents.length; place++) {
            found.set(place, parents[place] >= 0 && givenChildren[parents[place]] > (given.get(place) ? 1 : 0));
        }
        return found;
    }
}
