package io.gossamer.tracing.api;

import io.gossamer.inventory.ProgramMap;
import io.gossamer.proto.HostPrograms;
import io.gossamer.proto.Program;
import io.gossamer.proto.ServiceDependenciesReply;
import io.gossamer.proto.ServiceDependency;
import io.gossamer.proto.ServiceDependencyLink;
import io.gossamer.proto.ServiceMapNode;
import io.gossamer.topology.Product;
import io.netty.util.NetUtil;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Adds what sockets show to the service map: programs that send no spans, their hosts, and who connects to them. Pure. */
final class ProgramEdges {
    private static final int EDGES_MAX = 500;
    /** A peer's name, such as {@code postgresql://db-1:5432/shop} or {@code 10.0.0.3:8080}. */
    private static final Pattern PEER =
            Pattern.compile("(?:([\\w.]+)://)?(?:\\[([^]]+)]|([^:/]+))(?::(\\d{1,5}))?(?:/.*)?");

    private static final List<Integer> WEB_PORTS = List.of(80, 443);

    private final ProgramMap programs;
    private final List<ProgramMap.Edge> sockets;
    private final ServiceDependenciesReply.Builder reply;
    private final Map<String, ServiceMapNode.Builder> nodes = new HashMap<>();
    /** The names under which spans already put programs on the map. */
    private final Map<Program, List<String>> spellings = new HashMap<>();

    private ProgramEdges(ServiceDependenciesReply fromSpans, ProgramMap programs) {
        this.programs = programs;
        sockets = programs.edges();
        reply = fromSpans.toBuilder();
        reply.getNodesBuilderList().forEach(node -> nodes.put(node.getName(), node));
    }

    /** @param service if not empty, only edges with it at one end are added */
    static ServiceDependenciesReply add(
            ServiceDependenciesReply fromSpans, ProgramMap programs, String service, long sinceMillis) {
        ProgramEdges edges = new ProgramEdges(fromSpans, programs);
        fromSpans.getDependenciesList().forEach(edges::resolveCallee);
        edges.addSockets(service, sinceMillis);
        return edges.reply.build();
    }

    private void resolveCallee(ServiceDependency edge) {
        ServiceMapNode.Builder callee = nodes.get(edge.getCallee());
        ServiceMapNode.Builder caller = nodes.get(edge.getCaller());
        Matcher peer = PEER.matcher(edge.getCallee());
        if (callee == null || caller == null || !callee.getState().isEmpty() || !peer.matches()) {
            return;
        }
        String address = Objects.requireNonNullElse(peer.group(2), peer.group(3));
        List<Integer> ports = peer.group(4) != null
                ? List.of(Integer.parseInt(peer.group(4)))
                : peer.group(1) == null
                        ? WEB_PORTS
                        : Product.defaultPort(peer.group(1)).stream().toList();
        List<Program> found = caller.getNodesList().stream()
                .flatMap(from -> ports.stream().flatMap(port -> programs.resolve(from, address, port).stream()))
                .distinct()
                .toList();
        if (found.isEmpty() && peer.group(1) != null && !NetUtil.isValidIpV4Address(address)) {
            found = byOwnSockets(edge.getCaller(), ports);
        }
        for (Program program : found) {
            describe(callee, program);
            spellings.computeIfAbsent(program, key -> new ArrayList<>()).add(callee.getName());
        }
    }

    /** A DNS name is not looked up. It is the one program that the caller connects to on that port, if all its connections there go to one. */
    private List<Program> byOwnSockets(String service, List<Integer> ports) {
        Set<Optional<Program>> targets = new HashSet<>();
        for (HostPrograms host : programs.hosts()) {
            host.getProgramsList().stream()
                    .filter(program -> program.getService().equals(service))
                    .flatMap(program -> program.getCallsList().stream())
                    .filter(call -> ports.contains(call.getPort()))
                    .forEach(call -> targets.add(programs.resolve(host.getNode(), call.getAddress(), call.getPort())));
        }
        return targets.size() == 1 ? targets.iterator().next().stream().toList() : List.of();
    }

    private void addSockets(String service, long sinceMillis) {
        Set<List<String>> traced = reply.getDependenciesList().stream()
                .map(edge -> List.of(edge.getCaller(), edge.getCallee()))
                .collect(Collectors.toSet());
        Map<List<String>, ServiceDependency.Builder> added = new HashMap<>();
        for (ProgramMap.Edge edge : sockets) {
            String caller = names(edge.caller()).get(0);
            String callee = names(edge.callee()).get(0);
            boolean known = names(edge.callee()).stream().anyMatch(name -> traced.contains(List.of(caller, name)));
            // Every service exports to its daemon, which is not a dependency.
            if (known
                    || caller.equals(callee)
                    || edge.callee().getName().equals("gossamer")
                    || edge.lastSeenMillis() < sinceMillis
                    || added.size() >= EDGES_MAX
                    || !(service.isEmpty() || service.equals(caller) || service.equals(callee))) {
                continue;
            }
            addNode(caller, edge.caller());
            addNode(callee, edge.callee());
            ServiceDependency.Builder dependency = added.computeIfAbsent(
                    List.of(caller, callee),
                    key -> reply.addDependenciesBuilder().setCaller(caller).setCallee(callee));
            dependency.setConnections(dependency.getConnections() + edge.connections());
            ServiceDependencyLink link = ServiceDependencyLink.newBuilder()
                    .setFrom(edge.caller().getNode())
                    .setTo(edge.callee().getNode())
                    .build();
            if (dependency.getLinksCount() < 20 && !dependency.getLinksList().contains(link)) {
                dependency.addLinks(link);
            }
        }
    }

    private List<String> names(Program program) {
        List<String> names =
                new ArrayList<>(program.getService().isEmpty() ? List.of() : List.of(program.getService()));
        names.addAll(spellings.getOrDefault(program, List.of()));
        return names.isEmpty() ? List.of(program.getName() + " on " + program.getNode()) : names;
    }

    private void addNode(String name, Program program) {
        ServiceMapNode.Builder node = nodes.computeIfAbsent(
                name, key -> reply.addNodesBuilder().setName(name).setType(program.getType()));
        if (program.getService().isEmpty()) {
            describe(node, program);
        } else if (node.getState().isEmpty() && node.getProgram().isEmpty()) {
            node.setState("up").addNodes(program.getNode());
        }
    }

    private static void describe(ServiceMapNode.Builder node, Program program) {
        node.setProgram(program.getName());
        if (!node.getNodesList().contains(program.getNode())) {
            node.addNodes(program.getNode());
        }
        if (!program.getProblem().isEmpty()) {
            node.setProblem(program.getProblem());
        }
    }
}
