package io.gossamer.logs.follow;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.core.os.ProcessCpu;
import java.lang.management.ManagementFactory;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class BackgroundChargeTest {
    private static final long MILLI = 1_000_000;

    private long ownNanos;
    private long threadNanos;
    private long backgroundNanos;
    private final BackgroundCharge charge = new BackgroundCharge(() -> {
        ProcessCpu.Use use = new ProcessCpu.Use(threadNanos, backgroundNanos);
        threadNanos = 0;
        backgroundNanos = 0;
        return use;
    });

    /** Returns the milliseconds that these steps are charged. */
    private long steps(int count, int ownMillis, int otherMillis, int backgroundMillis) {
        long before = charge.nanosAfter(ownNanos);
        long after = before;
        for (int step = 0; step < count; step++) {
            ownNanos += ownMillis * MILLI;
            threadNanos += (ownMillis + otherMillis) * MILLI;
            backgroundNanos += backgroundMillis * MILLI;
            after = charge.nanosAfter(ownNanos);
        }
        return (after - before) / MILLI;
    }

    @Test
    void aStormPaysForAllBackgroundWorkButNotForTheStart() {
        assertThat(steps(1, 50, 0, 5_000)).isZero();
        assertThat(steps(100, 50, 0, 30)).isEqualTo(3_000);
    }

    @Test
    void otherWorkPaysForItsOwnPart() {
        steps(1, 50, 0, 0);
        assertThat(steps(100, 50, 0, 0)).isZero();
        assertThat(steps(100, 50, 150, 40)).isEqualTo(1_000);
    }

    @Test
    void aLongCompactionIsChargedSlowlyAndOnlyInPart() {
        steps(1, 50, 0, 0);
        assertThat(steps(1, 50, 0, 60_000)).isEqualTo(100);
        assertThat(steps(1_000, 10, 0, 0)).isEqualTo(2_900);
    }

    @Test
    void theProcessCountsNamedThreadsAsBackground() {
        ProcessCpu process = new ProcessCpu("copier"::equals);
        process.take();
        CompletableFuture<ProcessCpu.Use> use = new CompletableFuture<>();
        new Thread(
                        () -> {
                            spin(200);
                            use.complete(process.take());
                        },
                        "copier")
                .start();
        assertThat(use.join().backgroundNanos()).isGreaterThan(150 * MILLI);
        spin(100);
        assertThat(process.take().threadNanos()).isGreaterThanOrEqualTo(100 * MILLI);
    }

    private static void spin(int cpuMillis) {
        long end = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() + cpuMillis * MILLI;
        while (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() < end) {
            Thread.onSpinWait();
        }
    }
}
