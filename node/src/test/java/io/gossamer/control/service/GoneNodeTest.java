package io.gossamer.control.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.gossamer.alerting.state.PaperMesh;
import io.gossamer.control.Commands;
import io.gossamer.control.ControlLimits;
import io.gossamer.control.ControlState;
import io.gossamer.detect.Verdict;
import io.gossamer.detect.node.NodeUnreachableDetector;
import io.gossamer.model.NodeId;
import io.gossamer.model.Tally;
import io.gossamer.proto.AlertPhase;
import io.gossamer.proto.AlertRecord;
import io.gossamer.proto.ControlSnapshot;
import io.gossamer.proto.DepartureRecord;
import io.gossamer.proto.StateMoment;
import io.gossamer.proto.StateStamp;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A host that died days ago: no list has it, and its alert fires. */
class GoneNodeTest {
    private static final long EARLIER_LIFE = 3L << 32;

    private final PaperMesh mesh = new PaperMesh("n1", "n2", "n3", "n6");
    private final NodeId dead = mesh.id("n6");
    private final ControlState control = new ControlState(ControlLimits.SHIPPED, new Tally("control"));

    @BeforeEach
    void nobodyListsIt() {
        mesh.removed("n6");
        control.restore(
                1,
                ControlSnapshot.newBuilder()
                        .setVersion(1)
                        .setStateNanos(1_000)
                        .addOpen(alert("a", "node_unreachable", dead.toString(), "n6"))
                        .addOpen(alert("b", "target_down", "n7", "n7"))
                        .addDepartures(DepartureRecord.newBuilder()
                                .setNode(ByteString.copyFrom(dead.bytes()))
                                .setIncarnation(EARLIER_LIFE)
                                .setReason("left")
                                .setAt(StateMoment.newBuilder().setStateNanos(10)))
                        .build()
                        .toByteArray());
    }

    private static AlertRecord alert(String id, String rule, String key, String subject) {
        return AlertRecord.newBuilder()
                .setId(id)
                .setRule(rule)
                .setKey(key)
                .setSubject(subject)
                .setPhase(AlertPhase.PHASE_FIRING)
                .setPendingAt(StateMoment.newBuilder().setStateNanos(500))
                .build();
    }

    private Verdict verdict() {
        return new NodeUnreachableDetector()
                .judge(mesh.picture(mesh.id("n1"), mesh.id("n1"), control.view()), dead.toString());
    }

    private void forget(Optional<Long> last) {
        GoneNode gone = GoneNode.of(control.view(), "n6").orElseThrow();
        StateStamp stamp = StateStamp.newBuilder().setBaseStateNanos(2_000).build();
        control.apply(
                2, Commands.forget(stamp, gone.id(), gone.departing(last), "n1").toByteArray());
    }

    @Test
    void theAlertOfANodeThatIsOnNoListEndsOnceSomebodyForgetsIt() {
        assertThat(verdict()).isEqualTo(Verdict.blind());
        forget(Optional.empty());
        assertThat(verdict()).isEqualTo(Verdict.over("forgotten"));
    }

    @Test
    void theDepartureIsOfItsLastLifeAndOfNoneToCome() {
        forget(Optional.of(EARLIER_LIFE + 9));
        assertThat(control.view().departures().get(dead).getIncarnation()).isEqualTo(EARLIER_LIFE + 9);
    }

    @Test
    void itIsFoundByItsNameItsIdAndTheBeginningOfIt() {
        for (String word : new String[] {"n6", dead.toString(), dead.toString().substring(0, 8)}) {
            assertThat(GoneNode.of(control.view(), word)).map(GoneNode::id).hasValue(dead);
        }
        assertThat(GoneNode.of(control.view(), "000")).as("too short").isEmpty();
        assertThat(GoneNode.of(control.view(), "n7")).as("no node").isEmpty();
    }
}
