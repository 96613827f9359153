package io.gossamer.diagnosis.spans;

import io.gossamer.diagnosis.cause.CauseThresholds;
import io.gossamer.diagnosis.cause.Phrases;
import io.gossamer.topology.Edge;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Facts;
import io.gossamer.topology.Product;
import io.gossamer.topology.ServiceId;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Resolves what a call goes to. One database is {@code db:5432} to one client, an address to another, and a {@code tcp.connect} span or
 * just an error message to a third. A call that nobody answered belongs to the service that usually answers it.
 */
final class Entities {
    /** How far the ends of a call and of the request that answers it without trace context may be apart, clock error included. */
    private static final long PAIRING_NANOS = 20_000_000;

    private static final int ROUTES_MAX = 50_000;

    private static final Pattern PORT = Pattern.compile("(?:\\bport |\\w:)(\\d{4,5})\\b");

    /** Empty parts match any call, so that a new operation or caller still finds its callee. */
    private record Route(Entity caller, String operation, String endpoint) {}

    /** Who answered the calls of one route. */
    private static final class Answers {
        final Map<Entity, Integer> byService = new HashMap<>(2);
        int calls;
    }

    private final Map<Route, Entity> callees = new HashMap<>();

    /** Endpoints whose calls start a new trace in a service. */
    private final Map<String, Entity> untraced = new HashMap<>();

    private final Map<String, String> aliases = new HashMap<>();

    /** The mesh node that a host name was seen to lead to. */
    private final Map<String, String> nodesByName = new HashMap<>();

    /** The most telling description of each dependency. */
    private final Map<Entity, SampledSpan.Peer> dependencies = new HashMap<>();

    private final Map<Entity, SortedSet<Entity>> called = new HashMap<>();
    private final Map<Entity, SortedSet<String>> nodes = new HashMap<>();
    private final Map<Entity, Entity> answering = new HashMap<>();
    private final Set<ServiceId> services = new HashSet<>();

    Entities(Sample sample) {
        add(sample);
    }

    /** What the baseline knows holds, because a fault changes who answers. */
    Entities(Entities baseline, Sample sample) {
        callees.putAll(baseline.callees);
        untraced.putAll(baseline.untraced);
        aliases.putAll(baseline.aliases);
        nodesByName.putAll(baseline.nodesByName);
        dependencies.putAll(baseline.dependencies);
        baseline.called.forEach((caller, places) -> called.put(caller, new TreeSet<>(places)));
        baseline.nodes.forEach((service, names) -> nodes.put(service, new TreeSet<>(names)));
        services.addAll(baseline.services);
        answering.putAll(baseline.answering);
        add(sample);
    }

    private void add(Sample sample) {
        List<SampledSpan> spans = sample.traces().stream().flatMap(List::stream).toList();
        List<SampledSpan> calls = spans.stream().filter(SampledSpan::isCall).toList();
        for (SampledSpan span : spans) {
            if (span.parent == null || span.isRequest()) {
                services.add(span.source.service);
                nodes.computeIfAbsent(span.place(), first -> new TreeSet<>()).add(span.source.node);
            }
        }
        calls.forEach(this::addAliases);
        addRoutes(calls);
        addUntraced(spans, calls);
        for (SampledSpan call : calls) {
            SampledSpan.Peer peer = call.peer;
            SampledSpan answer = call.answer();
            if (answer != null && peer.port() > 0) {
                answering.put(Entity.endpoint("", answer.source.node, peer.port()), answer.place());
            }
            if (!peer.host().isEmpty() && call.isUnanswered()) {
                dependencies.merge(
                        Entity.dependency(endpoint(peer)),
                        peer,
                        (a, b) -> a.system().isEmpty() && !b.system().isEmpty() ? b : a);
            }
        }
        for (SampledSpan span : spans) {
            SampledSpan parent = span.parent;
            if (span.isUnanswered()) {
                Entity callee = callee(span);
                if (callee.kind() == Entity.Kind.DEPENDENCY) {
                    dependencies.putIfAbsent(callee, span.peer);
                }
                addEdge(span.place(), callee);
            } else if (parent != null && span.isRequest()) {
                addEdge(parent.place(), span.place());
            }
        }
    }

    private void addEdge(Entity caller, Entity callee) {
        if (!caller.equals(callee)) {
            called.computeIfAbsent(caller, first -> new TreeSet<>()).add(callee);
        }
    }

    /** A name and the address that it resolved to are one endpoint. The name is kept, since more spans have it. */
    private void addAliases(SampledSpan call) {
        SampledSpan.Peer peer = call.peer;
        addAlias(peer, peer.alias(), peer.node());
        SampledSpan parent = call.parent;
        if (parent != null && parent.isCall() && parent.peer.port() == peer.port()) {
            addAlias(parent.peer, peer.alias().isEmpty() ? peer.host() : peer.alias(), peer.node());
        }
    }

    private void addAlias(SampledSpan.Peer named, String alias, String node) {
        if (named.host().isEmpty()) {
            return;
        }
        if (!node.isEmpty()) {
            nodesByName.putIfAbsent(named.host(), node);
        }
        String endpoint = named.host() + ":" + named.port();
        if (!alias.isEmpty() && !alias.equals(named.host()) && !aliases.containsKey(endpoint)) {
            aliases.putIfAbsent(alias + ":" + named.port(), endpoint);
        }
    }

    private void addRoutes(List<SampledSpan> calls) {
        Map<Route, Answers> found = new HashMap<>();
        for (SampledSpan call : calls) {
            SampledSpan answer = call.answer();
            if (answer != null || (call.kind == SpanKind.SPAN_KIND_CLIENT && call.isUnanswered() && !call.error)) {
                for (Route route : found.size() < ROUTES_MAX ? routes(call) : List.<Route>of()) {
                    Answers answers = found.computeIfAbsent(route, first -> new Answers());
                    answers.calls++;
                    if (answer != null) {
                        answers.byService.merge(answer.place(), 1, Integer::sum);
                    }
                }
            }
        }
        found.forEach((route, answers) -> {
            int answered = answers.byService.values().stream()
                    .mapToInt(Integer::intValue)
                    .sum();
            if (answers.byService.size() == 1 && 4 * answered >= answers.calls) {
                callees.putIfAbsent(route, answers.byService.keySet().iterator().next());
            }
        });
    }

    /** The most specific first. */
    private List<Route> routes(SampledSpan call) {
        String endpoint = endpoint(call.peer);
        Route exact = new Route(call.place(), call.operation + " " + call.peer.detail(), endpoint);
        return endpoint.isEmpty()
                ? List.of(exact)
                : List.of(exact, new Route(call.place(), "", endpoint), new Route(Entity.NONE, "", endpoint));
    }

    /** Finds such a callee by its name in the address, by its node and port, or by requests that begin and end together with the calls. */
    private void addUntraced(List<SampledSpan> spans, List<SampledSpan> calls) {
        NavigableMap<Long, SampledSpan> roots = new TreeMap<>();
        Map<String, Entity> spellings = new HashMap<>();
        for (SampledSpan span : spans) {
            if (span.parent == null && span.kind == SpanKind.SPAN_KIND_SERVER) {
                roots.put(span.startNanos, span);
                spellings.put(span.source.node + ":" + span.peer.port(), span.place());
                spellings.put(span.source.service.name().toLowerCase(Locale.ROOT), span.place());
            }
        }
        Map<String, List<SampledSpan>> byEndpoint = calls.stream()
                .filter(call -> call.peer.system().isEmpty()
                        && !call.peer.host().isEmpty()
                        && call.kind == SpanKind.SPAN_KIND_CLIENT
                        && call.isUnanswered()
                        && routes(call).stream().noneMatch(callees::containsKey))
                .collect(Collectors.groupingBy(call -> endpoint(call.peer)));
        byEndpoint.forEach((endpoint, same) -> {
            SampledSpan first = same.get(0);
            // A database often bears the name of its service, but an older node's name for it begins with its system.
            boolean plain = first.peer.name().equals(first.peer.address());
            Optional.ofNullable(spellings.get(endpoint))
                    .or(() -> Optional.ofNullable(
                            plain
                                    ? spellings.get(first.peer
                                            .address()
                                            .toLowerCase(Locale.ROOT)
                                            .split("\\.", 2)[0])
                                    : null))
                    .or(() -> plain ? pairedService(same, roots) : Optional.empty())
                    .filter(service -> !service.equals(first.place()))
                    .ifPresent(service -> untraced.putIfAbsent(endpoint, service));
        });
    }

    private static Optional<Entity> pairedService(List<SampledSpan> calls, NavigableMap<Long, SampledSpan> roots) {
        Map<Entity, Integer> pairs = new HashMap<>();
        for (SampledSpan call : calls) {
            roots.subMap(call.startNanos - PAIRING_NANOS, call.startNanos + PAIRING_NANOS).values().stream()
                    .filter(root -> root.durationNanos <= call.durationNanos
                            && call.durationNanos - root.durationNanos
                                    <= Math.min(PAIRING_NANOS, call.durationNanos / 2))
                    .map(SampledSpan::place)
                    .distinct()
                    .forEach(service -> pairs.merge(service, 1, Integer::sum));
        }
        return pairs.entrySet().stream()
                .filter(each ->
                        each.getValue() >= Math.max(CauseThresholds.TRACES_MIN, CauseThresholds.MOST * calls.size()))
                .max(Map.Entry.<Entity, Integer>comparingByValue().thenComparing(Map.Entry::getKey))
                .map(Map.Entry::getKey);
    }

    private String endpoint(SampledSpan.Peer peer) {
        return peer.host().isEmpty()
                ? peer.name()
                : aliases.getOrDefault(peer.host() + ":" + peer.port(), peer.host() + ":" + peer.port());
    }

    /** What the call goes to; the caller itself if nothing tells. */
    Entity callee(SampledSpan call) {
        SampledSpan answer = call.answer();
        if (answer != null) {
            return answer.place();
        }
        SampledSpan parent = call.parent;
        if (parent != null
                && !call.isRemoteChildOf(parent)
                && parent.isCall()
                && (parent.answer() != null || !parent.peer.host().isEmpty())) {
            return callee(parent);
        }
        for (Route route : routes(call)) {
            Entity usual = callees.get(route);
            if (usual != null) {
                return usual;
            }
        }
        String endpoint = endpoint(call.peer);
        if (endpoint.isEmpty()) {
            return call.place();
        }
        Entity service = untraced.get(endpoint);
        if (service != null) {
            return service;
        }
        String system = call.peer.system();
        List<Entity> sameSystem = !call.peer.host().isEmpty() || system.isEmpty()
                ? List.of()
                : dependencies.entrySet().stream()
                        .filter(each -> each.getValue().system().equals(system)
                                && !each.getValue().host().isEmpty())
                        .map(Map.Entry::getKey)
                        .toList();
        return sameSystem.size() == 1 ? sameSystem.get(0) : Entity.dependency(endpoint);
    }

    /** Whether calls like this one usually have a server span in their trace. */
    boolean isTraced(SampledSpan call) {
        return call.kind == SpanKind.SPAN_KIND_CLIENT && routes(call).stream().anyMatch(callees::containsKey);
    }

    /** The one dependency of a service that an error message names: by its address and port, or else by its system. */
    Optional<Entity> namedIn(String message, Entity service) {
        String text = message.toLowerCase(Locale.ROOT);
        List<Predicate<SampledSpan.Peer>> clues = List.of(
                peer -> hasWord(text, peer.address()) && hasWord(text, Integer.toString(peer.port())),
                peer -> !peer.system().isEmpty()
                        && (text.contains(peer.system()) || systemsIn(text).contains(peer.system())),
                peer -> hasWord(text, peer.address()));
        for (Predicate<SampledSpan.Peer> clue : clues) {
            List<Entity> named = calledBy(service).stream()
                    .filter(place -> clue.test(dependencies.getOrDefault(place, SampledSpan.Peer.NONE)))
                    .toList();
            if (named.size() == 1) {
                return Optional.of(named.get(0));
            }
        }
        return unrecorded(text, service);
    }

    /** A client library without instrumentation leaves no trace of its server but its errors. */
    private Optional<Entity> unrecorded(String text, Entity service) {
        List<String> systems = systemsIn(text);
        if (systems.size() != 1) {
            return Optional.empty();
        }
        String system = systems.get(0);
        Matcher port = PORT.matcher(text);
        List<Entity> known = dependencies.keySet().stream()
                .filter(place -> describe(place).system().equals(system))
                .toList();
        Entity place = known.size() == 1 ? known.get(0) : Entity.dependency(system);
        dependencies.putIfAbsent(
                place,
                new SampledSpan.Peer(
                        system, system, "", "", "", "", port.find() ? Integer.parseInt(port.group(1)) : 0, ""));
        addEdge(service, place);
        return Optional.of(place);
    }

    private static List<String> systemsIn(String text) {
        return Product.mentionedIn(text).stream()
                .filter(named -> named.role() == Product.Role.STORE)
                .filter(product -> product != Product.DATABASE)
                .map(product -> product.name().toLowerCase(Locale.ROOT))
                .toList();
    }

    private static boolean hasWord(String text, String word) {
        return word.length() > 1
                && Pattern.compile("(?<![\\w.])" + Pattern.quote(word.toLowerCase(Locale.ROOT)) + "(?!\\w)")
                        .matcher(text)
                        .find();
    }

    SortedSet<Entity> calledBy(Entity service) {
        return called.getOrDefault(service, Collections.emptySortedSet());
    }

    List<Entity> callersOf(Entity place) {
        return called.keySet().stream()
                .filter(caller -> calledBy(caller).contains(place))
                .sorted()
                .toList();
    }

    /** Whether requests of one place can reach the other. */
    boolean reaches(Entity from, Entity to) {
        Set<Entity> seen = new HashSet<>(List.of(from));
        Deque<Entity> open = new ArrayDeque<>(seen);
        while (!open.isEmpty()) {
            calledBy(open.remove()).stream().filter(seen::add).forEach(open::add);
        }
        return seen.contains(to);
    }

    /** Adds where services run, where they are called, and what they call. */
    void addTo(Facts facts) {
        nodes.forEach(
                (service, names) -> names.forEach(node -> facts.add(service, Edge.Kind.RUNS_ON, Entity.host(node), 0)));
        called.forEach((caller, places) -> places.forEach(callee -> facts.add(caller, Edge.Kind.CALLS, callee, 0)));
        answering.forEach((endpoint, service) -> facts.add(service, Edge.Kind.LISTENS_ON, endpoint, 0));
        dependencies.forEach((dependency, peer) -> facts.add(dependency, Edge.Kind.RESOLVES_TO, locate(peer), 0));
    }

    Set<Entity> services() {
        return nodes.keySet();
    }

    private Entity locate(SampledSpan.Peer peer) {
        boolean located = peer.port() > 0 && nodesByName.containsKey(peer.host());
        return Product.ofProgram(peer.system())
                .filter(product -> !located)
                .map(product -> Entity.product("", product))
                .orElseGet(() -> Entity.endpoint("", nodesByName.getOrDefault(peer.host(), peer.host()), peer.port()));
    }

    /** The mesh nodes on which it is known to run. */
    SortedSet<String> nodesOf(Entity place) {
        String node = nodesByName.get(describe(place).host());
        return node == null ? nodes.getOrDefault(place, Collections.emptySortedSet()) : new TreeSet<>(List.of(node));
    }

    List<Entity> servicesOn(String node) {
        return nodes.keySet().stream()
                .filter(service -> nodesOf(service).contains(node))
                .sorted()
                .toList();
    }

    Set<String> nodes() {
        return nodes.values().stream().flatMap(Set::stream).collect(Collectors.toCollection(TreeSet::new));
    }

    SampledSpan.Peer describe(Entity dependency) {
        return dependencies.getOrDefault(dependency, SampledSpan.Peer.NONE);
    }

    /** For people. */
    String name(Entity place) {
        if (place.isService()) {
            return place.service().nameAmong(services);
        }
        SampledSpan.Peer peer = dependencies.get(place);
        if (peer == null) {
            return Phrases.name(place.key());
        }
        boolean port = peer.system().isEmpty()
                && peer.name().equals(peer.address())
                && peer.port() > 0
                && peer.port() != 80
                && peer.port() != 443;
        if (nodesByName.containsKey(peer.host()) && !peer.system().isEmpty()) {
            return Phrases.name(peer.system() + " on " + nodesByName.get(peer.host()));
        }
        return Phrases.name(peer.name() + (port ? ":" + peer.port() : ""));
    }
}
