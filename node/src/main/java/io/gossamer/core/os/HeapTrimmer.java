package io.gossamer.core.os;

import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Returns the heap that the start or a burst of work needed, once the daemon is quiet. The serial collector resizes the heap only in a
 * full collection, and runs none before garbage has filled the largest heap that it may have. So a busy daemon gets one whenever its
 * heap has doubled. Not thread-safe.
 */
@NullMarked
public final class HeapTrimmer {
    /** A small young generation is then collected every few seconds at most. */
    private static final double QUIET_BYTES_PER_SECOND = 2 << 20;

    private static final long GROWTH_BYTES_MIN = 4 << 20;

    private static final long BUSY_BYTES_MIN = 128 << 20;

    /** Trimming stops all threads, so it may take only one part in so many of the time. */
    private static final int REST_PER_PAUSE = 2_000;

    /** The heap of a virtual machine. */
    public interface Heap {
        long committedBytes();

        /** An estimate of the bytes allocated since the last call. */
        long takeAllocatedBytes();

        /** Collects all garbage and releases most of the free space. */
        void shrink();

        /** Collects all garbage, and keeps the usual free space. */
        default void collect() {
            System.gc();
        }
    }

    private final Heap heap;
    private final LongSupplier nanoTime;
    private long checkedNanos;
    private long restUntilNanos;
    private long trimmedBytes;
    private long collectedBytes;

    public HeapTrimmer(Heap heap, LongSupplier nanoTime) {
        this.heap = heap;
        this.nanoTime = nanoTime;
        this.checkedNanos = nanoTime.getAsLong();
        this.restUntilNanos = checkedNanos;
    }

    /** For a helper, whose few live objects are collected so quickly that it need not be quiet. Left alone, garbage would fill its whole heap. */
    public static HeapTrimmer ofHelper(LongSupplier nanoTime) {
        Heap small = new Heap() {
            @Override
            public long committedBytes() {
                return Runtime.getRuntime().totalMemory();
            }

            @Override
            public long takeAllocatedBytes() {
                return 0;
            }

            @Override
            public void shrink() {
                collect();
            }
        };
        return new HeapTrimmer(small, nanoTime);
    }

    /** Shrinks the heap if it has grown and little was allocated since the last call, or else collects it if it has doubled. */
    public void check() {
        long now = nanoTime.getAsLong();
        boolean quiet = heap.takeAllocatedBytes() <= QUIET_BYTES_PER_SECOND * (now - checkedNanos) / 1e9;
        long bytes = heap.committedBytes();
        checkedNanos = now;
        trimmedBytes = Math.min(trimmedBytes, bytes);
        collectedBytes = Math.min(collectedBytes, bytes);
        if (now - restUntilNanos < 0) {
            return;
        }
        if (quiet && bytes >= trimmedBytes + GROWTH_BYTES_MIN) {
            heap.shrink();
            trimmedBytes = heap.committedBytes();
        } else if (bytes >= Math.max(BUSY_BYTES_MIN, 2 * collectedBytes)) {
            heap.collect();
        } else {
            return;
        }
        collectedBytes = heap.committedBytes();
        restUntilNanos = now + REST_PER_PAUSE * (nanoTime.getAsLong() - now);
    }
}
