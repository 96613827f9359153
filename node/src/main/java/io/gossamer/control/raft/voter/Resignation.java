package io.gossamer.control.raft.voter;

import io.gossamer.control.raft.ConsensusSetup;
import io.gossamer.control.raft.RefusedException;
import io.gossamer.model.MemberState;
import io.gossamer.model.RaftView;
import io.gossamer.proto.CheckVoteReply;
import io.gossamer.proto.CheckVoteReply.Vote;
import io.gossamer.proto.CheckVoteRequest.Intent;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A departing voter's side of a departure: it goes on voting until the leader's {@link VoterManager} has moved its vote. Blocks. */
@NullMarked
public final class Resignation {
    private static final Logger LOG = LoggerFactory.getLogger(Resignation.class);
    private static final long POLL_MILLIS = 50;
    /** The others finish the replacement without this node. */
    private static final Duration STOP_WAIT = Duration.ofSeconds(2);
    /** While the quorum depends on this node. Container runtimes kill a process after 10 s. */
    private static final Duration NEEDED_STOP_WAIT = Duration.ofSeconds(8);

    /** As long as a hand-over may take. After that, the leader has stopped too. */
    private static final Duration LEADERLESS_WAIT = Duration.ofSeconds(3);

    private static final Duration LEAVE_WAIT = Duration.ofSeconds(20);

    private final ConsensusSetup setup;
    private final VoterSeat seat;

    private final VoteQuery query;
    private final Supplier<RaftView> view;

    public Resignation(ConsensusSetup setup, VoterSeat seat, VoteQuery query, Supplier<RaftView> view) {
        this.setup = setup;
        this.seat = seat;

        this.query = query;
        this.view = view;
    }

    /** Returns whether the leader released this node from its vote. */
    public boolean beforeStop() throws InterruptedException {
        long start = setup.clock().monotonicNanos();
        Duration limit = STOP_WAIT;
        boolean answered = false;
        long answeredNanos = start;
        while (seat.key().isPresent()) {
            CheckVoteReply reply = query.ask(Intent.STOP).join();
            if (reply.getVote() == Vote.RELEASED || reply.getVote() == Vote.KEPT) {
                return reply.getVote() == Vote.RELEASED;
            }
            if (reply.getVote() == Vote.CHANGING) {
                answered = true;
                answeredNanos = setup.clock().monotonicNanos();
                limit = reply.getNeeded() ? NEEDED_STOP_WAIT : STOP_WAIT;
            } else if (!answered && !view.get().quorum()) {
                return false;
            }
            if (isOver(start, limit) || isOver(answeredNanos, LEADERLESS_WAIT)) {
                LOG.info("Stopping before the leader has confirmed a replacement for this voter");
                return false;
            }
            Thread.sleep(POLL_MILLIS);
        }
        return false;
    }

    /** Returns once the group no longer counts on this node. */
    public void beforeLeave() throws RefusedException, InterruptedException {
        long start = setup.clock().monotonicNanos();

        while (seat.key().isPresent()) {
            Vote vote = query.ask(Intent.LEAVE).join().getVote();
            if (vote == Vote.RELEASED || (vote == Vote.KEPT && isLastMember())) {
                return;
            }

            if (vote == Vote.KEPT && isOver(start, NEEDED_STOP_WAIT)) {
                throw new RefusedException(
                        "no other member can take this node's vote: start one that may vote, or remove the others first with `gossamer leave` or `gossamer forget`");
            }
            if (isOver(start, LEAVE_WAIT)) {
                throw new RefusedException("the voters did not release this node within " + LEAVE_WAIT.toSeconds()
                        + " s, and leaving could cost their quorum: see `gossamer status`, and try again");
            }
            Thread.sleep(POLL_MILLIS);
        }
    }

    /** Whether every other member has left. */
    public boolean isLastMember() {
        return view.get().voters().size() == 1
                && view.get().isLeader()
                && setup.membership().get().members().stream()
                        .allMatch(member -> member.id().equals(setup.self()) || member.state() == MemberState.LEFT);
    }

    private boolean isOver(long sinceNanos, Duration limit) {
        return setup.clock().monotonicNanos() - sinceNanos >= limit.toNanos();
    }
}
