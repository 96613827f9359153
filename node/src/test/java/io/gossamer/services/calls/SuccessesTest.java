package io.gossamer.services.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class SuccessesTest {
    private static final long WINDOW_MILLIS = 2_000;

    private final Successes successes = new Successes();
    private final Queue<Double> unlearned = new ArrayDeque<>();

    private void run(double perSecond, int seconds) {
        for (long left = seconds * 1_000L; left > 0; left -= WINDOW_MILLIS) {
            double count = perSecond * WINDOW_MILLIS / 1_000;
            successes.add(count, WINDOW_MILLIS, 1, 0);
            unlearned.add(count);
            if (unlearned.size() > CallLimits.LAG_MILLIS / WINDOW_MILLIS) {
                successes.learn(unlearned.remove(), WINDOW_MILLIS);
            }
        }
    }

    @Test
    void theEndOfAStormOfRetriesIsNoDropButAStopAfterItIs() {
        run(2, 120);
        run(12, 180);
        run(2, 40);
        assertThat(successes.usualPerSecond()).isCloseTo(2, within(0.2));
        assertThat(successes.areLost()).isFalse();
        run(0, 20);
        assertThat(successes.areLost()).isTrue();
    }

    @Test
    void aLastingRiseBecomesUsual() {
        run(2, 600);
        run(12, 1_800);
        assertThat(successes.usualPerSecond()).isGreaterThan(10);
    }

    @Test
    void regularBurstsAreLearned() {
        for (int minute = 0; minute < 30; minute++) {
            run(30, 4);
            run(0, 56);
        }
        assertThat(successes.usualPerSecond()).isCloseTo(2, within(0.5));
    }
}
