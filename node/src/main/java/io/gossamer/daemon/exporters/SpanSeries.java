package io.gossamer.daemon.exporters;

import io.gossamer.storage.trace.Peer;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.internal.SpanBatch;
import io.gossamer.text.Escape;
import io.gossamer.time.Clock;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The span and service-graph series that Grafana's Tempo data source reads. A call is counted by the node that has its client span, so
 * sums over nodes count it once. A failure that only the server span records is added by the node that has that span. Thread-safe.
 */
final class SpanSeries {
    private static final int LABEL_LENGTH_MAX = 128;
    private static final int NAMES_PER_SERVICE_MAX = 100;
    private static final Duration IDLE = Duration.ofHours(1);
    /** Grafana's names for the caller of a root span, and for an end that sends no spans. */
    private static final String USER = "user";

    private static final String VIRTUAL = "virtual_node";

    private final OutcomeSeries spans;
    private final OutcomeSeries graph;
    private final CalleeTracker callees;
    private final ServerFailures serverFailures;
    private final Clock clock;
    private final int labelSetsMax;
    private final Map<String, Set<String>> spanNames = new HashMap<>();
    private final Map<String, Set<String>> peerNames = new HashMap<>();
    private long namesClearedNanos;

    SpanSeries(
            PrometheusRegistry registry,
            int labelSetsMax,
            CalleeTracker.Lookup lookup,
            ServerFailures.Lookup clients,
            Clock clock) {
        this.clock = clock;
        this.labelSetsMax = labelSetsMax;
        namesClearedNanos = clock.monotonicNanos();
        spans = new OutcomeSeries(
                new OutcomeSeries.Names(
                        "traces_spanmetrics_calls", "", "traces_spanmetrics_latency", "spans received by this node"),
                List.of("service", "span_name", "span_kind", "status_code"),
                labelSetsMax,
                IDLE,
                clock);
        graph = new OutcomeSeries(
                new OutcomeSeries.Names(
                        "traces_service_graph_request",
                        "traces_service_graph_request_failed",
                        "traces_service_graph_request_server_seconds",
                        "calls between services, as their callers on this node saw them"),
                List.of("client", "server", "connection_type"),
                labelSetsMax,
                IDLE,
                clock);
        callees = new CalleeTracker(lookup, clock, this::addCalls);
        serverFailures = new ServerFailures(clients, clock, this::addFailures);
        registry.register(spans);
        registry.register(graph);
    }

    synchronized void onSpans(SpanBatch batch) {
        batch.groups().forEach(this::add);
    }

    private void add(SpanBatch.Group group) {
        SpanBatch.Shape shape = group.shape();
        String service = label(shape.service());
        SpanKind kind = shape.kind() == SpanKind.UNRECOGNIZED ? SpanKind.SPAN_KIND_UNSPECIFIED : shape.kind();
        OutcomeSeries.Counts counts = new OutcomeSeries.Counts();
        counts.add(group);
        spans.addAll(
                List.of(
                        service,
                        admit(spanNames, service, label(shape.name())),
                        kind.name(),
                        shape.status().name()),
                counts);
        switch (kind) {
            case SPAN_KIND_SERVER -> {
                if (shape.root()) {
                    graph.addAll(List.of(USER, service, VIRTUAL), counts);
                } else if (shape.failed()) {
                    group.spans().forEach(serverFailures::add);
                }
            }
            case SPAN_KIND_CLIENT, SPAN_KIND_PRODUCER, SPAN_KIND_CONSUMER -> addToGraph(group, service, counts);
            default -> {}
        }
    }

    private void addToGraph(SpanBatch.Group group, String service, OutcomeSeries.Counts counts) {
        SpanRecord span = group.spans().get(0);
        Peer peer = group.shape().peer();
        boolean client = span.kind() == SpanKind.SPAN_KIND_CLIENT;
        if (client && span.error()) {
            group.spans().forEach(serverFailures::addFailedClient);
        }
        if (client && (peer.type() == Peer.Type.ADDRESS || peer.type() == Peer.Type.NONE)) {
            callees.add(span, service, group.shape().name(), peer.name(), counts);
        } else if (!peer.name().isEmpty()) {
            String other = admit(peerNames, service, label(peer.name()));
            String type =
                    !client || peer.type() == Peer.Type.QUEUE ? "messaging_system" : peer.isBackend() ? "database" : "";
            graph.addAll(
                    span.kind() == SpanKind.SPAN_KIND_CONSUMER
                            ? List.of(other, service, type)
                            : List.of(service, other, type),
                    counts);
        }
    }

    private void addCalls(String client, String server, boolean traced, OutcomeSeries.Counts counts) {
        String name = traced ? label(server) : admit(peerNames, client, label(server));
        graph.addAll(List.of(client, name, traced ? "" : VIRTUAL), counts);
    }

    /** Uses the labels under which the client's node counts the call. */
    private void addFailures(SpanRecord client, SpanRecord server, long count) {
        Peer peer = Peer.of(client);
        boolean named = peer.type() != Peer.Type.ADDRESS && !peer.name().isEmpty();
        String type = peer.type() == Peer.Type.QUEUE ? "messaging_system" : peer.isBackend() ? "database" : "";
        graph.addFailures(List.of(label(client.service()), label(named ? peer.name() : server.service()), type), count);
    }

    /** Call this every few seconds. Does not block. */
    synchronized void tick() {
        callees.tick();
        serverFailures.tick();
        if (clock.monotonicNanos() - namesClearedNanos > IDLE.toNanos()) {
            namesClearedNanos = clock.monotonicNanos();
            spanNames.clear();
            peerNames.clear();
        }
    }

    /** Keeps one service from taking all label sets. */
    private String admit(Map<String, Set<String>> namesByService, String service, String name) {
        Set<String> names = namesByService.get(service);
        if (names == null) {
            if (namesByService.size() >= labelSetsMax) {
                return OutcomeSeries.OVERFLOW;
            }
            names = new HashSet<>();
            namesByService.put(service, names);
        }
        boolean fits = names.contains(name)
                || (names.size() < Math.min(NAMES_PER_SERVICE_MAX, labelSetsMax / 2 + 1) && names.add(name));
        return fits ? name : OutcomeSeries.OVERFLOW;
    }

    private static String label(String text) {
        return text.length() <= LABEL_LENGTH_MAX ? text : Escape.truncate(text, LABEL_LENGTH_MAX);
    }
}
