package io.gossamer.core.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossamer.model.Tally;
import io.gossamer.waiting.Eventually;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class WorkerPoolTest {
    @Test
    void whoComesWhenTooManyWaitForTheDiskIsToldSo() throws Exception {
        CountDownLatch hangs = new CountDownLatch(1);
        try (WorkerPool threads = new WorkerPool(Thread::new, 1, new Tally("test"))) {

            List<CompletableFuture<Boolean>> waiting = new ArrayList<>();
            CompletableFuture<Boolean> last = threads.submit(() -> held(hangs));
            while (!last.isDone() && waiting.size() <= WorkerPool.QUEUE_MAX + 2) {
                waiting.add(last);
                last = threads.submit(() -> held(hangs));
            }
            assertThatThrownBy(last::join)
                    .cause()
                    .isInstanceOfSatisfying(
                            CallFailure.class, busy -> assertThat(busy.kind()).isEqualTo(CallFailure.Kind.BUSY));
            hangs.countDown();
            for (CompletableFuture<Boolean> read : waiting) {
                assertThat(read.get(Eventually.LIMIT.toSeconds(), TimeUnit.SECONDS))
                        .isTrue();
            }
        }
    }

    private static boolean held(CountDownLatch hangs) {
        try {
            return hangs.await(Eventually.LIMIT.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException closing) {
            return false;
        }
    }
}
