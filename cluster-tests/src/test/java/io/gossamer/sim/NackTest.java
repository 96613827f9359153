package io.gossamer.sim;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whoever asks others about a silent member hears from them in time, although all look at their sockets from slot to slot. */
@Tag("slow")
class NackTest {
    @ParameterizedTest
    @ValueSource(ints = {12, 60})
    void theObserversOfADeadMemberDoNotTakeThemselvesForDeaf(int count) {
        long came = 0;
        long missed = 0;
        for (long seed = 1; seed <= 10; seed++) {
            Simulation simulation = Meshes.whole(SimSettings.of(seed), count);
            simulation.nodes().get(3).crash();
            simulation.run(5 * Simulation.SECOND);
            for (SimNode node : simulation.nodes()) {
                came += node.swim().tally().value("nacks", "came");
                missed += node.swim().tally().value("nacks", "missed");
            }
        }
        assertThat(came).as("%d missed, mvn test -Dtest=NackTest", missed).isGreaterThan(9 * missed);
    }
}
