package io.gossamer.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.alerting.state.PaperMesh;
import io.gossamer.control.ControlLimits;
import io.gossamer.control.ControlState;
import io.gossamer.control.ControlView;
import io.gossamer.model.MemberState;
import io.gossamer.model.NodeId;
import io.gossamer.model.Tally;
import io.gossamer.proto.AlertPhase;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.ControlSnapshot;
import io.gossamer.proto.NodeRef;
import io.gossamer.proto.StateMoment;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Whose history can still be asked for. */
class FormerNodeTest {
    private final PaperMesh mesh = new PaperMesh("n1", "n2", "n3");
    private final ControlState control = new ControlState(ControlLimits.SHIPPED, new Tally("control"));

    private Optional<String> idOf(String nameOrId) {
        return FormerNode.of(
                        mesh.picture(mesh.id("n1"), mesh.id("n1"), ControlView.EMPTY)
                                .membership(),
                        control.view(),
                        nameOrId)
                .map(NodeRef::getId);
    }

    @Test
    void whoLeftIsFoundByItsName() {
        NodeId left = mesh.id("n3");
        mesh.state("n3", MemberState.LEFT);
        assertThat(idOf("n3")).hasValue(left.toString());
    }

    @Test
    void whoWasForgottenIsFoundByItsAlertOrItsWholeId() {
        NodeId forgotten = mesh.id("n3");
        mesh.removed("n3");
        assertThat(idOf("n3")).isEmpty();
        assertThat(idOf(forgotten.toString())).hasValue(forgotten.toString());

        control.restore(
                1,
                ControlSnapshot.newBuilder()
                        .setVersion(1)
                        .setStateNanos(1_000)
                        .addResolved(AlertRecord.newBuilder()
                                .setId("a")
                                .setRule("node_unreachable")
                                .setKey(forgotten.toString())
                                .setSubject("n3")
                                .setPhase(AlertPhase.PHASE_RESOLVED)
                                .setPendingAt(StateMoment.newBuilder().setStateNanos(500)))
                        .build()
                        .toByteArray());
        assertThat(idOf("n3")).hasValue(forgotten.toString());
    }
}
