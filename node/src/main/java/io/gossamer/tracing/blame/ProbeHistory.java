package io.gossamer.tracing.blame;

import io.gossamer.proto.ProbeWindow;
import java.util.List;

/** The measurements of one directed link around a moment. */
public interface ProbeHistory {
    /** How far before and after a moment measurements are considered. */
    long REACH_NANOS = 30_000_000_000L;

    /** The windows that {@code from} measured within {@link #REACH_NANOS} of a time on its own clock, oldest first. */
    List<ProbeWindow> around(String from, String to, long atNanos);

    /** How far a window is from a period; 0 if they overlap. */
    static long distance(ProbeWindow window, long fromNanos, long toNanos) {
        return Math.max(0, Math.max(window.getStartNanos() - toNanos, fromNanos - window.getEndNanos()));
    }
}
