package io.gossamer.inventory;

import com.google.protobuf.util.Timestamps;
import io.gossamer.core.os.sockets.HostAddress;
import io.gossamer.proto.HostCondition;
import io.gossamer.proto.HostPrograms;
import io.gossamer.proto.Program;
import io.gossamer.proto.ProgramCall;
import io.gossamer.proto.ProgramListener;
import io.gossamer.topology.Edge.Kind;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Facts;
import io.gossamer.topology.Topology;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the programs of all hosts into a {@link Topology}, and gives its answers as programs again. Thread-safe. */
public final class ProgramMap {
    /** One program's connections to another. */
    public record Edge(Program caller, Program callee, int connections, long lastSeenMillis) {}

    private static final int PODS_PER_SERVICE_MAX = 8;
    private static final Pattern UNNAMED = Pattern.compile("\\[?(.+?)]?:(\\d{1,5})");

    private final List<HostPrograms> hosts;
    private final Map<Entity, Program> programs = new HashMap<>();
    private final Topology topology;

    /** By the address and port of a Kubernetes service. */
    private final Map<Entity, List<Program>> behindServices = new HashMap<>();

    private @Nullable Map<String, List<Edge>> byCalleeNode;

    public ProgramMap(List<HostPrograms> hosts) {
        this.hosts = List.copyOf(hosts);
        Facts facts = new Facts();
        for (HostPrograms host : hosts) {
            String node = host.getNode();
            Stream.concat(Stream.of(node), host.getAddressesList().stream())
                    .forEach(address -> facts.add(endpoint(node, address, 0), Kind.RESOLVES_TO, Entity.host(node), 0));
            host.getProgramsList().forEach(program -> add(node, program, facts));
        }
        topology = new Topology(facts);
    }

    private void add(String node, Program program, Facts facts) {
        Entity instance = new Entity(Entity.Kind.INSTANCE, node, program.getName(), programs.size());
        programs.put(instance, program);
        program.getServiceAddressesList()
                .forEach(service -> behindServices
                        .computeIfAbsent(
                                endpoint("", service.getAddress(), service.getPort()), first -> new ArrayList<>())
                        .add(program));
        program.getAddressesList()
                .forEach(address -> facts.add(endpoint(node, address, 0), Kind.RESOLVES_TO, instance, 0));
        // A running program has listened later than one that has ended.
        long lastMillis = program.hasStarted() ? Long.MAX_VALUE : 0;
        program.getListenersList()
                .forEach(listener -> facts.add(
                        instance,
                        Kind.LISTENS_ON,
                        endpoint(node, listener.getAddress(), listener.getPort()),
                        lastMillis));
        if (program.getPublishedCount() > 0) {
            // At its published ports, a container is reached like a program of the host.
            Entity onHost = new Entity(Entity.Kind.INSTANCE, node, program.getName(), programs.size());
            programs.put(onHost, program);
            program.getPublishedList()
                    .forEach(port -> facts.add(
                            onHost, Kind.LISTENS_ON, endpoint(node, port.getAddress(), port.getPort()), lastMillis));
        }
    }

    private static Entity endpoint(String node, String address, int port) {
        InetAddress literal = NetUtil.createInetAddressFromIpAddressString(address);
        return Entity.endpoint(
                node,
                literal == null
                        ? address
                        : NetUtil.toAddressString(HostAddress.of(literal).toInetAddress()),
                port);
    }

    /**
     * The program that listens, or lately listened, where a client on {@code fromNode} connects.
     *
     * @param address an IP address, {@code localhost} or a node's name, with or without a domain; it is never looked up in DNS
     */
    public Optional<Program> resolve(String fromNode, String address, int port) {
        return resolveAll(fromNode, address, port).findFirst();
    }

    /**
     * The program behind a callee that has the name {@code ADDRESS:PORT} or {@code NODE:PORT}. A server's first calls are counted so,
     * because it is identified only some seconds later.
     *
     * @param calleeNode empty if it was taken to be outside the mesh
     */
    public Optional<Program> resolveCallee(String fromNode, String callee, String calleeNode) {
        Matcher name = UNNAMED.matcher(callee);
        if (!name.matches()) {
            return Optional.empty();
        }
        int port = Integer.parseInt(name.group(2));
        return calleeNode.isEmpty()
                ? resolve(fromNode, name.group(1), port)
                : Optional.of(calleeNode)
                        .filter(name.group(1)::equals)
                        .flatMap(node -> resolve(node, node, port).or(() -> resolve(node, "localhost", port)));
    }

    /** A socket does not tell which of a service's pods it reached. */
    private Stream<Program> resolveAll(String fromNode, String address, int port) {
        List<Program> pods = behindServices.get(endpoint("", address, port));
        return pods != null
                ? pods.stream().limit(PODS_PER_SERVICE_MAX)
                : topology.listener(endpoint(fromNode, address, port)).map(programs::get).stream();
    }

    /** The connections whose two ends are both known programs. */
    public List<Edge> edges() {
        List<Edge> edges = new ArrayList<>();
        for (HostPrograms host : hosts) {
            for (Program caller : host.getProgramsList()) {
                for (ProgramCall call : caller.getCallsList()) {
                    InetAddress address = NetUtil.createInetAddressFromIpAddressString(call.getAddress());
                    // A container's loopback is its own.
                    if (call.getPort() == 0
                            || (address != null
                                    && !(address.isLoopbackAddress()
                                            && !caller.getContainer().isEmpty()))) {
                        resolveAll(host.getNode(), call.getAddress(), call.getPort())
                                .filter(callee -> !callee.equals(caller))
                                .forEach(callee -> edges.add(new Edge(
                                        caller,
                                        callee,
                                        call.getConnections(),
                                        Timestamps.toMillis(call.getLastSeen()))));
                    }
                }
            }
        }
        return edges;
    }

    /** The services and programs that lately connected to the programs that a host's condition names, sorted by name. */
    public List<String> clientsOf(String node, HostCondition condition) {
        List<String> names = HostRule.programsOf(condition);
        String ports = condition.getLabelsOrDefault("ports", "");
        Predicate<ProgramListener> concerned = listener ->
                ports.isEmpty() || List.of(ports.split(",", -1)).contains(String.valueOf(listener.getPort()));
        return edgesTo(node).stream()
                .filter(edge -> names.contains(edge.callee().getName())
                        && edge.callee().getListenersList().stream().anyMatch(concerned))
                .map(Edge::caller)
                .map(caller -> caller.getService().isEmpty()
                        ? caller.getName() + " on " + caller.getNode()
                        : caller.getService())
                .distinct()
                .sorted()
                .toList();
    }

    /** Indexed on first use, because a fault of many hosts asks for each of them. */
    private synchronized List<Edge> edgesTo(String node) {
        if (byCalleeNode == null) {
            byCalleeNode = edges().stream()
                    .collect(Collectors.groupingBy(edge -> edge.callee().getNode()));
        }
        return byCalleeNode.getOrDefault(node, List.of());
    }

    public List<HostPrograms> hosts() {
        return hosts;
    }
}
