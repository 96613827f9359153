package io.gossamer.calls.query;

import io.gossamer.proto.HostPrograms;
import io.gossamer.proto.Program;
import io.gossamer.proto.RequestStats;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Knows which servers the rows of spans and access logs already stand for, so that their packets do not count again. */
final class CountedServers {
    private final Map<String, List<Program>> programs = new HashMap<>();

    /** By lower-case name. */
    private final Map<String, RequestStats> services = new HashMap<>();

    private final Set<String> nodesWithRequests = new HashSet<>();

    /** The nodes of each program whose log the rows count. Unlike the list of programs, it has those that are gone. */
    private final Map<String, Set<String>> logWriters;

    CountedServers(List<RequestStats> rows, List<HostPrograms> hosts, Map<String, Set<String>> logWriters) {
        this.logWriters = logWriters;
        for (RequestStats row : rows) {
            services.put(row.getService().toLowerCase(Locale.ROOT), row);
            nodesWithRequests.addAll(row.getNodesList());
        }
        hosts.forEach(host -> host.getProgramsList()
                .forEach(program -> programs.computeIfAbsent(program.getName(), first -> new ArrayList<>())
                        .add(program)));
    }

    static boolean hasSpans(RequestStats row) {
        return !row.getSlowestTraceId().isEmpty();
    }

    boolean isTaken(String name) {
        return services.containsKey(name.toLowerCase(Locale.ROOT));
    }

    /** A program that has left its node, as pods do, is judged by its replicas. */
    boolean includes(String name, String node) {
        RequestStats namesake = services.get(name.toLowerCase(Locale.ROOT));
        if (namesake != null && (hasSpans(namesake) || namesake.getNodesList().contains(node))) {
            return true;
        }
        if (logWriters.getOrDefault(name, Set.of()).contains(node)) {
            return true;
        }
        if (node.isEmpty()) {
            return false;
        }
        List<Program> replicas = programs.getOrDefault(name, List.of());
        List<Program> here = replicas.stream()
                .filter(program -> program.getNode().equals(node))
                .toList();
        return (here.isEmpty() ? replicas : here).stream().anyMatch(this::isCounted);
    }

    /** A proxy's log counts under the names of its sites, and under that of a traced back end only for the proxy's own failures. */
    private boolean isCounted(Program program) {
        return (!program.getService().isEmpty() && isTaken(program.getService()))
                || (program.getLogsRequests() && nodesWithRequests.contains(program.getNode()));
    }
}
