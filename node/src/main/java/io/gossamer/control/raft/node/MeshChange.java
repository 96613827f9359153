package io.gossamer.control.raft.node;

import io.gossamer.control.raft.GroupKey;
import io.gossamer.control.raft.observer.ControlFollower;
import io.gossamer.control.raft.ratis.RatisDivision;
import io.gossamer.control.raft.ratis.RatisDivision.Peer;
import io.gossamer.control.raft.voter.Candidacy;
import io.gossamer.control.raft.voter.RaftArchives;
import io.gossamer.control.raft.voter.VoterSeat;
import io.gossamer.model.NodeId;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What becomes of this node's group when the node changes its mesh. On the control thread. */
final class MeshChange {
    private static final Logger LOG = LoggerFactory.getLogger(MeshChange.class);

    private final VoterSeat seat;
    private final Candidacy candidacy;
    private final ControlFollower follower;
    private final RaftArchives archives;

    MeshChange(VoterSeat seat, Candidacy candidacy, ControlFollower follower, RaftArchives archives) {
        this.seat = seat;
        this.candidacy = candidacy;
        this.follower = follower;
        this.archives = archives;
    }

    /** A mesh of one gives its group up for the mesh that it met; a group of several is not given up for gossip. */
    void adopt(NodeId newMeshId) {
        Optional<GroupKey> own = seat.key();
        if (own.isEmpty() || own.get().meshId().equals(newMeshId)) {
            return;
        }
        List<Peer> voters = seat.status().map(RatisDivision.Status::voters).orElse(List.of());
        if (voters.size() > 1) {
            LOG.error(
                    "Rejected mesh {}: this node is a voter in {}",
                    newMeshId,
                    own.get().meshId());
            return;
        }
        try {
            LOG.info("Joining mesh {}; the local single-node group is moved to raft-archive/", newMeshId.shortText());
            seat.archive("mesh-" + own.get().meshId());
            follower.forget();
        } catch (IOException disk) {
            LOG.error("Failed to archive local Raft data", disk);
        }
    }

    /** For good. Otherwise the next start would find the group, and with it the mesh that was left. */
    boolean leave() throws IOException {
        candidacy.end();
        if (seat.key().isPresent()) {
            seat.archive("left");
        }
        follower.forget();
        archives.deleteAll();
        return true;
    }
}
