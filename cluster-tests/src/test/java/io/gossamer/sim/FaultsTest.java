package io.gossamer.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.sim.fault.FaultPlan;
import io.gossamer.sim.fault.FaultRun;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Anything may happen for a while; the invariants hold throughout, and afterwards all see the same mesh. */
@Tag("slow")
class FaultsTest {
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void anyFaultsEndInOneView(long seed) {
        FaultPlan plan = FaultPlan.random(seed, 10 + (int) seed, 150 * Simulation.SECOND, 24);
        FaultRun run = new FaultRun(SimSettings.of(seed), plan).run();
        assertThat(run.difference()).isEmpty();
        assertThat(run.invariants().steps()).isGreaterThan(50_000);
    }

    /** Each a quarter of a second: what happens in one plan of twenty only is found here, and not by somebody's mesh. */
    @Test
    @Tag("soak")
    void soDoFiftyOtherPlans() {
        for (long seed = 100; seed < 150; seed++) {
            FaultPlan plan = FaultPlan.random(seed, 10 + (int) (seed % 7), 150 * Simulation.SECOND, 24);
            assertThat(new FaultRun(SimSettings.of(seed), plan).run().difference())
                    .as("seed %d", seed)
                    .isEmpty();
        }
    }
}
