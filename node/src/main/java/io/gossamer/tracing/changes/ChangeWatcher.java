package io.gossamer.tracing.changes;

import io.gossamer.proto.Change;
import io.gossamer.services.Processes;
import io.gossamer.services.ServiceIds;
import io.gossamer.services.requests.SpanOutcome;
import io.gossamer.storage.trace.Deployment;
import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.internal.SpanBatch;
import io.gossamer.telemetry.spans.Flags;
import io.gossamer.time.Clock;
import io.gossamer.topology.ServiceId;
import io.opentelemetry.proto.trace.v1.Span;
import java.time.Duration;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Watches the spans that this node receives for new versions, processes and flag variants. Confined to the ingest thread. */
public final class ChangeWatcher {
    private static final int SERVICES_MAX = 2_000;

    /** Older spans are an import. */
    private static final long AGE_MILLIS_MAX = Duration.ofMinutes(10).toMillis();

    private static final long SETTLE_MILLIS = 2_000;

    private final String node;
    private final Clock clock;
    private final Consumer<Change> changes;

    /** The least recently seen first. */
    private final Map<ServiceId, ServiceChanges> services = new LinkedHashMap<>(16, 0.75f, true);

    private final Set<ServiceChanges> unsettled = new HashSet<>();
    private long settledMillis;

    public ChangeWatcher(String node, Clock clock, Consumer<Change> changes) {
        this.node = node;
        this.clock = clock;
        this.changes = changes;
    }

    public void add(SpanBatch spans) {
        long nowMillis = clock.wallMillis();
        IdentityHashMap<Origin, ServiceChanges> seen = new IdentityHashMap<>();
        for (SpanBatch.Group group : spans.groups()) {
            Origin origin = group.shape().origin();
            if (nowMillis - group.lastEndNanos() / 1_000_000 <= AGE_MILLIS_MAX
                    && !origin.service().isEmpty()
                    && !seen.containsKey(origin)) {
                for (SpanRecord span : group.spans()) {
                    long atMillis = endMillis(span, nowMillis);
                    if (nowMillis - atMillis <= AGE_MILLIS_MAX) {
                        seen.put(origin, addProcess(origin, atMillis));
                        break;
                    }
                }
            }
        }
        for (SpanRecord span : spans.withEvents()) {
            long atMillis = endMillis(span, nowMillis);
            ServiceChanges service = seen.get(span.origin());
            if (service == null || nowMillis - atMillis > AGE_MILLIS_MAX) {
                continue;
            }
            for (Span.Event event : SpanOutcome.rest(span).getEventsList()) {
                Flags.read(event.getAttributesList(), (key, variant) -> service.addFlag(key, variant, atMillis));
            }
        }
        if (Math.abs(nowMillis - settledMillis) >= SETTLE_MILLIS) {
            settledMillis = nowMillis;
            unsettled.forEach(ServiceChanges::settle);
            unsettled.clear();
        }
    }

    private static long endMillis(SpanRecord span, long nowMillis) {
        return Math.min(nowMillis, (span.startNanos() + span.durationNanos()) / 1_000_000);
    }

    private ServiceChanges addProcess(Origin origin, long atMillis) {
        ServiceChanges service =
                services.computeIfAbsent(ServiceIds.of(origin), id -> new ServiceChanges(id, node, changes, atMillis));
        if (services.size() > SERVICES_MAX) {
            services.remove(services.keySet().iterator().next());
        }
        service.addProcess(Processes.identity(origin), Deployment.of(origin).version(), atMillis);
        unsettled.add(service);
        return service;
    }
}
