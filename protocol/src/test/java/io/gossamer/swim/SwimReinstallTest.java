package io.gossamer.swim;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.model.MemberState;
import io.gossamer.swim.SimMesh.Node;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A wiped host returns before its old identity is missed, and its peers learn of it through anti-entropy instead of gossip. */
class SwimReinstallTest {
    private static final long NEW_KEY = 9_999;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void atTheSameAddressItReplacesTheOldIdentityEverywhere(long seed) {
        SimMesh mesh = SimMesh.of(4, seed);
        Node old = mesh.nodes.get(3);
        old.crash();
        Node reinstalled = mesh.add(old.name, NEW_KEY);
        reinstalled.move(old.endpoint);
        Node newcomer = mesh.add("n5");
        newcomer.start(newcomer.seedsOf(1));

        joinByAntiEntropy(mesh, old, reinstalled);

        assertReplaced(mesh.running(), old, reinstalled);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void atAnotherAddressItReplacesTheOldIdentityWhereThatWasKnownFirst(long seed) {
        SimMesh mesh = SimMesh.of(4, seed);
        Node old = mesh.nodes.get(3);
        old.crash();
        Node reinstalled = mesh.add(old.name, NEW_KEY);

        joinByAntiEntropy(mesh, old, reinstalled);

        assertReplaced(mesh.nodes.subList(0, 3), old, reinstalled);
    }

    /** {@code remember} merges records as an anti-entropy exchange does, here before any datagram arrives. */
    private static void joinByAntiEntropy(SimMesh mesh, Node old, Node reinstalled) {
        reinstalled.start(reinstalled.seedsOf(1));
        for (Node node : mesh.running()) {
            node.swim.remember(mesh.nowNanos, List.of(old.swim.record(), reinstalled.swim.record()));
        }
        mesh.run(60 * SimMesh.SECOND);
    }

    private static void assertReplaced(List<Node> viewers, Node old, Node reinstalled) {
        for (Node viewer : viewers) {
            assertThat(viewer.states())
                    .as("at %s", viewer)
                    .doesNotContainKey(old.id())
                    .containsEntry(reinstalled.id(), MemberState.ALIVE);
        }
    }
}
