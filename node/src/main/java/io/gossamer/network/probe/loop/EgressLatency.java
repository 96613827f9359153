package io.gossamer.network.probe.loop;

import java.util.Arrays;

/**
 * How long answers take from T3 to the device at least: T3 has to be written before the answer leaves, and what lies in between would
 * pass for time on the way. IEEE 1588 §7.3.4.2 corrects the stamps of its messages by an egress latency likewise. It is the least of the
 * last ones and not their median, since no delay may come out shorter than it was: bounds are made of the shortest ones. Pure.
 */
final class EgressLatency {
    /** Some seconds' worth of one session: a host that becomes slower shows soon. */
    static final int COUNTED = 31;

    private final long[] latest = new long[COUNTED];
    private int next;

    /** One answer left so long after its T3 was read. */
    void add(long nanos) {
        latest[next] = Math.max(0, nanos);
        next = (next + 1) % COUNTED;
    }

    /** 0 until enough have left. */
    long nanos() {
        return Arrays.stream(latest).min().orElse(0);
    }
}
