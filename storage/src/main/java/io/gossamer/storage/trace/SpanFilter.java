package io.gossamer.storage.trace;

import java.util.HashMap;
import java.util.Map;

/**
 * Conditions that one span must meet. Empty, false and zero match anything, and names ignore case. An attribute matches on the span
 * or its resource; with an empty value it only has to exist, or to be the name of an event. The bare key "error" also matches error status.
 */
public record SpanFilter(
        String service,
        String operation,
        String remoteService,
        boolean error,
        long minDurationNanos,
        long maxDurationNanos,
        Map<String, String> attributes) {
    public static final SpanFilter ANY = new SpanFilter("", "", "", false, 0, 0, Map.of());

    public SpanFilter {
        attributes = Map.copyOf(attributes);
    }

    public SpanFilter withService(String name) {
        return new SpanFilter(name, operation, remoteService, error, minDurationNanos, maxDurationNanos, attributes);
    }

    public SpanFilter withOperation(String name) {
        return new SpanFilter(service, name, remoteService, error, minDurationNanos, maxDurationNanos, attributes);
    }

    public SpanFilter withRemoteService(String name) {
        return new SpanFilter(service, operation, name, error, minDurationNanos, maxDurationNanos, attributes);
    }

    public SpanFilter withError() {
        return new SpanFilter(service, operation, remoteService, true, minDurationNanos, maxDurationNanos, attributes);
    }

    public SpanFilter withDuration(long minNanos, long maxNanos) {
        return new SpanFilter(service, operation, remoteService, error, minNanos, maxNanos, attributes);
    }

    public SpanFilter withAttribute(String key, String value) {
        Map<String, String> more = new HashMap<>(attributes);
        more.put(key, value);
        return new SpanFilter(service, operation, remoteService, error, minDurationNanos, maxDurationNanos, more);
    }
}
