package io.gossamer.network.measure;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class SelfJudgeTest {
    private static final long MILLI = 1_000_000;
    private final SelfJudge judge = new SelfJudge(1_000 * MILLI, 0);
    private long nowNanos;

    private void ticks(int count, long lateMillis) {
        ticks(count, lateMillis, 0);
    }

    private void ticks(int count, long lateMillis, long pauseMillis) {
        for (int i = 0; i < count; i++) {
            nowNanos += 100 * MILLI;
            judge.tick(nowNanos, lateMillis * MILLI, pauseMillis * MILLI);
            judge.sent(0);
        }
    }

    @Test
    void aNodeInTimeIsWellDespiteManyShortCollections() {
        ticks(100, 5, 30);
        assertThat(judge.closeWindow(nowNanos).isImpaired()).isFalse();
        assertThat(judge.latest()).isEqualTo(SelfJudge.Health.WELL);
    }

    @Test
    void oneStallSpoilsItsWindowAndNoOther() {
        ticks(50, 1);
        ticks(1, 700);
        ticks(49, 1);
        assertThat(judge.closeWindow(nowNanos).words()).isEqualTo("its probing thread was up to 700 ms late");
        ticks(100, 1);
        assertThat(judge.closeWindow(nowNanos).isImpaired()).isFalse();
    }

    @Test
    void steadyLatenessSpoilsItAndACollectionIsNamedWhereItIsTheCause() {
        ticks(100, 150);
        assertThat(judge.closeWindow(nowNanos).words()).doesNotContain("garbage");
        ticks(99, 1);
        ticks(1, 1_100, 1_050);
        assertThat(judge.closeWindow(nowNanos).words())
                .contains("up to 1100 ms late, garbage collections took 1050 ms");
    }

    @Test
    void collectionsThatLoseNoProbeImpairNothingButShowAsLag() {
        ticks(96, 1);
        ticks(3, 200, 240);
        ticks(1, 800, 780);
        judge.sent(8);
        assertThat(judge.closeWindow(nowNanos)).isEqualTo(SelfJudge.Health.WELL);
        assertThat(judge.lagP99Nanos(nowNanos)).isEqualTo(200 * MILLI);
    }

    @Test
    void aCollectionExcusesOnlyItsOwnDuration() {
        ticks(98, 1);
        ticks(2, 300, 20);
        assertThat(judge.closeWindow(nowNanos).words()).isEqualTo("its probing thread was up to 300 ms late");
    }

    @Test
    void collectionsLongerThanAShortProbeTimeoutCount() {
        SelfJudge impatient = new SelfJudge(150 * MILLI, 0);
        impatient.tick(1_000 * MILLI, 200 * MILLI, 240 * MILLI);
        impatient.tick(2_000 * MILLI, 200 * MILLI, 240 * MILLI);
        assertThat(impatient.closeWindow(10_000 * MILLI).isImpaired()).isTrue();
    }

    @Test
    void aDaemonThatMostlyCollectsIsImpaired() {
        ticks(80, 1);
        ticks(20, 250, 300);
        assertThat(judge.closeWindow(nowNanos).words()).isEqualTo("garbage collections took 6000 of 10000 ms");
        ticks(100, 1);
        assertThat(judge.closeWindow(nowNanos).isImpaired()).isFalse();
    }

    @Test
    void aReplyThatTheKernelHadNoRoomForIsNoLossOfTheNetwork() {
        ticks(100, 1);
        judge.dropped(3);
        assertThat(judge.closeWindow(nowNanos).words()).isEqualTo("the kernel dropped 3 probe packets (buffer full)");
        ticks(100, 1);
        assertThat(judge.closeWindow(nowNanos).isImpaired()).isFalse();
    }

    @Test
    void aFewSkippedProbesAreForgivenAndManyAreNot() {
        ticks(100, 1);
        judge.sent(4);
        assertThat(judge.closeWindow(nowNanos).isImpaired()).isFalse();
        ticks(100, 1);
        judge.sent(6);
        assertThat(judge.closeWindow(nowNanos).words()).isEqualTo("6 of its 107 probes were not sent in time");
    }

    @Test
    void aThrottledDaemonIsImpairedOnlyWhileItsTimersAreLate() {
        ticks(100, 60);
        assertThat(judge.closeWindow(nowNanos).isImpaired()).isFalse();
        judge.setStarvation(() -> Optional.of("throttled"));
        ticks(100, 60);
        assertThat(judge.closeWindow(nowNanos).words()).isEqualTo("throttled");
        ticks(100, 5);
        assertThat(judge.closeWindow(nowNanos).isImpaired()).isFalse();
    }

    @Test
    void aWindowWithoutAnythingIsWell() {
        assertThat(judge.closeWindow(nowNanos).isImpaired()).isFalse();
    }
}
