package io.gossamer.daemon.status;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** A value that can take seconds to compute, for callers that cannot wait so long. One computation runs at a time. Thread-safe. */
@NullMarked
final class SlowValue<T> {
    private record Timed<T>(T value, long atNanos) {}

    private final Supplier<T> compute;
    private final Executor executor;
    private final LongSupplier nanos;
    private volatile Optional<Timed<T>> latest = Optional.empty();
    private CompletableFuture<?> running = CompletableFuture.completedFuture(true); // guarded by this

    SlowValue(Supplier<T> compute, Executor executor, LongSupplier nanos) {
        this.compute = compute;
        this.executor = executor;
        this.nanos = nanos;
    }

    /** The present value if it is ready within {@code wait}; otherwise the last one, unless that is older than {@code ageMax}. */
    Optional<T> get(Duration wait, Duration ageMax) {
        refresh()
                .thenApply(done -> true)
                .completeOnTimeout(false, wait.toNanos(), TimeUnit.NANOSECONDS)
                .join();
        return latest.filter(timed -> nanos.getAsLong() - timed.atNanos() <= ageMax.toNanos())
                .map(Timed::value);
    }

    private synchronized CompletableFuture<?> refresh() {
        if (running.isDone()) {
            running = CompletableFuture.runAsync(
                    () -> latest = Optional.of(new Timed<>(compute.get(), nanos.getAsLong())), executor);
        }
        return running;
    }
}
