package io.gossamer.swim;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.model.MemberState;
import io.gossamer.swim.SimMesh.Node;
import io.gossamer.wire.gossip.Gossip;
import io.gossamer.wire.record.Notice;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Who is let go of, and who comes back from that. Each seed is repeated by {@code mvn test -Dtest=SwimDepartureTest}. */
class SwimDepartureTest {
    private static final long SECOND = SimMesh.SECOND;
    private static final long KEPT_SECONDS = 600;

    /** A mesh that lets go of its dead after ten minutes instead of three days. */
    private static SimMesh shortMemory(int count, long seed) {
        SimMesh mesh = new SimMesh(seed);
        mesh.config = SwimConfig.of(
                Duration.ofSeconds(1),
                Duration.ofSeconds(2),
                Duration.ofSeconds(12),
                Duration.ofSeconds(15),
                Duration.ofMillis(125),
                Duration.ofSeconds(10),
                Duration.ofSeconds(KEPT_SECONDS));
        for (int i = 0; i < count; i++) {
            Node node = mesh.add("n" + (i + 1));
            node.start(node.seedsOf(Math.min(2, i + 1)));
        }
        mesh.run(15 * SECOND);
        return mesh;
    }

    @ParameterizedTest
    @CsvSource({"6, 1, 120", "6, 3, 300", "40, 20, 300"})
    @Tag("soak")
    void whoWasCutOffForLongerThanTheDeadAreKeptComesBack(int count, int cutOff, int seconds) {
        SimMesh mesh = shortMemory(count, 1);
        mesh.partition(mesh.nodes.subList(count - cutOff, count));
        mesh.run((KEPT_SECONDS + 120) * SECOND);
        assertThat(mesh.nodes
                        .get(0)
                        .swim
                        .view()
                        .member(mesh.nodes.get(count - 1).id()))
                .isEmpty();
        mesh.cut = link -> false;
        // Halves that have let go of each other cannot tell who speaks there, and want to hear it for three minutes.
        mesh.run(seconds * SECOND);
        assertThat(mesh.isWhole()).as("%s", mesh).isTrue();
    }

    @Test
    void whoWasForgottenWhileItWasOnlyCutOffComesBack() {
        SimMesh mesh = SimMesh.of(5, 2);
        Node cutOff = mesh.nodes.get(4);
        mesh.partition(List.of(cutOff));
        mesh.run(20 * SECOND);
        assertThat(mesh.nodes.get(0).swim.forget(mesh.nowNanos, cutOff.id())).isTrue();
        mesh.run(20 * SECOND);
        assertThat(mesh.nodes.get(1).swim.view().member(cutOff.id())).isEmpty();
        mesh.cut = link -> false;
        mesh.run(60 * SECOND);
        assertThat(mesh.isWhole()).as("%s", mesh).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {6, 30})
    void whoWasAwayLetsGoOfThoseThatWentMeanwhile(int count) {
        SimMesh mesh = SimMesh.of(count, 3);
        Node away = mesh.nodes.get(3);
        Node gone = mesh.nodes.get(4);
        mesh.partition(List.of(away));
        mesh.run(5 * SECOND);
        gone.crash();
        mesh.run(30 * SECOND);
        assertThat(mesh.nodes.get(0).swim.forget(mesh.nowNanos, gone.id())).isTrue();
        mesh.run(10 * SECOND);
        mesh.cut = link -> false;
        mesh.run(300 * SECOND);
        assertThat(mesh.running())
                .as("%s", mesh)
                .allMatch(node -> node.swim.view().member(gone.id()).isEmpty());
        assertThat(mesh.isWhole()).as("%s", mesh).isTrue();
    }

    @Test
    void theDeadAreNotHandedOnForEverByThoseWhoJoinLater() {
        SimMesh mesh = shortMemory(5, 5);
        Node dead = mesh.nodes.get(4);
        dead.crash();
        mesh.run(KEPT_SECONDS / 2 * SECOND);
        Node late = mesh.add("late");
        late.start(late.seedsOf(2));
        mesh.run(10 * SECOND);
        assertThat(late.sees(dead).state()).isNotEqualTo(MemberState.ALIVE);
        mesh.run((KEPT_SECONDS / 2 + 180) * SECOND);
        assertThat(mesh.running())
                .as("%s", mesh)
                .allMatch(node -> node.swim.view().member(dead.id()).isEmpty());
        assertThat(mesh.saidSince(0, MembershipEvent.Forgotten.class))
                .as("nobody has asked for it")
                .isEmpty();
    }

    /** Whatever incarnation the word names: only what was held here is shut out. */
    @Test
    void aWordThatNamesTheEndOfTimeShutsNobodyOutForEver() {
        SimMesh mesh = SimMesh.of(6, 8);
        Node liar = mesh.nodes.get(0);
        Node cutOff = mesh.nodes.get(4);
        mesh.partition(List.of(cutOff));
        mesh.run(20 * SECOND);
        Notice lie = Notice.sign(
                SimKeys.signer(liar.keySeed), Notice.Kind.FORGOTTEN, liar.id(), cutOff.id(), Long.MAX_VALUE);
        Gossip.Sender sender = new Gossip.Sender(
                liar.id(), liar.swim.record().incarnation(), liar.swim.record().bootNonce(), liar.swim.meshId(), false);
        Gossip news = new Gossip(sender, Gossip.Kind.NEWS, 0, Optional.empty(), false, List.of(lie));
        for (Node other : mesh.nodes.subList(1, 4)) {
            other.swim.onGossip(mesh.nowNanos, liar.endpoint, news);
        }
        mesh.run(60 * SECOND);
        assertThat(mesh.nodes.get(1).swim.view().member(cutOff.id())).isEmpty();
        mesh.cut = link -> false;
        mesh.run(120 * SECOND);
        assertThat(mesh.isWhole()).as("%s", mesh).isTrue();
    }

    /** Two sites that do not reach each other ask the others: also where most of the table has left. */
    @Test
    @Tag("soak")
    void manyWhoLeftTakeNobodyTheHelpersAway() {
        SimMesh mesh = SimMesh.of(120, 6);
        List<Node> staying = mesh.nodes.subList(0, 9);
        for (Node leaving : mesh.nodes.subList(9, 120)) {
            leaving.swim.leave(mesh.nowNanos);
            mesh.run(SECOND / 4);
            leaving.crash();
        }
        mesh.run(10 * SECOND);
        long before = mesh.nowNanos;
        List<Node> east = staying.subList(0, 3);
        List<Node> west = staying.subList(3, 6);
        mesh.cut = link -> east.contains(link.from()) && west.contains(link.to())
                || west.contains(link.from()) && east.contains(link.to());
        mesh.run(120 * SECOND);
        assertThat(mesh.saidSince(before, MembershipEvent.Unreachable.class))
                .as("%s", mesh)
                .isEmpty();
    }

    @Test
    void whoseDatagramsArriveNowhereDoesNotComeAndGo() {
        SimMesh mesh = SimMesh.of(12, 7);
        Node mute = mesh.nodes.get(4);
        long before = mesh.nowNanos;
        mesh.filtered = link -> link.from() == mute;
        mesh.run(180 * SECOND);
        // It may speak up by stream before it finds that nobody answers it.
        assertThat(mesh.saidSince(before, MembershipEvent.Returned.class))
                .as("%s", mesh)
                .extracting(SimMesh.Said::by)
                .doesNotHaveDuplicates();
        assertThat(mesh.nodes.get(0).sees(mute).state()).isEqualTo(MemberState.DEAD);
        mesh.filtered = link -> false;
        mesh.run(30 * SECOND);
        assertThat(mesh.isWhole()).as("%s", mesh).isTrue();
    }
}
