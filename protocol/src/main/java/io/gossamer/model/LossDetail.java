package io.gossamer.model;

import org.jspecify.annotations.NullMarked;

/**
 * What voters need for a quick verdict on one window's loss. Extra probes are sent only after a loss, so they are kept apart from {@link
 * ProbeCounts} and from every loss ratio of the history.
 *
 * @param extraSent extra probes whose fate and direction are known
 * @param extraLostForward of those, how many did not reach the reflector
 * @param extraLostReverse of those, how many replies did not come back
 * @param lossySeconds bit i is set if a run of lost probes, regular or extra, was noticed in second i of the window. An outage is one run
 */
@NullMarked
public record LossDetail(int extraSent, int extraLostForward, int extraLostReverse, int lossySeconds) {
    public static final LossDetail NONE = new LossDetail(0, 0, 0, 0);

    /** The number of bits in {@code lossySeconds}. */
    public static final int SECONDS = 16;

    /** The extra probes that were lost in either direction. */
    public int extraLost() {
        return extraLostForward + extraLostReverse;
    }
}
