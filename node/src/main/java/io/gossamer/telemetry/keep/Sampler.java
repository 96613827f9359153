package io.gossamer.telemetry.keep;

import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.Tier;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.storage.trace.TraceStore;
import io.gossamer.telemetry.config.TracingConfig;
import io.gossamer.time.Clock;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Follows newly stored spans, selects failed and slow traces, and copies the records of all kept traces to the kept tier. */
public final class Sampler {
    private static final String POSITION = "sampler";
    private static final int SEGMENTS_PER_RUN_MAX = 256;
    private static final long CHECKPOINT_MILLIS = 30_000;

    private final TraceRouter router;
    private final KeepDecisions decisions;
    private final Supplier<TracingConfig> config;
    private final Clock clock;
    private final MeterRegistry meters;
    private final SlowSpans slowSpans = new SlowSpans();
    private final Map<String, KeepAllowance> allowances = new HashMap<>();
    private @Nullable TraceStore followed;
    private long position;
    private long checkpoint;
    private long checkpointMillis;

    public Sampler(
            TraceRouter router,
            KeepDecisions decisions,
            Supplier<TracingConfig> config,
            Clock clock,
            MeterRegistry meters) {
        this.router = router;
        this.decisions = decisions;
        this.config = config;
        this.clock = clock;
        this.meters = meters;
        List.of("error", "slow", "link").forEach(reason -> count(reason, 0, 0));
    }

    /** Keeps traces on all nodes, within the rate limit of the reason. Any thread; does not block. */
    public void select(Collection<TraceId> traces, String reason) {
        select("", traces, reason);
    }

    private synchronized void select(String service, Collection<TraceId> traces, String reason) {
        long now = nowMillis();
        List<TraceId> fresh =
                traces.stream().filter(trace -> !decisions.contains(trace)).toList();
        int allowed = allowances
                .computeIfAbsent(reason, absent -> new KeepAllowance())
                .take(service, fresh.size(), config.get().keptPerMinute(), now);
        fresh.subList(0, allowed).forEach(trace -> router.select(trace, now));
        count(reason, allowed, fresh.size() - allowed);
    }

    /** Processes what has arrived since the last run. One thread only. */
    public void run(TraceStore store) throws StorageException {
        if (store != followed) {
            position = Positions.load(store, POSITION);
            checkpoint = position;
            followed = store;
        }
        store.pinned().forEach(decisions::add);
        long previous = -1;
        for (int segment = 0; segment < SEGMENTS_PER_RUN_MAX && position != previous; segment++) {
            previous = position;
            followSegment(store);
        }
        List<TraceId> toCopy = decisions.takeToCopy();
        try {
            if (!toCopy.isEmpty()) {
                store.keep(toCopy);
            }
        } catch (StorageException e) {
            decisions.copyAgainIfKept(toCopy);
            throw e;
        }
        if (nowMillis() - checkpointMillis >= CHECKPOINT_MILLIS) {
            // The saved position lags, so that decisions which had not left this node are made again after a crash.
            if (Positions.load(store, POSITION) != checkpoint) {
                Positions.save(store, POSITION, checkpoint);
            }
            checkpoint = position;
            checkpointMillis = nowMillis();
        }
    }

    private void followSegment(TraceStore store) throws StorageException {
        Set<TraceId> seen = new HashSet<>();
        Map<String, Set<TraceId>> failed = new HashMap<>();
        Map<String, Set<TraceId>> slow = new HashMap<>();
        IdentityHashMap<Object, SlowSpans.Histogram> byGroup = new IdentityHashMap<>();
        position = store.follow(Tier.RECENT, position, seen::add, span -> {
            SlowSpans.Histogram usual = byGroup.get(span.group());
            if (usual == null) {
                usual = slowSpans.of(span.service(), span.operation(), span.kind());
                byGroup.put(span.group(), usual);
            }
            boolean isSlow = usual.observe(span.durationNanos());
            if (span.error() || isSlow) {
                (span.error() ? failed : slow)
                        .computeIfAbsent(span.service(), absent -> new HashSet<>())
                        .add(new TraceId(span.traceHigh(), span.traceLow()));
            }
        });
        if (seen.isEmpty()) {
            return;
        }
        if (router.usesDirectory()) {
            seen.forEach(trace -> router.announce(trace, nowMillis()));
        }
        decisions.copyAgainIfKept(seen);
        failed.forEach((service, traces) -> select(service, traces, "error"));
        slow.forEach((service, traces) -> select(service, traces, "slow"));
    }

    private void count(String reason, int kept, int skipped) {
        Counter.builder("gossamer.tracing.kept.traces")
                .description("Traces this node selected for keeping")
                .tag("reason", reason)
                .register(meters)
                .increment(kept);
        Counter.builder("gossamer.tracing.keep.skipped")
                .description("Traces not kept because of tracing.keep.per_minute")
                .tag("reason", reason)
                .register(meters)
                .increment(skipped);
    }

    private long nowMillis() {
        return clock.monotonicNanos() / 1_000_000;
    }
}
