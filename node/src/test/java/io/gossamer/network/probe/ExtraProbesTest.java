package io.gossamer.network.probe;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.model.LossDetail;
import io.gossamer.network.probe.pace.ProbeBudget;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;
import org.junit.jupiter.api.Test;

/** The loss test that follows a lost probe: what it finds and what it costs. */
class ExtraProbesTest {
    private final SimPaths sim = new SimPaths(7);

    private void start(int links) {
        sim.fullSet(links);
        sim.run(Duration.ofSeconds(20));
    }

    private long extraProbes() {
        return sim.tally.value("boost_probes", "sent");
    }

    private static int sum(SimPaths sim, ToIntFunction<LossDetail> part) {
        return sim.summaries.stream()
                .mapToInt(summary -> part.applyAsInt(summary.traits().loss()))
                .sum();
    }

    private void loseOneProbe() {
        sim.path(1).forwardLoss = 1;
        for (int asked = sim.path(1).asked; sim.path(1).asked == asked; ) {
            sim.run(Duration.ofMillis(1));
        }
        sim.path(1).forwardLoss = 0;
    }

    @Test
    void healthyLinksGetNone() {
        start(5);
        sim.run(Duration.ofMinutes(2));

        assertThat(extraProbes()).isZero();
        assertThat(sim.summaries).allMatch(summary -> summary.traits().loss().equals(LossDetail.NONE));
    }

    @Test
    void oneLostProbeIsDismissedAfterSixtyMoreAndTheNextIsTestedAgain() {
        start(1);
        loseOneProbe();
        sim.run(Duration.ofSeconds(20));

        assertThat(extraProbes()).isBetween(61L, 63L);
        assertThat(sum(sim, LossDetail::extraSent)).isEqualTo(60);
        assertThat(sum(sim, detail -> Integer.bitCount(detail.lossySeconds()))).isEqualTo(1);

        loseOneProbe();
        sim.run(Duration.ofSeconds(20));
        assertThat(sum(sim, LossDetail::extraSent)).isEqualTo(120);
    }

    @Test
    void theyMeasureTheLossOfEachDirectionWithoutBias() {
        int sent = 0;
        int forward = 0;
        int reverse = 0;
        for (int seed = 1; seed <= 60; seed++) {
            SimPaths each = new SimPaths(seed);
            each.fullSet(1);
            each.run(Duration.ofSeconds(5));
            each.path(1).forwardLoss = 0.1;
            each.path(1).reverseLoss = 0.04;
            each.run(Duration.ofSeconds(60));
            sent += sum(each, LossDetail::extraSent);
            forward += sum(each, LossDetail::extraLostForward);
            reverse += sum(each, LossDetail::extraLostReverse);
        }

        assertThat((double) forward / sent).isBetween(0.09, 0.11);
        assertThat((double) reverse / (sent - forward)).isBetween(0.033, 0.047);
    }

    @Test
    void anOutageDuringATestIsNotLoss() {
        start(1);
        loseOneProbe();
        sim.run(Duration.ofSeconds(3));
        sim.path(1).forwardLoss = 1;
        sim.run(Duration.ofSeconds(15));
        sim.path(1).forwardLoss = 0;
        sim.run(Duration.ofSeconds(30));

        assertThat(sum(sim, LossDetail::extraSent)).isPositive();
        assertThat(sum(sim, LossDetail::extraLost)).isZero();
        assertThat(sum(sim, detail -> Integer.bitCount(detail.lossySeconds()))).isEqualTo(2);
    }

    @Test
    void repliesThatBecomeLateAreNotLoss() {
        start(1);
        loseOneProbe();
        sim.run(Duration.ofSeconds(3));
        sim.path(1).oneWayMillis = 900;
        sim.run(Duration.ofSeconds(30));

        assertThat(sum(sim, LossDetail::extraLost)).isZero();
    }

    @Test
    void aStalledNodeAbandonsItsTest() {
        start(1);
        loseOneProbe();
        sim.run(Duration.ofSeconds(3));
        long before = extraProbes();
        sim.sleep(Duration.ofSeconds(2));
        sim.run(Duration.ofSeconds(20));

        assertThat(extraProbes()).isPositive().isEqualTo(before);
        assertThat(sum(sim, LossDetail::extraLost)).isZero();
    }

    @Test
    void lossOnAllLinksSharesTheNodesAllowanceAndCoversEverySourcePort() {
        start(8);
        List<FlowSamples.Sample> samples = new ArrayList<>();
        sim.prober.onSamples((window, byPeer) -> samples.addAll(byPeer.get(SimPaths.node(8))));
        sim.paths.values().forEach(path -> path.forwardLoss = 0.2);
        sim.run(Duration.ofSeconds(30));

        assertThat(extraProbes()).isBetween(300L, 60L + 20 * 30);
        assertThat(samples.stream()
                        .filter(FlowSamples.Sample::extra)
                        .map(FlowSamples.Sample::flow)
                        .distinct())
                .hasSize(FlowSamples.FLOWS);
    }

    /** A loss of 1% is dismissed and tested again for ever, which would take the node's whole allowance. */
    @Test
    void testsOfChronicLossKeepToTheirShareOfAFullBudget() {
        start(10);
        sim.prober.pace(new ProbeBudget(1_000_000_000L, 0, 0.1));
        sim.paths.values().forEach(path -> path.forwardLoss = 0.01);
        sim.run(Duration.ofMinutes(5));

        // 300 earned, 120 saved, and one for each of about 30 losses to see whether the link is down.
        assertThat(extraProbes()).isBetween(300L, 470L);
    }

    /** A lossy host is tested by all of its 63 peers at once. */
    @Test
    void aPeerWithManyObserversIsTestedMoreSlowly() {
        start(63);
        loseOneProbe();
        sim.run(Duration.ofSeconds(3));
        long before = extraProbes();
        sim.run(Duration.ofSeconds(10));

        assertThat(63 * (extraProbes() - before) / 10).isBetween(100L, 160L);
    }
}
