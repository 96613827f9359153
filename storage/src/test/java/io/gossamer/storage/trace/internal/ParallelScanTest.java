package io.gossamer.storage.trace.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossamer.storage.trace.Origin;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@NullMarked
@Timeout(60)
class ParallelScanTest {
    private static final List<Integer> BLOCKS = IntStream.range(0, 100).boxed().toList();

    private final Scan scan = new Scan();
    private final List<Scan> forks = new ArrayList<>();
    private ParallelScan.Reader<Integer> inFork = block -> true;
    private ParallelScan.Reader<Integer> inScan = block -> true;
    private int forkBlocksMax = Integer.MAX_VALUE;

    private final class Scan extends LogScan<Origin> {
        final List<Integer> read = new ArrayList<>();

        @Override
        public Origin select(Origin origin) {
            return origin;
        }

        @Override
        public boolean visit(Origin origin, LogRow row) {
            return true;
        }

        @Override
        public Fork fork() {
            Scan other = new Scan();
            forks.add(other);
            return new Fork() {
                @Override
                public LogScan<?> scan() {
                    return other;
                }

                @Override
                public boolean isFull() {
                    return other.read.size() >= forkBlocksMax;
                }

                @Override
                public void join() {
                    read.addAll(other.read);
                }
            };
        }
    }

    private void run(Executor executor, boolean yields) throws IOException {
        scan.spareThreads = new SpareThreads() {
            @Override
            public void offer(Supplier<@Nullable Runnable> task) {
                executor.execute(task.get());
            }

            @Override
            public boolean mustYield() {
                return yields;
            }
        };
        new ParallelScan<Integer>(scan, BLOCKS, fork -> block -> ((Scan) fork).read.add(block) && inFork.read(block))
                .run(block -> scan.read.add(block) && inScan.read(block));
    }

    @Test
    void manyThreadsReadEachBlockOnce() throws Exception {
        run(task -> new Thread(task).start(), true);
        assertThat(scan.read).containsExactlyInAnyOrderElementsOf(BLOCKS);
    }

    @Test
    void aForkThatHasYieldedGoesOnLater() throws Exception {
        run(Runnable::run, true);
        assertThat(forks)
                .singleElement()
                .satisfies(fork -> assertThat(fork.read).hasSize(49));
        assertThat(scan.read).containsExactlyInAnyOrderElementsOf(BLOCKS);
    }

    @Test
    void aFullForkIsNotReplaced() throws Exception {
        forkBlocksMax = 3;
        run(Runnable::run, false);
        assertThat(forks)
                .singleElement()
                .satisfies(fork -> assertThat(fork.read).containsExactly(1, 2, 3));
        assertThat(scan.read).containsExactlyInAnyOrderElementsOf(BLOCKS);
    }

    @Test
    void aThreadThatStartsLateIsNotAwaitedAndReadsNothing() throws Exception {
        List<Runnable> late = new ArrayList<>();
        run(late::add, false);
        late.forEach(Runnable::run);
        assertThat(scan.read).isEqualTo(BLOCKS);
        assertThat(forks).isNotEmpty().allSatisfy(fork -> assertThat(fork.read).isEmpty());
    }

    @Test
    void theFailureOfAForkEndsTheScan() {
        inFork = block -> {
            throw new IOException("damaged");
        };
        assertThatThrownBy(() -> run(Runnable::run, false)).hasMessage("damaged");
        assertThat(scan.read).containsExactly(0);
    }

    @Test
    void aScanThatFailsStillWaitsForTheBlockOfItsFork() {
        Thread own = Thread.currentThread();
        CompletableFuture<Void> begun = new CompletableFuture<>();
        AtomicBoolean failed = new AtomicBoolean();
        AtomicBoolean ended = new AtomicBoolean();
        inFork = block -> {
            begun.complete(null);
            while (!failed.get() || own.getState() != Thread.State.WAITING) {
                Thread.onSpinWait();
            }
            ended.set(true);
            return true;
        };
        inScan = block -> {
            if (block > 0) {
                failed.set(true);
                throw new IOException("cancelled");
            }
            return true;
        };
        Executor started = task -> {
            new Thread(task).start();
            begun.join();
        };
        assertThatThrownBy(() -> run(started, false)).hasMessage("cancelled");
        assertThat(ended).isTrue();
    }
}
