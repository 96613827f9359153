package io.gossamer.diagnosis.spans;

/** A request that failed, was slow, or both, and where that began. */
record BadRequest(SampledSpan span, boolean failed, boolean slow, boolean stalled, Charge charge) {}
