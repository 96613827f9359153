package io.gossamer.calls.wire;

import io.gossamer.topology.CallTotals;

/** Counts the time for which one connection or stream waits. A moment counts once, however many calls and windows share it. */
final class WaitClock {
    private long countedMicros = Long.MIN_VALUE;

    /** Leaves the time until then out. Returns how much of this span had not been counted. */
    long skip(long fromMicros, long untilMicros) {
        long micros = Math.max(0, untilMicros - Math.max(fromMicros, countedMicros));
        countedMicros = Math.max(countedMicros, untilMicros);
        return micros;
    }

    void add(CallTotals row, long fromMicros, long untilMicros) {
        if (untilMicros > Math.max(fromMicros, countedMicros)) {
            row.addWaited(untilMicros - Math.max(fromMicros, countedMicros));
            countedMicros = untilMicros;
        }
    }
}
