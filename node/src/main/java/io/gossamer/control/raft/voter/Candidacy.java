package io.gossamer.control.raft.voter;

import com.google.protobuf.ByteString;
import io.gossamer.control.raft.ConsensusSetup;
import io.gossamer.control.raft.GroupKey;
import io.gossamer.model.NodeId;
import io.gossamer.model.NodeTrait;
import io.gossamer.proto.PrepareVoterReply;
import io.gossamer.proto.PrepareVoterRequest;
import java.io.IOException;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gets this node ready to be made a voter, when the leader of its own mesh's newest epoch asks. On the control thread. */
public final class Candidacy {
    private static final Logger LOG = LoggerFactory.getLogger(Candidacy.class);

    private final ConsensusSetup setup;
    private final RaftHome home;
    private final VoterSeat seat;
    private final LongSupplier epochFollowed;
    private volatile boolean leaves;

    /** @param epochFollowed of the newest group whose voters this node has heard; 0 if none */
    public Candidacy(ConsensusSetup setup, RaftHome home, VoterSeat seat, LongSupplier epochFollowed) {
        this.epochFollowed = epochFollowed;
        this.setup = setup;
        this.home = home;
        this.seat = seat;
    }

    /** A leader that has not heard of it yet must not bind this node to the mesh that it leaves. */
    public void end() {
        leaves = true;
    }

    /** This node stays after all. */
    public void resume() {
        leaves = false;
    }

    public PrepareVoterReply prepare(PrepareVoterRequest request) throws IOException {
        String refusal = refusal(request);
        return PrepareVoterReply.newBuilder()
                .setPeerId(home.peerId())
                .setAddress(seat.address())
                .setReady(refusal.isEmpty())
                .setProblem(refusal)
                .build();
    }

    private String refusal(PrepareVoterRequest request) throws IOException {
        if (leaves) {
            return "it is leaving";
        }
        // A leader may ask before gossip has brought it the trait.
        if (NodeTrait.NON_VOTER.isOn(setup.membership().get(), setup.self())) {
            return "it is configured to never vote";
        }
        Optional<NodeId> mesh = setup.hooks().meshId();
        if (mesh.isEmpty()) {
            return "not in a mesh yet";
        }
        GroupKey key = new GroupKey(mesh.get(), request.getRaftEpoch());
        if (!request.getGroupId().equals(ByteString.copyFrom(key.groupId().bytes()))) {
            return "not a group of this mesh";
        }
        long newest = Math.max(home.epochMax(mesh.get()), epochFollowed.getAsLong());
        if (request.getRaftEpoch() < newest) {
            return "epoch " + newest + " has replaced that group";
        }
        if (seat.status().isEmpty() && seat.key().equals(Optional.of(key))) {
            // Ratis closes a server that was voted out. A leader that is stopping cannot wait for the watchdog.
            seat.reopen();
        }
        boolean running = seat.status().isPresent(); // a voter whose server is down for a moment is a voter
        if (running && seat.key().equals(Optional.of(key)) && !seat.isVoter() && !seat.wasVoter()) {
            // The leader's last try failed before the change was in its log. With what that left behind Ratis can stage
            // for ever (it answers, and never counts as caught up): a new peer starts from nothing.
            seat.retire();
        }
        if (seat.key().isPresent()) {
            boolean ready = seat.key().get().equals(key) && seat.status().isPresent();
            if (ready) {
                seat.invite();
            }
            return ready ? "" : "busy with another group or with its own log";
        }
        try {
            seat.prepare(key);
            return "";
        } catch (IOException failure) {
            LOG.warn("cannot become a voter", failure);
            seat.retire();
            return String.valueOf(failure.getMessage());
        }
    }
}
