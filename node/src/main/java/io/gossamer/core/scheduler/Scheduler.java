package io.gossamer.core.scheduler;

import io.gossamer.core.os.DatagramChannels;
import io.gossamer.core.os.Niceness;
import io.gossamer.core.rpc.WorkerPool;
import io.gossamer.model.Tally;
import io.netty.channel.EventLoopGroup;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The threads that a node's parts share: those for what may wait, and loops for what may not. */
public final class Scheduler {
    private static final Logger LOG = LoggerFactory.getLogger(Scheduler.class);
    private static final int WORKERS = 4;
    /** Somebody who looks at one link, and another node that asks. */
    private static final int READERS = 2;

    private final Consumer<AutoCloseable> opened;
    private final ScheduledExecutorService background;
    private final ScheduledExecutorService names;
    private final ExecutorService lookups;
    private final ScheduledExecutorService files;
    private final WorkerPool workers;
    private final WorkerPool httpWorkers;
    private final WorkerPool readers;
    private final EventLoopGroup apiLoop;

    /** @param opened takes how each thread is ended, in the order in which they are made */
    public Scheduler(Consumer<AutoCloseable> opened, Tally tally) {
        this.opened = opened;
        this.background = single("gossamer-background");
        this.names = single("gossamer-names");
        this.lookups = Executors.newCachedThreadPool(Niceness.threads("gossamer-lookup"));
        opened.accept(lookups::shutdownNow);
        this.files = single("gossamer-files");
        this.workers = new WorkerPool(Niceness.threads("gossamer-worker"), WORKERS, tally);
        opened.accept(workers);
        this.httpWorkers = new WorkerPool(Niceness.threads("gossamer-http"), WORKERS, tally);
        opened.accept(httpWorkers);
        this.readers = new WorkerPool(Niceness.threads("gossamer-history"), READERS, tally);
        opened.accept(readers);
        this.apiLoop = loops();
    }

    private ScheduledExecutorService single(String name) {
        ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(Niceness.threads(name));
        opened.accept(thread::shutdownNow);
        return thread;
    }

    /** One loop, with a thread of its own; made anew by each call. */
    public EventLoopGroup loops() {
        EventLoopGroup group = DatagramChannels.newGroup(1);
        opened.accept(() -> group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(2_000));
        return group;
    }

    /** What happens every second or so, and may not wait for a disk that hangs. */
    public ScheduledExecutorService background() {
        return background;
    }

    /** What may wait for a name server, one after another. */
    public ScheduledExecutorService names() {
        return names;
    }

    /** What may wait for a name server and may not wait for another that does: a thread for each, as long as it takes. */
    public ExecutorService lookups() {
        return lookups;
    }

    /** What may wait for the data directory. */
    public ScheduledExecutorService files() {
        return files;
    }

    /** gRPC calls and short tasks. */
    public WorkerPool workers() {
        return workers;
    }

    /** HTTP requests. They have their own queue, because a large mesh's reports can fill that of {@link #workers} for seconds. */
    public WorkerPool httpWorkers() {
        return httpWorkers;
    }

    /** Calls that read this host's history, and may wait for its disk. */
    public WorkerPool readers() {
        return readers;
    }

    /** The Netty loop of the gRPC and HTTP servers, peer channels and target probes. */
    public EventLoopGroup apiLoop() {
        return apiLoop;
    }

    /** Repeats a task that never blocks on the background thread. */
    public void every(Duration period, String name, Runnable task) {
        every(background, period, name, task);
    }

    /** Repeats a task on {@code thread}. A failed run is logged and does not end the schedule. */
    public void every(ScheduledExecutorService thread, Duration period, String name, Runnable task) {
        thread.scheduleWithFixedDelay(() -> run(name, task), period.toNanos(), period.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** Runs a task that never blocks on the background thread. */
    public void soon(String name, Runnable task) {
        after(background, Duration.ZERO, name, task);
    }

    /** Runs a task once on {@code thread}, unless the node is shutting down. */
    public void after(ScheduledExecutorService thread, Duration delay, String name, Runnable task) {
        try {
            thread.schedule(() -> run(name, task), delay.toNanos(), TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException e) {
            LOG.debug("Task '{}' skipped: the node is shutting down", name);
        }
    }

    private static void run(String name, Runnable task) {
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            LOG.error("Task '{}' failed", name, e);
        }
    }
}
