package io.gossamer.tracing.blame;

import io.gossamer.model.DelayRise;
import io.gossamer.proto.HostFinding;
import io.gossamer.proto.ProbeWindow;
import io.gossamer.telemetry.spans.CallVerdicts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * What the probes and kernels of both ends say about a link at the time of a call. Directions are relative to the call. Windows in which the
 * measuring host was itself late are not evidence.
 */
final class LinkConditions {
    /** A window describes a call that is at most this far away; the call's own window may not have closed yet. */
    private static final long NEAR_NANOS = 15_000_000_000L;
    /** Slow probes this close to a call show whether its link was congested. */
    private static final long PEAKS_NANOS = 10_000_000_000L;

    /** TCP's share of retransmitted segments from which a link may be lossy. */
    private static final double RETRANSMITTED_MIN = 0.005;

    /** The direction of a smaller rise is lost in the noise of a busy link. */
    private static final long DIRECTED_NANOS = 10_000_000;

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

    /** The longest round trip in the windows of the call itself. */
    long peakNanos;
    /** By TCP between the two hosts, in both directions. */
    long retransmits;

    /** In the direction of the call's payload; 0 if it was not measured. */
    double capacityBitsPerSecond;

    /** Whether the capacity may be higher. */
    boolean capacityAtLeast;

    DelayRise rise = DelayRise.UNKNOWN;
    private int lostForward;
    private int lostReverse;
    private long segments;
    private final RemoteCall call;
    /** The longest round trip of each window near the call. */
    private final List<Long> peaks = new ArrayList<>();

    private final List<HostFinding> shortages = new ArrayList<>();

    LinkConditions(RemoteCall call, ProbeHistory history) {
        this.call = call;
        add(history.around(call.from(), call.to(), call.startNanos()), call.startNanos(), call, false);
        add(history.around(call.to(), call.from(), call.serverStartNanos()), call.serverStartNanos(), call, true);
    }

    private void add(List<ProbeWindow> windows, long atNanos, RemoteCall call, boolean reversed) {
        if (windows.isEmpty()) {
            return;
        }
        ToLongFunction<ProbeWindow> distance =
                window -> ProbeHistory.distance(window, atNanos, atNanos + call.clientNanos());
        hostImpaired |=
                windows.stream().anyMatch(window -> window.getSelfImpaired() && distance.applyAsLong(window) == 0);
        for (ProbeWindow window : windows) {
            if (reversed != call.details().upload()
                    && window.getCapacityBitsPerSecond() > 0
                    && (capacityBitsPerSecond == 0 || distance.applyAsLong(window) == 0)) {
                capacityBitsPerSecond = window.getCapacityBitsPerSecond();
                capacityAtLeast = window.getCapacityAtLeast();
            }
            segments += window.getTcpSegments();
            retransmits += window.getTcpRetransmits();
            if (distance.applyAsLong(window) == 0) {
                shortages.addAll(window.getShortagesList());
            }
        }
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
            if (distance.applyAsLong(window) <= PEAKS_NANOS && window.hasRttNanos()) {
                peaks.add(window.getRttMaxNanos());
            }
            if (distance.applyAsLong(window) <= nearest) {
                peakNanos = Math.max(peakNanos, window.getRttMaxNanos());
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

    boolean isDelayed() {
        return baselineNanos >= 0
                && rttNanos - baselineNanos >= Math.max(CallVerdicts.NOTICEABLE_NANOS, baselineNanos / 5);
    }

    /** Whether probes met a queue that long during the call's window and in most others: a standing condition, not one spike. */
    boolean wasCongestedFor(long nanos) {
        long level = baselineNanos + Math.max(Attribution.SLOW_NANOS, nanos / 2);
        long high = peaks.stream().filter(peak -> peak >= level).count();
        return baselineNanos >= 0 && peakNanos >= level && high >= 3 && 2 * high > peaks.size();
    }

    boolean retransmitsOften() {
        return retransmits >= 2 && retransmits >= RETRANSMITTED_MIN * segments;
    }

    /** A control group's limit that the caller or the callee itself ran into. */
    Optional<HostFinding> limit() {
        return shortage(true).filter(shortage -> shortage.getServicesCount() > 0);
    }

    /** The shortage most likely to have held the call: in transit on either host, or else in the callee. */
    Optional<HostFinding> shortage(boolean inTransit) {
        if (shortages.isEmpty()) {
            return Optional.empty();
        }
        return shortages.stream()
                .filter(shortage -> {
                    boolean atCallee = shortage.getNode().equals(call.to());
                    String service =
                            atCallee ? call.details().callee() : call.details().caller();
                    return (inTransit || atCallee)
                            && switch (shortage.getKind()) {
                                case "throttling", "oom" ->
                                    shortage.getServicesList().contains(service);
                                case "listen_queue" -> inTransit && atCallee;
                                case "conntrack" -> inTransit;
                                case "disk" -> !inTransit;
                                default -> true;
                            };
                })
                // The more specific, the more telling: anything on a busy host raises its CPU pressure.
                .max(Comparator.<HostFinding, Boolean>comparing(shortage -> shortage.getServicesCount() > 0)
                        .thenComparing(shortage -> !shortage.getKind().equals("cpu"))
                        .thenComparingDouble(HostFinding::getSeverity));
    }

    String delayDirection() {
        return rise == DelayRise.UNKNOWN || rttNanos - baselineNanos < DIRECTED_NANOS
                ? ""
                : rise.name().toLowerCase(Locale.ROOT);
    }

    String lossDirection() {
        if (lostForward + lostReverse < 2) {
            return "";
        }
        return lostForward >= 4 * lostReverse ? "forward" : lostReverse >= 4 * lostForward ? "reverse" : "both";
    }
}
