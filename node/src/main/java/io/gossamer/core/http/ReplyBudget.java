package io.gossamer.core.http;

/**
 * Bounds the memory of replies that wait for slow readers. A reply may take half of what the others leave, so large downloads leave room
 * for smaller ones. Thread-safe.
 */
final class ReplyBudget {
    /** Replies up to this size are always sent. The limit on connections bounds their memory. */
    private static final long SMALL_BYTES = 128 << 10;

    private final long bytesMax;
    private long bytes;

    ReplyBudget(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** Reserves memory for a reply if there is room. The only large reply always fits. */
    synchronized boolean tryTake(long size) {
        long charge = charge(size);
        if (charge > (bytesMax - bytes) / 2 && charge > 0 && bytes > 0) {
            return false;
        }
        bytes += charge;
        return true;
    }

    synchronized void giveBack(long size) {
        bytes -= charge(size);
    }

    private static long charge(long size) {
        return size <= SMALL_BYTES ? 0 : size;
    }
}
