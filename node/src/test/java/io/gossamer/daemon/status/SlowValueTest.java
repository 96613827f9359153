package io.gossamer.daemon.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class SlowValueTest {
    private static final Duration AGE_MAX = Duration.ofSeconds(30);

    private final AtomicInteger computations = new AtomicInteger();
    private final AtomicLong nanos = new AtomicLong();

    @Test
    void aQuickValueIsAlwaysThePresentOne() {
        SlowValue<Integer> value = new SlowValue<>(computations::incrementAndGet, Runnable::run, nanos::get);

        assertThat(value.get(Duration.ZERO, AGE_MAX)).contains(1);
        assertThat(value.get(Duration.ZERO, AGE_MAX)).contains(2);
    }

    @Test
    void callersShareOneSlowComputationAndNeverGetAnOldValue() {
        Queue<Runnable> waiting = new ArrayDeque<>();
        SlowValue<Integer> value = new SlowValue<>(computations::incrementAndGet, waiting::add, nanos::get);

        assertThat(value.get(Duration.ZERO, AGE_MAX)).isEmpty();
        assertThat(value.get(Duration.ZERO, AGE_MAX)).isEmpty();
        assertThat(waiting).hasSize(1);

        waiting.remove().run();
        assertThat(value.get(Duration.ZERO, AGE_MAX)).contains(1);

        nanos.addAndGet(AGE_MAX.toNanos() + 1);
        assertThat(value.get(Duration.ZERO, AGE_MAX)).isEmpty();
    }
}
