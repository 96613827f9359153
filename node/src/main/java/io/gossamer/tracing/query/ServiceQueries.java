package io.gossamer.tracing.query;

import com.google.protobuf.util.Timestamps;
import io.gossamer.core.time.TimeRange;
import io.gossamer.proto.LinkImpactReply;
import io.gossamer.proto.RequestStats;
import io.gossamer.proto.ServiceDependenciesReply;
import io.gossamer.proto.ServiceDependency;
import io.gossamer.proto.ServiceMapNode;
import io.gossamer.proto.ServiceNamesReply;
import io.gossamer.proto.ServiceNamesRequest;
import io.gossamer.proto.ServiceStatsReply;
import io.gossamer.proto.ServiceStatsRequest;
import io.gossamer.proto.ShardRequest;
import io.gossamer.proto.SpanTotalsRequest;
import io.gossamer.storage.trace.Deployment;
import io.gossamer.storage.trace.Peer;
import io.gossamer.storage.trace.SpanGroup;
import io.gossamer.storage.trace.SpanRecord;
import io.gossamer.storage.trace.TraceId;
import io.gossamer.telemetry.query.QueryRun;
import io.gossamer.telemetry.spans.SpanNode;
import io.gossamer.text.Escape;
import io.gossamer.tracing.blame.RemoteCall;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Queries about services: names, request statistics, the map, and the calls that cross a link. Thread-safe. */
public final class ServiceQueries {
    /** Joining this many spans by id moves about two megabytes between nodes. */
    static final int PAIRED_SPANS_MAX = 50_000;

    /** A past range of up to this length is charted in steps of seconds. */
    private static final Duration SHORT_RANGE = Duration.ofMinutes(20);

    private record Paired(TimeRange range, long version, Deployment filter, CallGraph graph) {}

    private final ExactDependencies exact = new ExactDependencies();
    private final int pairedSpansMax;
    /** The map and the calls over links are often asked for together. */
    private volatile @Nullable Paired lastPaired;

    ServiceQueries(int pairedSpansMax) {
        this.pairedSpansMax = pairedSpansMax;
    }

    /** Needed only after a store was emptied: other spans in equal numbers would look unchanged. */
    public void clearCache() {
        exact.clear();
        lastPaired = null;
    }

    public ServiceNamesReply.Builder names(QueryRun run, String service) {
        ServiceNamesReply.Builder all = ServiceNamesReply.newBuilder();
        run.askAll(ShardRequest.newBuilder()
                        .setNames(ServiceNamesRequest.newBuilder().setService(service)))
                .values()
                .forEach(reply -> all.mergeFrom(reply.getNames()));
        return ServiceNamesReply.newBuilder()
                .addAllServices(LocalShard.sortedNames(all.getServicesList().stream()))
                .addAllOperations(LocalShard.sortedNames(all.getOperationsList().stream()))
                .addAllRemoteServices(LocalShard.sortedNames(all.getRemoteServicesList().stream()));
    }

    ServiceStatsReply.Builder stats(QueryRun run, ServiceStatsRequest request, TimeRange range, long nowNanos) {
        return stats(run, request, range, nowNanos, (program, node) -> {});
    }

    /** Few spans are joined by id, which merges repeats and parts wherever they are stored. More are counted from summaries. */
    ServiceStatsReply.Builder stats(
            QueryRun run,
            ServiceStatsRequest request,
            TimeRange range,
            long nowNanos,
            BiConsumer<String, String> logWriters) {
        ServiceStatsReply.Builder reply = ServiceStatsReply.newBuilder();
        Deployment filter = filter(request);
        SpanCounts counts = new SpanCounts(run, range);
        if (!filter.equals(Deployment.NONE)) {
            counts.logged.clear(); // an access log names no deployment
        }
        if (!counts.minutes.isEmpty() || !counts.logged.isEmpty()) {
            reply.setSummarized(counts.total() > pairedSpansMax).setStepSeconds(60 * counts.stepMinutes());
            Totals totals = new Totals(SpanTotalsRequest.newBuilder()
                    .setFilter(MapColumns.message(filter))
                    .setService(request.getService())
                    .setStepMinutes(counts.stepMinutes())
                    .build());
            if (!counts.logged.isEmpty()) {
                totals.askLogged(run, counts.logged.keySet(), counts.withLogged());
                totals.rows
                        .values()
                        .forEach(tally -> tally.programs()
                                .forEach(program -> tally.hosts().forEach(node -> logWriters.accept(program, node))));
            }
            if (reply.getSummarized() || !totals.rows.isEmpty()) {
                counts.widen();
                counts.widened(nowNanos).ifPresent(run::addWidened);
            } else if (range.toNanos() <= nowNanos && range.lengthMillis() <= SHORT_RANGE.toMillis()) {
                reply.setStepSeconds(range.lengthMillis() <= SHORT_RANGE.toMillis() / 4 ? 5 : 20);
                totals.seriesUnitNanos = reply.getStepSeconds() * 1_000_000_000L;
            }
            if (!counts.minutes.isEmpty()) {
                read(run, counts, reply.getSummarized(), totals);
            }
            describe(run, totals, counts.period(nowNanos), reply);
        }
        UnavailableServices unavailable = new UnavailableServices(run, filter);
        Map<String, List<String>> hosts = new HashMap<>();
        reply.getServicesList().forEach(service -> hosts.put(service.getService(), service.getNodesList()));
        unavailable.names().stream()
                .filter(named(request.getService()))
                .forEach(name -> reply.addUnavailable(unavailable.describe(name, hosts.getOrDefault(name, List.of()))));
        return reply;
    }

    private void read(QueryRun run, SpanCounts counts, boolean summarized, Totals totals) {
        if (summarized) {
            totals.ask(run, counts.holders, counts.occupied());
            SpanCopies.discount(run, counts, pairedSpansMax / 16.0, totals);
            return;
        }
        StatsScan.Sink sink = (range, id, tree) -> {
            for (SpanNode span : tree.spans()) {
                if (range.contains(span.startNanos)) {
                    totals.add(id, span);
                }
            }
        };
        if (!new StatsScan(run, counts.occupied(), true, sink).read(counts.holders, 0, 1)) {
            run.warn("Not all spans could be counted in time, so the figures are too low. Choose a shorter range.");
        }
    }

    private static void describe(QueryRun run, Totals totals, TimeRange period, ServiceStatsReply.Builder reply) {
        double seconds = (period.toNanos() - period.fromNanos()) / 1e9;
        List<RequestStats> operations = new ArrayList<>();
        totals.sorted().forEach((key, tally) -> {
            switch (key.table()) {
                case TABLE_SERVICES -> reply.addServices(tally.describe(seconds).setService(key.service()));
                case TABLE_OPERATIONS ->
                    operations.add(tally.describe(seconds)
                            .setService(key.service())
                            .setOperation(key.name())
                            .build());
                case TABLE_SERIES -> {
                    long start = key.minute() * totals.seriesUnitNanos;
                    long covered = Math.min(period.toNanos(), start + reply.getStepSeconds() * 1_000_000_000L)
                            - Math.max(period.fromNanos(), start);
                    reply.addSeries(tally.describe(covered / 1e9).clearNodes().setStart(Timestamps.fromNanos(start)));
                }
                default -> {}
            }
            if (key.service().equals(SpanGroup.OTHER)) {
                run.warn("There are too many services; some are counted as " + SpanGroup.OTHER + ".");
            } else if (key.name().equals(SpanGroup.OTHER)) {
                run.warn(Escape.truncate(key.service(), 100) + " has too many span names; some are counted as "
                        + SpanGroup.OTHER + ". Keep ids out of span names.");
            }
        });
        operations.sort(
                Comparator.comparingLong(RequestStats::getCount).reversed().thenComparing(RequestStats::getOperation));
        reply.addAllOperations(operations).setFilterValues(totals.filterValues());
    }

    /** The whole map, or the calls to and from the request's service. */
    SpanMap map(QueryRun run, ServiceStatsRequest request, TimeRange range, long nowNanos) {
        Deployment filter = filter(request);
        SpanCounts counts = new SpanCounts(run, range);
        UnavailableServices unavailable = new UnavailableServices(run, filter);
        if (filter.equals(Deployment.NONE) && !counts.logged.isEmpty()) {
            counts.widen();
        }
        CallGraph graph = pair(run, counts, filter, unavailable, nowNanos);

        Map<String, Peer.Type> peerTypes = new HashMap<>(graph.peerTypes);
        TimeRange period = counts.period(nowNanos);
        double seconds = period.lengthMillis() / 1e3;
        List<ServiceDependency> edges = graph.dependencies(seconds);
        Set<List<String>> known = new HashSet<>();
        edges.forEach(edge -> known.add(List.of(edge.getCaller(), edge.getCallee())));
        unavailable.lastKnownCalls(graph.addresses, peerTypes).stream()
                .filter(edge -> known.add(List.of(edge.getCaller(), edge.getCallee())))
                .forEach(edges::add);
        Predicate<String> wanted = named(request.getService());
        edges.removeIf(edge -> !wanted.test(edge.getCaller()) && !wanted.test(edge.getCallee()));
        edges.sort(Comparator.comparing(ServiceDependency::getCaller)
                .thenComparing(ServiceDependency::getCallee)
                .thenComparing(ServiceDependency::getMessaging));

        Set<String> names = new TreeSet<>(graph.hosts.keySet());
        names.addAll(unavailable.names());
        names.removeIf(wanted.negate());
        edges.forEach(edge -> names.addAll(List.of(edge.getCaller(), edge.getCallee())));
        ServiceDependenciesReply.Builder reply =
                ServiceDependenciesReply.newBuilder().addAllDependencies(edges).setFilterValues(graph.filterValues);
        for (String name : names) {
            reply.addNodes(
                    graph.addresses.isService(name)
                            ? unavailable.describe(name, graph.hosts.getOrDefault(name, Set.of()))
                            : peerNode(name, peerTypes.getOrDefault(name, Peer.Type.NONE)));
        }
        if (graph.estimate != null) {
            reply.setEstimate(graph.estimate);
        }
        return new SpanMap(
                reply,
                graph,
                period,
                filter.equals(Deployment.NONE)
                        ? LoggedProgram.read(run, counts, seconds, graph.addresses::isService)
                        : List.of());
    }

    /** From the summaries alone, the names of the services with spans in a range, and the programs whose logs count requests. */
    RequestSources sources(QueryRun run, TimeRange range) {
        SpanCounts counts = new SpanCounts(run, range);
        Totals totals = new Totals(SpanTotalsRequest.getDefaultInstance());
        if (!counts.minutes.isEmpty()) {
            totals.ask(run, counts.holders, counts.occupied());
        }
        Set<String> traced = new HashSet<>();
        totals.rows.keySet().forEach(key -> traced.add(key.service()));
        return new RequestSources(traced, LoggedProgram.read(run, counts, range.lengthMillis() / 1e3, site -> false));
    }

    private static ServiceMapNode peerNode(String name, Peer.Type type) {
        return ServiceMapNode.newBuilder()
                .setName(name)
                .setType(
                        switch (type) {
                            case DATABASE -> "database";
                            case CACHE -> "cache";
                            case QUEUE -> "queue";
                            default -> "external";
                        })
                .build();
    }

    /** The cross-host calls that involve all the given nodes. */
    LinkImpactReply.Builder crossings(QueryRun run, List<String> ends, TimeRange range, long nowNanos) {
        SpanCounts counts = new SpanCounts(run, range);
        CallGraph graph = pair(run, counts, Deployment.NONE, new UnavailableServices(run, Deployment.NONE), nowNanos);
        LinkImpactReply.Builder reply = LinkImpactReply.newBuilder().addAllCalls(graph.crossings(ends));
        return graph.estimate == null || graph.estimate.getOneIn() == 1 ? reply : reply.setEstimate(graph.estimate);
    }

    /** The service of the server span under a client span. */
    public Optional<String> calleeOf(QueryRun run, TraceId trace, long spanId) {
        return TraceFetcher.one(run, trace).stream()
                .flatMap(found -> found.outline().spans().stream())
                .filter(span -> span.id == spanId && span.isClient())
                .flatMap(span -> Stream.concat(span.children().stream(), RemoteCall.servers(span).stream()))
                .filter(SpanNode::isServer)
                .map(span -> span.service)
                .findFirst();
    }

    /** Of these failed server spans, those whose client span recorded no failure, each with that client span. */
    public Map<SpanRecord, SpanRecord> unawareClients(QueryRun run, List<SpanRecord> servers) {
        Map<SpanRecord, SpanRecord> clients = new HashMap<>();
        Map<TraceId, List<SpanRecord>> byTrace = servers.stream().collect(Collectors.groupingBy(SpanRecord::traceId));
        TraceFetcher.many(
                run,
                List.copyOf(byTrace.keySet()),
                traces -> traces.forEach(trace -> {
                    for (SpanNode client : trace.tree().spans()) {
                        if (client.isClient() && !client.error) {
                            // A call that was retried has failed only if its last attempt has.
                            RemoteCall.servers(client).stream()
                                    .max(Comparator.comparingLong(server -> server.startNanos))
                                    .ifPresent(last -> byTrace.getOrDefault(trace.id(), List.of()).stream()
                                            .filter(server -> server.spanId() == last.id
                                                    && server.service().equals(last.service))
                                            .limit(1)
                                            .forEach(server -> clients.put(server, client.records.get(0))));
                        }
                    }
                }));
        return clients;
    }

    /** Counts every call by Zipkin's rules, at a cost that grows with the spans in the range. */
    public List<ServiceDependency> exactDependencies(QueryRun run, TimeRange range) {
        return exact.read(run, range);
    }

    private CallGraph pair(
            QueryRun run, SpanCounts counts, Deployment filter, UnavailableServices unavailable, long nowNanos) {
        if (counts.total() > pairedSpansMax) {
            counts.widen();
        }
        counts.widened(nowNanos).ifPresent(run::addWidened);
        CallGraph graph = new CallGraph();
        unavailable.addTo(graph.addresses);
        if (counts.minutes.isEmpty()) {
            return graph;
        }
        TimeRange range = counts.occupied();
        long version = counts.version(range.firstMinute(), range.endMinute());
        Paired last = lastPaired;
        if (last != null && !run.hasMissingNodes() && last.equals(new Paired(range, version, filter, last.graph()))) {
            return last.graph();
        }
        new CallPairing(run, counts, filter, pairedSpansMax, graph).run();
        graph.warnings.forEach(run::warn);
        if (!run.hasMissingNodes() && run.coverage().getWarningsCount() == 0) {
            lastPaired = new Paired(range, version, filter, graph);
        }
        return graph;
    }

    private static Deployment filter(ServiceStatsRequest request) {
        return new Deployment(
                request.getEnvironment(), request.getNamespace(), request.getVersion(), request.getZone());
    }

    private static Predicate<String> named(String service) {
        return name -> service.isEmpty() || name.equalsIgnoreCase(service);
    }
}
