package io.gossamer.diagnosis.spans;

/**
 * One measurement, in milliseconds.
 *
 * @param counted whether it is part of an unbiased sample; see {@link SampledSpan#counted}
 */
record Observation(SampledSpan span, double value, boolean counted) {}
