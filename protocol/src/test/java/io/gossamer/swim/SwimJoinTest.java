package io.gossamer.swim;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.model.MemberState;
import io.gossamer.swim.SimMesh.Node;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Who joins has to learn who is gone, too: it would wait for their word otherwise, and take others for their neighbours. */
class SwimJoinTest {
    private static final long SECOND = SimMesh.SECOND;

    private static void crash(SimMesh mesh, List<Node> victims) {
        for (Node victim : victims) {
            victim.crash();
            mesh.run(3 * SECOND);
        }
        mesh.run(40 * SECOND);
    }

    @Test
    void manyWhoWereGoneBeforeItCameDoNotFreezeTheMeshOfAJoiner() {
        SimMesh mesh = SimMesh.of(20, 1);
        List<Node> gone = List.copyOf(mesh.nodes.subList(10, 20));
        crash(mesh, gone);
        long joinedNanos = mesh.nowNanos;
        Node late = mesh.add("late");
        late.start(late.seedsOf(2));
        mesh.run(25 * SECOND);
        assertThat(gone.stream().map(node -> late.sees(node).state())).containsOnly(MemberState.DEAD);
        assertThat(mesh.saidSince(joinedNanos, MembershipEvent.Frozen.class)).isEmpty();
    }

    @Test
    @Tag("soak")
    void whoJoinsWhileManyComeLearnsWhoIsGone() {
        SimMesh mesh = SimMesh.of(70, 2);
        List<Node> gone = List.copyOf(mesh.nodes.subList(60, 66));
        crash(mesh, gone);
        List<Node> late = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            late.add(mesh.add("late-" + i));
            late.get(i).start(late.get(i).seedsOf(2));
            mesh.run(SECOND);
        }
        Node one = late.get(15);
        assertThat(gone.stream().map(node -> one.sees(node).state()))
                .as("25 s after it came, and one more each second")
                .allMatch(state -> !state.isCounted());
    }
}
