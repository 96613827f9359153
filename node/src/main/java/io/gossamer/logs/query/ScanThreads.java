package io.gossamer.logs.query;

import io.gossamer.storage.trace.internal.SpareThreads;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lends a host's idle cores to the scans of logs. The scans' own threads count towards its limit, but never wait for it. Thread-safe.
 */
public final class ScanThreads {
    /** Every scan runs on its own thread alone. */
    public static final ScanThreads NONE = new ScanThreads(1, Runnable::run, () -> 0, () -> 0);

    /** A scan asks for a core this often. One that ends sooner would gain nothing from it. */
    public static final Duration PERIOD = Duration.ofMillis(2);

    /** Each holds a block and a partial result. */
    private static final int THREADS_MAX = 8;

    private final int threadsMax;
    private final Executor executor;
    private final IntSupplier idleCores;
    private final LongSupplier nanoTime;
    private final AtomicInteger scanning = new AtomicInteger();

    /** @param idleCores of the host at this instant; negative if threads wait for a core */
    public ScanThreads(int threadsMax, Executor executor, IntSupplier idleCores, LongSupplier nanoTime) {
        this.threadsMax = threadsMax;
        this.executor = executor;
        this.idleCores = idleCores;
        this.nanoTime = nanoTime;
    }

    /** Half of the cores, or two on a small host. */
    public static int shareOf(int cores) {
        return Math.min(THREADS_MAX, Math.max(Math.min(2, cores), cores / 2));
    }

    /** Counts the calling thread as scanning until the result is closed. */
    Loan open() {
        scanning.incrementAndGet();
        return new Loan();
    }

    /** The threads of one scan. */
    final class Loan implements SpareThreads, AutoCloseable {
        private long offeredNanos = nanoTime.getAsLong();
        private volatile long checkedNanos = offeredNanos;

        @Override
        public void offer(Supplier<@Nullable Runnable> tasks) {
            long now = nanoTime.getAsLong();
            if (now - offeredNanos < PERIOD.toNanos()) {
                return;
            }
            offeredNanos = now;
            int before = scanning.get();
            if (before < threadsMax && idleCores.getAsInt() > 0 && scanning.compareAndSet(before, before + 1)) {
                boolean started = false;
                try {
                    started = start(tasks.get());
                } finally {
                    scanning.addAndGet(started ? 0 : -1);
                }
            }
        }

        private boolean start(@Nullable Runnable task) {
            if (task != null) {
                executor.execute(() -> {
                    try {
                        task.run();
                    } finally {
                        scanning.decrementAndGet();
                    }
                });
            }
            return task != null;
        }

        @Override
        public boolean mustYield() {
            if (scanning.get() > threadsMax) {
                return true;
            }
            long now = nanoTime.getAsLong();
            if (now - checkedNanos < PERIOD.toNanos()) {
                return false;
            }
            checkedNanos = now;
            return idleCores.getAsInt() < 0;
        }

        @Override
        public void close() {
            scanning.decrementAndGet();
        }
    }
}
