package io.gossamer.daemon.exporters;

import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Learns which service answers at each address that client spans name, by reading one of their traces now and then. Calls to a new
 * address are held back until that is known. Not thread-safe.
 */
final class CalleeTracker {
    /** The time that a server span needs to be exported. */
    static final Duration SETTLE = Duration.ofSeconds(10);

    private static final Duration RECHECK_MIN = Duration.ofSeconds(30);
    private static final Duration RECHECK_MAX = Duration.ofMinutes(10);
    private static final Duration IDLE = Duration.ofHours(1);
    private static final int TARGETS_MAX = 2_000;

    private static final int LOOKUPS_MAX = 2;

    /** Finds the service that answered a client span. Must not block. */
    interface Lookup {
        CompletableFuture<Optional<String>> calleeOf(TraceId trace, long spanId);
    }

    /** If the server is not {@code traced}, its name is an address. */
    interface Sink {
        void add(String client, String server, boolean traced, OutcomeSeries.Counts calls);
    }

    /** A span without an address is told apart by its operation. */
    private record Key(String client, String address, String operation) {}

    private record Example(TraceId trace, long spanId, boolean failed, long seenNanos) {}

    private static final class Target {
        /** Empty if no traced service has answered. */
        String service = "";

        boolean checked;
        long usedNanos;
        long checkedNanos;
        long recheckNanos = RECHECK_MIN.toNanos() / 2;
        /** The calls before the first check. */
        final OutcomeSeries.Counts held = new OutcomeSeries.Counts();

        @Nullable
        Example example;

        @Nullable
        CompletableFuture<Optional<String>> lookup;
    }

    private final Lookup lookup;
    private final Clock clock;
    private final Sink sink;
    private final Map<Key, Target> targets = new HashMap<>();

    private int lookups;

    CalleeTracker(Lookup lookup, Clock clock, Sink sink) {
        this.lookup = lookup;
        this.clock = clock;
        this.sink = sink;
    }

    /** @param span one of the calls, which have all failed or all succeeded */
    void add(SpanRecord span, String client, String operation, String address, OutcomeSeries.Counts calls) {
        Key key = new Key(client, address, address.isEmpty() ? operation : "");
        Target target =
                targets.size() < TARGETS_MAX ? targets.computeIfAbsent(key, absent -> new Target()) : targets.get(key);
        if (target == null) {
            sink.add(client, OutcomeSeries.OVERFLOW, false, calls);
            return;
        }
        long now = clock.monotonicNanos();
        target.usedNanos = now;
        Example example = target.example;
        // A failed call may never have reached its server, so a successful one is the better example.
        if (example == null
                ? !target.checked || now - target.checkedNanos >= target.recheckNanos
                : example.failed() && !span.error()) {
            target.example = new Example(span.traceId(), span.spanId(), span.error(), now);
        }
        if (target.checked) {
            emit(key, target, calls);
        } else {
            target.held.add(calls);
        }
    }

    /** Takes the results of finished lookups and starts those that are due. */
    void tick() {
        long now = clock.monotonicNanos();
        targets.forEach((key, target) -> {
            if (target.lookup != null && target.lookup.isDone()) {
                finish(
                        key,
                        target,
                        target.lookup.exceptionally(failed -> Optional.empty()).join(),
                        now);
            }
        });
        for (Target target : targets.values()) {
            Example example = target.example;
            if (lookups < LOOKUPS_MAX
                    && target.lookup == null
                    && example != null
                    && now - example.seenNanos() >= SETTLE.toNanos()) {
                lookups++;
                target.lookup = lookup.calleeOf(example.trace(), example.spanId());
            }
        }
        targets.values().removeIf(target -> target.example == null && now - target.usedNanos > IDLE.toNanos());
    }

    /** A service that stops answering keeps its address. */
    private void finish(Key key, Target target, Optional<String> service, long now) {
        lookups--;
        target.lookup = null;
        target.example = null;
        target.checkedNanos = now;
        target.service = service.orElse(target.service);
        target.recheckNanos = Math.min(RECHECK_MAX.toNanos(), (service.isPresent() ? 20 : 2) * target.recheckNanos);
        if (!target.checked) {
            target.checked = true;
            emit(key, target, target.held);
        }
    }

    private void emit(Key key, Target target, OutcomeSeries.Counts calls) {
        boolean traced = !target.service.isEmpty();
        if (traced || !key.address().isEmpty()) {
            sink.add(key.client(), traced ? target.service : key.address(), traced, calls);
        }
    }
}
