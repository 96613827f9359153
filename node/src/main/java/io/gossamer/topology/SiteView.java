package io.gossamer.topology;

import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What concerns one symptom. At a server with several sites, the failures and the upstreams of its other sites do not. At a caller that
 * measures the symptom, its other callees do not.
 */
public record SiteView(Topology topology, Entity symptom) {
    private static final Set<Observation.Kind> OF_CALLS = EnumSet.of(
            Observation.Kind.TURNED_AWAY,
            Observation.Kind.REJECTED,
            Observation.Kind.BAD_STATUS,
            Observation.Kind.WAITS,
            Observation.Kind.KEEPS_OPEN,
            Observation.Kind.REFUSED,
            Observation.Kind.UNANSWERED,
            Observation.Kind.UNRESOLVED,
            Observation.Kind.LOOKS_UP,
            Observation.Kind.CALLS_STOPPED);

    /** Calls are dated by their window, so a smaller difference tells nothing. */
    private static final long CLOSER_MILLIS = 3_000;

    /** What its requests can reach. */
    public Set<Entity> reach() {
        List<Entity> servers = topology.resolve(symptom);
        List<Entity> starts = topology.starts(symptom);
        if (isOfCalls()) {
            Set<Entity> reach = new HashSet<>(starts);
            Stream.concat(starts.stream().filter(start -> !onlyMeasures(start)), topology.calledAs(symptom).stream())
                    .forEach(callee -> reach.addAll(topology.reach(callee)));
            return reach;
        }
        if (servers.stream().allMatch(server -> otherSites(server).isEmpty())) {
            return topology.reach(symptom);
        }
        Set<Entity> reach = new HashSet<>(servers);
        servers.stream()
                .flatMap(server -> calledBy(server).stream())
                .forEach(callee -> reach.addAll(topology.reach(callee)));
        return reach;
    }

    public boolean isOfCalls() {
        return topology.starts(symptom).stream().anyMatch(this::onlyMeasures);
    }

    /** What it is known to involve, without guessing who makes a host's calls. A host, or all outside clients, are not one caller. */
    public Set<Entity> sureReach() {
        List<Entity> starts = topology.starts(symptom);
        Set<Entity> reach = topology.sureReach(Stream.concat(
                        starts.stream().filter(start -> !onlyMeasures(start)), topology.calledAs(symptom).stream())
                .toList());
        starts.stream().filter(start -> start.is(Entity.Kind.INSTANCE)).forEach(reach::add);
        return reach;
    }

    public Stream<Observation> about(Entity entity) {
        Stream<Observation> all = withoutOtherCalls(entity, topology.about(entity).stream());
        List<Entity> others = otherSites(entity);
        return others.isEmpty()
                ? all
                : all.filter(each -> !(each.is(Observation.Kind.FAILING) && others.contains(each.entity()))
                        && each.pointsAt().stream()
                                .flatMap(callee -> topology.resolve(callee).stream())
                                .noneMatch(callee -> servesOnlyOthers(entity, callee)));
    }

    public List<Entity> calledBy(Entity entity) {
        boolean measures = onlyMeasures(entity);
        return topology.calledBy(entity).stream()
                .filter(callee -> !servesOnlyOthers(entity, callee))
                .filter(callee -> !measures || topology.calledAs(symptom).contains(callee))
                .toList();
    }

    /** Whether the symptom is about the calls of this caller, and not about the caller itself. */
    public boolean onlyMeasures(Entity caller) {
        return symptom.isService()
                && !topology.calledAs(symptom).isEmpty()
                && topology.starts(symptom).contains(caller)
                && !topology.calledAs(symptom).contains(caller)
                && !topology.resolve(symptom).contains(caller);
    }

    /** A message may call the symptom's server by a name that is not known, so it is left out only if it names another program. */
    public Stream<Observation> withoutOtherCalls(Entity caller, Stream<Observation> observations) {
        if (!onlyMeasures(caller)) {
            return observations;
        }
        List<Entity> called = topology.calledAs(symptom);
        return observations.filter(seen -> {
            List<Entity> named = seen.pointsAt().stream()
                    .flatMap(other -> topology.resolve(caller, other).stream())
                    .toList();
            boolean ofCall = seen.isMessage()
                    ? named.stream().anyMatch(other -> other.is(Entity.Kind.INSTANCE) && !other.equals(caller))
                    : !named.isEmpty() && OF_CALLS.contains(seen.kind());
            return !ofCall || !Collections.disjoint(named, called);
        });
    }

    /** Empty unless the symptom is that of one of this server's sites. */
    public List<Entity> otherSites(Entity server) {
        return symptom.isService()
                        && !topology.isTraced(symptom)
                        && topology.resolve(symptom).contains(server)
                ? topology.servicesOf(server).stream()
                        .filter(site -> !site.name().equals(symptom.name()))
                        .toList()
                : List.of();
    }

    /** The upstreams that only the other sites of its servers reach. */
    public Set<Entity> otherUpstreams() {
        Set<Entity> upstreams = new HashSet<>();
        topology.resolve(symptom)
                .forEach(server -> topology.calledBy(server).stream()
                        .filter(callee -> servesOnlyOthers(server, callee))
                        .forEach(upstreams::add));
        upstreams.removeAll(reach());
        return upstreams;
    }

    /** An access log that names the upstream tells it. Otherwise a failing site has the upstream whose calls began to fail closest to it. */
    private boolean servesOnlyOthers(Entity server, Entity callee) {
        List<Entity> others = otherSites(server);
        List<Entity> own = topology.calledBy(symptom);
        if (!own.isEmpty()) {
            return !own.contains(callee)
                    && others.stream().anyMatch(site -> topology.calledBy(site).contains(callee));
        }
        return !others.isEmpty()
                && apartMillis(symptom, server, callee).stream()
                        .anyMatch(apart -> others.stream()
                                        .flatMapToLong(site -> apartMillis(site, server, callee).stream())
                                        .anyMatch(closer -> closer + CLOSER_MILLIS < apart)
                                && topology.calledBy(server).stream()
                                        .flatMapToLong(other -> apartMillis(symptom, server, other).stream())
                                        .anyMatch(closer -> closer + CLOSER_MILLIS < apart));
    }

    /** Between a site's first failure and that of the server's calls to an upstream. A site notices a wait too late to tell by that. */
    private OptionalLong apartMillis(Entity site, Entity server, Entity upstream) {
        return topology.about(server).stream()
                .filter(call -> call.is(
                                Observation.Kind.BAD_STATUS, Observation.Kind.REFUSED, Observation.Kind.TURNED_AWAY)
                        && call.pointsAt().stream()
                                .anyMatch(callee -> topology.resolve(callee).contains(upstream)))
                .flatMapToLong(call -> topology.about(server).stream()
                        .filter(seen -> seen.is(Observation.Kind.FAILING)
                                && seen.entity().equals(site))
                        .mapToLong(failing -> Math.abs(failing.onsetMillis() - call.onsetMillis())))
                .min();
    }
}
