package io.gossamer.services;

import io.gossamer.model.NodeId;
import io.gossamer.proto.ServiceHealthReport.Requests;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Finds what logs and spans count of the programs at the ends of a call. One instance serves one evaluation. */
final class CountedRequests {
    private final Map<String, List<NodeRequests>> byService = new HashMap<>();

    /** By the programs that are not named like their service. */
    private final Map<String, List<NodeRequests>> byProgram = new HashMap<>();

    private final Map<NodeId, String> nodeNames;

    CountedRequests(Collection<List<NodeRequests>> services, Map<NodeId, String> nodeNames) {
        this.nodeNames = nodeNames;
        services.stream().flatMap(List::stream).forEach(node -> {
            String service = node.requests().getService();
            byService.computeIfAbsent(service, first -> new ArrayList<>()).add(node);
            node.requests().getProgramsList().stream()
                    .filter(program -> !program.equals(service))
                    .forEach(program -> byProgram
                            .computeIfAbsent(program, first -> new ArrayList<>())
                            .add(node));
        });
    }

    Stream<Requests> ofCallee(CallPair pair) {
        return of(pair.callee(), pair.calleeNodes());
    }

    Stream<Requests> ofCaller(CallPair pair) {
        return of(pair.caller(), nodeNames(pair.nodes()));
    }

    /** The log of a program such as nginx says nothing about its namesake on another node, so each of the nodes must have one. */
    private Stream<Requests> of(String program, Collection<String> nodes) {
        List<NodeRequests> own = byProgram.getOrDefault(program, List.of());
        return Stream.concat(
                        byService.getOrDefault(program, List.of()).stream(),
                        nodeNames(own).containsAll(nodes) ? own.stream() : Stream.empty())
                .map(NodeRequests::requests);
    }

    private List<String> nodeNames(List<NodeRequests> reports) {
        return reports.stream()
                .map(each -> nodeNames.getOrDefault(each.node(), ""))
                .toList();
    }
}
