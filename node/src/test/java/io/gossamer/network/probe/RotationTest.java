package io.gossamer.network.probe;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.model.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RotationTest {
    private static final int COUNT = 3;

    private final Rotation rotation = new Rotation(COUNT, new Random(1));
    private final List<NodeId> others =
            IntStream.range(0, 100).mapToObj(i -> new NodeId(i, i)).toList();

    private Set<NodeId> turn(int number, Set<NodeId> unwell) {
        return rotation.next(number * Rotation.EACH_NANOS, others, guest -> !unwell.contains(guest));
    }

    @Test
    void everyOtherMemberHasItsTurnBeforeAnybodyHasASecond() {
        Map<NodeId, Integer> turns = new HashMap<>();
        for (int i = 0; i < 34; i++) {
            Set<NodeId> guests = turn(i, Set.of());
            assertThat(guests).hasSizeBetween(1, COUNT);
            guests.forEach(guest -> turns.merge(guest, 1, Integer::sum));
        }
        assertThat(turns).containsOnlyKeys(others);
        assertThat(turns.values()).containsOnly(1);
        assertThat(turn(34, Set.of())).as("from the beginning").hasSize(COUNT);
    }

    @Test
    void whoIsNotWellStaysAndTheOthersGoOn() {
        Set<NodeId> first = turn(0, Set.of());
        NodeId ill = first.iterator().next();
        Set<NodeId> second = turn(1, Set.of(ill));
        assertThat(second).hasSize(COUNT + 1).contains(ill);
        assertThat(turn(2, Set.of())).as("well again").hasSize(COUNT).doesNotContain(ill);
    }

    @Test
    void whereNobodyAnswersOnlySoManyAreKept() {
        Set<NodeId> all = new HashSet<>(others);
        for (int i = 0; i < 20; i++) {
            assertThat(turn(i, all)).hasSizeLessThanOrEqualTo(COUNT + Rotation.KEPT_TIMES * COUNT);
        }
        assertThat(turn(20, all)).hasSize(COUNT + Rotation.KEPT_TIMES * COUNT);
    }

    @Test
    void whoIsProbedByThePlanNowOrHasGoneIsNoGuestAnyMore() {
        Set<NodeId> first = turn(0, Set.of());
        List<NodeId> rest =
                others.stream().filter(other -> !first.contains(other)).toList();
        assertThat(rotation.next(1, rest, guest -> true)).hasSize(COUNT).doesNotContainAnyElementsOf(first);
    }
}
