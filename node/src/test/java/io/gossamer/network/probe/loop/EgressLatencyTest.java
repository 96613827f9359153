package io.gossamer.network.probe.loop;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class EgressLatencyTest {
    private final EgressLatency latency = new EgressLatency();

    private void add(int times, long nanos) {
        for (int i = 0; i < times; i++) {
            latency.add(nanos);
        }
    }

    @Test
    void itIsTheLeastOfTheLastOnes() {
        add(EgressLatency.COUNTED, 9_000);
        latency.add(4_000);
        latency.add(700_000);
        assertThat(latency.nanos()).isEqualTo(4_000);
        add(EgressLatency.COUNTED - 2, 9_000);
        assertThat(latency.nanos()).as("still among the last").isEqualTo(4_000);
        add(1, 9_000);
        assertThat(latency.nanos()).as("long ago").isEqualTo(9_000);
    }

    @Test
    void ofFewAnswersNothingIsConcluded() {
        add(EgressLatency.COUNTED - 1, 9_000);
        assertThat(latency.nanos()).isZero();
    }

    @Test
    void anAnswerDoesNotLeaveBeforeItsT3() {
        add(EgressLatency.COUNTED, 9_000);
        latency.add(-300);
        assertThat(latency.nanos()).as("two clocks were read apart").isZero();
    }
}
