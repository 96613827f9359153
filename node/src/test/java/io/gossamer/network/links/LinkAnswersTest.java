package io.gossamer.network.links;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.model.LinkId;
import io.gossamer.model.LinkState;
import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.model.NodePorts;
import io.gossamer.model.NodeProfile;
import io.gossamer.model.Zone;
import io.gossamer.proto.LinksRequest;
import io.gossamer.proto.Tier;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;

/** Which links are answered of three nodes that all measure each other. */
class LinkAnswersTest {
    private static final List<String> NAMES = List.of("n1", "n2", "n3");

    private static List<String> links(LinksRequest.Builder request) {
        List<Member> members = new ArrayList<>();
        for (String name : NAMES) {
            NodeProfile profile = new NodeProfile(
                    name, Zone.NONE, "10.0.0.1", new NodePorts(1, 2, 3, 4, 5), Map.of(), "t", 0, Optional.empty());
            members.add(new Member(id(name), profile, MemberState.ALIVE, 1, 0, List.of(), 1));
        }
        MembershipView view = new MembershipView(1, id("n1"), id("n1"), members, Optional.empty(), false, 0);
        LinkAnswers.Links all = consumer -> NAMES.forEach(from -> NAMES.stream()
                .filter(to -> !to.equals(from))
                .forEach(to -> consumer.accept(new KnownLink(
                        new LinkId(id(from), id(to)),
                        LinkState.UP,
                        OptionalDouble.empty(),
                        Tier.TIER_BAND,
                        OptionalDouble.empty(),
                        Optional::empty,
                        ""))));
        return LinkAnswers.links(view, all, new Estimates(Map.of()), request.build()).getLinksList().stream()
                .map(link -> link.getFrom().getName() + " " + link.getTo().getName())
                .toList();
    }

    private static NodeId id(String name) {
        return new NodeId(0, name.charAt(1));
    }

    @Test
    void aNodesLinksAreThoseFromItAndThoseToIt() {
        assertThat(links(LinksRequest.newBuilder().setNode("n2")))
                .containsExactlyInAnyOrder("n1 n2", "n2 n1", "n2 n3", "n3 n2");
    }

    @Test
    void anEndThatIsNamedTooNarrowsThem() {
        assertThat(links(LinksRequest.newBuilder().setNode("n2").setFrom("n3"))).containsExactly("n3 n2");
    }
}
