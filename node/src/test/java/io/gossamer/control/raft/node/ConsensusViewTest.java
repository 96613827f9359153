package io.gossamer.control.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ConsensusViewTest {
    @Test
    void whoseSeedsAreSilentIsNotToldToFoundAnotherMesh() {
        assertThat(ConsensusView.unfounded(true)).contains("--join").doesNotContain("bootstrap");
        assertThat(ConsensusView.unfounded(false)).contains("gossamer raft bootstrap");
    }

    @Test
    void recoveryIsAdvisedOnlyWhereItWouldBeDone() {
        assertThat(ConsensusView.leaderless(List.of("n2", "n3"), 3))
                .endsWith(
                        "n2, n3 do not answer. Start them; if they are gone permanently: gossamer raft recover --gone n2,n3");
        assertThat(ConsensusView.leaderless(List.of("n2"), 2)).contains("Start it; if it is gone permanently");
        assertThat(ConsensusView.leaderless(List.of("n2"), 3))
                .contains("the other voters form a quorum")
                .doesNotContain("recover");
        assertThat(ConsensusView.leaderless(List.of(), 3)).contains("every voter responds");
    }
}
