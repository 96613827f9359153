package io.gossamer.control.raft.node;

import io.gossamer.model.RaftView;
import java.util.Optional;

/**
 * Says so when the control thread hangs: the view that it made last would stand for ever. Looked at by another thread.
 */
final class ControlWatch {
    /** Longer than a start or an end of the Raft server on a starved host. */
    static final long STUCK_NANOS = 20_000_000_000L;

    private volatile Optional<String> problem = Optional.empty();

    /** @param busyNanos for how long it has been at what it does now; @return whether there is something new to say */
    boolean look(long busyNanos) {
        boolean isStuck = busyNanos >= STUCK_NANOS;
        boolean isNews = isStuck != problem.isPresent();
        if (isNews) {
            problem = isStuck
                    ? Optional.of("this node's Raft server has hung for more than " + STUCK_NANOS / 1_000_000_000L
                            + " s, so the Raft status is stale: check its disk, or restart the daemon")
                    : Optional.empty();
        }
        return isNews;
    }

    /** The view as it is to be shown. */
    RaftView over(RaftView made) {
        return problem.map(made::withProblem).orElse(made);
    }
}
