package io.gossamer.core.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.model.Tally;
import java.util.ArrayDeque;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class SchedulerTest {
    @Test
    void aLookupThatHangsHoldsNoOtherUp() throws Exception {
        ArrayDeque<AutoCloseable> opened = new ArrayDeque<>();
        Scheduler threads = new Scheduler(opened::push, new Tally("workers"));
        try {
            CountDownLatch hangs = new CountDownLatch(1);
            threads.lookups().submit(() -> hangs.await(1, TimeUnit.MINUTES));
            assertThat(threads.lookups().submit(() -> "found").get(20, TimeUnit.SECONDS))
                    .isEqualTo("found");
            hangs.countDown();
        } finally {
            for (AutoCloseable each : opened) {
                each.close();
            }
        }
    }
}
