package io.gossamer.control.raft.voter;

import io.gossamer.control.raft.ratis.RatisDivision.Status;
import io.gossamer.model.Member;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import java.util.Optional;

/**
 * Can the group decide, as far as one of its voters can tell? Pure.
 *
 * <p>A leader needs fresh answers of a majority, a follower its leader's fresh word. Ratis (3.3) takes a candidate's call for such a word, and
 * a follower keeps the leader's name until it stands for election itself. So the two voters on the small side of a partition, who call each other
 * in turn, would each find a quorum for minutes: hence not if most voters are gone by the members' word. That the leader alone is says
 * nothing: its datagrams may be blocked, while Raft goes on.
 */
final class Quorum {
    private Quorum() {}

    /** @param freshMillis older words say nothing of now */
    static boolean isSeen(Status status, String self, MembershipView members, long freshMillis) {
        if (!status.role().equals("LEADER")) {
            return status.leader().isPresent()
                    && status.leaderSilentMillis().orElse(Long.MAX_VALUE) < freshMillis
                    && 2 * gone(status, members) < status.voters().size();
        }
        long fresh = status.voters().stream()
                .filter(voter -> voter.id().equals(self)
                        || status.followerSilentMillis().getOrDefault(voter.id(), Long.MAX_VALUE) < freshMillis)
                .count();
        return 2 * fresh > status.voters().size();
    }

    /** Who is not known here, as just after a start, is not gone. */
    private static long gone(Status status, MembershipView members) {
        return status.voters().stream()
                .map(voter -> RaftHome.nodeOf(voter.id()))
                .flatMap(Optional<NodeId>::stream)
                .flatMap(node -> members.member(node).stream())
                .map(Member::state)
                .filter(state -> !state.isCounted())
                .count();
    }
}
