package io.gossamer.control.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.model.NodeId;
import io.gossamer.model.NodePorts;
import io.gossamer.model.NodeProfile;
import io.gossamer.model.Zone;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

    @Test
    void aVoterThatNeverAnsweredIsNamedWithItsAddress() {
        NodeProfile voter = new NodeProfile(
                "a",
                Zone.NONE,
                "198.51.100.1",
                new NodePorts(1, 2, 3, 4, 5),
                Map.of(),
                "t",
                0,
                Optional.of(new NodeProfile.RaftSeat(new NodeId(1, 1), 1, "a")));
        assertThat(ConsensusView.noVoterAnswered(List.of(voter))).contains("a at 198.51.100.1:4", "network.advertise");
        assertThat(ConsensusView.noVoterAnswered(List.of())).endsWith("running and reachable");
    }
}
