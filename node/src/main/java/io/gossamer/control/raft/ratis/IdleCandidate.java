package io.gossamer.control.raft.ratis;

import java.util.Optional;
import java.util.stream.Stream;
import org.apache.ratis.server.RaftServer;

/**
 * Finds the candidate that stands for no election. When term and vote cannot be written, as on a full disk, the thread of the election
 * ends with an error, and Ratis (3.3) begins no other, also when there is space again: the server waits for somebody else's leader, and
 * where all voters wait so there is none. On one thread.
 */
public final class IdleCandidate {
    /** A division has about ten. */
    private static final int THREADS_MAX = 256;

    /** It may be between two elections, or wait for a slow disk to take its term. */
    private static final long IDLE_NANOS_MAX = 5_000_000_000L;

    private Optional<Long> sinceNanos = Optional.empty();

    /** To be asked a few times a second: has it stood for none for so long that it never will? */
    public boolean is(Optional<RatisDivision> running, long nowNanos) {
        sinceNanos = running.filter(IdleCandidate::isIdle).map(idle -> sinceNanos.orElse(nowNanos));
        return sinceNanos.filter(since -> nowNanos - since > IDLE_NANOS_MAX).isPresent();
    }

    private static boolean isIdle(RatisDivision running) {
        RaftServer.Division division = running.raw();
        if (!division.getInfo().isCandidate()) {
            return false;
        }
        Thread[] threads = new Thread[THREADS_MAX];
        int count = division.getThreadGroup().enumerate(threads);
        return Stream.of(threads)
                .limit(count)
                .noneMatch(thread -> thread.getName().contains("LeaderElection"));
    }
}
