package io.gossamer.control.service;

import io.gossamer.control.raft.voter.Autopilot;
import io.gossamer.core.membership.MemberMapper;
import io.gossamer.model.Member;
import io.gossamer.model.MemberState;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeTrait;
import io.gossamer.model.RaftView;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;

/** Whether the mesh has fewer voters than its size calls for. Pure. */
public final class VoterShortage {

    /** Promotions take seconds. */
    private static final long OVERDUE_NANOS = Duration.ofMinutes(1).toNanos();

    private VoterShortage() {}

    /** How many voters the live members can provide. */
    public static int wanted(MembershipView view) {
        return wanted(view, member -> true);
    }

    private static int wanted(MembershipView view, Predicate<Member> counts) {
        return Autopilot.votersFor((int) view.members().stream()
                .filter(member -> member.state() == MemberState.ALIVE && !NodeTrait.NON_VOTER.isOn(member))
                .filter(member -> member.profile().ports().raft() > 0
                        && member.profile().ports().grpc() > 0)
                .filter(counts)
                .count());
    }

    /** The problem for {@code status}. Only the leader knows a {@code failure}; other nodes notice that promotions are overdue. */
    static Optional<String> problem(MembershipView view, RaftView raft, Optional<String> failure, long nowNanos) {
        int voters = raft.voters().size();
        if (!raft.quorum() || raft.leader().isEmpty()) {
            return Optional.empty();
        }
        boolean missesVoter = raft.voterNodes().stream()
                .anyMatch(node -> view.member(node)
                        .filter(member -> member.state() == MemberState.ALIVE)
                        .isEmpty());
        if (raft.isLeader() && failure.isPresent() && (voters < wanted(view) || missesVoter)) {
            return failure;
        }
        int overdue = wanted(view, member -> nowNanos - member.stateSinceNanos() >= OVERDUE_NANOS);
        return voters >= overdue
                ? Optional.empty()
                : Optional.of("the mesh has only " + voters + " of " + overdue + " voters: `gossamer status` on "
                        + MemberMapper.ref(view, raft.leader().get()).getName() + " shows why promotions fail");
    }
}
