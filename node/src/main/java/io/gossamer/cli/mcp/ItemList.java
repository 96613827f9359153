package io.gossamer.cli.mcp;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.gossamer.proto.TraceSpan;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/**
 * A repeated field of a reply, and which of its items to keep when not all fit.
 *
 * @param kept describes the items that are kept, such as "the newest"
 * @param ranking the indexes of the items, the most important first
 */
record ItemList(String field, String kept, Function<List<?>, List<Integer>> ranking) {
    static ItemList first(String field, String kept) {
        return new ItemList(field, kept, items -> ranked(items, Comparator.naturalOrder()));
    }

    static ItemList last(String field, String kept) {
        return new ItemList(field, kept, items -> ranked(items, Comparator.reverseOrder()));
    }

    /** Keeps the items with the highest weight. */
    static <T> ItemList heaviest(String field, String kept, Class<T> type, ToLongFunction<T> weight) {
        return new ItemList(
                field,
                kept,
                items -> ranked(items, Comparator.comparingLong(i -> -weight.applyAsLong(type.cast(items.get(i))))));
    }

    /** Keeps failed spans, then long ones, each with its ancestors so that the tree stays true. */
    static ItemList spans() {
        return new ItemList("spans", "failed and long ones with their parents", items -> {
            List<TraceSpan> spans = items.stream().map(TraceSpan.class::cast).toList();
            int[] parents = new int[spans.size()];
            for (int i = 0; i < parents.length; i++) {
                parents[i] = i - 1;
                while (parents[i] >= 0
                        && spans.get(parents[i]).getDepth() >= spans.get(i).getDepth()) {
                    parents[i] = parents[parents[i]];
                }
            }
            Comparator<TraceSpan> importance =
                    Comparator.comparing(TraceSpan::getError).thenComparingDouble(TraceSpan::getDurationSeconds);
            Set<Integer> order = new LinkedHashSet<>();
            for (int index : ranked(spans, Comparator.comparing(spans::get, importance.reversed()))) {
                List<Integer> path = new ArrayList<>();
                for (int i = index; i >= 0 && !order.contains(i); i = parents[i]) {
                    path.add(0, i);
                }
                order.addAll(path);
            }
            return List.copyOf(order);
        });
    }

    private static List<Integer> ranked(List<?> items, Comparator<Integer> order) {
        return IntStream.range(0, items.size()).boxed().sorted(order).toList();
    }

    /** The items of this list; none if the reply is of a type without it. */
    List<?> items(Message reply) {
        FieldDescriptor descriptor = reply.getDescriptorForType().findFieldByName(field);
        return descriptor == null ? List.of() : (List<?>) reply.getField(descriptor);
    }

    /** The reply with at most this many items, in their original order. */
    Message cut(Message reply, int count) {
        List<?> items = items(reply);
        if (items.size() <= count) {
            return reply;
        }
        return reply.toBuilder()
                .setField(
                        reply.getDescriptorForType().findFieldByName(field),
                        ranking.apply(items).stream()
                                .limit(count)
                                .sorted()
                                .map(items::get)
                                .toList())
                .build();
    }
}
