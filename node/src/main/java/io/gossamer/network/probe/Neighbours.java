package io.gossamer.network.probe;

import io.gossamer.config.GossamerConfig;
import io.gossamer.model.LinkState;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.network.measure.OwnLink;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * Whom this node measures: whom the plan names, and where that cannot be everybody a few others in turn, its guests. One thread calls {@link #follow}.
 */
public final class Neighbours {
    private static final long LOOK_NANOS = 60_000_000_000L;

    /** Of the links that a node has by the plan one in so many comes on top. */
    private static final int SHARE = 10;

    private final GossamerConfig.Probe config;
    private final LinkMeter meter;
    private final Rotation rotation;
    private final OwnPlan plan;
    private Optional<OwnPlan.Part> followed = Optional.empty();
    private Set<NodeId> guests = Set.of();
    private long lookedNanos;

    public Neighbours(NodeId self, GossamerConfig.Probe config, LinkMeter meter, RandomGenerator random) {
        this.plan = new OwnPlan(self);
        this.config = config;
        this.meter = meter;
        this.rotation = new Rotation(guests(config.degreeMax()), random);
    }

    /** How many at a time, beside so many links by the plan. */
    static int guests(int degreeMax) {
        return Math.max(1, degreeMax / SHARE);
    }

    /** Call often: nearly always nothing has changed. */
    public void follow(long nowNanos, MembershipView view) {
        OwnPlan.Part now = plan.of(nowNanos, view, config);
        boolean isNew = followed.filter(now::equals).isEmpty();
        if (!isNew && nowNanos - lookedNanos < LOOK_NANOS) {
            return;
        }
        lookedNanos = nowNanos;
        followed = Optional.of(now);
        Set<NodeId> unwell = new HashSet<>();
        meter.ownLinks().stream()
                .filter(link -> !isWell(link))
                .forEach(link -> unwell.add(link.link().to()));
        Set<NodeId> before = guests;
        guests = rotation.next(nowNanos, leftOut(now, view), guest -> !unwell.contains(guest));
        if (isNew || !guests.equals(before)) {
            meter.follow(now, targets(guests, view));
        }
    }

    /** Where everybody probes everybody, who is not in the plan yet will be at once. */
    private List<NodeId> leftOut(OwnPlan.Part part, MembershipView view) {
        return view.members().size() <= config.fullMeshMax() ? List.of() : part.leftOut(view);
    }

    /** How many the plan has this node probe. Any thread. */
    public int planned(long nowNanos, MembershipView view) {
        return plan.of(nowNanos, view, config).targets().size();
    }

    private static List<ProbeTarget> targets(Set<NodeId> guests, MembershipView view) {
        return guests.stream()
                .flatMap(guest -> view.member(guest).stream())
                .map(member -> new ProbeTarget(member.id(), member.profile().stamp()))
                .toList();
    }

    /** Of this node's links those that all are told of: of its guests only who is not well, for a row goes to everybody. */
    public List<OwnLink> told() {
        List<OwnLink> links = meter.ownLinks();
        return guests.isEmpty()
                ? links
                : links.stream()
                        .filter(link -> !guests.contains(link.link().to()) || !isWell(link))
                        .toList();
    }

    private static boolean isWell(OwnLink link) {
        return link.state() == LinkState.UP || link.state() == LinkState.UNKNOWN;
    }
}
