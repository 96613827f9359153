package io.gossamer.detect.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.alerting.state.PaperMesh;
import io.gossamer.control.ControlView;
import io.gossamer.detect.Detection;
import io.gossamer.model.MemberState;
import io.gossamer.model.StorageHealth;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NoQuorumDetectorTest {
    private static final long GRACE_NANOS = 300_000_000_000L;

    private final PaperMesh mesh = new PaperMesh("a", "b", "c", "d");

    private List<Detection> detections() {
        return new NoQuorumDetector(GRACE_NANOS).detect(mesh.picture(mesh.id("a"), mesh.id("a"), ControlView.EMPTY));
    }

    private String summary() {
        return detections().get(0).finding().summary();
    }

    /** "A reboot pages nobody", also where it is the only voter that reboots. */
    @Test
    void votersThatMeanToComeBackAreWaitedForUnlessSomebodyElseIsMissing() {
        mesh.quorum = false;
        mesh.state("b", MemberState.STOPPED);
        mesh.state("c", MemberState.STOPPED);
        assertThat(detections()).isEmpty();
        mesh.state("d", MemberState.UNREACHABLE, "a");
        assertThat(summary()).contains("1 of 4 voters answer a, 3 are needed; not reached: d; stopped: b, c;");
        mesh.state("d", MemberState.ALIVE);
        mesh.state("c", MemberState.STOPPED);
        assertThat(detections()).isEmpty();
        mesh.advance(29_000_000_000L);
        assertThat(detections()).isEmpty();
        mesh.advance(1_000_000_000L);
        assertThat(summary()).contains("2 of 4 voters answer a, 3 are needed; stopped: b, c;");
    }

    @Test
    void whoHasJustStartedDoesNotKnowYetWhoSaidThatItStops() {
        mesh.quorum = false;
        mesh.startedNanos = mesh.nowNanos;
        mesh.removed("b");
        mesh.removed("c");
        assertThat(detections()).isEmpty();
        mesh.advance(40_000_000_000L);
        assertThat(detections()).hasSize(1);
    }

    /** Its Raft log does not go on, so it hears of no leader, while the others have one. */
    @Test
    void whoCannotWriteSaysThatThisMayBeAllThatIsWrong() {
        mesh.quorum = false;
        assertThat(summary()).contains("a knows no leader").doesNotContain("disk");
        mesh.storage("a", Optional.of(new StorageHealth(1 << 30, 1 << 20, false, true)));
        assertThat(summary())
                .contains("a knows no leader; a cannot write to its own disk, which may be the only fault")
                .hasSizeLessThan(220); // alerts cut what is longer than 240
        mesh.storage("b", Optional.of(new StorageHealth(1 << 30, 1 << 20, false, true)));
        mesh.storage("a", Optional.empty());
        assertThat(summary()).as("another one's disk").doesNotContain("disk");
    }

    @Test
    void votersThatBootTogetherGetTimeForTheirFirstElection() {
        mesh.quorum = false;
        mesh.startedNanos = mesh.nowNanos;
        mesh.advance(39_000_000_000L);
        assertThat(detections()).singleElement().returns(false, Detection::ripe);
        mesh.advance(1_000_000_000L);
        assertThat(detections()).singleElement().returns(true, Detection::ripe);
    }
}
