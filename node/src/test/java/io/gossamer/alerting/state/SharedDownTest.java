package io.gossamer.alerting.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.model.LinkState;
import io.gossamer.model.MemberState;
import io.gossamer.proto.AlertRecord;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Two sites that do not reach each other are one alert, from the rows to the alert book, without a network. */
final class SharedDownTest {
    private static final String[] NAMES = {"n1", "n2", "n3", "n4", "n5", "n6", "n7", "n8", "n9"};
    private static final List<String> ONE = List.of("n1", "n2", "n3");
    private static final List<String> TWO = List.of("n4", "n5", "n6");

    private final PaperMesh mesh = new PaperMesh(NAMES);
    private final PaperBook book = new PaperBook(mesh);

    private void zones() {
        for (int i = 0; i < NAMES.length; i++) {
            mesh.zone(NAMES[i], "eu/site" + (i / 3 + 1) + "/rack" + i % 2);
        }
    }

    private void all(LinkState state) {
        between(Arrays.asList(NAMES), Arrays.asList(NAMES), state, true);
    }

    private void between(List<String> some, List<String> others, LinkState state, boolean heard) {
        for (String one : some) {
            for (String other : others) {
                if (!one.equals(other)) {
                    mesh.band(one, other, state);
                    mesh.band(other, one, state);
                    mesh.hears(other, one, heard);
                    mesh.hears(one, other, heard);
                }
            }
        }
    }

    @Test
    void twoSitesThatReachAThirdAreNamedOnceAndByTheirZones() {
        zones();
        all(LinkState.UP);
        book.run(40);
        between(ONE, TWO, LinkState.DOWN, false);
        book.run(60);
        assertThat(book.firingWords()).containsExactly("shared_down eu/site1 ↔ eu/site2");
        assertThat(book.firing().get(0).getSummary())
                .isEqualTo(
                        "no connectivity between eu/site1 and eu/site2 in either direction; both reach other nodes: 9 node"
                                + " pairs are affected");
        all(LinkState.UP);
        book.run(60);
        assertThat(book.open()).isEmpty();
    }

    /** Ends say so one after the other, and the windows in which the cut began and ended hold losses. */
    @Test
    void whileItHealsTheAlertStaysAsItWasAndNoLossIsToldOf() {
        zones();
        all(LinkState.UP);
        book.run(40);
        between(ONE, TWO, LinkState.DOWN, false);
        book.run(20);
        ONE.forEach(one -> TWO.forEach(two -> {
            mesh.loss(one, two, 12, 70, 12);
            mesh.loss(two, one, 12, 70, 0);
        }));
        between(List.of("n1"), TWO, LinkState.UP, true);
        book.run(5);
        assertThat(book.firingWords()).containsExactly("shared_down eu/site1 ↔ eu/site2");
        between(ONE, TWO, LinkState.UP, true);
        book.run(80);
        assertThat(book.open())
                .as("whatever fires still is spoken for")
                .allMatch(alert -> !alert.getInhibitedBy().isEmpty());
    }

    @Test
    void withoutZonesTheNodesAreNamedAndOneWayIsToldFromBoth() {
        all(LinkState.UP);
        book.run(40);
        between(ONE, TWO, LinkState.DOWN, true);
        ONE.forEach(one -> TWO.forEach(two -> mesh.hears(one, two, false)));
        book.run(20);
        assertThat(book.firingWords()).containsExactly("shared_down {n4, n5, n6} → {n1, n2, n3}");
    }

    @Test
    void itStaysOneAlertWhenANodeOfASideDies() {
        zones();
        all(LinkState.UP);
        book.run(40);
        between(ONE, TWO, LinkState.DOWN, false);
        book.run(20);
        String id = book.firing().get(0).getId();
        mesh.state("n4", MemberState.DEAD, "n7", "n8", "n9");
        book.run(60);
        assertThat(book.firingWords()).containsExactly("node_unreachable n4", "shared_down eu/site1 ↔ eu/site2");
        assertThat(book.firing()).anyMatch(alert -> alert.getId().equals(id));
    }

    @Test
    void threeCutsThatTouchAreTwoAlertsAndNoneOfALink() {
        zones();
        all(LinkState.UP);
        book.run(40);
        List<String> three = List.of("n7", "n8");
        between(ONE, TWO, LinkState.DOWN, false);
        between(TWO, three, LinkState.DOWN, false);
        between(List.of("n1"), List.of("n7"), LinkState.DOWN, false);
        book.run(40);
        assertThat(book.firingWords())
                .containsExactly("link_down n1 ↔ n7", "shared_down eu/site2 ↔ {eu/site1, n7, n8}");
    }

    /** What never lasts long enough for an alert of its own must not keep the links from theirs. */
    @Test
    void aPatternThatComesAndGoesSilencesNoLink() {
        all(LinkState.UP);
        book.run(40);
        between(List.of("n1"), List.of("n4", "n5"), LinkState.DOWN, false);
        for (int round = 0; round < 4; round++) {
            between(List.of("n1"), List.of("n6"), LinkState.DOWN, false);
            book.run(3);
            between(List.of("n1"), List.of("n6"), LinkState.UP, true);
            book.run(20);
        }
        assertThat(book.firingWords()).containsExactly("link_down n1 ↔ n4", "link_down n1 ↔ n5");
    }

    /** A route, or a rule of a firewall, that one host lacks. */
    @Test
    void aNodeThatDoesNotReachASiteIsOneAlertToo() {
        zones();
        all(LinkState.UP);
        book.run(40);
        between(List.of("n1"), TWO, LinkState.DOWN, false);
        book.run(40);
        assertThat(book.firingWords()).containsExactly("shared_down eu/site2 ↔ n1");
    }

    @Test
    void theLinksOfANodeThatIsBackSayNothing() {
        all(LinkState.UP);
        book.run(40);
        mesh.state("n1", MemberState.UNREACHABLE, "n7", "n8", "n9");
        between(List.of("n1"), TWO, LinkState.DOWN, false);
        book.run(20);
        mesh.state("n1", MemberState.ALIVE);
        book.run(15);
        assertThat(book.open()).extracting(AlertRecord::getRule).doesNotContain("shared_down");
    }

    /** The first rows say it seconds before the last ones do. */
    @Test
    void whileSomeEndsHaveNotSaidSoYetNoLinkRaisesItsOwnAlert() {
        all(LinkState.UP);
        book.run(40);
        between(List.of("n1", "n2"), TWO, LinkState.DOWN, false);
        book.run(9);
        between(ONE, TWO, LinkState.DOWN, false);
        book.run(30);
        assertThat(book.firingWords()).containsExactly("shared_down {n1, n2, n3} ↔ {n4, n5, n6}");
    }

    @Test
    void withoutAWayByOthersItIsAPartition() {
        all(LinkState.UP);
        book.run(40);
        between(ONE, TWO, LinkState.DOWN, false);
        between(ONE, List.of("n7", "n8", "n9"), LinkState.DOWN, false);
        book.run(40);
        assertThat(book.firingWords()).containsExactly("partition {n1, n2, n3} | {n4, n5, n6, n7, n8, n9}");
    }

    @Test
    void singleLinksThatAreDownHaveNothingInCommon() {
        all(LinkState.UP);
        book.run(40);
        between(List.of("n1"), List.of("n4", "n5"), LinkState.DOWN, false);
        between(List.of("n7"), List.of("n5"), LinkState.DOWN, false);
        book.run(40);
        assertThat(book.firingWords()).containsExactly("link_down n1 ↔ n4", "link_down n1 ↔ n5", "link_down n5 ↔ n7");
    }

    @Test
    void lateRowsDoNotMakeATwoWayCutLookOneWay() {
        zones();
        all(LinkState.UP);
        book.run(40);
        between(ONE, TWO, LinkState.DOWN, false);
        List.of("n2", "n3").forEach(late -> TWO.forEach(two -> mesh.hears(late, two, true)));
        book.run(8);
        assertThat(book.firingWords()).containsExactly("shared_down eu/site1 ↔ eu/site2");
    }
}
