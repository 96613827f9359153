package io.gossamer.control.raft.node;

import io.gossamer.control.raft.GroupKey;
import io.gossamer.model.Member;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** Says, on every node alike, that voters of more than one epoch are there: after a recovery whose lost voters came back. */
final class TwoGroups {
    private TwoGroups() {}

    /** One line with what happens next; empty if all voters that gossip hears are of one epoch. */
    static String problem(MembershipView view, NodeId mesh) {
        TreeMap<Long, List<String>> voters = new TreeMap<>();
        for (Member member : view.members()) {
            long epoch = member.state().isCounted() ? GroupKey.seatEpoch(member, mesh) : 0;
            if (epoch > 0) {
                voters.computeIfAbsent(epoch, none -> new ArrayList<>()).add(member.name());
            }
        }
        if (voters.size() < 2) {
            return "";
        }
        List<String> groups = new ArrayList<>();
        voters.forEach((epoch, names) -> groups.add("epoch " + epoch + " ("
                + String.join(", ", names.stream().sorted().toList()) + ")"));
        return "more than one Raft group: " + String.join(" and ", groups)
                + ". Voters of an older group join the newest"
                + " automatically once its leader and most of its voters respond; their changes since the split are discarded";
    }
}
