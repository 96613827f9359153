package io.gossamer.alerting;

import io.gossamer.control.ControlView;
import io.gossamer.model.MemberState;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.model.RaftView;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Decides which receivers this voter serves because the leader's configuration lacks them. Of the live voters that have such a receiver,
 * the one with the lowest id serves it. Two may both do so for a moment, which repeats a message and loses none.
 */
final class Deputy {

    /** Time for a new leader or configuration to publish its receivers, and for the other voters to report theirs. */
    private static final long GRACE_NANOS = Duration.ofSeconds(3).toNanos();

    private final NodeId self;
    private final Map<String, Long> lackingSinceNanos = new HashMap<>();
    private volatile Map<NodeId, Set<String>> others = Map.of();

    Deputy(NodeId self) {
        this.self = self;
    }

    /** The receivers of the other voters that answered. Thread-safe. */
    void learn(Map<NodeId, Set<String>> receiversByVoter) {
        others = Map.copyOf(receiversByVoter);
    }

    /** Called by the alert thread. */
    Set<String> duties(List<String> own, ControlView view, RaftView raft, MembershipView members, long nowNanos) {
        boolean follows = raft.role() == RaftView.Role.FOLLOWER
                && raft.quorum()
                && !view.receivers().isEmpty();
        List<String> lacking = own.stream()
                .filter(name -> follows && !view.receivers().contains(name))
                .toList();
        lackingSinceNanos.keySet().retainAll(lacking);
        Set<String> duties = new HashSet<>();
        for (String name : lacking) {
            long since = lackingSinceNanos.computeIfAbsent(name, first -> nowNanos);
            if (nowNanos - since >= GRACE_NANOS
                    && !servedBy(voter -> voter.compareTo(self) < 0, raft, members)
                            .contains(name)) {
                duties.add(name);
            }
        }
        return duties;
    }

    boolean leaderLacksReceivers() {
        return !lackingSinceNanos.isEmpty();
    }

    /** The receivers of the selected followers that are alive. */
    Set<String> servedBy(Predicate<NodeId> selected, RaftView raft, MembershipView members) {
        Set<String> served = new HashSet<>();
        others.forEach((voter, names) -> {
            if (selected.test(voter)
                    && !raft.leader().equals(Optional.of(voter))
                    && members.member(voter)
                            .filter(member -> member.state() == MemberState.ALIVE)
                            .isPresent()) {
                served.addAll(names);
            }
        });
        return served;
    }
}
