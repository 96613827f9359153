package io.gossamer.diagnosis.rank;

import java.util.Objects;

/**
 * One measurement.
 *
 * @param value milliseconds, a number of calls, or 1 for an error and 0 for none
 * @param millis the time that it stands for
 * @param counted whether it is part of an unbiased sample; see {@link SampledSpan#counted}
 */
record Observation(SampledSpan span, double value, double millis, boolean counted) {
    /** The side that would be at fault: the server of a call that was answered, otherwise the span itself. */
    SampledSpan culprit() {
        return Objects.requireNonNullElse(span.answer(), span);
    }
}
