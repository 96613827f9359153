package io.gossamer.metrics.rules;

import io.gossamer.proto.NodeRef;
import io.gossamer.proto.RuleBatch;
import io.gossamer.proto.RuleBatchReply;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * For which values of a rule's scope each node held data when it last answered.
 *
 * @param silentAt the last evaluation that a member did not answer
 * @param longAwayAt by name, the last one at which it had been away for nearly the lookback or more
 */
record Holdings(
        Set<NodeRef> answered,
        Map<NodeRef, List<Long>> values,
        Map<NodeRef, Long> silentAt,
        Map<String, Long> longAwayAt) {
    static final Holdings UNKNOWN = new Holdings(Set.of(), Map.of(), Map.of(), Map.of());

    private static final Duration LONG_AWAY = Duration.ofMinutes(3);

    /** Bounds a batch, which every node gets. */
    private static final int PASSED_ON_MAX = 8;

    /** Time for an election, beyond which the word of an earlier leader is too old. */
    private static final long ELECTION_MILLIS = 60_000;

    /** Tells the next leader which rules need neither this leader nor the nodes that are missing. */
    static void passOn(List<RuleState> states, RuleBatch.Builder batch) {
        states.stream()
                .limit(1)
                .map(state -> state.holdings)
                .flatMap(known -> Stream.concat(
                        known.answered.stream().filter(node -> node.getName().equals(batch.getLeader())),
                        known.silentAt.keySet().stream().filter(node -> !known.answered.contains(node))))
                .limit(PASSED_ON_MAX)
                .forEach(node -> batch.addUninvolvedBuilder()
                        .setNode(node)
                        .addAllRules(states.stream()
                                .filter(state -> state.holdings
                                        .of(node)
                                        .filter(List::isEmpty)
                                        .isPresent())
                                .map(state -> state.version)
                                .toList()));
    }

    /** What an earlier leader has passed on. */
    static Holdings inherited(RuleState state, RuleBatch last, long time) {
        boolean recent = time - last.getTimeMillis() <= last.getIntervalMillis() + ELECTION_MILLIS;
        return new Holdings(
                last.getUninvolvedList().stream()
                        .filter(node -> recent && node.getRulesList().contains(state.version))
                        .map(RuleBatch.Uninvolved::getNode)
                        .collect(Collectors.toSet()),
                Map.of(),
                Map.of(),
                Map.of());
    }

    /** Empty if the node has not answered this leader. */
    Optional<List<Long>> of(NodeRef node) {
        return Optional.ofNullable(values.get(node))
                .or(() -> answered.contains(node) ? Optional.of(List.of()) : Optional.empty());
    }

    Holdings after(Nodes.Round round, Map<NodeRef, RuleBatchReply.Result> results, long time) {
        Map<NodeRef, List<Long>> next = new HashMap<>();
        Set<NodeRef> failed = new HashSet<>();
        results.forEach((node, result) -> {
            if (result.getPartitionsCount() > 0) {
                next.put(node, result.getPartitionsList());
            } else {
                failed.add(node);
            }
        });
        Stream.concat(round.silent(), failed.stream())
                .forEach(node -> of(node).ifPresent(held -> next.put(node, held)));
        Map<NodeRef, Long> silent = new HashMap<>(silentAt);
        silent.values().removeIf(at -> time - at > Evaluation.WARM_UP_MAX.toMillis());
        round.silent().forEach(node -> silent.put(node, time));
        Map<String, Long> longAway = new HashMap<>(longAwayAt);
        longAway.values().removeIf(at -> time - at > Evaluation.WARM_UP_MAX.toMillis());
        round.absences().forEach((node, absence) -> {
            if (absence.compareTo(LONG_AWAY) > 0) {
                longAway.put(node.getName(), time);
            }
        });
        Set<NodeRef> replied = round.replies().keySet();
        return new Holdings(
                failed.isEmpty()
                        ? replied
                        : replied.stream()
                                .filter(node -> !failed.contains(node))
                                .collect(Collectors.toSet()),
                next,
                silent,
                longAway);
    }
}
