package io.gossamer.network.probe;

import io.gossamer.config.GossamerConfig;
import io.gossamer.model.Member;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.network.probe.reflector.SessionIds;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What the probe plan says of this node; the plan itself, two and a half kilobytes a member, is let go of.
 *
 * <p>Making it takes a tenth of a second with 500 members and, unless it is sampled, some four with 5,000 ({@code ProbePlan}, as the daemon compiles it). So it is made
 * only when somebody came, went or moved, not at each suspicion, and then not again before some time has passed. Any thread.
 */
public final class OwnPlan {
    /** Fifteen seconds with 500 members, two and a half minutes with 5,000: a fiftieth of a core at most. */
    static final long PAUSE_NANOS_PER_MEMBER = 30_000_000L;

    /** The sampled plan costs time in proportion to the mesh, so it can follow the membership more closely. */
    private static final long SAMPLED_PAUSE_NANOS_PER_MEMBER = 10_000_000L;

    private final NodeId self;
    private Optional<Part> part = Optional.empty();
    private long version = -1;
    private long content;
    private long madeNanos;
    private long pauseNanos;

    /**
     * @param observers who probe this node
     * @param targets whom it probes
     * @param linksMax how many anybody has
     */
    public record Part(List<ProbeTarget> observers, List<ProbeTarget> targets, int linksMax) {
        /** Whom the plan does not have this node probe; nobody where it has it probe everybody. */
        List<NodeId> leftOut(MembershipView view) {
            Set<NodeId> probed = new HashSet<>();
            targets.forEach(target -> probed.add(target.node()));
            probed.add(view.self());
            return view.members().stream()
                    .filter(member -> ProbePlan.isProbed(member) && !probed.contains(member.id()))
                    .map(Member::id)
                    .toList();
        }
    }

    public OwnPlan(NodeId self) {
        this.self = self;
    }

    /** The same object as before while nothing has changed. */
    public synchronized Part of(long nowNanos, MembershipView view, GossamerConfig.Probe config) {
        if (part.isPresent() && (view.version() == version || nowNanos - madeNanos < pauseNanos)) {
            return part.get();
        }
        version = view.version();
        List<Member> members = view.members();
        long now = content(members, config);
        if (part.isEmpty() || now != content) {
            ProbePlan plan = ProbePlan.of(members, config.fullMeshMax(), config.degreeMax());
            part = Optional.of(new Part(
                    plan.targets(plan.observersOf(self)), plan.targets(plan.targetsOf(self)), plan.linksMax()));
            content = now;
            madeNanos = nowNanos;
            // By what this one took: a node that has just started knew nobody, and is not to wait for its first
            // neighbours.
            pauseNanos = members.size() > config.fullMeshMax()
                    ? members.size()
                            * (ProbePlan.isSampled(members) ? SAMPLED_PAUSE_NANOS_PER_MEMBER : PAUSE_NANOS_PER_MEMBER)
                    : 0;
        }
        return part.get();
    }

    /** Equal when the plan is, whatever the order. */
    private static long content(List<Member> members, GossamerConfig.Probe config) {
        long sum = SessionIds.mix(31L * config.fullMeshMax() + config.degreeMax())
                + (ProbePlan.isSampled(members) ? 1 : 0);
        for (Member member : members) {
            if (ProbePlan.isProbed(member)) {
                long where = 31L * member.profile().zone().hashCode()
                        + member.profile().stamp().hashCode();
                sum += SessionIds.mix(
                        member.id().high() ^ SessionIds.mix(member.id().low() ^ where));
            }
        }
        return sum;
    }
}
