package io.gossamer.inventory;

import io.gossamer.proto.ProgramsReply;
import io.gossamer.time.Clock;
import io.grpc.Context;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Fetches the mesh's programs and connections, at most every ten seconds. Thread-safe; never blocks. */
public final class ProgramDirectory {
    private static final long FRESH_NANOS = Duration.ofSeconds(10).toNanos();

    private final Clock clock;
    private final Supplier<CompletableFuture<ProgramsReply>> fetch;
    private @Nullable CompletableFuture<ProgramMap> latest;
    private long fetchedNanos;

    public ProgramDirectory(Clock clock, Supplier<CompletableFuture<ProgramsReply>> fetch) {
        this.clock = clock;
        this.fetch = fetch;
    }

    public synchronized CompletableFuture<ProgramMap> map() {
        long now = clock.monotonicNanos();
        if (latest == null || now - fetchedNanos > FRESH_NANOS) {
            // The answer is shared, so its calls must not be cancelled when the RPC that happened to ask first ends.
            Context caller = Context.ROOT.attach();
            try {
                latest = fetch.get().thenApply(reply -> new ProgramMap(reply.getHostsList()));
            } finally {
                Context.ROOT.detach(caller);
            }
            fetchedNanos = now;
        }
        return latest.copy();
    }
}
