package io.gossamer.control.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class TimedCloseTest {
    @Test
    void whatClosesIsWaitedFor() {
        boolean[] closed = {false};
        assertThat(TimedClose.run("it", () -> closed[0] = true, 60_000)).isTrue();
        assertThat(closed[0]).isTrue();
    }

    @Test
    void whatFailsIsClosedAsWell() {
        assertThat(TimedClose.run(
                        "it",
                        () -> {
                            throw new IllegalStateException("no such file");
                        },
                        60_000))
                .isTrue();
    }

    /** As Ratis's server did, whose last connection never ended. */
    @Test
    void whatNeverClosesIsInterruptedAndLeftBehind() throws InterruptedException {
        CountDownLatch interrupted = new CountDownLatch(1);
        boolean isClosed = TimedClose.run(
                "it",
                () -> {
                    try {
                        new CountDownLatch(1).await();
                    } finally {
                        interrupted.countDown();
                    }
                },
                20);
        assertThat(isClosed).isFalse();
        assertThat(interrupted.await(60, TimeUnit.SECONDS)).isTrue();
    }
}
