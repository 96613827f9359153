package io.gossamer.network.targets;

import io.gossamer.proto.TargetReach;
import io.gossamer.proto.TargetSummaryRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Keeps the failures that a node sees while it is cut off out of its targets' history. A node needs seconds to notice that, so windows
 * with failures are held back for as long. Thread-safe.
 */
final class CutOffFilter {
    /** Shorter than a window, which keeps each target's rows in order. */
    private static final long HOLD_NANOS = Duration.ofSeconds(8).toNanos();
    /** The hold, the window, and a probe that timed out in it. */
    private static final long AFFECTED_NANOS = Duration.ofSeconds(25).toNanos();

    private List<TargetSummaryRecord> held = List.of();
    private long heldNanos;
    private OptionalLong cutOffNanos = OptionalLong.empty();
    /** Targets whose newest probe failed during the cut. One that is probed seldom goes on reading as down. */
    private Set<String> discarded = Set.of();

    /** Takes a closed window, and returns the results to store now. */
    synchronized List<TargetSummaryRecord> onWindow(List<TargetSummaryRecord> window, long nowNanos) {
        List<TargetSummaryRecord> due = new ArrayList<>(release(nowNanos));
        held = window.stream().filter(CutOffFilter::hasFailure).toList();
        heldNanos = nowNanos;
        window.stream().filter(result -> !hasFailure(result)).forEach(due::add);
        return due;
    }

    /** About once a second. Returns the results to store now. */
    synchronized List<TargetSummaryRecord> onTick(boolean cutOff, long nowNanos) {
        if (cutOff) {
            cutOffNanos = OptionalLong.of(nowNanos);
        }
        return nowNanos - heldNanos >= HOLD_NANOS ? release(nowNanos) : List.of();
    }

    /** Returns what is held back. */
    synchronized List<TargetSummaryRecord> release(long nowNanos) {
        if (held.isEmpty()) {
            return List.of();
        }
        boolean affected = cutOffNanos.isPresent() && nowNanos - cutOffNanos.getAsLong() < AFFECTED_NANOS;
        discarded = held.stream()
                .filter(result -> affected || (result.getSent() == 0 && discarded.contains(result.getTarget())))
                .map(TargetSummaryRecord::getTarget)
                .collect(Collectors.toSet());
        List<TargetSummaryRecord> due = held.stream()
                .map(result -> discarded.contains(result.getTarget()) ? withoutFailures(result) : result)
                .toList();
        held = List.of();
        return due;
    }

    private static boolean hasFailure(TargetSummaryRecord result) {
        return result.getLost() > 0 || result.getReach() == TargetReach.REACH_FAILS;
    }

    private static TargetSummaryRecord withoutFailures(TargetSummaryRecord result) {
        return result.toBuilder()
                .setSent(result.getSent() - result.getLost())
                .setLost(0)
                .setReach(TargetReach.REACH_UNKNOWN)
                .build();
    }
}
