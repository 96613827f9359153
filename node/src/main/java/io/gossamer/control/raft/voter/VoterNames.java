package io.gossamer.control.raft.voter;

import io.gossamer.model.Member;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;

/** What the log calls a voter: its name, which people know, and the begin of its id, which tells a reinstalled host from the old one. */
final class VoterNames {
    private VoterNames() {}

    static String of(MembershipView view, NodeId node) {
        return view.member(node)
                .map(Member::name)
                .map(name -> name + " (" + node.shortText() + ")")
                .orElse(node.shortText());
    }

    /** @param peerId as Raft knows it */
    static String of(MembershipView view, String peerId) {
        return RaftHome.nodeOf(peerId).map(node -> of(view, node)).orElse(peerId);
    }
}
