package io.gossamer.calls.query;

import com.google.protobuf.util.Timestamps;
import io.gossamer.inventory.ProgramMap;
import io.gossamer.mirror.HostQuery;
import io.gossamer.proto.HostPrograms;
import io.gossamer.proto.LocalCallsReply;
import io.gossamer.proto.LocalCallsReply.Accuracy;
import io.gossamer.proto.QueryCoverage;
import io.gossamer.proto.RequestStats;
import io.gossamer.proto.ServiceStatsReply;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Adds the servers that only packets show to the statistics of services. */
final class ServerRows {
    /** Packets are not timed by operation. */
    private static final String ALL_OPERATIONS = "(all calls)";

    private static final Comparator<RequestStats> BY_NAME = Comparator.comparing(RequestStats::getService);

    private final HostQuery.Replies<LocalCallsReply> replies;
    private final Set<String> observed = new HashSet<>();

    ServerRows(HostQuery.Replies<LocalCallsReply> replies) {
        this.replies = replies;
        replies.replies().stream()
                .filter(node -> node.getStepsCount() > 0)
                .forEach(node -> observed.add(node.getNode()));
    }

    /** Whether no node measured calls in the range. */
    boolean isEmpty() {
        return observed.isEmpty();
    }

    /** Whether some calls went to what has only an address and a port. */
    boolean hasUnnamed() {
        return replies.replies().stream()
                .flatMap(node -> node.getStepsList().stream())
                .flatMap(step -> step.getPairsList().stream())
                .anyMatch(pair -> pair.getCallee().contains(":"));
    }

    /** Moves such calls to the programs that listen there. */
    ServerRows namedBy(ProgramMap programs) {
        List<LocalCallsReply> named = new ArrayList<>();
        for (LocalCallsReply node : replies.replies()) {
            LocalCallsReply.Builder copy = node.toBuilder();
            copy.getStepsBuilderList()
                    .forEach(step -> step.getPairsBuilderList()
                            .forEach(pair -> programs.resolveCallee(
                                            node.getNode(), pair.getCallee(), pair.getCalleeNode())
                                    .ifPresent(server ->
                                            pair.setCallee(server.getName()).setCalleeNode(server.getNode()))));
            named.add(copy.build());
        }
        return new ServerRows(new HostQuery.Replies<>(named, replies.unreached()));
    }

    /** Lists each server that is not counted yet. If some of its name are, the others are listed by host. */
    ServiceStatsReply.Builder addToList(
            ServiceStatsReply reply, List<HostPrograms> hosts, Map<String, Set<String>> logWriters) {
        CountedServers counted = new CountedServers(reply.getServicesList(), hosts, logWriters);
        Set<CallPair> callees = new HashSet<>();
        forEachPair((node, step, pair, seconds) -> callees.add(CallPair.of(pair)));
        Set<String> split = new HashSet<>();
        Set<CallPair> uncounted = new HashSet<>();
        for (CallPair callee : callees) {
            boolean known = counted.includes(callee.callee(), callee.calleeNode());
            if (known || counted.isTaken(callee.callee())) {
                split.add(callee.callee());
            }
            if (!known
                    && !callee.isOther()
                    && !counted.isTaken(CallPair.placed(callee.callee(), callee.calleeNode()))) {
                uncounted.add(callee);
            }
        }
        Map<String, MeshSum> servers = new HashMap<>();
        forEachPair((node, step, pair, seconds) -> {
            if (uncounted.contains(CallPair.of(pair))) {
                String name = split.contains(pair.getCallee())
                        ? CallPair.placed(pair.getCallee(), pair.getCalleeNode())
                        : pair.getCallee();
                servers.computeIfAbsent(name, first -> new MeshSum()).add(node, step, pair, seconds);
            }
        });

        List<RequestStats> rows = new ArrayList<>();
        reply.getServicesList().forEach(row -> rows.add(withSource(row)));
        servers.entrySet().stream()
                .filter(server -> server.getValue().sum.calls() > 0)
                .sorted(Comparator.comparing((Map.Entry<String, MeshSum> server) ->
                                server.getValue().calleeNodes.isEmpty())
                        .thenComparingLong(server -> -server.getValue().sum.calls()))
                .limit(CallLimits.LISTED_MAX)
                .forEach(server -> rows.add(
                        describe(server.getValue()).setService(server.getKey()).build()));
        rows.sort(BY_NAME);
        ServiceStatsReply.Builder listed = warned(reply).clearServices().addAllServices(rows);
        if (servers.size() > CallLimits.LISTED_MAX || callees.stream().anyMatch(CallPair::isOther)) {
            listed.getCoverageBuilder()
                    .addWarnings("There are too many servers, so some are missing; see `gossamer calls`.");
        }
        return listed;
    }

    /** Describes the one server that was asked for, unless spans or a log already do. */
    ServiceStatsReply addToService(ServiceStatsReply reply, String name, long stepMillis) {
        if (reply.getServicesCount() + reply.getOperationsCount() > 0) {
            return reply.toBuilder()
                    .clearServices()
                    .addAllServices(reply.getServicesList().stream()
                            .map(ServerRows::withSource)
                            .toList())
                    .build();
        }
        MeshSum total = new MeshSum();
        Map<Long, MeshSum> steps = new TreeMap<>();
        replies.replies()
                .forEach(node ->
                        node.getStepsList().forEach(step -> steps.putIfAbsent(step.getStartMillis(), new MeshSum())));
        forEachPair((node, step, pair, seconds) -> {
            total.add(node, step, pair, seconds);
            steps.computeIfAbsent(step.getStartMillis(), first -> new MeshSum())
                    .add(node, step, pair, step.getObservedSeconds());
        });
        if (total.sum.calls() == 0) {
            return reply;
        }
        RequestStats.Builder row = describe(total).setService(name);
        ServiceStatsReply.Builder described = warned(reply)
                .addServices(row)
                .addOperations(row.setOperation(ALL_OPERATIONS))
                .setStepSeconds((int) (stepMillis / 1000));
        steps.forEach((start, step) ->
                described.addSeries(describe(step).clearNodes().clearOutside().setStart(Timestamps.fromMillis(start))));
        return described.build();
    }

    private static RequestStats withSource(RequestStats row) {
        return row.toBuilder()
                .setMeasuredBy(CountedServers.hasSpans(row) ? "spans" : "log")
                .build();
    }

    private interface PairVisitor {
        void visit(LocalCallsReply node, LocalCallsReply.Step step, LocalCallsReply.Pair pair, double nodeSeconds);
    }

    private void forEachPair(PairVisitor visitor) {
        for (LocalCallsReply node : replies.replies()) {
            double seconds = node.getStepsList().stream()
                    .mapToDouble(LocalCallsReply.Step::getObservedSeconds)
                    .sum();
            node.getStepsList()
                    .forEach(step -> step.getPairsList().forEach(pair -> visitor.visit(node, step, pair, seconds)));
        }
    }

    /** A server on a node without an observer lacks the calls of all clients that have none either. */
    private RequestStats.Builder describe(MeshSum server) {
        return server.describe()
                .addAllNodes(server.calleeNodes)
                .setOutside(server.calleeNodes.isEmpty())
                .setAccuracy(Accuracies.label(
                        observed.containsAll(server.calleeNodes) ? server.accuracy : Accuracy.INCOMPLETE));
    }

    private ServiceStatsReply.Builder warned(ServiceStatsReply reply) {
        ServiceStatsReply.Builder warned = reply.toBuilder();
        QueryCoverage.Builder coverage = warned.getCoverageBuilder();
        Set<String> missing = coverage.getMissingList().stream()
                .map(QueryCoverage.Missing::getNode)
                .collect(Collectors.toSet());
        coverage.addAllWarnings(CallCoverage.gaps(replies, missing));
        return warned;
    }
}
