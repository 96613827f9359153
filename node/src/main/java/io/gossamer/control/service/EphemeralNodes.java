package io.gossamer.control.service;

import io.gossamer.config.EdgeConfig;
import io.gossamer.core.module.NodeContext;
import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.model.NodeTrait;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Has the leader forget ephemeral nodes that stay away, as {@code gossamer forget} would. Confined to the scheduler's thread. */
final class EphemeralNodes {
    private static final Logger LOG = LoggerFactory.getLogger(EphemeralNodes.class);

    /** Leaves room in the proposal queue when many nodes go at once. */
    private static final int FORGOTTEN_PER_SWEEP_MAX = 32;

    private final NodeContext context;
    private final MemberService members;
    private Map<NodeId, Absence> absences = Map.of();

    /** Outlasts the change from unreachable to dead, which resets the member's own timestamp. */
    private record Absence(long incarnation, long sinceNanos) {}

    EphemeralNodes(NodeContext context, MemberService members) {
        this.context = context;
        this.members = members;
    }

    /** Call on the leader only. */
    void sweep(MembershipView view, Predicate<Member> kept) {
        if (view.isolatedSinceNanos().isPresent()) {
            return; // this node may be the one that is cut off
        }
        long graceNanos = context.config()
                .section(EdgeConfig.SECTION)
                .forgetEphemeralAfter()
                .toNanos();
        long nowNanos = context.clock().monotonicNanos();
        Map<NodeId, Absence> current = new HashMap<>();
        int forgotten = 0;
        for (Member member : view.members()) {
            if (member.state().isCounted() || member.state() == MemberState.LEFT || !NodeTrait.EPHEMERAL.isOn(member)) {
                continue;
            }
            Absence absence = absences.get(member.id());
            if (absence == null || absence.incarnation() != member.incarnation()) {
                absence = new Absence(member.incarnation(), member.stateSinceNanos());
            }
            current.put(member.id(), absence);
            if (nowNanos - absence.sinceNanos() >= graceNanos
                    && !kept.test(member)
                    && forgotten++ < FORGOTTEN_PER_SWEEP_MAX) {
                forget(member);
            }
        }
        absences = current;
    }

    private void forget(Member member) {
        members.forget(member.id(), false).whenComplete((reply, failure) -> {
            if (failure == null) {
                LOG.info("Forgot ephemeral node {}", member.name());
            } else {
                LOG.warn("Failed to forget ephemeral node {}; retrying: {}", member.name(), failure.toString());
            }
        });
    }
}
