package io.gossamer.tracing.query;

import io.gossamer.core.rpc.CallFailure;
import java.util.concurrent.Semaphore;

/** The estimated heap that one read holds. Charge it before or while allocating, never after the reply is built. Confined to one thread. */
public final class ReadBudget {
    private final Semaphore largeReads;
    private long usedBytes;
    private boolean large;

    ReadBudget(Semaphore largeReads) {
        this.largeReads = largeReads;
    }

    /** Waits for its turn if the read becomes large while another is. Throws {@link CallFailure} if that fails or the budget is exceeded. */
    public void charge(long bytes) {
        if (!fits(bytes)) {
            throw CallFailure.invalid(
                    "the query needs more than " + (ReadMemory.LARGE_BYTES >> 20) + " MiB of memory",
                    "ask for fewer results or a shorter time range");
        }
        if (usedBytes + bytes > ReadMemory.SMALL_BYTES) {
            reserveLarge();
        }
        usedBytes += bytes;
    }

    /** Whether a charge would stay within the budget. A read that can stop early with a warning asks this first. */
    public boolean fits(long bytes) {
        return usedBytes + bytes <= ReadMemory.LARGE_BYTES;
    }

    /** Gives back an earlier charge whose objects are no longer referenced. */
    public void release(long bytes) {
        usedBytes -= bytes;
    }

    void reserveLarge() {
        if (!large) {
            QueryRun.acquire(largeReads);
            large = true;
        }
    }

    void close() {
        if (large) {
            largeReads.release();
        }
    }
}
