package io.gossamer.tracing.query;

import io.gossamer.storage.trace.TraceId;
import io.gossamer.tracing.tree.ServiceCalls.Edge;
import io.gossamer.tracing.tree.SpanNode;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The statistics of all spans that start in one period, across the mesh. Not changed once it is cached. */
final class PeriodStats {
    /** Stands for the names beyond a table's limit. */
    static final String OTHER = "(other)";

    record Operation(String service, String name) {}

    /** Calls between two services over one link. The tally holds transit times. */
    record Crossing(String caller, String callee, String from, String to) {}

    /** Tallies by key. Keys beyond the limit are counted under a coarser key. */
    static final class Tallies<K> {
        private static final int KEYS_MAX = 5_000;

        final Map<K, RequestTally> byKey = new HashMap<>();
        private final UnaryOperator<K> coarser;

        Tallies(UnaryOperator<K> coarser) {
            this.coarser = coarser;
        }

        RequestTally of(K key) {
            RequestTally tally = byKey.get(key);
            return tally != null
                    ? tally
                    : byKey.computeIfAbsent(
                            byKey.size() < KEYS_MAX ? key : coarser.apply(key), absent -> new RequestTally());
        }

        void add(Tallies<K> other, Predicate<K> wanted) {
            other.byKey.forEach((key, tally) -> {
                if (wanted.test(key)) {
                    of(key).add(tally);
                }
            });
        }
    }

    final Tallies<String> services = new Tallies<>(key -> OTHER);
    final Tallies<Operation> operations = new Tallies<>(
            key -> new Operation(services.byKey.containsKey(key.service()) ? key.service() : OTHER, OTHER));
    final Tallies<Edge> edges = new Tallies<>(key -> new Edge(OTHER, OTHER, false));
    final Tallies<Crossing> crossings = new Tallies<>(key -> new Crossing(OTHER, OTHER, key.from(), key.to()));

    void add(TraceId trace, SpanNode span) {
        if (span.isEntry()) {
            services.of(span.service).add(trace, span.host, span.durationNanos, span.error);
        }
        operations
                .of(new Operation(span.service, span.operation))
                .add(trace, span.host, span.durationNanos, span.error);
        SpanNode client = span.parent();
        if (client != null && span.isServer() && client.isClient() && !client.host.equals(span.host)) {
            crossings
                    .of(new Crossing(client.service, span.service, client.host, span.host))
                    .add(trace, "", Math.max(0, client.durationNanos - span.durationNanos), client.error || span.error);
        }
    }

    long estimatedBytes() {
        return 500
                + Stream.of(services, operations, edges, crossings)
                        .flatMap(table -> table.byKey.values().stream())
                        .mapToLong(RequestTally::estimatedBytes)
                        .sum();
    }
}
