package io.gossamer.tracing.clean;

import io.gossamer.storage.trace.SpanRecord;
import org.jspecify.annotations.Nullable;

/**
 * Changes or drops spans before they are stored. Plug-ins are found through {@link java.util.ServiceLoader}. They receive spans with
 * valid ids and times, and what they return is still redacted and truncated.
 *
 * <p>All calls come from the one ingest thread and must not block. If a processor throws, the span is rejected, since it may contain
 * what the processor was meant to remove.
 */
public interface SpanProcessor {
    /** Returns the span to store, which may be the argument, or null to drop it. */
    @Nullable
    SpanRecord process(SpanRecord span, Report report);

    /** Counts what happened to a record, under its service. A reason is a short constant such as {@code invalid_time}. */
    interface Report {
        void repaired(String reason);

        /** Names the reason for which the processor is about to return null. The default is {@code filtered}. */
        default void rejecting(String reason) {}
    }
}
