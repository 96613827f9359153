package io.gossamer.tracing.api;

import io.gossamer.proto.CallAttribution;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.storage.trace.internal.SpanBatch;
import io.gossamer.telemetry.spans.CallVerdicts;
import io.opentelemetry.proto.trace.v1.Span;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures a link's capacity when that could explain a slow call. Probes cannot tell a link with a low rate from a slow application, so
 * the longest calls are judged now and then, and a verdict that hinges on the capacity starts a measurement. Thread-safe.
 */
@NullMarked
final class CapacityWatch {
    /** How long before and after its time a measurement is used. */
    static final Duration REACH = Duration.ofMinutes(10);

    /** A call is judged one period after it was chosen, when its server span and its link's window are stored. */
    static final Duration PERIOD = Duration.ofSeconds(15);

    private static final Logger LOG = LoggerFactory.getLogger(CapacityWatch.class);
    private static final long CALL_NANOS_MIN = Duration.ofMillis(20).toNanos();
    private static final long RECHECK_NANOS = Duration.ofMinutes(1).toNanos();
    private static final long REMEASURE_NANOS = Duration.ofMinutes(5).toNanos();
    private static final int CALLS_MAX = 16;

    private record Link(String from, String to) {}

    private record Chosen(TraceId trace, long nanos) {}

    private final Function<List<TraceId>, CompletableFuture<List<CallAttribution>>> judge;
    private final BiFunction<String, String, CompletableFuture<?>> measure;
    private final LongSupplier nanoTime;
    /** By service and operation. */
    private final Map<String, Chosen> longest = new HashMap<>();

    private final Map<String, Long> checkedNanos = new HashMap<>();
    private final Map<Link, Long> measuredNanos = new HashMap<>();
    private List<TraceId> settling = List.of();
    private CompletableFuture<?> running = CompletableFuture.completedFuture(null);

    /** Neither function may block. {@code measure} takes the sending and the receiving node. */
    CapacityWatch(
            Function<List<TraceId>, CompletableFuture<List<CallAttribution>>> judge,
            BiFunction<String, String, CompletableFuture<?>> measure,
            LongSupplier nanoTime) {
        this.judge = judge;
        this.measure = measure;
        this.nanoTime = nanoTime;
    }

    synchronized void onSpans(SpanBatch spans) {
        for (SpanBatch.Group group : spans.groups()) {
            SpanRecord span = group.longest();
            if (span.kind() == Span.SpanKind.SPAN_KIND_CLIENT && span.durationNanos() >= CALL_NANOS_MIN) {
                String key = span.service() + "\n" + group.shape().name();
                Chosen known = longest.get(key);
                if (known == null
                        ? longest.size() < CALLS_MAX && !checkedNanos.containsKey(key)
                        : span.durationNanos() > known.nanos()) {
                    longest.put(key, new Chosen(span.traceId(), span.durationNanos()));
                }
            }
        }
    }

    /** Called once per {@link #PERIOD}. */
    synchronized void tick() {
        if (!running.isDone()) {
            return;
        }
        long now = nanoTime.getAsLong();
        checkedNanos.values().removeIf(at -> now - at >= RECHECK_NANOS);
        measuredNanos.values().removeIf(at -> now - at >= REMEASURE_NANOS);
        if (!settling.isEmpty()) {
            running = judge.apply(settling).thenCompose(this::measureOne).exceptionally(failed -> {
                LOG.debug("Failed to check a link's capacity for slow calls", failed);
                return null;
            });
        }
        settling = longest.values().stream().map(Chosen::trace).distinct().toList();
        longest.keySet().forEach(key -> checkedNanos.put(key, now));
        longest.clear();
    }

    /** The verdict's direction is that of the payload. */
    private synchronized CompletableFuture<Void> measureOne(List<CallAttribution> calls) {
        for (CallAttribution call : calls) {
            Link link = call.getDirection().equals("forward")
                    ? new Link(call.getFrom(), call.getTo())
                    : new Link(call.getTo(), call.getFrom());
            if (call.getVerdict().equals(CallVerdicts.UNKNOWN)
                    && call.getCause().equals("capacity")
                    && measuredNanos.putIfAbsent(link, nanoTime.getAsLong()) == null) {
                LOG.info("Measuring the capacity from {} to {}, which may explain slow calls", link.from(), link.to());
                return measure.apply(link.from(), link.to()).thenRun(() -> {});
            }
        }
        return CompletableFuture.completedFuture(null);
    }
}
