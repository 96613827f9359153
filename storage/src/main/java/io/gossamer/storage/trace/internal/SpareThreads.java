package io.gossamer.storage.trace.internal;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Lends threads to one scan. */
public interface SpareThreads {
    /** Called by the scan's own thread after each block. If a core is free, it asks for a task, and starts that unless it is null. */
    void offer(Supplier<@Nullable Runnable> task);

    /** Called by a lent thread after each block. If its core is needed for other work, its task should end. */
    boolean mustYield();
}
