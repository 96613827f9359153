package io.gossamer.core.rpc;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Work that one thread at a time may do, as sending on a stream: however many threads wake it, and while it is being done, one does it,
 * and once more after the last wake.
 */
public final class Drain {
    private final Executor executor;
    private final Runnable work;
    private final AtomicInteger wakes = new AtomicInteger();

    /** @param work does all that there is to do now; what it throws goes to the executor, and the next wake has it done again */
    public Drain(Executor executor, Runnable work) {
        this.executor = executor;
        this.work = work;
    }

    /** There may be something to do. Any thread; never waits. */
    public void wake() {
        if (wakes.getAndIncrement() == 0) {
            executor.execute(this::run);
        }
    }

    private void run() {
        int seen;
        do {
            seen = wakes.get();
            try {
                work.run();
            } catch (RuntimeException | Error broken) {
                wakes.set(0);
                throw broken;
            }
        } while (!wakes.compareAndSet(seen, 0));
    }
}
