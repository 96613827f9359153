package io.gossamer.control.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.model.NodeId;
import io.gossamer.model.RaftView;
import io.gossamer.model.RaftView.Role;
import io.gossamer.model.RaftView.Voter;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class VoterChangesTest {
    private final VoterChanges changes = new VoterChanges();

    private Map<NodeId, Boolean> look(boolean quorum, long... voters) {
        return changes.since(new RaftView(
                Role.FOLLOWER,
                1,
                Optional.empty(),
                LongStream.of(voters)
                        .mapToObj(node -> new Voter(new NodeId(0, node), "p", ""))
                        .toList(),
                Optional.empty(),
                1,
                "",
                0,
                0,
                0,
                Optional.empty(),
                quorum,
                ""));
    }

    @Test
    void eachChangeIsToldOnce() {
        assertThat(look(true, 1, 2)).as("nothing to compare with").isEmpty();
        assertThat(look(true, 1, 3)).isEqualTo(Map.of(new NodeId(0, 2), false, new NodeId(0, 3), true));
        assertThat(look(true, 1, 3)).isEmpty();
    }

    /** What a voter shows while its server is restarted is of the time before it had a vote. */
    @Test
    void whatIsNotCurrentChangesNothing() {
        assertThat(look(true, 1, 2, 3)).isEmpty();
        assertThat(look(false, 1)).isEmpty();
        assertThat(look(true, 1, 2, 3)).isEmpty();
    }
}
