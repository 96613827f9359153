package io.gossamer.services;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** How an operation's threshold follows days of traffic. One batch stands for ten minutes. */
class OperationBaselineTest {
    private static final long BATCH_MILLIS = 600_000;

    private final OperationBaseline baseline = new OperationBaseline("GET /");
    private long unixMillis = Duration.ofDays(20_000).toMillis();

    /** Returns whether the requests were slow at the start of the last hour. */
    private boolean runHours(int hours, double millis) {
        boolean slow = false;
        for (int batch = 0; batch < 6 * hours; batch++) {
            baseline.learn(BATCH_MILLIS, unixMillis, false);
            boolean troubled = baseline.slowMillis() > 0 && millis > baseline.slowMillis();
            slow = batch % 6 == 0 ? troubled : slow;
            IntStream.range(0, 30).forEach(i -> baseline.addSuccess(OptionalDouble.of(millis), unixMillis));
            baseline.learn(BATCH_MILLIS, unixMillis, troubled);
            unixMillis += BATCH_MILLIS;
        }
        return slow;
    }

    @Test
    void aCreepOverDaysShows() {
        List<Boolean> slow = new ArrayList<>();
        for (int day = 0; day < 7; day++) {
            slow.add(runHours(24, 100 * Math.pow(1.3, day)));
        }
        assertThat(slow).startsWith(false, false, false).endsWith(true, true);
    }

    @Test
    void aNightlyPeakIsExpectedFromItsThirdNightAndOnlyAtItsHour() {
        List<Boolean> slow = new ArrayList<>();
        for (int day = 0; day < 4; day++) {
            runHours(23, 100);
            slow.add(runHours(1, 900));
        }
        assertThat(slow).containsExactly(true, true, false, false);
        runHours(5, 100);
        assertThat(runHours(1, 900)).isTrue();
    }
}
