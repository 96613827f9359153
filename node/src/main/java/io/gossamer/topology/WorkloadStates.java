package io.gossamer.topology;

import io.gossamer.proto.WorkloadSample;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** What a container platform states at one moment. It depends on no incident, so that it can be recorded and replayed. Not thread-safe. */
@NullMarked
public final class WorkloadStates implements Source {
    /** Edges, and observations that keep their own onset. */
    public final Facts facts = new Facts();

    /** Observations that count only if they began during the incident. */
    public final Facts events = new Facts();

    /** Observations that are new in any incident. Between two restarts, for example, the last crash may be minutes old. */
    public final Facts standing = new Facts();

    /** Observations of every instance that has the entity's name, on any node. */
    public final Facts outages = new Facts();

    private final long atMillis;

    public WorkloadStates(long atMillis) {
        this.atMillis = atMillis;
    }

    public static WorkloadStates of(WorkloadSample sample) {
        WorkloadStates states = new WorkloadStates(sample.getAtMillis());
        states.facts.addAll(sample.getFacts(), states.atMillis);
        states.events.addAll(sample.getEvents(), states.atMillis);
        states.standing.addAll(sample.getStanding(), states.atMillis);
        states.outages.addAll(sample.getOutages(), states.atMillis);
        return states;
    }

    public long atMillis() {
        return atMillis;
    }

    public WorkloadSample toSample() {
        return WorkloadSample.newBuilder()
                .setAtMillis(atMillis)
                .setFacts(facts.toPart(atMillis))
                .setEvents(events.toPart(atMillis))
                .setStanding(standing.toPart(atMillis))
                .setOutages(outages.toPart(atMillis))
                .build();
    }

    /** What held at that moment is taken to hold still. */
    @Override
    public void observe(Inquiry inquiry, Facts into) {
        long now = inquiry.nowMillis();
        facts.edges.forEach(edge ->
                into.add(edge.from(), edge.kind(), edge.to(), edge.lastMillis() == atMillis ? now : edge.lastMillis()));
        facts.observations.forEach(seen -> into.add(copy(seen, seen.entity(), seen.onsetMillis(), now)));
        events.observations.stream()
                .filter(seen -> seen.onsetMillis() >= inquiry.sinceMillis())
                .forEach(seen -> into.add(copy(seen, seen.entity(), seen.onsetMillis(), now)));
        standing.observations.forEach(seen -> into.add(copy(
                seen,
                seen.entity(),
                seen.onsetMillis() == 0 ? inquiry.onsetMillis() : Math.max(seen.onsetMillis(), inquiry.sinceMillis()),
                now)));
        Map<String, List<Entity>> instances = into.instances().stream()
                .collect(Collectors.groupingBy(instance -> WorkloadName.labelOf(instance.name())));
        outages.observations.forEach(seen -> instances
                .getOrDefault(seen.entity().name(), List.of())
                .forEach(instance -> into.add(copy(seen, instance, seen.onsetMillis(), now))));
    }

    private static Observation copy(Observation seen, Entity entity, long onsetMillis, long lastMillis) {
        return new Observation(
                entity,
                seen.kind(),
                onsetMillis,
                lastMillis,
                seen.value(),
                seen.usual(),
                seen.quotation(),
                seen.pointsAt());
    }
}
