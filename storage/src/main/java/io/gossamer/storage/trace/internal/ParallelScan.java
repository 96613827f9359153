package io.gossamer.storage.trace.internal;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Hands out the blocks of one scan, in their order, to its own thread and to any {@link SpareThreads}. Each of those reads with a
 * {@link LogScan.Fork}. The scan waits for no thread that has not started, and for at most one block of the others. For one use.
 *
 * @param <B> a block
 */
public final class ParallelScan<B> {
    /** Reads blocks for a scan or a fork. */
    public interface Reader<B> {
        /** Returns whether the scan goes on. */
        boolean read(B block) throws IOException;
    }

    private record Worker<B>(LogScan.Fork fork, Reader<B> reader) {}

    private final LogScan<?> scan;
    private final List<B> blocks;
    private final Function<LogScan<?>, Reader<B>> readers;

    /** Only the scan's thread uses this list. */
    private final List<LogScan.Fork> forks = new ArrayList<>();

    // Guarded by this.
    private final Deque<Worker<B>> paused = new ArrayDeque<>();
    private int nextBlock;
    private int running;
    private boolean hasFullFork;
    private @Nullable Throwable failure;

    public ParallelScan(LogScan<?> scan, List<B> blocks, Function<LogScan<?>, Reader<B>> readers) {
        this.scan = scan;
        this.blocks = blocks;
        this.readers = readers;
    }

    /** However it ends, no other thread reads a block afterwards. */
    public void run(Reader<B> own) throws IOException {
        SpareThreads threads = scan.spareThreads;
        try {
            for (B block = take(); block != null && own.read(block); block = take()) {
                if (threads != null && wantsThread()) {
                    threads.offer(() -> taskFor(threads));
                }
            }
        } finally {
            endAndWait();
        }
        throwFailure();
        forks.forEach(LogScan.Fork::join);
    }

    private synchronized @Nullable B take() {
        return nextBlock < blocks.size() ? blocks.get(nextBlock++) : null;
    }

    /** A new fork in place of a full one would make the memory of the scan unbounded. */
    private synchronized boolean wantsThread() {
        return !hasFullFork && blocks.size() - nextBlock > 1;
    }

    private @Nullable Runnable taskFor(SpareThreads threads) {
        Worker<B> worker = nextWorker();
        return worker == null ? null : () -> work(worker, threads);
    }

    private @Nullable Worker<B> nextWorker() {
        synchronized (this) {
            if (!paused.isEmpty()) {
                return paused.remove();
            }
        }
        LogScan.Fork fork = scan.fork();
        if (fork == null) {
            return null;
        }
        forks.add(fork);
        return new Worker<>(fork, readers.apply(fork.scan()));
    }

    private void work(Worker<B> worker, SpareThreads threads) {
        B block = begin();
        if (block == null) {
            return;
        }
        boolean full = false;
        try {
            while (block != null) {
                if (!worker.reader().read(block)) {
                    throw new IllegalStateException("A fork must not end its scan");
                }
                full = worker.fork().isFull();
                block = full || threads.mustYield() ? null : take();
            }
        } catch (IOException | RuntimeException | Error thrown) {
            fail(thrown);
        } finally {
            pause(worker, full);
        }
    }

    private synchronized @Nullable B begin() {
        B first = take();
        running += first == null ? 0 : 1;
        return first;
    }

    private synchronized void fail(Throwable thrown) {
        failure = failure == null ? thrown : failure;
        nextBlock = blocks.size();
    }

    private synchronized void pause(Worker<B> worker, boolean full) {
        hasFullFork |= full;
        paused.add(worker);
        running--;
        notifyAll();
    }

    /** An interrupt does not end the wait, because the store may be closed as soon as the scan returns. */
    private synchronized void endAndWait() {
        nextBlock = blocks.size();
        boolean interrupted = false;
        while (running > 0) {
            try {
                wait();
            } catch (InterruptedException stopping) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void throwFailure() throws IOException {
        if (failure instanceof IOException checked) {
            throw checked;
        }
        if (failure instanceof RuntimeException unchecked) {
            throw unchecked;
        }
        if (failure instanceof Error error) {
            throw error;
        }
    }
}
