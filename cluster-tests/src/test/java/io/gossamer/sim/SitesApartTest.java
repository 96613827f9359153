package io.gossamer.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.sim.trial.LinkFaultTrial;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two of three sites do not reach each other: by their rows nodes find who reaches both. */
class SitesApartTest {
    @ParameterizedTest
    @CsvSource({"9, 1", "60, 2"})
    void nobodyIsTakenForGoneAndFewAccuse(int count, long seed) {
        LinkFaultTrial trial = new LinkFaultTrial(SimSettings.of(seed), count, 1);
        trial.sitesApart(60 * Simulation.SECOND);
        assertThat(trial.verdicts().falseDead()).isZero();
        long accusations = trial.simulation().nodes().stream()
                .mapToLong(node -> node.swim().tally().value("accusations", ""))
                .sum();
        // Asked at random, others would find no way for a third of all probes: hundreds of them.
        assertThat(accusations).isLessThanOrEqualTo(count);
        assertThat(trial.flaggedSeconds())
                .as("a link that was cut is seen to be down")
                .isPresent();
    }

    /** Two thirds of all members would have to answer accusations in the same second, and not all would be heard in time. */
    @Test
    @Tag("soak")
    void ofHundredsNobodyIsTakenForGoneEither() {
        LinkFaultTrial trial = new LinkFaultTrial(SimSettings.of(1), 300, 1);
        trial.sitesApart(8 * Simulation.SECOND);
        assertThat(trial.verdicts().falseDead()).isZero();
    }
}
