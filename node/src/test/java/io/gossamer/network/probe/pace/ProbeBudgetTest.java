package io.gossamer.network.probe.pace;

import static io.gossamer.network.probe.pace.ProbeBudget.BITS_A_SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ProbeBudgetTest {
    private static final long SECOND = 1_000_000_000L;

    @Test
    void whatFitsKeepsItsPeriodAndLeavesTheRestToPacketsOfFullSize() {
        ProbeBudget budget = ProbeBudget.of(SECOND, 1_000, 125, BITS_A_SECOND);

        assertThat(budget).isEqualTo(new ProbeBudget(SECOND, (5_625 - 1_000 - 125) / 2, 2.25));
    }

    @Test
    void whatDoesNotFitComesLessOften() {
        ProbeBudget budget = ProbeBudget.of(SECOND, 2 * 4_750, 125, BITS_A_SECOND);

        assertThat(budget).isEqualTo(new ProbeBudget(2 * SECOND, ProbeBudget.SIZE_BYTES_A_SECOND_MIN, 0.1));
    }

    @Test
    void whoAsksForAShorterPeriodGetsIt() {
        assertThat(ProbeBudget.of(SECOND / 10, 4_500, 125, BITS_A_SECOND).periodNanos())
                .isEqualTo(SECOND / 10);
        assertThat(ProbeBudget.of(SECOND / 10, 9_500, 125, BITS_A_SECOND).periodNanos())
                .isGreaterThan(SECOND / 10);
    }

    @Test
    void aLongerPeriodThanItNeedsStays() {
        assertThat(ProbeBudget.of(60 * SECOND, 9_500, 125, BITS_A_SECOND).periodNanos())
                .isEqualTo(60 * SECOND);
    }

    @Test
    void withoutTargetsThereIsAllThereIs() {
        assertThat(ProbeBudget.of(SECOND, 0, 0, BITS_A_SECOND)).isEqualTo(new ProbeBudget(SECOND, 5_625 / 2, 0.1));
    }
}
