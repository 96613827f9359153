package io.gossamer.control.raft.observer;

import io.gossamer.core.rpc.RelayPlan;
import io.gossamer.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Chooses the relay from which a member of a large mesh follows the replicated state. Relays follow voters, so the tree has two levels
 * and no loops. One thread.
 */
@NullMarked
public final class StreamSources {
    private static final int FOREIGN_RELAYS = 1;

    private final NodeId self;
    private int attempts;
    private int unanswered;

    public StreamSources(NodeId self) {
        this.self = self;
    }

    /** Whether this node is meant to follow a voter: in a small mesh, as a relay, or where there is no relay. */
    public boolean followsVoter(RelayPlan plan) {
        return candidates(plan).isEmpty();
    }

    /** The relay to try next. Empty: try a voter, which happens once after every relay has failed to answer. */
    public Optional<NodeId> next(RelayPlan plan) {
        List<NodeId> candidates = candidates(plan);
        if (unanswered >= candidates.size()) {
            unanswered = 0;
            return Optional.empty();
        }
        unanswered++;
        return Optional.of(candidates.get(Math.floorMod(attempts++, candidates.size())));
    }

    /** The last stream delivered something. If it ended in good order, the next attempt starts at the best relay again. */
    public void answered(boolean restart) {
        unanswered = 0;
        attempts = restart ? 0 : attempts;
    }

    private List<NodeId> candidates(RelayPlan plan) {
        List<NodeId> relays = new ArrayList<>(plan.relaysOf(self));
        if (relays.contains(self)) {
            return List.of();
        }
        plan.foreignRelaysOf(self).stream().limit(FOREIGN_RELAYS).forEach(relays::add);
        return relays;
    }
}
