package io.gossamer.network.measure;

/**
 * How long a probe took each way, by two clocks that nobody has set alike: T2 − T1 and T4 − T3.
 *
 * @param known false where a time of arrival is not the kernel's or one of the clocks was stepped: the two mean nothing then
 */
public record Transit(boolean known, long thereNanos, long backNanos) {
    public static final Transit UNKNOWN = new Transit(false, 0, 0);
}
