package io.gossamer.services;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RefusalsTest {
    private final Refusals refusals = new Refusals();
    private long now = 1_000_000;

    /** The others are a scanner's burst, and a client that comes long after the users have left. */
    @ParameterizedTest
    @CsvSource({"0, 60, true", "0, 1, false", "3600, 60, false"})
    void refusalsFailAQuietOperationIfTheyGoOnAtThePaceOfItsSuccesses(
            int pauseSeconds, int gapSeconds, boolean expected) {
        for (int i = 0; i < 30; i++) {
            pass(60);
            refusals.addSuccess(now);
        }
        pass(pauseSeconds);
        boolean failed = false;
        for (int i = 0; i < 12; i++) {
            pass(gapSeconds);
            failed |= refusals.add(now);
        }
        assertThat(failed).isEqualTo(expected);
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            now += 1_000;
            if (now % 10_000 == 0) {
                refusals.learn(10_000, false);
            }
        }
    }
}
