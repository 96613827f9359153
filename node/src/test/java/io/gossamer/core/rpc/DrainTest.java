package io.gossamer.core.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayDeque;
import org.junit.jupiter.api.Test;

/** An executor whose turn comes when the test says so. */
final class DrainTest {
    private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();
    private int done;

    @Test
    void manyWakesBeforeItsTurnAreOnePieceOfWork() {
        Drain drain = new Drain(waiting::add, () -> done++);
        drain.wake();
        drain.wake();
        drain.wake();
        assertThat(waiting).hasSize(1);
        waiting.remove().run();
        assertThat(done).isEqualTo(1);
        drain.wake();
        assertThat(waiting).hasSize(1);
    }

    @Test
    void aWakeWhileItWorksHasItWorkOnceMoreInTheSameTurn() {
        Drain[] drain = new Drain[1];
        drain[0] = new Drain(waiting::add, () -> {
            if (done++ == 0) {
                drain[0].wake();
            }
        });
        drain[0].wake();
        waiting.remove().run();
        assertThat(done).isEqualTo(2);
        assertThat(waiting).isEmpty();
    }

    @Test
    void workThatThrewIsDoneAgainAtTheNextWake() {
        Drain drain = new Drain(waiting::add, () -> {
            if (done++ == 0) {
                throw new IllegalStateException("a stream that is gone");
            }
        });
        drain.wake();
        assertThatThrownBy(waiting.remove()::run).hasMessage("a stream that is gone");
        drain.wake();
        waiting.remove().run();
        assertThat(done).isEqualTo(2);
    }
}
