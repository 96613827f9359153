package io.gossamer.control.service;

import io.gossamer.model.NodeId;
import io.gossamer.model.RaftView;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Who became a voter since the last look, and who is none any more. Pure; one thread. */
final class VoterChanges {
    private Set<NodeId> voters = Set.of();

    /** Of each node that changed whether it votes now; none at the first look. */
    Map<NodeId, Boolean> since(RaftView raft) {
        // While a voter's own server is down it shows what it had heard before it got its vote.
        if (!raft.quorum() || raft.voters().isEmpty()) {
            return Map.of();
        }
        Set<NodeId> now = new TreeSet<>(raft.voterNodes());
        Map<NodeId, Boolean> changes = new TreeMap<>();
        if (!voters.isEmpty()) {
            now.stream().filter(node -> !voters.contains(node)).forEach(node -> changes.put(node, true));
            voters.stream().filter(node -> !now.contains(node)).forEach(node -> changes.put(node, false));
        }
        voters = now;
        return changes;
    }
}
