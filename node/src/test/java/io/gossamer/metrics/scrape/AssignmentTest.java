package io.gossamer.metrics.scrape;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.config.ConfigException;
import io.gossamer.model.Capability;
import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.model.NodePorts;
import io.gossamer.model.NodeProfile;
import io.gossamer.model.Zone;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AssignmentTest {
    private static final List<NodeId> IDS = List.of(new NodeId(1, 1), new NodeId(2, 2), new NodeId(3, 3));

    /** That of n0. */
    private static MembershipView view(MemberState self, MemberState others, boolean isolated) {
        List<Member> members = new ArrayList<>();
        for (int i = 0; i < IDS.size(); i++) {
            NodeProfile profile = new NodeProfile(
                    "n" + i,
                    new Zone("a"),
                    "n" + i,
                    new NodePorts(1, 2, 3, 4, 5),
                    Map.of(),
                    "test",
                    0,
                    Optional.empty(),
                    Capability.all());
            members.add(new Member(IDS.get(i), profile, i == 0 ? self : others, 1, 0, List.of(), 0));
        }
        return new MembershipView(
                1, IDS.get(0), IDS.get(0), members, isolated ? Optional.of(0L) : Optional.empty(), false, 0);
    }

    private static Assignment assign(MemberState self, String address, String nodes) throws ConfigException {
        ScrapeTarget target = ScrapeRecorderTest.target(address, "nodes: " + nodes);
        Assignment assignment = new Assignment(view(self, MemberState.ALIVE, false), false);
        assignment.add(target.job(), Map.of("key", target), Assignment.Scope.JOB);
        return assignment;
    }

    @ParameterizedTest
    @CsvSource({"localhost:9100, all", "db:9187, node=n0"})
    void aNodeGivesUpItsOwnTargetsWhenItLeavesButNotWhenItStops(String address, String nodes) throws Exception {
        assertThat(assign(MemberState.STOPPED, address, nodes).mine).containsOnlyKeys("key");
        assertThat(assign(MemberState.LEFT, address, nodes).mine).isEmpty();
    }

    @Test
    void aPinnedTargetCannotMove() throws Exception {
        assertThat(assign(MemberState.ALIVE, "db:9187", "node=n0").sole).containsExactly("key");
        assertThat(assign(MemberState.ALIVE, "db:9187", "node=n0").movable).isEmpty();
        assertThat(assign(MemberState.ALIVE, "db:9187", "all").movable).containsExactly("key");
    }

    @ParameterizedTest
    @CsvSource({
        "ALIVE, true, 3, true, true",
        "ALIVE, true, 1, true, false",
        "SUSPECT, false, 3, false, true",
        "ALIVE, false, 3, false, false",
        "DEAD, false, 1, true, false"
    })
    void aNodeIsCutOffIfTheOthersCanGoOnWithoutIt(
            MemberState others, boolean isolated, int voters, boolean hasLeader, boolean cutOff) {
        assertThat(Assignment.isCutOff(view(MemberState.ALIVE, others, isolated), IDS.subList(0, voters), hasLeader))
                .isEqualTo(cutOff);
    }
}
