package io.gossamer.bench.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.detect.locate.Localiser;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
final class SimulatedFaultsTest {
    /** Also fails if the features change and the shipped weights are not retrained. */
    @ParameterizedTest
    @CsvSource({"statistical, SHARED, 0.95", "statistical, ECMP, 0.9", "neural, SHARED, 0.95", "neural, ECMP, 0.9"})
    void faultsAreFoundAtEveryZoneLevelAndHop(String name, SimulatedFaults.Type type, double f1) {
        SplittableRandom random = new SplittableRandom(1);
        Localiser localiser = Localiser.named(name);
        assertThat(Stream.generate(() -> SimulatedFaults.heldOut(type, random).score(localiser))
                        .limit(25)
                        .reduce(Score.ZERO, Score::plus)
                        .f1())
                .isGreaterThan(f1);
    }
}
