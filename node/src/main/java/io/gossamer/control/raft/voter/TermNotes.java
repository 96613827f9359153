package io.gossamer.control.raft.voter;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes down the terms that this node's Raft server reaches, on a thread that may wait for the disk. A term changes seldom. */
final class TermNotes {
    private static final Logger LOG = LoggerFactory.getLogger(TermNotes.class);

    /** A term is noted within a second; the server cannot have been in more since. */
    private static final long UNNOTED_MAX = 1_000;

    private final RaftHome home;
    private final AtomicBoolean writes = new AtomicBoolean();

    TermNotes(RaftHome home) {
        this.home = home;
    }

    /** Never waits; left out while the one before still does. */
    void put(long term) {
        if (writes.compareAndSet(false, true)) {
            Thread writing = new Thread(() -> write(term), "raft-term");
            writing.setDaemon(true);
            writing.start();
        }
    }

    /** At least as high as any in which this server has voted; 0: nothing is known. @param seen by this process */
    long reached(long seen) throws IOException {
        long noted = home.notedTerm();
        return Math.max(seen, noted == 0 ? 0 : noted + UNNOTED_MAX);
    }

    private void write(long term) {
        try {
            home.noteTerm(term);
        } catch (IOException disk) {
            LOG.debug("Failed to record term {}: {}", term, disk.getMessage());
        } finally {
            writes.set(false);
        }
    }
}
