package io.gossamer.network.probe;

import static io.gossamer.waiting.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.model.LinkState;
import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.model.NodePorts;
import io.gossamer.model.NodeProfile;
import io.gossamer.model.Zone;
import io.gossamer.network.measure.OwnLink;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Seventy members, all of which are one reflector. */
class NeighboursTest extends LiveMeters {
    @Override
    String stamps() {
        return "user";
    }

    @Test
    void aFewBesideThePlanAreMeasuredAndAllAreToldOfThemOnlyWhenTheyAreNotWell() throws Exception {
        Recording recording = new Recording();
        LinkMeter meter = start(A, "127.0.0.1", recording);
        LinkMeter others = start(B, "127.0.0.1", new Recording());
        MembershipView view = seventy(others.stampPort());
        Set<NodeId> planned = new HashSet<>(ProbePlan.of(view.members(), config().fullMeshMax(), config().degreeMax())
                .targetsOf(A));
        Neighbours neighbours = new Neighbours(A, config(), meter, new Random(1));
        neighbours.follow(0, view);

        int guests = Neighbours.guests(config().degreeMax());
        await().until(() -> meter.ownLinks().size() == planned.size() + guests
                && meter.ownLinks().stream().allMatch(link -> link.state() == LinkState.UP));
        assertThat(neighbours.told()).extracting(link -> link.link().to()).containsExactlyInAnyOrderElementsOf(planned);
        assertThat(recording.changes).as("that a guest answers is no event").hasSize(planned.size());

        others.close();
        await().until(() -> meter.ownLinks().stream().noneMatch(link -> link.state() == LinkState.UP));
        assertThat(neighbours.told()).map(OwnLink::link).hasSize(planned.size() + guests);
    }

    private static MembershipView seventy(int stampPort) {
        List<Member> members = new ArrayList<>();
        for (int i = 0; i < 70; i++) {
            NodeProfile profile = new NodeProfile(
                    "n" + i,
                    Zone.NONE,
                    "127.0.0.1",
                    new NodePorts(1, stampPort, 3, 4, 5),
                    Map.of(),
                    "0.1",
                    0,
                    Optional.empty());
            NodeId id = i == 0 ? A : new NodeId(i + 1, i);
            members.add(new Member(id, profile, MemberState.ALIVE, 1, 0, List.of(), 1));
        }
        return new MembershipView(1, A, A, members, Optional.empty(), false, 0);
    }
}
