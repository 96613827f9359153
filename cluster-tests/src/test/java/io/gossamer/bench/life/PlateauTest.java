package io.gossamer.bench.life;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PlateauTest {
    private static Plateau overTwoHours(IntToDoubleFunction atMinute) {
        return Plateau.of(IntStream.range(0, 120).mapToDouble(atMinute).boxed().toList());
    }

    @Test
    void aWarmUpASawtoothAndASpikeAreNoGrowth() {
        assertThat(overTwoHours(minute -> Math.min(minute, 60)).growth()).isZero();
        assertThat(overTwoHours(minute -> minute % 10).growth()).isZero();
        assertThat(overTwoHours(minute -> minute == 119 ? 900 : 200).growth()).isZero();
    }

    @Test
    void aLeakOfOneUnitAMinuteExceedsEveryLimit() {
        Plateau leak = overTwoHours(minute -> 200 + minute);

        assertThat(Usage.ALL).allMatch(usage -> leak.growth() > usage.growthMax(leak));
    }
}
