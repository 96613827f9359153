package io.gossamer.tracing.api;

import io.gossamer.inventory.MeasuredCalls.Pair;
import io.gossamer.inventory.ProgramMap;
import io.gossamer.proto.HostPrograms;
import io.gossamer.proto.Program;
import io.gossamer.proto.ServiceDependenciesReply;
import io.gossamer.proto.ServiceDependency;
import io.gossamer.proto.ServiceMapNode;
import io.gossamer.topology.Product;
import io.netty.util.NetUtil;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Gives each thing one node on the service map, whether spans, logs, sockets or packets name it. For one query. */
@NullMarked
final class MapNodes {
    static final String OUTSIDE_CLIENTS = "outside clients";

    private static final List<Integer> WEB_PORTS = List.of(80, 443);

    /** A peer's name, such as {@code postgresql://db-1:5432/shop} or {@code 10.0.0.3:8080}. */
    private record Address(String scheme, String host, List<Integer> ports) {
        private static final Pattern PEER =
                Pattern.compile("(?:([\\w.]+)://)?(?:\\[([^]]+)]|([^:/]+))(?::(\\d{1,5}))?(?:/.*)?");

        static Optional<Address> of(String name) {
            Matcher peer = PEER.matcher(name);
            if (!peer.matches()) {
                return Optional.empty();
            }
            String scheme = Objects.requireNonNullElse(peer.group(1), "");
            return Optional.of(new Address(
                    scheme,
                    Objects.requireNonNullElse(peer.group(2), peer.group(3)).toLowerCase(Locale.ROOT),
                    peer.group(4) != null
                            ? List.of(Integer.parseInt(peer.group(4)))
                            : scheme.isEmpty()
                                    ? WEB_PORTS
                                    : Product.defaultPort(scheme).stream().toList()));
        }
    }

    /** One end of an edge. {@code names} are those under which it is on the map, the preferred one first. */
    record End(List<String> names, ServiceMapNode description) {
        String name() {
            return names.get(0);
        }
    }

    private final ProgramMap programs;
    private final Map<String, ServiceMapNode.Builder> nodes = new LinkedHashMap<>();
    private final Map<String, List<Program>> byName = new HashMap<>();

    /** The services with spans, by lower-case name. */
    private final Map<String, String> services = new HashMap<>();

    /** The names under which spans already put a program on the map, by {@link #placed} name. */
    private final Map<String, List<String>> spellings = new HashMap<>();

    /** The same for outside servers, by the names that packets give them. */
    private final Map<String, List<String>> outsideSpellings = new HashMap<>();

    MapNodes(ServiceDependenciesReply fromSpans, ProgramMap programs, List<Pair> pairs) {
        this.programs = programs;
        programs.hosts()
                .forEach(host -> host.getProgramsList()
                        .forEach(program -> byName.computeIfAbsent(program.getName(), first -> new ArrayList<>())
                                .add(program)));
        for (ServiceMapNode node : fromSpans.getNodesList()) {
            nodes.put(node.getName(), node.toBuilder());
            if (!node.getState().isEmpty()) {
                services.put(node.getName().toLowerCase(Locale.ROOT), node.getName());
            }
        }
        Map<String, List<Pair>> byCaller = new HashMap<>();
        pairs.forEach(pair -> byCaller.computeIfAbsent(caller(pair).name(), first -> new ArrayList<>())
                .add(pair));
        fromSpans
                .getDependenciesList()
                .forEach(edge -> resolveCallee(edge, byCaller.getOrDefault(edge.getCaller(), List.of())));
    }

    static String placed(String program, String node) {
        return program + " on " + node;
    }

    /** @param pairs what packets show of the same caller */
    private void resolveCallee(ServiceDependency edge, List<Pair> pairs) {
        ServiceMapNode.Builder callee = nodes.get(edge.getCallee());
        ServiceMapNode.Builder caller = nodes.get(edge.getCaller());
        Address peer = Address.of(edge.getCallee()).orElse(null);
        if (callee == null || caller == null || !callee.getState().isEmpty() || peer == null) {
            return;
        }
        List<Program> found = caller.getNodesList().stream()
                .flatMap(from ->
                        peer.ports().stream().flatMap(port -> programs.resolve(from, peer.host(), port).stream()))
                .distinct()
                .toList();
        boolean named = !NetUtil.isValidIpV4Address(peer.host());
        if (found.isEmpty() && named && !peer.scheme().isEmpty()) {
            found = byOwnSockets(edge.getCaller(), peer.ports());
        }
        if (found.isEmpty() && named && !callee.getType().equals("external")) {
            found = byProduct(peer, pairs);
        }
        for (Program program : found) {
            merge(callee, describe(program));
            spell(spellings, placed(program.getName(), program.getNode()), callee.getName());
        }
        if (found.isEmpty()) {
            String host = peer.host().contains(":") ? "[" + peer.host() + "]" : peer.host();
            spell(outsideSpellings, host, callee.getName());
            peer.ports().forEach(port -> spell(outsideSpellings, host + ":" + port, callee.getName()));
        }
    }

    private static void spell(Map<String, List<String>> spellings, String thing, String name) {
        spellings.computeIfAbsent(thing, first -> new ArrayList<>()).add(name);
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

    /** A peer such as {@code redis} or {@code kafka/orders} is the one program of that product to which its caller's packets go. */
    private List<Program> byProduct(Address peer, List<Pair> pairs) {
        Optional<Product> product = Product.ofProgram(peer.scheme().isEmpty() ? peer.host() : peer.scheme());
        if (product.isEmpty()
                || pairs.stream()
                        .anyMatch(pair ->
                                pair.calleeNode().isEmpty() && pair.callee().equalsIgnoreCase(peer.host()))) {
            return List.of();
        }
        List<Program> found = pairs.stream()
                .filter(pair -> !pair.calleeNode().isEmpty()
                        && Product.ofProgram(pair.callee()).equals(product))
                .map(pair -> program(pair.callee(), pair.calleeNode()))
                .distinct()
                .toList();
        return found.stream().map(Program::getName).distinct().count() == 1 ? found : List.of();
    }

    private Stream<Program> listed(String name, String node) {
        return byName.getOrDefault(name, List.of()).stream()
                .filter(program -> program.getNode().equals(node));
    }

    /** A program that has left its node, as pods do, is judged by its replicas. Namesakes with different services stay a program. */
    private Program program(String name, String node) {
        List<Program> here = listed(name, node).toList();
        List<String> traced = (here.isEmpty() ? byName.getOrDefault(name, List.<Program>of()) : here)
                .stream()
                        .map(Program::getService)
                        .filter(service -> !service.isEmpty())
                        .distinct()
                        .toList();
        Program.Builder program = here.isEmpty()
                ? Program.newBuilder()
                        .setName(name)
                        .setNode(node)
                        .setType(Product.listedAs(name).map(Product::type).orElse("service"))
                : here.get(0).toBuilder();
        return program.setService(traced.size() == 1 ? traced.get(0) : "").build();
    }

    End of(Program program) {
        String service = program.getService().isEmpty()
                ? services.getOrDefault(program.getName().toLowerCase(Locale.ROOT), "")
                : program.getService();
        String placed = placed(program.getName(), program.getNode());
        List<String> names = new ArrayList<>(service.isEmpty() ? List.of() : List.of(service));
        names.addAll(spellings.getOrDefault(placed, List.of()));
        return new End(
                names.isEmpty() ? List.of(placed) : names,
                service.isEmpty()
                        ? describe(program)
                        : ServiceMapNode.newBuilder()
                                .setType(program.getType())
                                .setState("up")
                                .addNodes(program.getNode())
                                .build());
    }

    End caller(Pair pair) {
        if (pair.callerNode().isEmpty()) {
            return unknown(OUTSIDE_CLIENTS, "clients", "");
        }
        return pair.caller().equals(pair.callerNode())
                        && listed(pair.caller(), pair.callerNode()).findAny().isEmpty()
                ? unknown(placed("other programs", pair.callerNode()), "host", pair.callerNode())
                : of(program(pair.caller(), pair.callerNode()));
    }

    End callee(Pair pair) {
        String node = pair.calleeNode();
        Optional<Program> server = programs.resolveCallee(pair.callerNode(), pair.callee(), node);
        if (server.isPresent()) {
            return of(server.get());
        }
        if (!node.isEmpty() && !pair.callee().startsWith(node + ":")) {
            return of(program(pair.callee(), node));
        }
        End end = unknown(pair.callee(), node.isEmpty() ? "external" : "service", node);
        return new End(
                outsideSpellings.getOrDefault(pair.callee().toLowerCase(Locale.ROOT), end.names()), end.description());
    }

    /** A log that was configured under a name of its own belongs to no known program. */
    End logWriter(String program, String node) {
        return nodes.containsKey(placed(program, node))
                        || listed(program, node).findAny().isPresent()
                        || Product.isTitle(program)
                ? of(program(program, node))
                : unknown(program, "service", node);
    }

    private static End unknown(String name, String type, String node) {
        return new End(
                List.of(name),
                ServiceMapNode.newBuilder()
                        .setType(type)
                        .addAllNodes(node.isEmpty() ? List.of() : List.of(node))
                        .build());
    }

    private static ServiceMapNode describe(Program program) {
        return ServiceMapNode.newBuilder()
                .setType(program.getType())
                .setProgram(program.getName())
                .addNodes(program.getNode())
                .setProblem(program.getProblem())
                .build();
    }

    /** Puts an end on the map, unless it is there already. */
    ServiceMapNode.Builder add(End end) {
        ServiceMapNode.Builder node = nodes.computeIfAbsent(
                end.name(), name -> end.description().toBuilder().setName(name));
        if (node.getState().isEmpty() && end.description().getState().isEmpty()) {
            merge(node, end.description());
        }
        return node;
    }

    private static void merge(ServiceMapNode.Builder node, ServiceMapNode more) {
        more.getNodesList().stream()
                .filter(host -> !node.getNodesList().contains(host))
                .forEach(node::addNodes);
        if (!more.getProgram().isEmpty()) {
            node.setProgram(more.getProgram());
        }
        if (!more.getProblem().isEmpty()) {
            node.setProblem(more.getProblem());
        }
    }

    Collection<ServiceMapNode.Builder> all() {
        return nodes.values();
    }

    /** The names of the nodes that a service, a site, a program or a program on one host stands for, in any case. */
    Set<String> named(String name) {
        Set<String> found = new HashSet<>();
        for (ServiceMapNode.Builder node : nodes.values()) {
            Stream<String> aliases = Stream.of(
                            Stream.of(node.getName(), node.getProgram()),
                            node.getSitesList().stream(),
                            node.getNodesList().stream().map(host -> placed(node.getProgram(), host)))
                    .flatMap(names -> names);
            if (aliases.anyMatch(name::equalsIgnoreCase)) {
                found.add(node.getName());
            }
        }
        return found;
    }

    /** The node of exactly this name if it is a service, and otherwise all that the name stands for. */
    Set<String> select(String name) {
        return services.containsValue(name) ? Set.of(name) : named(name);
    }
}
