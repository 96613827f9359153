package io.gossamer.sim.watch;

import com.google.protobuf.ByteString;
import io.gossamer.model.NodeId;
import io.gossamer.sim.SimNode;
import io.gossamer.sim.SimWitness;
import io.gossamer.sim.Simulation;
import io.gossamer.swim.MembershipEvent;
import io.gossamer.swim.Swim;
import io.gossamer.wire.record.MemberRecord;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * What must hold whatever happens, looked at from outside after every step of a node; throws IllegalStateException at the
 * first break.
 *
 * <ul>
 *   <li>nobody knows an incarnation of a member that its own process has not signed, and none goes back
 *   <li>a member that was dead comes back with a higher incarnation only
 *   <li>nobody signs an accusation of itself, nor of whom it does not observe by a ring computed here
 *   <li>every queue and table is within its limit
 *   <li>the link-state rows held of an origin never go back
 * </ul>
 *
 * <p>Limits are looked at after every step, and a member when it is said to have joined, died or returned. All that is held of all members is
 * gone through in every step of a small mesh; in a larger one every so many steps of a node, since it has as many entries as there are nodes,
 * and above {@value #EVERY_NODE_MAX} nodes not at every node.
 */
public final class Invariants implements SimWitness {
    private static final int SMALL_MAX = 64;
    private static final int STEPS_PER_MEMBER = 4;
    private static final int EVERY_NODE_MAX = 1_000;

    /** As the machine has them: four classes of news of a member each; some thousand floors at least; and so on. */
    private static final int NEWS_CLASSES = 4;

    private static final int FLOORS_MIN = 4_096;
    private static final int RELAYS_MAX = 256;
    private static final int EXCHANGES_MAX = 8;

    private final Simulation simulation;
    private final Optional<SimNode> liar;
    private final Map<NodeId, Long> highestSigned = new HashMap<>();
    private final Map<SimNode, Seen> seen = new HashMap<>();
    private long steps;

    /** What one boot of a node showed so far. */
    private static final class Seen {
        private final int boot;
        private final Map<NodeId, Swim.Held> held = new HashMap<>();
        private final Map<NodeId, Long> diedAt = new HashMap<>();
        private int steps;

        Seen(int boot) {
            this.boot = boot;
        }
    }

    public Invariants(Simulation simulation) {
        this(simulation, Optional.empty());
    }

    /** Of a mesh in which this one lies: what it says of itself and of members that never were is its own affair. */
    public Invariants(Simulation simulation, SimNode liar) {
        this(simulation, Optional.of(liar));
    }

    private Invariants(Simulation simulation, Optional<SimNode> liar) {
        this.simulation = simulation;
        this.liar = liar;
        // It may begin when the mesh has run for a while.
        simulation
                .running()
                .forEach(node ->
                        highestSigned.put(node.id(), node.swim().record().incarnation()));
        simulation.witness(this);
    }

    private boolean isLiar(SimNode node) {
        return liar.isPresent() && liar.get() == node;
    }

    @Override
    public void onSigned(SimNode node, ByteString content) {
        if (isLiar(node)) {
            return;
        }
        if (content.size() == AccusedObservers.CONTENT_BYTES && content.byteAt(0) == 'a') {
            AccusedObservers.check(simulation, node, content);
        }
    }

    @Override
    public void onEvent(SimNode node, MembershipEvent event) {
        if (event instanceof MembershipEvent.SelfChanged changed) {
            signed(node, changed.record());
        } else if (event instanceof MembershipEvent.Died died) {
            look(node, seen(node), died.member());
            seen(node).diedAt.put(died.member(), node.swim().held(died.member()).incarnation());
        } else if (event instanceof MembershipEvent.Returned returned) {
            cameBack(node, returned.member());
        } else if (event instanceof MembershipEvent.Joined joined) {
            // A dead member that was let go of is new to the table when it speaks up.
            cameBack(node, joined.member());
        }
    }

    private void cameBack(SimNode node, NodeId member) {
        Long dead = seen(node).diedAt.remove(member);
        long now = node.swim().held(member).incarnation();
        look(node, seen(node), member);
        require(dead == null || Long.compareUnsigned(now, dead) > 0, node, "a dead incarnation came back");
    }

    private void signed(SimNode node, MemberRecord record) {
        Long highest = highestSigned.get(record.id());
        require(
                highest == null || Long.compareUnsigned(record.incarnation(), highest) > 0,
                node,
                "it signed an incarnation that is not above its last");
        highestSigned.put(record.id(), record.incarnation());
    }

    @Override
    public void onStep(SimNode node) {
        steps++;
        Swim swim = node.swim();
        Swim.Load load = swim.load();
        int members = Math.max(1, load.members());
        require(members <= simulation.settings().swim().membersMax(), node, "more members than the limit");
        require(load.waitingNews() <= NEWS_CLASSES * (members + load.floors()), node, "more broadcasts than subjects");
        require(load.floors() <= Math.max(FLOORS_MIN, members + 1), node, "more floors than the limit");
        require(load.relays() <= RELAYS_MAX, node, "more relays than the limit");
        require(load.exchanges() <= EXCHANGES_MAX, node, "more exchanges than the limit");
        require(load.rows() <= members, node, "more rows than members");
        require(liar.isPresent() || load.members() <= highestSigned.size() + 1, node, "a member that never existed");
        Seen here = seen(node);
        if (here.steps++ == 0) {
            highestSigned.merge(
                    swim.self(), swim.record().incarnation(), (a, b) -> Long.compareUnsigned(a, b) > 0 ? a : b);
        }
        if (members <= SMALL_MAX || here.steps % (STEPS_PER_MEMBER * members) == 0 && isLookedAt(node)) {
            look(node, here);
        }
    }

    /** What is kept of all views together has its limit. */
    private boolean isLookedAt(SimNode node) {
        long nodes = simulation.nodes().size();
        return node.index() % Math.max(1, nodes * nodes / (EVERY_NODE_MAX * EVERY_NODE_MAX)) == 0;
    }

    private void look(SimNode node, Seen here) {
        highestSigned.keySet().forEach(member -> look(node, here, member));
    }

    private void look(SimNode node, Seen here, NodeId member) {
        Swim.Held held = node.swim().held(member);
        boolean isLie = liar.isPresent() && (member.equals(liar.get().id()) || !highestSigned.containsKey(member));
        if (held.incarnation() == 0 || isLie) {
            return; // not known here, or let go of: a later one is judged by its floor
        }
        Swim.Held before = here.held.get(member);
        // None is held of who has published none, or was let go of: then the last one counts.
        long newestRow = held.rowOrder() == 0 && before != null ? before.rowOrder() : held.rowOrder();
        here.held.put(member, new Swim.Held(held.incarnation(), newestRow));
        if (Long.compareUnsigned(held.incarnation(), highestSigned.getOrDefault(member, 0L)) > 0) {
            throw broken(node, "it knows an incarnation of " + name(member) + " that was never signed");
        }
        if (before != null && Long.compareUnsigned(held.incarnation(), before.incarnation()) < 0) {
            throw broken(node, "the incarnation of " + name(member) + " decreased");
        }
        if (before != null && Long.compareUnsigned(newestRow, before.rowOrder()) < 0) {
            throw broken(node, "the row of " + name(member) + " was replaced by an older one");
        }
    }

    private String name(NodeId member) {
        return simulation.node(member).map(SimNode::name).orElse(member.shortText());
    }

    private Seen seen(SimNode node) {
        Seen present = seen.get(node);
        if (present == null || present.boot != node.boot()) {
            present = new Seen(node.boot());
            seen.put(node, present);
        }
        return present;
    }

    static void require(boolean holds, SimNode node, String broken) {
        if (!holds) {
            throw broken(node, broken);
        }
    }

    /** Words are made only where something is broken: this runs after every step. */
    private static IllegalStateException broken(SimNode node, String what) {
        return new IllegalStateException(node + ": " + what);
    }

    /** How many steps were looked at. */
    public long steps() {
        return steps;
    }
}
