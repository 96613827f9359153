package io.gossamer.services.requests;

import io.gossamer.storage.trace.Origin;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.internal.SpanBatch;
import io.opentelemetry.proto.trace.v1.Span;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The services of this host that send server spans, and which lines of their proxies' logs those spans do not show. For one thread. */
final class TracedServices {
    private static final int SERVICES_MAX = 5_000;
    private static final long TRACED_NANOS = Duration.ofMinutes(10).toNanos();

    /** A span and the line about its request arrive within this time of each other. */
    private static final long MATCH_NANOS = Duration.ofMinutes(1).toNanos();

    /** A proxy answers 502, 503 or 504 by itself when it gets no reply. */
    private static final int FIRST_STATUS = 502;

    private static final int STATUSES = 3;

    private static final class Traced {
        SpanBatch.Shape shape;
        long seenNanos;

        /** By status, the requests that the service itself answered with it, and that no line has been matched with yet. */
        final long[] ownFailures = new long[STATUSES];

        long failedNanos;

        Traced(SpanBatch.Shape shape) {
            this.shape = shape;
        }
    }

    /** By lower-case name. */
    private final Map<String, Traced> services = new HashMap<>();

    void add(SpanBatch spans, long nowNanos) {
        for (SpanBatch.Group group : spans.groups()) {
            SpanBatch.Shape shape = group.shape();
            if (shape.kind() != Span.SpanKind.SPAN_KIND_SERVER && shape.kind() != Span.SpanKind.SPAN_KIND_CONSUMER) {
                continue;
            }
            if (services.size() >= SERVICES_MAX) {
                services.clear();
            }
            Traced service =
                    services.computeIfAbsent(shape.service().toLowerCase(Locale.ROOT), first -> new Traced(shape));
            service.shape = shape;
            service.seenNanos = nowNanos;
            if (shape.failed()) {
                group.spans().forEach(span -> addFailure(service, span, nowNanos));
            }
        }
    }

    private static void addFailure(Traced service, SpanRecord span, long nowNanos) {
        int index = SpanOutcome.status(span) - FIRST_STATUS;
        if (index >= 0 && index < STATUSES) {
            service.ownFailures[index] += SpanOutcome.weight(span);
            service.failedNanos = nowNanos;
        }
    }

    void expire(long nowNanos) {
        services.values().removeIf(service -> nowNanos - service.seenNanos > TRACED_NANOS);
    }

    boolean has(String name) {
        return !services.isEmpty() && services.containsKey(name.toLowerCase(Locale.ROOT));
    }

    /** The service that a site's line counts for, if it tells of a failure that no span does. */
    Optional<Origin> takeProxyFailure(String site, int status, long nowNanos) {
        Traced service = services.get(site.toLowerCase(Locale.ROOT));
        int index = status - FIRST_STATUS;
        if (service == null || index < 0 || index >= STATUSES) {
            return Optional.empty();
        }
        // A service that is down sends no spans, and must stay the same service meanwhile.
        service.seenNanos = nowNanos;
        if (nowNanos - service.failedNanos > MATCH_NANOS) {
            Arrays.fill(service.ownFailures, 0);
        }
        if (service.ownFailures[index] > 0) {
            service.ownFailures[index]--;
            return Optional.empty();
        }
        return Optional.of(service.shape.origin());
    }
}
