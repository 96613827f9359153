package io.gossamer.control.raft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossamer.model.RaftView;
import io.gossamer.model.Tally;
import io.gossamer.time.Clock;
import io.gossamer.waiting.Eventually;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ControlThreadTest {
    private final Tally tally = new Tally("test");
    private final AtomicLong nowNanos = new AtomicLong(7);
    private final ControlThread thread = new ControlThread(tally, new Clock() {
        @Override
        public long monotonicNanos() {
            return nowNanos.get();
        }

        @Override
        public long wallNanos() {
            return nowNanos.get();
        }
    });

    private static final RaftView WELL = new RaftView(
            RaftView.Role.LEADER,
            1,
            Optional.empty(),
            List.of(),
            Optional.empty(),
            1,
            "",
            0,
            0,
            0,
            Optional.empty(),
            true,
            "");

    @AfterEach
    void end() {
        thread.end(true);
    }

    @Test
    void whatIsRepeatedGoesOnAfterAnErrorAndIsCounted() throws Exception {
        CountDownLatch runs = new CountDownLatch(2);
        thread.repeat(() -> {
            runs.countDown();
            throw new NoClassDefFoundError("unpacked over");
        });
        assertThat(runs.await(60, TimeUnit.SECONDS)).isTrue();
        assertThat(tally.value("control_tasks_failed", "")).isPositive();
    }

    /** All that `status` shows of the group comes from this thread: while it hangs that has to be said by another one. */
    @Test
    void aTaskThatHangsIsSaidAndTakenBack() throws Exception {
        ControlWatch watch = new ControlWatch();
        CountDownLatch begun = new CountDownLatch(1);
        CountDownLatch end = new CountDownLatch(1);
        var hanging = thread.ask(() -> {
            begun.countDown();
            return end.await(60, TimeUnit.SECONDS);
        });
        assertThat(begun.await(60, TimeUnit.SECONDS)).isTrue();
        assertThat(watch.look(thread.busyNanos())).isFalse();
        nowNanos.addAndGet(ControlWatch.STUCK_NANOS);
        assertThat(watch.look(thread.busyNanos())).isTrue();
        assertThat(watch.look(thread.busyNanos())).as("once").isFalse();
        assertThat(watch.over(WELL).problem()).contains("has hung", "restart the daemon");

        end.countDown();
        assertThat(hanging.get(60, TimeUnit.SECONDS)).isTrue();
        thread.ask(() -> true).join(); // by then the first one has ended
        Eventually.await().until(() -> thread.busyNanos() == 0);
        assertThat(watch.look(thread.busyNanos())).isTrue();
        assertThat(watch.over(WELL)).isEqualTo(WELL);
    }

    @Test
    void whoAsksHearsOfAnError() {
        assertThatThrownBy(() -> thread.ask(() -> {
                            throw new NoClassDefFoundError("unpacked over");
                        })
                        .join())
                .isInstanceOf(CompletionException.class)
                .hasCauseInstanceOf(NoClassDefFoundError.class);
    }
}
