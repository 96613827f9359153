package io.gossamer.diagnosis.cause;

import io.gossamer.topology.Entity;
import io.gossamer.topology.SiteView;
import io.gossamer.topology.Topology;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;

/**
 * Where the victim of a symptom lies in the topology.
 *
 * @param own the programs or endpoints that it stands for
 * @param likely those and all that its requests may reach
 * @param sure what it reaches by calls whose caller is known
 */
public record Reach(Set<Entity> own, Set<Entity> likely, Set<Entity> sure) {
    public static final Reach UNKNOWN = new Reach(Set.of(), Set.of(), Set.of());

    public static Reach of(Entity victim, Topology topology) {
        SiteView view = new SiteView(topology, victim);
        Set<Entity> own = new HashSet<>(view.isOfCalls() ? topology.calledAs(victim) : topology.starts(victim));
        own.add(victim);
        Set<Entity> sure = view.sureReach();
        sure.addAll(topology.sureReach(own));
        return new Reach(own, view.isOfCalls() ? sure : view.reach(), sure);
    }

    public boolean leadsTo(Reach other) {
        return !Collections.disjoint(likely, other.own) || !Collections.disjoint(sure, other.own);
    }
}
