package io.gossamer.tracing.api;

import com.google.common.base.Suppliers;
import io.gossamer.inventory.MeasuredCalls;
import io.gossamer.inventory.MeasuredCalls.Pair;
import io.gossamer.inventory.ProgramMap;
import io.gossamer.proto.QueryCoverage;
import io.gossamer.proto.RequestStats;
import io.gossamer.proto.ServiceDependenciesReply;
import io.gossamer.proto.ServiceDependency;
import io.gossamer.proto.ServiceDependencyLink;
import io.gossamer.proto.ServiceMapNode;
import io.gossamer.proto.ServiceMapRequests;
import io.gossamer.tracing.api.MapNodes.End;
import io.gossamer.tracing.query.LoggedProgram;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Joins what spans, packets, sockets and logs show into one map. An edge has the figures of the first of those that shows it, so no call
 * counts twice. For one query.
 */
@NullMarked
final class SystemMap {
    /** Of the edges that spans do not show. With their nodes, they fit the limit on JSON. */
    private static final int ADDED_EDGES_MAX = 1_500;

    private static final int LINKS_MAX = 20;

    private record Ends(String caller, String callee) {}

    private final ServiceDependenciesReply fromSpans;
    private final MapNodes nodes;
    private final Set<Ends> traced = new HashSet<>();
    private final Map<Ends, List<Pair>> pairs = new LinkedHashMap<>();
    private final Map<Ends, ServiceDependency.Builder> sockets = new LinkedHashMap<>();
    private final Set<String> unixServers = new HashSet<>();
    private final ProgramMap programs;
    private final Optional<MeasuredCalls> calls;

    SystemMap(
            ServiceDependenciesReply fromSpans,
            List<LoggedProgram> logged,
            ProgramMap programs,
            Optional<MeasuredCalls> calls) {
        this.fromSpans = fromSpans;
        this.programs = programs;
        this.calls = calls;
        List<Pair> measured = calls.map(MeasuredCalls::pairs).orElse(List.of());
        nodes = new MapNodes(fromSpans, programs, measured);
        fromSpans.getDependenciesList().forEach(edge -> traced.add(new Ends(edge.getCaller(), edge.getCallee())));
        calls.ifPresent(found -> addPackets(found, measured));
        logged.forEach(this::addLog);
    }

    /** Of a callee's names, an edge has the one that its caller's spans use. */
    private Ends ends(End caller, End callee) {
        return callee.names().stream()
                .map(name -> new Ends(caller.name(), name))
                .filter(traced::contains)
                .findFirst()
                .orElse(new Ends(caller.name(), callee.name()));
    }

    private void addPackets(MeasuredCalls found, List<Pair> measured) {
        Map<String, List<Pair>> byCallee = new HashMap<>();
        Supplier<Map<Ends, Set<End>>> clients = Suppliers.memoize(this::clientsByHost);
        for (Pair pair : measured) {
            End callee = nodes.callee(pair);
            // A host without an observer cannot name its callers, but its sockets may show only one.
            Set<End> connected = pair.caller().equals(pair.callerNode()) && !found.wasObserved(pair.callerNode())
                    ? clients.get().getOrDefault(new Ends(pair.callerNode(), callee.name()), Set.of())
                    : Set.of();
            End caller = connected.size() == 1 ? connected.iterator().next() : nodes.caller(pair);
            if (!caller.name().equals(callee.name())) {
                nodes.add(caller);
                nodes.add(callee);
                pairs.computeIfAbsent(ends(caller, callee), first -> new ArrayList<>())
                        .add(pair);
                byCallee.computeIfAbsent(callee.name(), first -> new ArrayList<>())
                        .add(pair);
            }
        }
        for (ServiceMapNode.Builder node : nodes.all()) {
            List<Pair> incoming = byCallee.get(node.getName());
            if (incoming != null && node.getState().isEmpty()) {
                ServiceDependency.Builder sum = found.sum(incoming);
                ServiceMapRequests.Builder requests = node.getRequestsBuilder()
                        .setCount(sum.getCalls())
                        .setErrors(sum.getErrors())
                        .setPerSecond(sum.getPerSecond())
                        .setMeasuredBy(sum.getMeasuredBy())
                        // A host without an observer lacks the calls of all clients that have none either.
                        .setAccuracy(
                                node.getNodesList().stream().allMatch(found::wasObserved)
                                        ? sum.getAccuracy()
                                        : "incomplete");
                if (!sum.getUntimed()) {
                    requests.setP95Seconds(sum.getP95Seconds());
                }
            }
        }
    }

    /** By a host and a callee, the programs of that host whose sockets lead there. */
    private Map<Ends, Set<End>> clientsByHost() {
        Map<Ends, Set<End>> clients = new HashMap<>();
        programs.edges()
                .forEach(edge -> clients.computeIfAbsent(
                                new Ends(
                                        edge.caller().getNode(),
                                        nodes.of(edge.callee()).name()),
                                first -> new HashSet<>())
                        .add(nodes.of(edge.caller())));
        return clients;
    }

    /** A log knows the statuses inside TLS, so its counts replace those of packets. A log without durations keeps their latency. */
    private void addLog(LoggedProgram log) {
        ServiceMapNode.Builder node = nodes.add(nodes.logWriter(log.program(), log.node()));
        log.sites().stream().filter(site -> !node.getSitesList().contains(site)).forEach(node::addSites);
        if (!node.getState().isEmpty()) {
            return;
        }
        RequestStats stats = log.requests();
        ServiceMapRequests.Builder requests = node.getRequestsBuilder();
        if (requests.getMeasuredBy().equals("log")) {
            // Percentiles of several hosts cannot be added up.
            requests.clearP95Seconds();
        } else {
            requests.clearCount().clearErrors().clearPerSecond().clearAccuracy().setMeasuredBy("log");
            if (!stats.getUntimed()) {
                requests.setP95Seconds(stats.getP95Seconds());
            }
        }
        requests.setCount(requests.getCount() + stats.getCount())
                .setErrors(requests.getErrors() + stats.getErrors())
                .setPerSecond(requests.getPerSecond() + stats.getPerSecond());
    }

    /** Adds the connections that were open since then, as far as no measured edge stands for them. */
    void addSockets(long sinceMillis) {
        // No packet shows these, and their short connections may escape every sample.
        programs.hosts().stream()
                .flatMap(host -> host.getProgramsList().stream())
                .filter(program -> program.hasStarted()
                        && program.getListenersCount() > 0
                        && program.getListeners(0).getPort() == 0
                        && !program.getWatch().equals("ignored"))
                .forEach(program -> unixServers.add(nodes.add(nodes.of(program)).getName()));
        for (ProgramMap.Edge edge : programs.edges()) {
            End caller = nodes.of(edge.caller());
            End callee = nodes.of(edge.callee());
            Ends ends = ends(caller, callee);
            // Every service exports to its daemon, which is not a dependency.
            if (traced.contains(ends)
                    || pairs.containsKey(ends)
                    || ends.caller().equals(ends.callee())
                    || edge.callee().getName().equals("gossamer")
                    || edge.lastSeenMillis() < sinceMillis) {
                continue;
            }
            nodes.add(caller);
            nodes.add(callee);
            ServiceDependency.Builder dependency = sockets.computeIfAbsent(
                    ends,
                    first -> ServiceDependency.newBuilder()
                            .setCaller(ends.caller())
                            .setCallee(ends.callee()));
            dependency.setConnections(dependency.getConnections() + edge.connections());
            ServiceDependencyLink link = ServiceDependencyLink.newBuilder()
                    .setFrom(edge.caller().getNode())
                    .setTo(edge.callee().getNode())
                    .build();
            if (dependency.getLinksCount() < LINKS_MAX
                    && !dependency.getLinksList().contains(link)) {
                dependency.addLinks(link);
            }
        }
    }

    /** For a past range: the programs' alerts describe the present. */
    void clearProblems() {
        nodes.all().forEach(ServiceMapNode.Builder::clearProblem);
    }

    /** @param service if not empty, only it and the edges with it at one end */
    ServiceDependenciesReply reply(String service) {
        Set<String> centre = nodes.named(service);
        Predicate<Ends> wanted =
                ends -> service.isEmpty() || centre.contains(ends.caller()) || centre.contains(ends.callee());
        ServiceDependenciesReply.Builder reply =
                fromSpans.toBuilder().clearDependencies().clearNodes().setCoverage(coverage());
        fromSpans.getDependenciesList().stream()
                .filter(edge -> wanted.test(new Ends(edge.getCaller(), edge.getCallee())))
                .forEach(edge -> reply.addDependencies(withPackets(edge)));
        List<Ends> added = new ArrayList<>(pairs.keySet());
        added.addAll(sockets.keySet());
        added.removeIf(ends -> traced.contains(ends) || !wanted.test(ends));
        for (Ends ends : added.subList(0, Math.min(ADDED_EDGES_MAX, added.size()))) {
            ServiceDependency.Builder edge = sockets.get(ends);
            reply.addDependencies(
                    edge != null
                            ? edge
                            : sum(ends).orElseThrow().setCaller(ends.caller()).setCallee(ends.callee()));
        }
        if (added.size() > ADDED_EDGES_MAX) {
            reply.getCoverageBuilder()
                    .addWarnings("The " + (added.size() - ADDED_EDGES_MAX)
                            + " least busy dependencies are missing. Name a service to see all of its own.");
        }
        Set<String> ends = new HashSet<>();
        reply.getDependenciesList().forEach(edge -> ends.addAll(List.of(edge.getCaller(), edge.getCallee())));
        nodes.all().stream()
                .filter(node -> ends.contains(node.getName())
                        || (service.isEmpty()
                                ? !node.getState().isEmpty()
                                        || node.getSitesCount() > 0
                                        || unixServers.contains(node.getName())
                                : centre.contains(node.getName())))
                .forEach(reply::addNodes);
        return reply.build();
    }

    QueryCoverage coverage() {
        List<String> missing = fromSpans.getCoverage().getMissingList().stream()
                .map(QueryCoverage.Missing::getNode)
                .toList();
        return fromSpans.getCoverage().toBuilder()
                .addAllWarnings(calls.map(found -> found.warnings(missing)).orElse(List.of()))
                .addAllWidened(calls.filter(found -> !pairs.isEmpty()).flatMap(MeasuredCalls::widened).stream()
                        .toList())
                .build();
    }

    private Optional<ServiceDependency.Builder> sum(Ends ends) {
        return calls.flatMap(found -> Optional.ofNullable(pairs.get(ends)).map(found::sum));
    }

    /** A call that hangs has no span yet. */
    private ServiceDependency withPackets(ServiceDependency edge) {
        ServiceDependency.Builder joined = edge.toBuilder();
        sum(new Ends(edge.getCaller(), edge.getCallee())).ifPresent(packets -> {
            joined.addAllProtocols(packets.getProtocolsList());
            if (packets.hasWaiting()) {
                joined.setWaiting(packets.getWaiting());
            }
            if (packets.hasWaitedPerSecond()) {
                joined.setWaitedPerSecond(packets.getWaitedPerSecond());
            }
            if (packets.hasMessagesInPerSecond()) {
                joined.setMessagesInPerSecond(packets.getMessagesInPerSecond())
                        .setMessagesOutPerSecond(packets.getMessagesOutPerSecond())
                        .setMessagesEstimated(packets.getMessagesEstimated());
            }
        });
        return joined.build();
    }

    /** The edges between two names that spans measure. */
    List<ServiceDependency> tracedBetween(String caller, String callee) {
        Predicate<Ends> between = between(caller, callee);
        return fromSpans.getDependenciesList().stream()
                .filter(edge -> edge.hasMeasuredBy()
                        && edge.getVia().isEmpty()
                        && between.test(new Ends(edge.getCaller(), edge.getCallee())))
                .toList();
    }

    List<Pair> pairsBetween(String caller, String callee) {
        Predicate<Ends> between = between(caller, callee);
        return pairs.entrySet().stream()
                .filter(edge -> between.test(edge.getKey()))
                .flatMap(edge -> edge.getValue().stream())
                .toList();
    }

    private Predicate<Ends> between(String caller, String callee) {
        Set<String> callers = nodes.select(caller);
        Set<String> callees = nodes.select(callee);
        return ends -> callers.contains(ends.caller()) && callees.contains(ends.callee());
    }
}
