package io.gossamer.services;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.proto.ServiceHealthReport.Calls;
import java.util.List;
import org.junit.jupiter.api.Test;

class CallPairTest {
    private static Calls running(float usual, float recent, int seconds) {
        return Calls.newBuilder()
                .setUsualPerSecond(usual)
                .setRecentPerSecond(recent)
                .setRunningMillis(1_000 * seconds)
                .build();
    }

    private static Calls stopped(float usual, int seconds) {
        return Calls.newBuilder()
                .setUsualPerSecond(usual)
                .setStoppedMillis(1_000 * seconds)
                .build();
    }

    private static double lostShare(Calls... nodes) {
        return new CallPair("worker", "queue", List.of(nodes), List.of()).lostShare();
    }

    @Test
    void aWorkerThatMovesToAnotherNodeLosesNothingEvenAfterCatchingUp() {
        assertThat(lostShare(stopped(3, 170), running(14, 3, 40))).isZero();
        assertThat(lostShare(stopped(3, 60), running(3, 3, 70))).isZero();
    }

    @Test
    void replicasThatRanTogetherAddUp() {
        assertThat(lostShare(stopped(3, 60), running(3, 3, 600))).isEqualTo(0.5);
        assertThat(lostShare(stopped(3, 60), stopped(3, 50), running(0, 3, 30))).isEqualTo(0.5);
    }

    @Test
    void aSuccessorThatStopsTooLosesAll() {
        assertThat(lostShare(stopped(3, 600), stopped(3, 50))).isEqualTo(1);
    }
}
