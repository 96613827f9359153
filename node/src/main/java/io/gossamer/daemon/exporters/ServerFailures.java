package io.gossamer.daemon.exporters;

import com.dynatrace.hash4j.hashing.Hashing;
import io.gossamer.storage.trace.Ids;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.time.Clock;
import io.opentelemetry.proto.trace.v1.Span;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * Finds the calls that only their server span marks as failed. Calls are counted where their client span arrives, which may be another
 * node, so the traces of failed server spans are read. Beyond {@value #SAMPLE_MAX} of them in a period, a uniform sample stands for all.
 * Not thread-safe.
 */
final class ServerFailures {
    private static final int SAMPLE_MAX = 100;
    private static final int BATCHES_MAX = 8;
    private static final int CLIENT_SLOT_BITS = 14;
    private static final long PERIOD_NANOS = Duration.ofSeconds(5).toNanos();

    /** Finds the client spans that recorded no failure, by their failed server spans. Must not block. */
    interface Lookup {
        CompletableFuture<Map<SpanRecord, SpanRecord>> unawareClients(List<SpanRecord> servers);
    }

    interface Sink {
        void add(SpanRecord client, SpanRecord server, long failures);
    }

    private static final class Batch {
        final List<SpanRecord> sample = new ArrayList<>();
        final long openedNanos;
        long lastNanos;
        long spans;

        Batch(long nowNanos) {
            openedNanos = nowNanos;
        }
    }

    private final Lookup lookup;
    private final Clock clock;
    private final Sink sink;
    private final Deque<Batch> batches = new ArrayDeque<>();
    private @Nullable CompletableFuture<Map<SpanRecord, SpanRecord>> reading;
    private double weight;

    /** Some recent calls whose client span arrived here and has failed too. Their traces need not be read. */
    private long[] failedClients = {};

    ServerFailures(Lookup lookup, Clock clock, Sink sink) {
        this.lookup = lookup;
        this.clock = clock;
        this.sink = sink;
    }

    void addFailedClient(SpanRecord client) {
        if (failedClients.length == 0) {
            failedClients = new long[1 << CLIENT_SLOT_BITS];
        }
        long call = callHash(client, client.spanId());
        failedClients[(int) (call >>> (Long.SIZE - CLIENT_SLOT_BITS))] = call;
    }

    private boolean hasFailedClient(SpanRecord server) {
        long call = callHash(server, server.parentId());
        return server.parentId() != 0
                && failedClients.length > 0
                && failedClients[(int) (call >>> (Long.SIZE - CLIENT_SLOT_BITS))] == call;
    }

    private static long callHash(SpanRecord span, long clientId) {
        return Hashing.komihash5_0()
                .hashLongLongLongToLong(span.traceId().high(), span.traceId().low(), clientId);
    }

    void add(SpanRecord server) {
        long now = clock.monotonicNanos();
        if (batches.isEmpty()
                || (now - batches.getLast().openedNanos >= PERIOD_NANOS && batches.size() < BATCHES_MAX)) {
            batches.add(new Batch(now));
        }
        Batch batch = batches.getLast();
        batch.lastNanos = now;
        long slot = ++batch.spans <= SAMPLE_MAX
                ? batch.sample.size()
                : ThreadLocalRandom.current().nextLong(batch.spans);
        if (slot < SAMPLE_MAX) {
            // Only the identity is kept, because a record can hold on to its whole request.
            SpanRecord identity = new SpanRecord(
                    Origin.of(server.service()),
                    Span.newBuilder()
                            .setTraceId(server.traceId().bytes())
                            .setSpanId(Ids.toBytes(server.spanId()))
                            // The parent of a shared span is not its client.
                            .setParentSpanId(Ids.toBytes(server.shared() ? server.spanId() : server.parentId()))
                            .build());
            if (slot == batch.sample.size()) {
                batch.sample.add(identity);
            } else {
                batch.sample.set((int) slot, identity);
            }
        }
    }

    void tick() {
        if (reading != null && reading.isDone()) {
            double owed = 0.5;
            for (Map.Entry<SpanRecord, SpanRecord> call :
                    reading.exceptionally(failed -> Map.of()).join().entrySet()) {
                owed += weight;
                sink.add(call.getValue(), call.getKey(), (long) owed);
                owed -= Math.floor(owed);
            }
            reading = null;
        }
        if (reading == null
                && !batches.isEmpty()
                && clock.monotonicNanos() - batches.getFirst().lastNanos >= CalleeTracker.SETTLE.toNanos()) {
            Batch batch = batches.remove();
            weight = (double) batch.spans / batch.sample.size();
            batch.sample.removeIf(this::hasFailedClient);
            reading = batch.sample.isEmpty() ? null : lookup.unawareClients(batch.sample);
        }
    }
}
