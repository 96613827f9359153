package io.gossamer.topology;

import io.gossamer.text.HostNames;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The joined facts of an incident's neighbourhood. Identity is resolved here: a span's peer, a log file's service, a target's URL, a product
 * in an error message and a listener all lead to the same instance. Not thread-safe.
 */
public final class Topology {
    /** The figures of the measured calls, healthy ones too. */
    public final List<PairCalls> calls;

    private static final List<String> UNOWNED_WEB_PORTS = List.of("port 80", "port 443");
    private static final int GUESSED_CALLEES_MAX = 3;

    private final Map<Edge.Kind, Map<Entity, List<Edge>>> outgoing = new EnumMap<>(Edge.Kind.class);
    private final HostDirectory hosts = new HostDirectory();
    private final ServiceAddresses serviceAddresses = new ServiceAddresses();
    /** Of the instances that have a network of their own. */
    private final Map<Entity, Set<String>> ownAddresses = new HashMap<>();

    private final Set<Entity> traced = new TreeSet<>();
    private final Map<String, List<Edge>> listenersByHost = new HashMap<>();
    /** For an address that no host has, such as that of a deleted Service. */
    private final Map<String, List<Edge>> listenersByAddress = new HashMap<>();

    private final Set<Entity> instances = new LinkedHashSet<>();
    private final Map<Entity, Set<Entity>> instancesByService = new LinkedHashMap<>();
    private final Map<Entity, List<Observation>> observed = new LinkedHashMap<>();
    private final Map<Entity, List<Entity>> callees = new HashMap<>();

    private final Map<Entity, Set<Entity>> measuredCallees = new HashMap<>();
    private final Map<Entity, List<Entity>> aliases = new HashMap<>();

    public Topology(Facts facts) {
        calls = facts.calls();
        facts.edges.forEach(this::index);
        facts.edges.forEach(this::joinService);
        facts.observations.stream()
                .filter(each -> each.is(Observation.Kind.TRACED))
                .forEach(each -> traced.add(each.entity()));
        traced.forEach(this::joinNamesakes);
        for (Observation observation : facts.observations) {
            subjectsOf(observation)
                    .forEach(entity -> observed.computeIfAbsent(entity, first -> new ArrayList<>())
                            .add(observation));
        }
    }

    /**
     * A host's package or file of settings does not belong to a container, even if that runs the same server. Nor does a workload's change
     * belong to its namesake in another namespace.
     */
    private List<Entity> subjectsOf(Observation seen) {
        Entity named = seen.entity();
        boolean ofHost = seen.is(Observation.Kind.CHANGED) && named.is(Entity.Kind.INSTANCE) && !isContainer(named);
        Optional<String> namespace = seen.pointsAt()
                .filter(workload -> seen.is(Observation.Kind.CHANGED) && workload.isService())
                .map(workload -> WorkloadName.namespaceOf(workload.name()));
        return resolve(named).stream()
                .filter(entity -> !ofHost || !isContainer(entity))
                .filter(entity -> !WorkloadName.hasNamespace(entity.name())
                        || namespace.stream().allMatch(WorkloadName.namespaceOf(entity.name())::equals))
                .toList();
    }

    /** Whether it is known to be a workload, or to have a network of its own. */
    public boolean isContainer(Entity instance) {
        return WorkloadName.hasNamespace(instance.name()) || ownAddresses.containsKey(instance);
    }

    /** The only container that is known to have an address. */
    public Optional<Entity> containerAt(String address) {
        List<Entity> owners = ownAddresses.entrySet().stream()
                .filter(each -> each.getValue().contains(address))
                .map(Map.Entry::getKey)
                .toList();
        return owners.size() == 1 ? Optional.of(owners.get(0)) : Optional.empty();
    }

    private void index(Edge edge) {
        Entity from = edge.from();
        outgoing.computeIfAbsent(edge.kind(), kind -> new LinkedHashMap<>())
                .computeIfAbsent(from, first -> new ArrayList<>())
                .add(edge);
        if (edge.kind() == Edge.Kind.RESOLVES_TO && from.is(Entity.Kind.ENDPOINT)) {
            hosts.add(from.name(), edge.to().node());
            if (edge.to().is(Entity.Kind.INSTANCE)) {
                ownAddresses
                        .computeIfAbsent(edge.to(), first -> new HashSet<>())
                        .add(from.name());
            }
        } else if (from.is(Entity.Kind.INSTANCE)) {
            instances.add(from);
            if (edge.kind() == Edge.Kind.LISTENS_ON) {
                listenersByHost
                        .computeIfAbsent(from.node(), node -> new ArrayList<>())
                        .add(edge);
                String address = edge.to().name();
                if (HostNames.isAddress(address) && !HostDirectory.isLocal(address)) {
                    listenersByAddress
                            .computeIfAbsent(address, first -> new ArrayList<>())
                            .add(edge);
                }
            }
        } else if (from.isService() && edge.kind() != Edge.Kind.MEASURED_AT && edge.kind() != Edge.Kind.CALLED_AT) {
            serviceAddresses.addService(from.name());
        }
    }

    /** A host knows only the name of a program's service. The program belongs to each service of that name that runs there. */
    private void joinNamesakes(Entity service) {
        List<Entity> own = ends(service, Edge.Kind.RUNS_ON);
        List.copyOf(instancesByService.getOrDefault(Entity.service(service.name()), Set.of())).stream()
                .filter(instance -> own.contains(Entity.host(instance.node())))
                .forEach(instance -> addInstance(service, instance));
    }

    private List<Entity> instancesOf(Entity service) {
        if (traced.contains(service)) {
            return List.copyOf(instancesByService.getOrDefault(service, Set.of()));
        }
        Stream<Entity> namesakes = traced.stream()
                .filter(other -> other.name().equals(service.name()) && service.equals(Entity.service(service.name())))
                .flatMap(other -> resolve(other).stream());
        return Stream.concat(
                        instancesByService.getOrDefault(Entity.service(service.name()), Set.of()).stream(), namesakes)
                .distinct()
                .toList();
    }

    /** Whether the single requests of a service, or of an instance's service, can be followed. */
    public boolean isTraced(Entity entity) {
        return traced.contains(entity) || about(entity).stream().anyMatch(each -> each.is(Observation.Kind.TRACED));
    }

    /** A service's instances are those that say so, that bear its name on its hosts, or that listen where it is called. */
    private void joinService(Edge edge) {
        if (edge.kind() == Edge.Kind.INSTANCE_OF) {
            (edge.from().is(Entity.Kind.HOST) ? frontOf(edge.from().node(), edge.to()) : List.of(edge.from()))
                    .forEach(instance -> addInstance(edge.to(), instance));
        } else if (edge.from().is(Entity.Kind.SERVICE) && edge.kind() == Edge.Kind.RUNS_ON) {
            instancesOn(edge.to().node()).stream()
                    .filter(instance -> isNamed(instance, edge.from()))
                    .forEach(instance -> addInstance(edge.from(), instance));
        } else if (edge.from().is(Entity.Kind.SERVICE) && edge.kind() == Edge.Kind.LISTENS_ON) {
            listener(edge.to())
                    .filter(instance -> instance.role() == Product.Role.APPLICATION)
                    .ifPresent(instance -> addInstance(edge.from(), instance));
        }
    }

    private List<Entity> frontOf(String node, Entity site) {
        Entity named = Entity.instance(node, site.name());
        List<Entity> servers = instancesOn(node).stream()
                .filter(each -> each.role() == Product.Role.PROXY || each.role() == Product.Role.WEB_SERVER)
                .toList();
        return servers.isEmpty() || instances.containsAll(resolve(named)) ? resolve(named) : servers;
    }

    /** Whether a program has the other's name, or is the same product. */
    public static boolean isNamed(Entity instance, Entity other) {
        return instance.name().replace('_', '-').equalsIgnoreCase(other.name().replace('_', '-'))
                || (other.product().isPresent()
                        && other.product().equals(instance.product())
                        && !areOfTwoNamespaces(instance, other));
    }

    private static boolean areOfTwoNamespaces(Entity one, Entity other) {
        return WorkloadName.areOfTwoNamespaces(one.name(), other.name());
    }

    private void addInstance(Entity service, Entity instance) {
        instancesByService
                .computeIfAbsent(service, first -> new LinkedHashSet<>())
                .add(instance);
    }

    private List<Entity> ends(Entity from, Edge.Kind kind) {
        return outgoing.getOrDefault(kind, Map.of()).getOrDefault(from, List.of()).stream()
                .map(Edge::to)
                .distinct()
                .toList();
    }

    public List<Entity> instancesOn(String node) {
        return instances.stream()
                .filter(instance -> instance.node().equals(node))
                .toList();
    }

    /** Whether a host has reported its listeners, so that the absence of one means something. */
    public boolean hasListeners(String node) {
        return listenersByHost.containsKey(node);
    }

    /** The instances that an entity stands for, or else the entity itself. */
    public List<Entity> resolve(Entity entity) {
        List<Entity> found = switch (entity.kind()) {
            case SERVICE -> instancesOf(entity);
            case DEPENDENCY ->
                ends(entity, Edge.Kind.RESOLVES_TO).stream()
                        .flatMap(other -> resolve(other).stream())
                        .toList();
            case ENDPOINT ->
                listener(entity)
                        .or(() -> answerer(entity))
                        .or(() -> namesake(entity))
                        .or(() -> onlyWebServer(entity))
                        .map(List::of)
                        .or(() -> Optional.of(aliased(entity)).filter(servers -> !servers.isEmpty()))
                        .orElseGet(() -> List.of(canonical(entity)));
            case PRODUCT -> ofProduct(entity, instancesOn(entity.node()));
            case INSTANCE ->
                instances.contains(entity)
                        ? List.of()
                        : instancesOn(entity.node()).stream()
                                .filter(instance -> isNamed(instance, entity))
                                .toList();
            case HOST, LINK, TARGET -> List.of();
        };
        return found.isEmpty() ? List.of(entity) : found;
    }

    /** Nothing listens at a port that the kernel forwards, but the measured calls show where it last led. */
    private Optional<Entity> answerer(Entity endpoint) {
        return outgoing.getOrDefault(Edge.Kind.ANSWERED_BY, Map.of()).getOrDefault(endpoint, List.of()).stream()
                .max(Comparator.comparingLong(Edge::lastMillis))
                .map(Edge::to);
    }

    /** A name that no host has may be that of the only program which listens on the port, or of its service. */
    private Optional<Entity> namesake(Entity endpoint) {
        if (endpoint.port() == 0 || hostOf(endpoint).isPresent()) {
            return Optional.empty();
        }
        Entity service =
                Entity.service(serviceAddresses.resolve(endpoint.name()).orElse(endpoint.name()));
        List<Entity> named = serversAt(endpoint.port()).stream()
                .filter(server -> server.name().equalsIgnoreCase(service.name())
                        || instancesOf(service).contains(server))
                .toList();
        return named.size() == 1 ? Optional.of(named.get(0)) : Optional.empty();
    }

    /**
     * The servers of which a name is a DNS alias: all connections to its port go to one program of the mesh. The standard web ports are too
     * common to tell. Empty for anything else.
     */
    public List<Entity> aliased(Entity endpoint) {
        if (List.of(0, 80, 443).contains(endpoint.port())
                || HostNames.isAddress(endpoint.name())
                || hostOf(endpoint).isPresent()
                || namesake(endpoint).isPresent()) {
            return List.of();
        }
        return aliases.computeIfAbsent(endpoint, first -> {
            List<Entity> sampled = outgoing.getOrDefault(Edge.Kind.CALLS, Map.of()).values().stream()
                    .flatMap(List::stream)
                    .map(Edge::to)
                    .filter(to -> to.port() == endpoint.port()
                            && HostNames.isAddress(to.name())
                            && (endpoint.node().isEmpty() || endpoint.node().equals(to.node())))
                    .map(to -> listener(to).orElse(to))
                    .distinct()
                    .toList();
            List<Entity> called = !sampled.isEmpty()
                    ? sampled
                    : serversAt(endpoint.port()).stream()
                            .filter(server -> hasClientOn(server, endpoint.node()))
                            .toList();
            return called.stream()
                            .allMatch(server -> server.is(Entity.Kind.INSTANCE)
                                    && server.name().equals(called.get(0).name()))
                    ? called
                    : List.of();
        });
    }

    /** @param node empty for any of the mesh */
    private boolean hasClientOn(Entity server, String node) {
        return about(server).stream()
                .filter(seen -> seen.is(Observation.Kind.CONNECTED))
                .flatMap(seen -> seen.pointsAt().flatMap(this::hostOf).stream())
                .anyMatch(host -> node.isEmpty() || node.equals(host));
    }

    /** Where a host's sockets are unknown, its web ports are those of the one server whose access log it reads. */
    private Optional<Entity> onlyWebServer(Entity endpoint) {
        List<Entity> servers =
                hostOf(endpoint)
                        .filter(node -> !hasListeners(node) && List.of(80, 443).contains(endpoint.port()))
                        .stream()
                        .flatMap(node -> instancesOn(node).stream())
                        .filter(each -> each.role() == Product.Role.PROXY || each.role() == Product.Role.WEB_SERVER)
                        .toList();
        return servers.size() == 1 ? Optional.of(servers.get(0)) : Optional.empty();
    }

    /** The same endpoint for all of its callers and spellings. */
    private Entity canonical(Entity endpoint) {
        return endpoint.port() == 0 || HostDirectory.isLocal(endpoint.name())
                ? endpoint
                : Entity.endpoint("", hostOf(endpoint).orElse(endpoint.name()), endpoint.port());
    }

    /** What a caller means by an entity. A product is one that it calls, or else the only one around. */
    public List<Entity> resolve(Entity caller, Entity entity) {
        if (entity.is(Entity.Kind.DEPENDENCY)) {
            return resolve(entity).stream()
                    .flatMap(
                            other -> other.is(Entity.Kind.PRODUCT) ? resolve(caller, other).stream() : Stream.of(other))
                    .toList();
        }
        if (!entity.is(Entity.Kind.PRODUCT)) {
            return workloadNamed(caller, entity).map(List::of).orElseGet(() -> resolve(entity));
        }
        if (!ofProduct(entity, List.of(caller)).isEmpty() && entity.role() != Product.Role.STORE) {
            return List.of(caller);
        }
        List<Entity> called = Optional.of(ofProduct(entity, calledBy(caller)))
                .filter(known -> !known.isEmpty())
                .orElseGet(() -> ofProduct(
                        entity,
                        resolvedCalls(Entity.host(caller.node()))
                                .filter(each -> !areOfTwoNamespaces(caller, each))
                                .distinct()
                                .toList()));
        List<Entity> all = ofProduct(entity, servers());
        List<Entity> around = all.stream()
                .filter(each -> all.size() == 1 || !areOfTwoNamespaces(caller, each))
                .toList();
        return !called.isEmpty() ? called : around.size() == 1 ? around : List.of(entity);
    }

    /** In a container, a short name means the workload of the same namespace or Compose project. */
    public Optional<Entity> workloadNamed(Entity caller, Entity endpoint) {
        String qualified = endpoint.name().contains(".")
                ? endpoint.name()
                : endpoint.name() + "." + WorkloadName.namespaceOf(caller.name());
        return listenersByHost.values().stream()
                .filter(edges -> endpoint.is(Entity.Kind.ENDPOINT)
                        && !HostNames.isAddress(endpoint.name())
                        && !endpoint.isUnixSocket())
                .flatMap(List::stream)
                .filter(edge -> edge.to().name().equals(qualified))
                .max(Comparator.comparing((Edge edge) -> edge.from().node().equals(caller.node()))
                        .thenComparingLong(Edge::lastMillis))
                .map(Edge::from);
    }

    private List<Entity> ofProduct(Entity product, Collection<Entity> among) {
        return product.product().stream()
                .flatMap(wanted -> among.stream()
                        .filter(each -> each.product().filter(wanted::includes).isPresent()
                                || Stream.concat(Stream.of(each), listenedOn(each).stream())
                                        .anyMatch(at -> at.is(Entity.Kind.ENDPOINT) && wanted.isServedAt(at.port()))))
                .toList();
    }

    /** The host that it is on. */
    public Optional<String> hostOf(Entity entity) {
        return switch (entity.kind()) {
            case ENDPOINT -> hosts.nodeAt(entity.name(), entity.node());
            case PRODUCT -> Optional.empty();
            default -> Optional.of(entity.node()).filter(node -> !node.isEmpty());
        };
    }

    /** The instance that listens there, or that last did. One in a container is reached at the container's address, and no other is. */
    public Optional<Entity> listener(Entity endpoint) {
        List<Edge> listeners = hostOf(endpoint)
                .map(host -> listenersByHost.getOrDefault(host, List.of()))
                .orElseGet(() -> listenersByAddress.getOrDefault(endpoint.name(), List.of()));
        Predicate<Edge> addressed =
                edge -> ownAddresses.getOrDefault(edge.from(), Set.of()).contains(endpoint.name());
        boolean container = listeners.stream().anyMatch(addressed);
        return listeners.stream()
                .filter(edge -> container ? addressed.test(edge) : !ownAddresses.containsKey(edge.from()))
                .filter(edge -> accepts(edge.to(), endpoint))
                .max(Comparator.comparingLong(Edge::lastMillis)
                        .thenComparing(edge -> edge.to().name().equals(endpoint.name())))
                .map(Edge::from);
    }

    /** Whether a listener gets the connections to an endpoint of its host. */
    public static boolean accepts(Entity bound, Entity endpoint) {
        if (bound.port() != endpoint.port()) {
            return false;
        }
        if (bound.name().equals(endpoint.name()) || List.of("0.0.0.0", "::").contains(bound.name())) {
            return true;
        }
        boolean loopback = HostDirectory.isLocal(endpoint.name());
        return bound.port() > 0
                && HostDirectory.isLocal(bound.name()) == loopback
                && (loopback || !endpoint.name().matches("[0-9.]+|.*:.*"));
    }

    /** The instances that listen on a port of any host, or that last did. */
    public List<Entity> serversAt(int port) {
        return instances.stream()
                .filter(instance -> listenedOn(instance).stream().anyMatch(endpoint -> endpoint.port() == port))
                .toList();
    }

    /** The instances that listen, or that last did. */
    public List<Entity> servers() {
        return instances.stream()
                .filter(instance -> !listenedOn(instance).isEmpty())
                .toList();
    }

    public List<Entity> listenedOn(Entity instance) {
        return ends(instance, Edge.Kind.LISTENS_ON);
    }

    public List<Entity> servicesOf(Entity instance) {
        return instancesByService.entrySet().stream()
                .filter(each -> each.getValue().contains(instance))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** What it calls, resolved. Connections that were too short to be attributed count for each program of their host that could have made them. */
    public List<Entity> calledBy(Entity caller) {
        return callees.computeIfAbsent(caller, first -> {
            List<Entity> owners = possibleOwners(caller);
            if (!owners.isEmpty()) {
                return owners;
            }

            Stream<Entity> likely = resolvedCalls(Entity.host(caller.node()))
                    .filter(callee -> caller.is(Entity.Kind.INSTANCE)
                            && mayCall(caller, callee)
                            && !isCalledOnlyByOthers(callee, caller));
            List<Entity> seen = Stream.concat(surelyCalledBy(caller), likely)
                    .filter(callee -> !callee.equals(caller))
                    .distinct()
                    .toList();
            return seen.isEmpty() ? likelyInNamespace(caller) : seen;
        });
    }

    private Stream<Entity> surelyCalledBy(Entity caller) {
        return Stream.concat(Stream.of(caller), servicesOf(caller).stream()).flatMap(this::resolvedCalls);
    }

    /** Whether measured calls show other programs of the caller's host to use a callee, and the caller to use only others, or none. */
    public boolean isCalledOnlyByOthers(Entity callee, Entity caller) {
        Set<Entity> own = measuredCalleesOf(caller);
        return (!own.isEmpty() || hasNamedCallers(callee, caller.node()))
                && !own.contains(callee)
                && instancesOn(caller.node()).stream()
                        .anyMatch(other -> measuredCalleesOf(other).contains(callee));
    }

    private boolean hasNamedCallers(Entity callee, String node) {
        return about(Entity.host(node)).stream()
                .filter(seen -> seen.is(Observation.Kind.MEASURED))
                .flatMap(seen -> seen.pointsAt().stream())
                .anyMatch(endpoint -> resolve(endpoint).contains(callee));
    }

    private Set<Entity> measuredCalleesOf(Entity caller) {
        return measuredCallees.computeIfAbsent(
                caller,
                first -> about(caller).stream().anyMatch(seen -> seen.is(Observation.Kind.MEASURED))
                        ? resolvedCalls(caller).collect(Collectors.toSet())
                        : Set.of());
    }

    /** What the callers at which a service's trouble is measured were calling. */
    public List<Entity> calledAs(Entity service) {
        return ends(Entity.service(service.name()), Edge.Kind.CALLED_AT).stream()
                .flatMap(endpoint -> resolve(endpoint).stream())
                .distinct()
                .toList();
    }

    /** A connection that ends with a reset, as HAProxy's do, leaves no trace. A small namespace is taken to be one application. */
    private List<Entity> likelyInNamespace(Entity caller) {
        if (!caller.is(Entity.Kind.INSTANCE) || !WorkloadName.hasNamespace(caller.name())) {
            return List.of();
        }
        List<Entity> possible = servers().stream()
                .filter(server -> !server.name().equals(caller.name()) && mayCall(caller, server))
                .toList();
        return possible.stream().map(Entity::name).distinct().count() <= GUESSED_CALLEES_MAX ? possible : List.of();
    }

    /** A web port whose owner is in doubt stands for the web servers of its host that have no known port. Empty for anything else. */
    public List<Entity> possibleOwners(Entity instance) {
        return instance.is(Entity.Kind.INSTANCE) && UNOWNED_WEB_PORTS.contains(instance.name())
                ? instancesOn(instance.node()).stream()
                        .filter(each -> each.role() == Product.Role.PROXY || each.role() == Product.Role.WEB_SERVER)
                        .filter(each -> listenedOn(each).stream().noneMatch(endpoint -> endpoint.port() > 0))
                        .toList()
                : List.of();
    }

    private Stream<Entity> resolvedCalls(Entity caller) {
        return ends(caller, Edge.Kind.CALLS).stream().map(this::orService).flatMap(callee -> resolve(callee).stream());
    }

    /** A name that no host has may be that of a service. */
    private Entity orService(Entity callee) {
        return callee.is(Entity.Kind.ENDPOINT) && hostOf(callee).isEmpty()
                ? serviceAddresses.resolve(callee.name()).map(Entity::service).orElse(callee)
                : callee;
    }

    /** Applications call stores, and proxies call the applications of the mesh. */
    public static boolean mayCall(Entity caller, Entity callee) {
        // Such connections are the kubelet's or Docker's.
        if (WorkloadName.areApart(caller.name(), callee.name())) {
            return false;
        }
        boolean store = callee.role() == Product.Role.STORE;
        boolean application = callee.is(Entity.Kind.INSTANCE)
                && (callee.role() == Product.Role.APPLICATION || callee.role() == Product.Role.WEB_SERVER);
        return switch (caller.role()) {
            case PROXY ->
                application
                        && (!callee.name().contains("fpm")
                                || caller.product().filter(Product::usesFastCgi).isPresent());
            case WEB_SERVER -> application || store;
            case APPLICATION -> store;
            case STORE -> false;
        };
    }

    /** Where the trouble of an entity shows: at its instances, and at the callers that measure it. */
    public List<Entity> starts(Entity entity) {
        List<Entity> callers =
                entity.isService() ? ends(Entity.service(entity.name()), Edge.Kind.MEASURED_AT) : List.of();
        return Stream.concat(
                        resolve(entity).stream().filter(own -> callers.isEmpty() || !own.equals(entity)),
                        callers.stream())
                .distinct()
                .toList();
    }

    /** The entity's instances, and everything that their requests can reach. */
    public Set<Entity> reach(Entity start) {
        Set<Entity> seen = new LinkedHashSet<>(starts(start));
        if (start.isService()) {
            // A caller outside the mesh has no calls but those that fail.
            starts(start).stream()
                    .flatMap(caller -> about(caller).stream())
                    .filter(each -> each.entity().is(Entity.Kind.DEPENDENCY))
                    .flatMap(each -> each.pointsAt().stream())
                    .forEach(callee -> seen.addAll(resolve(callee)));
        }
        Deque<Entity> open = new ArrayDeque<>(seen);
        while (!open.isEmpty()) {
            calledBy(open.remove()).stream().filter(seen::add).forEach(open::add);
        }
        return seen;
    }

    /** These entities, and what they reach by calls whose caller is known. */
    public Set<Entity> sureReach(Collection<Entity> starts) {
        Set<Entity> seen = new LinkedHashSet<>(starts);
        Deque<Entity> open = new ArrayDeque<>(seen);
        while (!open.isEmpty()) {
            surelyCalledBy(open.remove()).filter(seen::add).forEach(open::add);
        }
        return seen;
    }

    /** What was observed of an entity, under any of its names. */
    public List<Observation> about(Entity entity) {
        return observed.getOrDefault(entity, List.of());
    }

    /** What was observed on a host under a name that none of its programs has, as in an application's own log file or directory of settings. */
    public List<Observation> unclaimedOn(String node) {
        return observed.entrySet().stream()
                .filter(each -> each.getKey().is(Entity.Kind.INSTANCE)
                        && each.getKey().node().equals(node)
                        && !instances.contains(each.getKey()))
                .flatMap(each -> each.getValue().stream())
                .toList();
    }

    public Stream<Observation> observations() {
        return observed.values().stream().flatMap(List::stream);
    }

    /** The observations of one kind that point at an entity. */
    public List<Observation> pointingAt(Entity entity, Observation.Kind kind) {
        return observations()
                .filter(each -> each.kind() == kind
                        && each.pointsAt()
                                .filter(other -> resolve(other).contains(entity))
                                .isPresent())
                .toList();
    }
}
