package io.gossamer.telemetry.keep;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.proto.TraceNotice;
import io.gossamer.storage.trace.TraceId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TraceRouterTest {
    private final Random random = new Random(3);

    private static Placement placement(int size) {
        return new Placement(IntStream.range(0, size).mapToObj(i -> "n" + i).toList());
    }

    @ParameterizedTest
    @ValueSource(doubles = {0, 0.25, 0.5})
    void connectionsAmongFiveThousandStayNearTheSquareRootWhileNodesAreDown(double share) {
        Placement placement = placement(5_000);
        Set<String> down = new HashSet<>(placement.nodes());
        down.removeIf(node -> random.nextDouble() >= share);
        List<String> up =
                placement.nodes().stream().filter(node -> !down.contains(node)).toList();
        String node = up.get(up.size() / 3);

        Set<String> called = new HashSet<>();
        Set<String> callers = new HashSet<>();
        for (String other : up) {
            called.add(placement.nextHop(node, other, down));
            if (placement.nextHop(other, node, down).equals(node)) {
                callers.add(other);
            }
            String hop = placement.nextHop(node, other, down);
            assertThat(placement.nextHop(hop, other, down)).isEqualTo(other);
        }

        assertThat(called).noneMatch(down::contains).hasSizeLessThanOrEqualTo(2 * 71);
        assertThat(callers).hasSizeLessThanOrEqualTo(4 * 71);
    }

    @Test
    void noticesQueuedForAHopThatFailsReachTheirOwnersByAnother() {
        Placement placement = placement(110);
        Map<String, TraceRouter> routers = new HashMap<>();
        for (String node : placement.nodes()) {
            routers.put(node, new TraceRouter(node, trace -> {}));
            routers.get(node).setMembers(placement, true);
        }
        String holder = placement.nodes().get(0);
        Set<String> down = Set.copyOf(placement.nodes().subList(1, 11));
        List<TraceId> traces =
                IntStream.range(0, 500).mapToObj(i -> new TraceId(1, i)).toList();
        traces.forEach(trace -> routers.get(holder).announce(trace, 0));

        Set<String> called = new HashSet<>();
        for (int round = 0; round < 3; round++) {
            routers.forEach((node, router) -> {
                router.avoid(down);
                router.take(down::contains).values().forEach(router::retry);
                router.take(peer -> !down.contains(peer)).forEach((peer, batch) -> {
                    if (node.equals(holder)) {
                        called.add(peer);
                    }
                    batch.forEach(notice -> routers.get(peer).receive(notice, 0));
                });
            });
        }

        assertThat(called).hasSizeLessThanOrEqualTo(20);
        assertThat(traces)
                .allSatisfy(trace -> assertThat(placement.owners(trace))
                        .allMatch(owner -> down.contains(owner)
                                || routers.get(owner)
                                        .holders(trace, TraceRouter.SETTLE_MILLIS)
                                        .equals(List.of(holder))));
    }

    @Test
    void aLateSpanOfAnEvictedTraceDoesNotHideItsEarlierHolders() {
        TraceRouter owner = new TraceRouter("n0", trace -> {});
        TraceNotice.Builder held = TraceNotice.newBuilder()
                .setKind(TraceNotice.Kind.KIND_HELD)
                .setTo("n0")
                .setHolder("n1");
        for (int id = 1; id <= 200_010; id++) {
            owner.receive(held.setTraceLow(id).build(), 0);
        }
        owner.receive(held.setTraceLow(1).setHolder("n2").build(), 0);

        assertThat(owner.holders(new TraceId(0, 1), TraceRouter.SETTLE_MILLIS)).isEmpty();
        assertThat(owner.holders(new TraceId(0, 200_010), TraceRouter.SETTLE_MILLIS))
                .containsExactly("n1");
    }
}
