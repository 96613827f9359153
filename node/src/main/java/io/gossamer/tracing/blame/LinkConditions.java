package io.gossamer.tracing.blame;

import io.gossamer.model.DelayRise;
import io.gossamer.proto.ProbeWindow;
import java.util.List;
import java.util.Locale;
import java.util.function.ToLongFunction;

/**
 * What the probes of both ends say about a link at the time of a call. Directions are relative to the call. Windows in which the
 * measuring host was itself late are not evidence.
 */
final class LinkConditions {
    /** A window describes a call that is at most this far away; the call's own window may not have closed yet. */
    private static final long NEAR_NANOS = 15_000_000_000L;

    int sent;
    int lost;
    boolean down;
    boolean hostImpaired;
    /** Whether some window had closed after the call began. */
    boolean current;
    /** The median round trip at the time of the call; -1 if there is none. */
    long rttNanos = -1;
    /** -1 until the link has a baseline. */
    long baselineNanos = -1;

    DelayRise rise = DelayRise.UNKNOWN;
    private int lostForward;
    private int lostReverse;

    LinkConditions(RemoteCall call, ProbeHistory history) {
        add(history.around(call.from(), call.to(), call.startNanos()), call.startNanos(), call, false);
        add(history.around(call.to(), call.from(), call.serverStartNanos()), call.serverStartNanos(), call, true);
    }

    private void add(List<ProbeWindow> windows, long atNanos, RemoteCall call, boolean reversed) {
        ToLongFunction<ProbeWindow> distance =
                window -> ProbeHistory.distance(window, atNanos, atNanos + call.clientNanos());
        hostImpaired |=
                windows.stream().anyMatch(window -> window.getSelfImpaired() && distance.applyAsLong(window) == 0);
        List<ProbeWindow> usable =
                windows.stream().filter(window -> !window.getSelfImpaired()).toList();
        long nearest =
                Math.min(NEAR_NANOS, usable.stream().mapToLong(distance).min().orElse(0));
        int neverAnswered = 0;
        for (int i = 0; i < usable.size(); i++) {
            ProbeWindow window = usable.get(i);
            sent += window.getSent();
            neverAnswered += window.getLost() - window.getLate();
            lostForward += reversed ? window.getLostReverse() : window.getLostForward();
            lostReverse += reversed ? window.getLostForward() : window.getLostReverse();
            current |= window.getEndNanos() > atNanos;
            if (distance.applyAsLong(window) <= nearest) {
                down |= window.getDown();
                takeRtt(window, call, reversed);
                // A delay that began or ended within this window shows in its maximum and in a neighbour's median.
                for (ProbeWindow neighbour : usable.subList(Math.max(0, i - 1), Math.min(usable.size(), i + 2))) {
                    if (window.getRttMaxNanos() >= 0.8 * neighbour.getRttNanos()) {
                        takeRtt(neighbour, call, reversed);
                    }
                }
            }
        }
        lost += Math.max(0, neverAnswered);
    }

    /** Keeps the round trip that is closest to the call's transit time. */
    private void takeRtt(ProbeWindow window, RemoteCall call, boolean reversed) {
        if (!window.hasRttNanos()) {
            return;
        }
        if (rttNanos < 0
                || Math.abs(window.getRttNanos() - call.transitNanos()) < Math.abs(rttNanos - call.transitNanos())) {
            rttNanos = window.getRttNanos();
            baselineNanos = window.hasBaselineNanos() ? window.getBaselineNanos() : baselineNanos;
        }
        DelayRise measured = DelayRise.of(window.getRise());
        if (rise == DelayRise.UNKNOWN) {
            rise = reversed ? measured.reversed() : measured;
        }
    }

    String delayDirection() {
        return rise == DelayRise.UNKNOWN ? "" : rise.name().toLowerCase(Locale.ROOT);
    }

    String lossDirection() {
        if (lostForward + lostReverse < 2) {
            return "";
        }
        return lostForward >= 4 * lostReverse ? "forward" : lostReverse >= 4 * lostForward ? "reverse" : "both";
    }
}
