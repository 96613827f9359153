package io.gossamer.services.calls;

import io.gossamer.proto.CallCounts;
import io.gossamer.topology.Latencies;

/** Compares the present run of a program that calls at regular times with its earlier runs, which a pair's usual rate says nothing about. */
final class JobRuns {
    /** A caller that has had neither a call nor a connection for this long has ended its run. */
    private static final long PAUSE_MILLIS = 20_000;

    /** It is a job once so many intervals in a row have been within a tenth of the one before. */
    private static final int REGULAR_MIN = 2;

    /** A call hangs once it has waited for this long, and for this many times the longest recent run. */
    private static final long OVERDUE_MILLIS_MIN = 60_000;

    private static final double OVERDUE_FACTOR = 4;
    private static final double FADING = 0.95;

    private long beganMillis;
    private long lastMillis;
    private long intervalMillis;
    private double longestMillis;
    private int regular;
    private boolean hung;
    private boolean hasHung;

    JobRuns(long nowMillis) {
        beganMillis = nowMillis;
        lastMillis = nowMillis;
    }

    /** Takes a window in which the caller is present, and returns how many of its calls hang. */
    int add(CallCounts counts, long nowMillis) {
        if (nowMillis - lastMillis >= PAUSE_MILLIS) {
            if (!hung) {
                long interval = nowMillis - beganMillis;
                regular = 10 * Math.abs(interval - intervalMillis) <= interval ? regular + 1 : 0;
                intervalMillis = interval;
                longestMillis = Math.max(FADING * longestMillis, (double) (lastMillis - beganMillis));
            }
            hung = false;
            beganMillis = nowMillis;
        }
        lastMillis = nowMillis;
        double overdueMillis = Math.max(OVERDUE_MILLIS_MIN, OVERDUE_FACTOR * longestMillis);
        int hanging = regular >= REGULAR_MIN && counts.getPolling() == 0
                ? (int) Latencies.countOver(counts.getWaits(), overdueMillis)
                : 0;
        hung |= hanging > 0;
        hasHung |= hung;
        return hanging;
    }

    /** Its later runs then have to be reported, so that they can show the recovery. */
    boolean hasHung() {
        return hasHung;
    }

    long lastMillis() {
        return lastMillis;
    }
}
