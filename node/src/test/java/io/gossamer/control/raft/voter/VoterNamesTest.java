package io.gossamer.control.raft.voter;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.model.NodePorts;
import io.gossamer.model.NodeProfile;
import io.gossamer.model.Zone;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class VoterNamesTest {
    private static final NodeId A = new NodeId(0xabcdef0123456789L, 1);
    private static final MembershipView VIEW = new MembershipView(
            1,
            A,
            A,
            List.of(new Member(
                    A,
                    new NodeProfile(
                            "db1",
                            Zone.NONE,
                            "10.0.0.1",
                            new NodePorts(1, 2, 3, 4, 5),
                            Map.of(),
                            "t",
                            0,
                            Optional.empty()),
                    MemberState.ALIVE,
                    1,
                    0,
                    List.of(),
                    1)),
            Optional.empty(),
            false,
            0);

    @Test
    void aVoterIsCalledByItsNameAndTheBeginOfItsId() {
        assertThat(VoterNames.of(VIEW, A + "-5f3a")).isEqualTo("db1 (abcdef01)");
    }

    @Test
    void whoIsNoMemberAnyMoreHasOnlyTheId() {
        assertThat(VoterNames.of(VIEW, new NodeId(0x1234567890L, 1) + "-5f3a")).isEqualTo("00000012");
        assertThat(VoterNames.of(VIEW, "somebody")).isEqualTo("somebody");
    }
}
