package io.gossamer.detect.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.alerting.state.PaperMesh;
import io.gossamer.control.ControlView;
import io.gossamer.detect.Detection;
import io.gossamer.model.MemberState;
import io.gossamer.proto.CheckOutcome;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** n4 and n5 of five fall silent within a second. */
class PartitionDetectorTest {
    private final PaperMesh mesh = new PaperMesh("n1", "n2", "n3", "n4", "n5");
    private final PartitionDetector detector = new PartitionDetector();

    private List<Detection> look() {
        mesh.advance(1_000_000_000L);
        return detector.detect(mesh.picture(mesh.id("n1"), mesh.id("n1"), ControlView.EMPTY));
    }

    @BeforeEach
    void twoFallSilent() {
        mesh.advance(60_000_000_000L);
        look();
        mesh.state("n4", MemberState.UNREACHABLE, "n1", "n2", "n3");
        mesh.state("n5", MemberState.UNREACHABLE, "n1", "n2", "n3");
    }

    @Test
    void hostsThatAnswerNothingMayBeCutOff() {
        mesh.checked("n1", "n4", CheckOutcome.CHECK_SILENT);
        mesh.checked("n1", "n5", CheckOutcome.CHECK_SILENT);
        assertThat(look()).hasSize(1);
    }

    @Test
    void daemonsThatEndedOnHostsThatAnswerAreNoSide() {
        mesh.checked("n1", "n4", CheckOutcome.CHECK_REFUSED);
        mesh.checked("n1", "n5", CheckOutcome.CHECK_REFUSED);
        assertThat(look()).isEmpty();
    }
}
