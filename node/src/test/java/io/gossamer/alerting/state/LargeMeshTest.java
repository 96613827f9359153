package io.gossamer.alerting.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.aggregate.link.LinkEvidence;
import io.gossamer.model.LinkId;
import io.gossamer.proto.AlertRecord;
import java.util.List;
import java.util.function.BiPredicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Faults among the last nodes of a mesh that is localised by sample, with background loss. */
@Tag("slow")
class LargeMeshTest {
    private static final int SIZE = 540;
    private static final int LAST = SIZE - 1;

    private final LargeMesh mesh = new LargeMesh(SIZE);

    private List<String> notified() {
        return mesh.notified.values().stream()
                .map(alert -> alert.getRule() + " " + alert.getSubject())
                .toList();
    }

    private static boolean between(int from, int to, int zone, int other) {
        return from % LargeMesh.ZONES == zone && to % LargeMesh.ZONES == other;
    }

    @Test
    void healthyLinksAreKnownWithoutBeingScannedAndSilenceIsNotHealth() {
        mesh.run(9);
        LinkId link = new LinkId(mesh.id(LAST), mesh.id(mesh.peer(LAST, 5)));

        assertThat(notified()).isEmpty();
        assertThat(mesh.picture().links().stream().map(LinkEvidence::link).toList())
                .hasSize(SIZE * LargeMesh.DEGREE)
                .isSorted();
        assertThat(mesh.picture().detailedLinks().size()).isLessThan(SIZE * LargeMesh.DEGREE / 5);
        assertThat(mesh.picture().evidence(link).orElseThrow().pooled().sent()).isEqualTo(80);

        mesh.silent = node -> node == LAST;
        mesh.run(3);

        assertThat(mesh.picture().evidence(link).orElseThrow().latest()).isEmpty();
    }

    @Test
    @Tag("soak")
    void theFirstLossCountsAgainstTheHealthyWindowsBeforeIt() {
        mesh.loss = (from, to) -> 0;
        mesh.run(8);
        mesh.loss = (from, to) -> from == LAST ? 0.5 : 0;
        mesh.run(1);

        for (int link = 0; link < LargeMesh.DEGREE; link++) {
            LinkEvidence evidence = mesh.picture()
                    .evidence(new LinkId(mesh.id(LAST), mesh.id(mesh.peer(LAST, link))))
                    .orElseThrow();
            assertThat(evidence.pooled().sent()).isBetween(70, 80);
        }
    }

    @Test
    @Tag("soak")
    void lossOnOnePairIsOneAlert() {
        int peer = mesh.peer(LAST, 3);
        mesh.loss = (from, to) -> Math.min(from, to) == peer && Math.max(from, to) == LAST ? 0.05 : 0.0005;
        mesh.run(16);

        assertThat(notified())
                .singleElement()
                .asString()
                .startsWith("link_loss")
                .contains("n" + LAST, "n" + peer);
    }

    @Test
    void aLossyNodeIsOneAlertThatResolves() {
        mesh.run(2);
        mesh.loss = (from, to) -> from == LAST ? 0.1 : 0.0005;
        mesh.run(8);
        mesh.loss = (from, to) -> 0.0005;
        mesh.run(14);

        assertThat(notified())
                .singleElement()
                .asString()
                .startsWith("shared_loss")
                .contains("n" + LAST);
        assertThat(mesh.firing()).isEmpty();
    }

    @Test
    @Tag("soak")
    void lossBetweenZonesIsOneAlert() {
        mesh.run(2);
        mesh.loss = (from, to) -> between(from, to, 1, 2) ? 0.1 : 0.0005;
        mesh.run(8);

        assertThat(notified()).containsExactly("shared_loss z1 → z2");
    }

    @Test
    @Tag("soak")
    void delayBetweenZonesIsOneAlertThatResolves() {
        mesh.extraMillis = (from, to) -> between(from, to, 1, 2) || between(from, to, 2, 1) ? 10 : 0;
        mesh.run(7);
        mesh.extraMillis = (from, to) -> 0;
        mesh.run(9);

        assertThat(notified())
                .singleElement()
                .asString()
                .startsWith("shared_rtt")
                .contains("z1", "z2");
        assertThat(mesh.firing()).isEmpty();
    }

    @Test
    @Tag("soak")
    void anMtuBlackHoleBetweenZonesIsOneAlert() {
        mesh.mtuBytes = (from, to) -> between(from, to, 0, 1) ? 1_400 : 1_500;
        mesh.run(4);

        assertThat(notified()).containsExactly("mtu_black_hole z0 → z1");
    }

    @Test
    void aThousandOverloadedHostsAreAFewAlerts() {
        LargeMesh mesh = new LargeMesh(1_200);
        mesh.impaired = node -> node >= 200;
        mesh.run(4);

        assertThat(mesh.state.view().open()).hasSize(Floods.KEPT + 1);
        AlertRecord many =
                mesh.state.view().open("many_alerts", "node_impaired").orElseThrow();
        assertThat(mesh.firing()).contains(many);
        assertThat(many.getSeverity()).isEqualTo("warning");
        assertThat(many.getSummary()).startsWith("990 more node_impaired problems");

        assertThat(many.getEvidence(0).getStatement()).matches("By zone: z0 \\d+, z1 \\d+, z2 \\d+");

        mesh.impaired = node -> false;
        mesh.run(5);

        assertThat(mesh.state.view().open()).isEmpty();
    }

    @Test
    @Tag("soak")
    void aSmallGroupInAFloodStillGetsAnAlertAndSilenceEndsNothing() {
        LargeMesh mesh = new LargeMesh(600);
        mesh.impaired = node -> node % LargeMesh.ZONES == 0;
        mesh.run(4);
        mesh.impaired = node -> node % LargeMesh.ZONES == 0 || node == 1;
        mesh.run(4);

        assertThat(mesh.firing())
                .hasSize(Floods.KEPT + 2)
                .anyMatch(alert -> alert.getSubject().equals("n1"));

        mesh.silent = mesh.impaired;
        mesh.run(12);

        assertThat(mesh.firing())
                .filteredOn(alert -> alert.getRule().equals("many_alerts"))
                .singleElement()
                .returns(false, AlertRecord::hasClearSince);
    }

    @ParameterizedTest
    @Tag("soak")
    @CsvSource({"10, 0, 1500, 1", "0, 0.1, 1500, 2", "0, 0, 1400, 2"})
    void aFaultBetweenZonesIsOneAlertAlsoIfMostReportsAreLate(int millis, double loss, int mtu, int lateWindows) {
        LargeMesh mesh = new LargeMesh(2_400);
        mesh.run(3);
        BiPredicate<Integer, Integer> hit = (from, to) -> between(from, to, 1, 2) || between(from, to, 2, 1);
        mesh.extraMillis = (from, to) -> hit.test(from, to) ? millis : 0;
        mesh.loss = (from, to) -> hit.test(from, to) ? loss : 0;
        mesh.mtuBytes = (from, to) -> hit.test(from, to) ? mtu : 1_500;
        // Only a delay needs two windows.
        mesh.run(millis > 0 ? 1 : 0);
        mesh.silent = node -> node >= 600;
        mesh.run(lateWindows);
        mesh.silent = node -> false;
        mesh.run(4);

        assertThat(mesh.notified.values()).extracting(AlertRecord::getSubject).containsExactly("z1 ↔ z2");
    }

    @Test
    @Tag("soak")
    void aSlowNodeIsOneAlert() {
        mesh.extraMillis = (from, to) -> from == LAST || to == LAST ? 10 : 0;
        mesh.run(6);

        assertThat(notified()).containsExactly("shared_rtt n" + LAST);
    }
}
