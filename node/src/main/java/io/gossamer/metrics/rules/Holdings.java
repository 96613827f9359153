package io.gossamer.metrics.rules;

import io.gossamer.proto.NodeRef;
import io.gossamer.proto.RuleBatchReply;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** For which values of a rule's scope each node held data when it last answered. */
record Holdings(Set<NodeRef> answered, Map<NodeRef, List<Long>> values) {
    static final Holdings UNKNOWN = new Holdings(Set.of(), Map.of());

    /** Empty if the node has not answered this leader. */
    Optional<List<Long>> of(NodeRef node) {
        return Optional.ofNullable(values.get(node))
                .or(() -> answered.contains(node) ? Optional.of(List.of()) : Optional.empty());
    }

    Holdings after(Nodes.Round round, Map<NodeRef, RuleBatchReply.Result> results) {
        Map<NodeRef, List<Long>> next = new HashMap<>();
        results.forEach((node, result) -> next.put(node, result.getPartitionsList()));
        round.silent().forEach(node -> of(node).ifPresent(held -> next.put(node, held)));
        return new Holdings(round.replies().keySet(), next);
    }
}
