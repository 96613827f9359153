package io.gossamer.swim;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.model.MemberState;
import io.gossamer.model.NodeId;
import io.gossamer.swim.SimMesh.Node;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class SwimFaultTest {
    private static final long SECOND = SimMesh.SECOND;
    private static final long MILLI = SimMesh.MILLI;

    @ParameterizedTest
    @Tag("soak")
    @ValueSource(longs = {1, 2})
    void noHealthyNodeIsAccusedToDeathUnderTwentyPercentLoss(long seed) {
        SimMesh mesh = SimMesh.of(20, seed);
        mesh.lossRatio = 0.20;
        mesh.run(600 * SECOND);
        assertThat(mesh.saidSince(0, MembershipEvent.Unreachable.class))
                .as("%s", mesh)
                .isEmpty();
        mesh.lossRatio = 0;
        mesh.run(15 * SECOND);
        assertThat(mesh.isWhole()).as("%s", mesh).isTrue();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void aHostThatStreamsReachAndDatagramsDoNotDoesNotSpeakUpByStream(long seed) {
        SimMesh mesh = SimMesh.of(12, seed);
        mesh.run(20 * SECOND);
        Node filtered = mesh.nodes.get(5);
        mesh.filtered = link -> link.from() == filtered || link.to() == filtered;
        mesh.run(5 * SECOND);
        assertThat(mesh.nodes.stream().filter(node -> node != filtered))
                .as("%s", mesh)
                .allMatch(node -> node.sees(filtered).state() == MemberState.UNREACHABLE);
        mesh.filtered = link -> false;
        mesh.run(15 * SECOND);
        assertThat(mesh.isWhole()).as("%s", mesh).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        // nodes, of one half, seconds cut, seeds: what is large costs more than it can show by repetition
        "4, 2, 30, 5",
        "5, 2, 30, 5",
        "20, 10, 10, 3",
        "20, 3, 120, 3",
        "20, 10, 600, 1",
        "60, 30, 120, 1"
    })
    void twoHalvesFindEachOtherAgainWithinFifteenSeconds(int count, int half, int cutSeconds, int seeds) {
        for (long seed = 1; seed <= seeds; seed++) {
            SimMesh mesh = SimMesh.of(count, seed);
            List<Node> left = mesh.nodes.subList(0, half);
            mesh.partition(left);
            mesh.run(cutSeconds * SECOND);
            if (cutSeconds >= 30) {
                // The larger half knows within seconds; three of twenty rightly distrust themselves for minutes.
                assertThat(mesh.nodes.get(count - 1).sees(mesh.nodes.get(0)).state())
                        .isIn(MemberState.UNREACHABLE, MemberState.DEAD);
            }
            mesh.cut = link -> false;
            mesh.run(15 * SECOND);
            assertThat(mesh.isWhole()).as("whole again, %s", mesh).isTrue();
            assertThat(mesh.nodes.stream()
                            .map(node -> node.swim.view().members())
                            .map(SwimFaultTest::incarnations))
                    .as("views equal, %s", mesh)
                    .allMatch(incarnations(mesh.nodes.get(0).swim.view().members())::equals);
        }
    }

    private static Map<NodeId, Long> incarnations(List<io.gossamer.model.Member> members) {
        Map<NodeId, Long> incarnations = new java.util.TreeMap<>();
        members.forEach(member -> incarnations.put(member.id(), member.incarnation()));
        return incarnations;
    }

    @Test
    void healingNeedsNoStreamTransport() {
        SimMesh mesh = SimMesh.of(6, 3);
        mesh.partition(mesh.nodes.subList(0, 3));
        mesh.run(60 * SECOND);
        mesh.tcpWorks = false;
        mesh.cut = link -> false;
        mesh.run(20 * SECOND);
        assertThat(mesh.isWhole()).as("%s", mesh).isTrue();
    }

    @Test
    void stalledNodesNeitherDieNorKillWhenTheyRunForMomentsOnly() {
        SimMesh mesh = SimMesh.of(20, 4);
        long start = mesh.nowNanos;
        List<Node> stalled = mesh.nodes.subList(0, 3);
        for (int round = 0; round < 10; round++) {
            long until = mesh.nowNanos + 8 * SECOND;
            stalled.forEach(node -> node.stalledUntilNanos = until);
            mesh.run(8 * SECOND + 50 * MILLI);
        }
        assertThat(mesh.saidSince(start, MembershipEvent.Unreachable.class).stream()
                        .map(word -> ((MembershipEvent.Unreachable) word.event()).member())
                        .filter(member ->
                                stalled.stream().noneMatch(node -> node.id().equals(member))))
                .as("verdicts about nodes that were never stalled, %s", mesh)
                .isEmpty();
        mesh.run(20 * SECOND);
        assertThat(mesh.isWhole()).as("%s", mesh).isTrue();
    }

    @Test
    void aBlackHoleBetweenTwoIsNoVerdictAboutEither() {
        SimMesh mesh = SimMesh.of(5, 6);
        Node a = mesh.nodes.get(1);
        Node b = mesh.nodes.get(3);
        mesh.cut = link -> Stream.of(a, b).toList().containsAll(List.of(link.from(), link.to()));
        mesh.run(120 * SECOND);
        assertThat(mesh.saidSince(0, MembershipEvent.Unreachable.class)).isEmpty();
    }

    /** Each subject's observers of the other site miss it all the time; it lives, and the third site knows. */
    @ParameterizedTest
    @Tag("soak")
    @ValueSource(longs = {1, 2, 3})
    void twoSitesThatReachEachOtherByAThirdAloneDoNotTakeEachOtherForGone(long seed) {
        SimMesh mesh = SimMesh.of(23, seed);
        Set<Node> east = Set.copyOf(mesh.nodes.subList(0, 10));
        Set<Node> west = Set.copyOf(mesh.nodes.subList(10, 20));
        mesh.cut = link -> east.contains(link.from()) && west.contains(link.to())
                || west.contains(link.from()) && east.contains(link.to());
        mesh.run(120 * SECOND);
        assertThat(mesh.saidSince(0, MembershipEvent.Unreachable.class)).isEmpty();
        Node crashed = mesh.nodes.get(4);
        crashed.crash();
        mesh.run(6 * SECOND);
        assertThat(mesh.running()).allMatch(node -> node.sees(crashed).state() == MemberState.UNREACHABLE);
    }

    @Test
    void aNodeThatHearsNothingIsUnreachableAndAccusesNobody() {
        SimMesh mesh = SimMesh.of(8, 7);
        Node deaf = mesh.nodes.get(2);
        mesh.cut = link -> link.to() == deaf;
        mesh.run(30 * SECOND);
        for (Node other : mesh.nodes) {
            if (other != deaf) {
                assertThat(other.sees(deaf).state()).isIn(MemberState.UNREACHABLE, MemberState.DEAD);
                assertThat(other.states().values().stream()
                                .filter(MemberState.ALIVE::equals)
                                .count())
                        .isEqualTo(7);
            }
        }
        assertThat(mesh.saidSince(0, MembershipEvent.Unreachable.class)).allMatch(word -> word.by() != deaf);
        mesh.cut = link -> false;
        mesh.run(15 * SECOND);
        assertThat(mesh.isWhole()).isTrue();
    }

    @Test
    void theSameSeedGivesTheSameTrace() {
        assertThat(digest(11)).isEqualTo(digest(11)).isNotEqualTo(digest(12));
    }

    /** The value is the same in every JVM: an iteration order that depends on the run would change it. */
    private static long digest(long seed) {
        SimMesh mesh = SimMesh.of(20, seed);
        mesh.lossRatio = 0.1;
        mesh.nodes.get(5).crash();
        mesh.partition(mesh.nodes.subList(0, 8));
        mesh.run(20 * SECOND);
        mesh.cut = link -> false;
        mesh.run(20 * SECOND);
        return mesh.digest;
    }
}
