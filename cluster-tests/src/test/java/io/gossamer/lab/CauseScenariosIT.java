package io.gossamer.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.cluster.ClusterTest;
import io.gossamer.cluster.Needs;
import io.gossamer.lab.shop.CauseResult;
import io.gossamer.lab.shop.CauseScenario;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A short form of {@code ./gossamer lab causes}, with a new lab for each scenario. */
@Tag("soak")
@Tag("alone")
class CauseScenariosIT {
    private static final CauseRunner.Timing TIMING =
            new CauseRunner.Timing(Duration.ofSeconds(90), Duration.ofSeconds(45), Duration.ofMinutes(3));

    @ParameterizedTest
    @EnumSource
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void eachCauseIsOnePageThatNamesIt(CauseScenario scenario) throws Exception {
        Needs.that(Lab.obstacle().isEmpty(), "the lab can run");
        Narrator narrator = new Narrator(System.out, "");
        try (CauseRunner runner = new CauseRunner(ClusterTest.launcher(), narrator)) {
            runner.start();
            CauseResult result =
                    runner.run(new ArrayDeque<>(List.of(scenario)), TIMING).get(0);
            assertThat(result.problems()).as("%s", result.received()).isEmpty();
        }
    }
}
