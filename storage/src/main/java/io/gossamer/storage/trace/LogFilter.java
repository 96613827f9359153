package io.gossamer.storage.trace;

import org.jspecify.annotations.Nullable;

/** Conditions on a log entry. Empty, zero and null match anything. Text is a case-insensitive part of the body, event name or an attribute value. */
public record LogFilter(
        String service,
        int minSeverity,
        String text,
        @Nullable TraceId traceId) {
    public static final LogFilter ANY = new LogFilter("", 0, "", null);
}
