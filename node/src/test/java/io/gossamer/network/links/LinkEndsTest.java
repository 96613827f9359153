package io.gossamer.network.links;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.aggregate.link.LinkMatrix;
import io.gossamer.linkstate.LinkRow;
import io.gossamer.linkstate.LinkStateTable;
import io.gossamer.model.LinkId;
import io.gossamer.model.LinkState;
import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.model.NodePorts;
import io.gossamer.model.NodeProfile;
import io.gossamer.model.Tally;
import io.gossamer.model.Zone;
import io.gossamer.proto.LinkMeasures;
import io.gossamer.proto.Tier;
import io.gossamer.time.ManualClock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;

/** What is said of a link one of whose ends does not run. */
class LinkEndsTest {
    private static final long NOW = 100_000_000_000L;
    private static final NodeId A = new NodeId(0, 1);
    private static final NodeId B = new NodeId(0, 2);

    private static Member member(NodeId id, MemberState state) {
        NodeProfile profile = new NodeProfile(
                "n", Zone.NONE, "10.0.0.1", new NodePorts(1, 2, 3, 4, 5), Map.of(), "t", 0, Optional.empty());
        return new Member(id, profile, state, 1, NOW - 7_000_000_000L, List.of(), 1);
    }

    private static MembershipView view(MemberState from, MemberState to) {
        return new MembershipView(1, A, A, List.of(member(A, from), member(B, to)), Optional.empty(), false, 0);
    }

    private static KnownLink seen(MemberState from, MemberState to, LinkState state, Tier tier) {
        KnownLink link = new KnownLink(
                new LinkId(A, B),
                state,
                OptionalDouble.of(3_600),
                tier,
                OptionalDouble.of(40),
                () -> Optional.of(LinkMeasures.getDefaultInstance()),
                state == LinkState.UNKNOWN ? "no summary for 40 s" : "");
        return LinkPicture.withEnds(view(from, to), link, NOW);
    }

    @Test
    void aLinkOfANodeThatIsGoneIsUnknownForAsLongAsTheNodeIsGone() {
        KnownLink link = seen(MemberState.UNREACHABLE, MemberState.ALIVE, LinkState.UP, Tier.TIER_SUMMARY);
        assertThat(link.state()).isEqualTo(LinkState.UNKNOWN);
        assertThat(link.stateAgeSeconds()).hasValue(7);
        assertThat(link.reason()).isEqualTo("its node does not report: unreachable");
    }

    @Test
    void whoHearsNobodyKnowsOnlyWhatItMeasuresItself() {
        List<Member> members = List.of(member(A, MemberState.ALIVE), member(B, MemberState.ALIVE));
        MembershipView alone = new MembershipView(1, A, A, members, Optional.of(NOW - 12_000_000_000L), false, 0);
        KnownLink told = seen(MemberState.ALIVE, MemberState.ALIVE, LinkState.UP, Tier.TIER_SUMMARY);
        assertThat(LinkPicture.withEnds(alone, told, NOW).state()).isEqualTo(LinkState.UNKNOWN);
        KnownLink own = seen(MemberState.ALIVE, MemberState.ALIVE, LinkState.DOWN, Tier.TIER_RAW);
        assertThat(LinkPicture.withEnds(alone, own, NOW).state()).isEqualTo(LinkState.DOWN);
    }

    @Test
    void aLinkToADeadNodeStaysDownAlthoughNobodyProbesIt() {
        for (LinkState before : List.of(LinkState.UNKNOWN, LinkState.UP)) {
            KnownLink link = seen(MemberState.ALIVE, MemberState.DEAD, before, Tier.TIER_SUMMARY);
            assertThat(link.state()).isEqualTo(LinkState.DOWN);
            assertThat(link.stateAgeSeconds()).hasValue(7);
            assertThat(link.reason()).isEqualTo("n is dead");
            assertThat(link.measures()).as("of before its death").isEmpty();
        }
    }

    @Test
    void aLinkToAnUnreachableNodeIsDownUnlessItIsMeasured() {
        assertThat(seen(MemberState.ALIVE, MemberState.UNREACHABLE, LinkState.UNKNOWN, Tier.TIER_SUMMARY)
                        .reason())
                .isEqualTo("n is unreachable");
        assertThat(seen(MemberState.ALIVE, MemberState.UNREACHABLE, LinkState.UP, Tier.TIER_RAW)
                        .state())
                .isEqualTo(LinkState.UP);
    }

    @Test
    void ofALinkBetweenTwoDeadNodesNothingIsKnown() {
        assertThat(seen(MemberState.DEAD, MemberState.DEAD, LinkState.DOWN, Tier.TIER_SUMMARY)
                        .state())
                .isEqualTo(LinkState.UNKNOWN);
    }

    @Test
    void whoBeganToMeasureAfterTheDeathHasADownLinkTooWhereEverybodyProbesEverybody() {
        assertThat(fromRowThatDoesNotNameTheDead(2)).containsExactly(LinkState.DOWN);
        assertThat(fromRowThatDoesNotNameTheDead(1)).isEmpty();
    }

    private static List<LinkState> fromRowThatDoesNotNameTheDead(int fullMeshMax) {
        ManualClock clock = new ManualClock();
        LinkStateTable.Received row = new LinkStateTable.Received(
                new LinkRow(A, 1, 1, List.of(), List.of(), Optional.empty()), clock.monotonicNanos());
        LinkPicture picture = new LinkPicture(clock, new LinkMatrix(new Tally("t")), fullMeshMax);
        List<LinkState> states = new ArrayList<>();
        picture.forEach(
                new LinkPicture.Heard(view(MemberState.ALIVE, MemberState.DEAD), List.of(), List.of(row)),
                link -> states.add(link.state()));
        return states;
    }

    @Test
    void aLinkToAStoppedNodeIsNotGreenUntilTheNextWindow() {
        KnownLink link = seen(MemberState.ALIVE, MemberState.STOPPED, LinkState.UP, Tier.TIER_SUMMARY);
        assertThat(link.state()).isEqualTo(LinkState.UNKNOWN);
        assertThat(link.reason()).isEqualTo("not probed while the other end is stopped");
    }

    @Test
    void whatIsMeasuredOrHasAnotherReasonStays() {
        assertThat(seen(MemberState.ALIVE, MemberState.DEAD, LinkState.DOWN, Tier.TIER_RAW)
                        .state())
                .isEqualTo(LinkState.DOWN);
        assertThat(seen(MemberState.ALIVE, MemberState.ALIVE, LinkState.UNKNOWN, Tier.TIER_SUMMARY)
                        .reason())
                .isEqualTo("no summary for 40 s");
    }
}
