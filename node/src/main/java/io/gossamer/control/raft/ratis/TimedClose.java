package io.gossamer.control.raft.ratis;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes on a thread of its own and goes on after a while in any case. Ratis waits without a limit for its gRPC server's connections
 * to end, and one to a peer that had just lost its disk was seen to stay: the node then never got a seat again.
 */
final class TimedClose {
    private static final Logger LOG = LoggerFactory.getLogger(TimedClose.class);

    /** Its log and its threads take tenths of a second, ten seconds on a starved host. */
    static final long CLOSE_MILLIS_MAX = 10_000;

    private static final long INTERRUPTED_MILLIS_MAX = 2_000;
    private static final long POLL_MILLIS = 100;

    private TimedClose() {}

    /** Whatever is to be closed. */
    interface Closing {
        void run() throws Exception;
    }

    /** False: it did not end in time; what it still holds is left to it. An interrupted caller does not wait. */
    static boolean run(String what, Closing closing, long millisMax) {
        return run(what, closing, millisMax, () -> false);
    }

    /** The same, but leaves the rest to the background once {@code released} holds. */
    static boolean run(String what, Closing closing, long millisMax, BooleanSupplier released) {
        Thread thread = new Thread(
                () -> {
                    try {
                        closing.run();
                    } catch (Exception failure) {
                        LOG.warn("{} did not close cleanly", what, failure);
                    }
                },
                "raft-close");
        thread.setDaemon(true);
        thread.start();
        try {
            for (long waited = 0; waited < millisMax; waited += POLL_MILLIS) {
                thread.join(POLL_MILLIS);
                if (!thread.isAlive() || released.getAsBoolean()) {
                    return true;
                }
            }
            LOG.warn("{} did not close within {} s; continuing", what, TimeUnit.MILLISECONDS.toSeconds(millisMax));
            thread.interrupt();
            thread.join(INTERRUPTED_MILLIS_MAX);
        } catch (InterruptedException hurried) {
            thread.interrupt();
            Thread.currentThread().interrupt();
        }
        return false;
    }
}
