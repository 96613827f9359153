package io.gossamer.storage.trace;

/** A trace found by a search, with the start of its newest matching span. */
public record TraceHit(TraceId traceId, long startNanos) {}
