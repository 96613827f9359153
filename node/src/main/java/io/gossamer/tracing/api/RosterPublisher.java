package io.gossamer.tracing.api;

import io.gossamer.core.module.NodeContext;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.core.rpc.WorkerPool;
import io.gossamer.mirror.Parcel;
import io.gossamer.mirror.Recipients;
import io.gossamer.proto.ShardRequest;
import io.gossamer.proto.TraceShardGrpc;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.SpanName;
import io.gossamer.storage.trace.TraceStore;
import io.gossamer.telemetry.TelemetryModule;
import io.gossamer.telemetry.query.Shards;
import io.gossamer.tracing.query.Rosters;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Publishes this node's roster of services every minute, and sooner when its services or the members change. */
final class RosterPublisher {
    private static final Logger LOG = LoggerFactory.getLogger(RosterPublisher.class);
    private static final int HOLDERS = 3;
    private static final Duration CHECK_PERIOD = Duration.ofSeconds(3);
    private static final long REFRESH_NANOS = Duration.ofMinutes(1).toNanos();

    private final NodeContext context;
    private final TelemetryModule telemetry;
    private final Shards shards;
    private final Recipients recipients;
    /** Whoever sets this owns the fields below. */
    private final AtomicBoolean running = new AtomicBoolean();

    private int publishedState;
    private long publishedNanos;

    private long changedNanos;

    RosterPublisher(NodeContext context, TelemetryModule telemetry, Shards shards, Recipients recipients) {
        this.recipients = recipients;
        this.context = context;
        this.telemetry = telemetry;
        this.shards = shards;
    }

    void start(WorkerPool pool) {
        context.scheduler().every(CHECK_PERIOD, "service roster", () -> {
            if (telemetry.isUsed() && running.compareAndSet(false, true) && !pool.tryExecute(this::publishIfDue)) {
                running.set(false);
            }
        });
    }

    private void publishIfDue() {
        try {
            TraceStore store = telemetry.store().orElseThrow();
            int state = Objects.hash(
                    store.names().stream().map(SpanName::service).collect(Collectors.toSet()), shards.nodes());
            long now = context.clock().monotonicNanos();
            // A new service's calls show only after its name, so the intervals start short and double.
            if (state != publishedState
                    || now - publishedNanos >= Math.min(REFRESH_NANOS, publishedNanos - changedNanos)) {
                changedNanos = state == publishedState ? changedNanos : now;
                publishedState = state;
                publishedNanos = now;
                if (shards.nodes().size() > 1) {
                    ShardRequest request = Rosters.holdRequest(
                            context.config().node().name(),
                            store,
                            context.clock().wallMillis());
                    recipients.spread(new Parcel<>(TraceShardGrpc.getReadShardMethod(), request), HOLDERS);
                }
            }
        } catch (StorageException | CallFailure e) {
            // The store reports its own problems in the node's status.
            LOG.debug("Failed to publish the service roster: {}", e.getMessage());
        } finally {
            running.set(false);
        }
    }
}
