package io.gossamer.metrics.discovery;

import io.gossamer.core.rpc.CallFailure;
import io.gossamer.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Fetches targets in the background, and keeps the last ones while that fails. */
final class Polling implements Discovery {
    private static final Duration RETRY_MAX = Duration.ofSeconds(30);

    private final String source;
    private final Duration period;
    private final Clock clock;
    private final Supplier<CompletableFuture<List<TargetGroup>>> fetch;
    private @Nullable CompletableFuture<?> pending;
    private long startedNanos;
    private volatile List<TargetGroup> groups = List.of();
    private volatile String problem = "";

    Polling(String source, Duration period, Clock clock, Supplier<CompletableFuture<List<TargetGroup>>> fetch) {
        this.source = source;
        this.period = period;
        this.clock = clock;
        this.fetch = fetch;
    }

    @Override
    public List<TargetGroup> groups(Consumer<String> problems) {
        long now = clock.monotonicNanos();
        long wait = problem.isEmpty() ? period.toNanos() : Math.min(period.toNanos(), RETRY_MAX.toNanos());
        if (pending == null || (pending.isDone() && now - startedNanos >= wait)) {
            startedNanos = now;
            pending = fetch.get().whenComplete((found, failure) -> {
                if (failure == null) {
                    groups = found;
                }
                problem = failure == null
                        ? ""
                        : "cannot get the targets of " + source + ": "
                                + CallFailure.of(failure).getMessage();
            });
        }
        Optional.of(problem).filter(text -> !text.isEmpty()).ifPresent(problems);
        return groups;
    }
}
