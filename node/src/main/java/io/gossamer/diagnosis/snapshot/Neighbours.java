package io.gossamer.diagnosis.snapshot;

import io.gossamer.proto.MeshSnapshot.Component;
import io.gossamer.text.HostNames;
import io.gossamer.topology.Entity;
import io.gossamer.topology.Mentions;
import io.gossamer.topology.Observation;
import io.gossamer.topology.Observation.Kind;
import io.gossamer.topology.OutsideNames;
import io.gossamer.topology.Product;
import io.gossamer.topology.SiteView;
import io.gossamer.topology.Topology;
import io.gossamer.topology.WorkloadName;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The components around one victim: what each may call, and what was observed of it. Identity is settled here. For one thread. */
public final class Neighbours {
    private static final int COMPONENTS_MAX = 200;

    /**
     * An observation with its ends resolved.
     *
     * @param callee the other component that it involves
     * @param ofCall whether it is a message about a call that went wrong
     */
    public record Sighting(Component subject, Optional<Component> callee, Observation seen, boolean ofCall) {}

    /** Where the victim's trouble shows. */
    public final List<Component> starts;

    public final List<Sighting> sightings = new ArrayList<>();

    private final Map<Component, Set<Component>> dependencies = new LinkedHashMap<>();
    private final Map<Component, Set<Component>> unclaimed = new HashMap<>();
    private final Set<Component> ofOtherSites = new HashSet<>();
    private final Topology topology;
    private final SiteView site;
    private final Map<Entity, Component> components = new HashMap<>();
    private final Map<Component, Entity> entities = new HashMap<>();

    public Neighbours(Topology topology, Entity victim) {
        this.topology = topology;
        site = new SiteView(topology, victim);
        List<Entity> first = topology.starts(victim);
        starts = first.stream().map(this::component).distinct().toList();
        Set<Entity> seen = new LinkedHashSet<>();
        // Programs beside the requests' way count too, such as workers, jobs and name servers, but not other
        // applications.
        Deque<Entity> open = new ArrayDeque<>(first);
        Set<Entity> upstreams = site.otherUpstreams();
        upstreams.forEach(upstream -> ofOtherSites.add(component(upstream)));
        Predicate<Entity> related = other -> !upstreams.contains(other)
                && first.stream().noneMatch(start -> WorkloadName.areOfTwoNamespaces(start.name(), other.name()));
        topology.observations()
                .flatMap(each -> topology.resolve(each.entity()).stream())
                .filter(related)
                .forEach(open::add);
        while (!open.isEmpty() && seen.size() < COMPONENTS_MAX) {
            Entity entity = open.removeFirst();
            if (seen.add(entity)) {
                visit(entity).stream()
                        .filter(callee -> !entity.is(Entity.Kind.HOST) || related.test(callee))
                        .forEach(open::addFirst);
            }
        }
    }

    /** Returns what it calls. */
    private List<Entity> visit(Entity entity) {
        List<Entity> callees = new ArrayList<>(site.calledBy(entity));
        if (site.onlyMeasures(entity)) {
            callees.addAll(topology.calledAs(site.symptom()));
        } else if (runsCode(entity) && !topology.isContainer(entity)) {
            // A log or a directory of settings whose program is unknown may be this one's.
            topology.unclaimedOn(entity.node()).stream()
                    .filter(each -> each.is(Kind.CHANGED) || !has(entity, Kind.LOGS))
                    .forEach(each -> {
                        callees.add(each.entity());
                        unclaimed
                                .computeIfAbsent(component(entity), first -> new LinkedHashSet<>())
                                .add(component(each.entity()));
                    });
        }
        Set<Component> own = dependencies.computeIfAbsent(component(entity), first -> new LinkedHashSet<>());
        callees.forEach(callee -> own.add(component(callee)));
        List<Observation> about = site.about(entity).toList();
        for (Observation seen : about) {
            boolean ofCall = seen.isMessage()
                    && about.stream()
                            .anyMatch(each ->
                                    each.is(Kind.CALL_FAILS) && each.quotation().equals(seen.quotation()));
            Optional<Entity> callee = callee(entity, seen, ofCall);
            callee.ifPresent(callees::add);
            sightings.add(new Sighting(component(entity), callee.map(this::component), seen, ofCall));
        }
        return callees;
    }

    public static boolean runsCode(Entity entity) {
        return entity.is(Entity.Kind.INSTANCE)
                && (entity.role() == Product.Role.APPLICATION || entity.role() == Product.Role.WEB_SERVER);
    }

    /** A store that names a product speaks of itself, and an address in an ordinary error may be a client's. */
    private Optional<Entity> callee(Entity author, Observation seen, boolean ofCall) {
        return seen
                .pointsAt()
                .filter(other -> !seen.is(Kind.CHANGED, Kind.CLOSED, Kind.MOVED, Kind.LOCKED, Kind.CONNECTED))
                .filter(other -> author.role() != Product.Role.STORE || !other.is(Entity.Kind.PRODUCT))
                .or(() -> ofCall ? Mentions.in(seen.quotation(), author, topology) : Optional.empty())
                .stream()
                .flatMap(other -> topology.workloadNamed(author, other)
                        .map(Stream::of)
                        .orElseGet(() -> topology.resolve(author, other).stream())
                        .map(server -> seen.is(Kind.REFUSED) && onlySeemsToBe(other, server) ? other : server))
                .filter(other -> !other.equals(author) && !other.is(Entity.Kind.PRODUCT))
                .filter(other -> !seen.is(Kind.ERROR, Kind.LIMIT)
                        || ofCall
                        || !HostNames.isAddress(other.name())
                        || other.product().isPresent()
                        || topology.calledBy(author).contains(other)
                        || topology.calledBy(Entity.host(author.node())).contains(other))
                .findFirst();
    }

    /** An address that refuses connections may be a wrong one, if its server is well and is known by another name or port. */
    private boolean onlySeemsToBe(Entity address, Entity server) {
        List<Integer> ports = topology.listenedOn(server).stream()
                .map(Entity::port)
                .filter(port -> port > 0)
                .toList();
        return address.port() > 0
                && (!topology.aliased(address).isEmpty() || !(ports.isEmpty() || ports.contains(address.port())))
                && !has(Entity.host(server.node()), Kind.LOST)
                && Stream.of(
                                Kind.STOPPED,
                                Kind.CLOSED,
                                Kind.STARTED,
                                Kind.CRASHED,
                                Kind.HALTED,
                                Kind.MISROUTED,
                                Kind.UNREADY)
                        .noneMatch(kind -> has(server, kind));
    }

    public Component component(Entity entity) {
        return components.computeIfAbsent(entity, first -> {
            Component component = Component.newBuilder()
                    .setName(entity.is(Entity.Kind.INSTANCE) ? nameOf(entity) : OutsideNames.label(entity, topology))
                    .setNode(
                            entity.is(Entity.Kind.ENDPOINT)
                                    ? topology.hostOf(entity).orElse("")
                                    : entity.node())
                    .build();
            entities.putIfAbsent(component, entity);
            return component;
        });
    }

    /** A program that is known only by its language takes the name of its service. */
    private String nameOf(Entity program) {
        List<Entity> services = Product.isRuntime(program.name()) ? topology.servicesOf(program) : List.of();
        return services.stream().map(Entity::name).distinct().count() == 1
                ? services.getFirst().name()
                : program.name();
    }

    /** The entity from which a component of this neighbourhood was made. */
    public Optional<Entity> entity(Component component) {
        return Optional.ofNullable(entities.get(component));
    }

    /** What it is known or likely to call. */
    public Set<Component> dependenciesOf(Component caller) {
        return dependencies.getOrDefault(caller, Set.of());
    }

    /** The logs and directories of settings on its host whose program is unknown. */
    public Set<Component> unclaimedFor(Component program) {
        return unclaimed.getOrDefault(program, Set.of());
    }

    public boolean isUnclaimed(Component component) {
        return unclaimed.values().stream().anyMatch(each -> each.contains(component));
    }

    /** Behind a server with several sites, only an access log that names the upstream tells which one the victim's requests reach. */
    public boolean surelyCalls(Component caller, Component callee) {
        return entity(caller)
                .filter(own -> site.otherSites(own).isEmpty()
                        || !topology.calledBy(site.symptom()).isEmpty()
                        || dependenciesOf(caller).stream()
                                        .map(Component::getName)
                                        .distinct()
                                        .count()
                                == 1)
                .filter(own -> !isMeasured(caller)
                        || entity(callee)
                                .filter(topology.sureReach(List.of(own))::contains)
                                .isPresent())
                .isPresent();
    }

    /** Whether it belongs to another application: by its namespace, or because only other sites of the victim's server reach it. */
    boolean isForeign(Component component) {
        return ofOtherSites.contains(component)
                || (!dependencies.containsKey(component)
                        && starts.stream()
                                .anyMatch(start ->
                                        WorkloadName.areOfTwoNamespaces(start.getName(), component.getName())));
    }

    /** Whether calls of its host whose program is unknown may be its own. */
    public boolean mayCall(Component caller, Component callee) {
        return dependenciesOf(caller).contains(callee)
                || ((callee.getNode().isEmpty() || isNameServer(callee))
                        && entity(callee)
                                .flatMap(other ->
                                        entity(caller).filter(own -> topology.isCalledOnlyByOthers(other, own)))
                                .isEmpty());
    }

    /** Whether the calls of its host are measured. */
    public boolean isMeasured(Component component) {
        return has(Entity.host(component.getNode()), Kind.MEASURED);
    }

    /** A rollout or a scale-down takes a workload off one node. */
    public boolean runsElsewhere(Component workload) {
        return WorkloadName.hasNamespace(workload.getName())
                && topology.servers().stream()
                        .anyMatch(other -> other.name().equals(workload.getName()) && !has(other, Kind.STOPPED));
    }

    /** Whether it only passes requests on. */
    public boolean relays(Component component) {
        return entity(component)
                .filter(each -> each.is(Entity.Kind.TARGET)
                        || each.is(Entity.Kind.INSTANCE)
                                && (each.role() == Product.Role.PROXY
                                        || each.role() == Product.Role.WEB_SERVER
                                        || Product.PGBOUNCER.isNameOf(each.name())))
                .isPresent();
    }

    /** Whether its host's connections have been sampled often enough to tell who waits. */
    public boolean isSampled(Component component) {
        return has(Entity.host(component.getNode()), Kind.SAMPLED);
    }

    /** Whether its log or its spans are read. */
    public boolean isHeard(Component program) {
        return entity(program)
                .filter(own -> topology.isTraced(own)
                        || topology.about(own).stream().anyMatch(seen -> seen.is(Kind.LOGS) || seen.isMessage()))
                .isPresent();
    }

    /** Whether its calls would show it if they were held up. */
    public boolean showsWaits(Component caller) {
        return isSampled(caller)
                && !relays(caller)
                && entity(caller).filter(topology::isTraced).isEmpty();
    }

    private boolean has(Entity entity, Kind kind) {
        return topology.about(entity).stream().anyMatch(seen -> seen.is(kind));
    }

    public boolean isNameServer(Component component) {
        return entity(component)
                .filter(topology.serversAt(Product.DNS_PORT)::contains)
                .isPresent();
    }

    /** Whether it is a server on one of the others' hosts, or a client of theirs that keeps a log. A client without one may have finished. */
    public boolean isBeside(Component program, Set<Component> others) {
        return entity(program)
                .filter(own -> isJob(program)
                        ? (has(own, Kind.LOGS) || topology.isContainer(own))
                                && !Collections.disjoint(dependenciesOf(program), others)
                        : others.stream()
                                .anyMatch(other -> other.getNode().equals(own.node())
                                        && !WorkloadName.areApart(other.getName(), own.name())))
                .isPresent();
    }

    /** Whether a program is known to be behind it, and not only an address or a name. */
    public boolean isProgram(Component component) {
        return entity(component).filter(each -> each.is(Entity.Kind.INSTANCE)).isPresent();
    }

    /** Whether it is a program that serves nobody. */
    public boolean isJob(Component component) {
        return isProgram(component)
                && entity(component).map(topology::listenedOn).orElse(List.of()).isEmpty();
    }

    /** Whether the victim's trouble is only measured at this caller, so that the caller's other calls do not concern it. */
    public boolean onlyMeasures(Component caller) {
        return entity(caller).filter(site::onlyMeasures).isPresent();
    }

    public Topology topology() {
        return topology;
    }
}
