package io.gossamer.diagnosis.snapshot;

import io.gossamer.proto.MeshSnapshot.Component;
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
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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

    public final Map<Component, Set<Component>> dependencies = new LinkedHashMap<>();
    public final List<Sighting> sightings = new ArrayList<>();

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
        topology.observations()
                .flatMap(each -> topology.resolve(each.entity()).stream())
                .filter(other ->
                        first.stream().noneMatch(start -> WorkloadName.areOfTwoNamespaces(start.name(), other.name())))
                .forEach(open::add);
        while (!open.isEmpty() && seen.size() < COMPONENTS_MAX) {
            Entity entity = open.removeFirst();
            if (seen.add(entity)) {
                visit(entity).forEach(open::addFirst);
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
            topology.unclaimedOn(entity.node()).forEach(each -> callees.add(each.entity()));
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

    private static boolean runsCode(Entity entity) {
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
                        .orElseGet(() -> topology.resolve(author, other).stream()))
                .filter(other -> !other.equals(author) && !other.is(Entity.Kind.PRODUCT))
                .filter(other -> !seen.is(Kind.ERROR, Kind.LIMIT)
                        || ofCall
                        || other.is(Entity.Kind.INSTANCE)
                        || other.product().isPresent()
                        || topology.calledBy(author).contains(other))
                .findFirst();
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
