package io.gossamer.control.service;

import io.gossamer.core.events.EventLog;
import io.gossamer.core.membership.MemberMapper;
import io.gossamer.core.membership.MembershipNode;
import io.gossamer.model.MembershipView;
import io.gossamer.model.NodeId;
import io.gossamer.model.RaftView;
import java.util.Optional;

/** Records changes of the leader, the voters and Raft problems in the event log. */
final class RaftEvents {
    private final EventLog events;
    private final MembershipNode membership;
    private final VoterChanges voterChanges = new VoterChanges();
    private Optional<NodeId> leader = Optional.empty();
    private String raftProblem = "";

    RaftEvents(EventLog events, MembershipNode membership) {
        this.events = events;
        this.membership = membership;
    }

    /** On a thread of consensus. */
    synchronized void onRaft(RaftView raft) {
        if (!raft.leader().equals(leader)) {
            leader = raft.leader();
            MembershipView view = membership.view();
            String name = leader.map(id -> MemberMapper.ref(view, id).getName()).orElse("none");
            events.add(
                    "raft.leader",
                    name,
                    leader.isPresent() ? "is the leader in term " + raft.term() : "no leader is known");
        }
        voterChanges
                .since(raft)
                .forEach((node, votes) -> events.add(
                        "raft.voter",
                        MemberMapper.ref(membership.view(), node).getName(),
                        votes ? "became a voter" : "is no longer a voter"));
        if (!raft.problem().equals(raftProblem)) {
            raftProblem = raft.problem();
            if (!raftProblem.isEmpty()) {
                events.add("raft.problem", "raft", raftProblem);
            }
        }
    }
}
