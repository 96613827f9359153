package io.gossamer.aggregate.link;

import io.gossamer.model.LinkState;
import io.gossamer.model.LinkSummary;
import io.gossamer.model.NodeId;
import io.gossamer.model.PathClass;
import io.gossamer.model.PathMtu;
import io.gossamer.model.ProbeCounts;
import io.gossamer.proto.HealthyLinksRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Divides a node's own links into those that voters need in full and those that are healthy. A link is sent in full from its first
 * abnormal window until that window has left the voters' pool, so that no rule misses anything. One thread.
 */
@NullMarked
public final class LinkJudge {
    private Map<NodeId, Streak> streaks = Map.of();

    /** Healthy windows in a row, and whether an abnormal one came before them. */
    private record Streak(int windows, boolean afterAbnormal) {}

    /**
     * How far a median may be above its baseline before any rule could care: half way to the lowest thresholds in force.
     *
     * @param factor the lowest {@code factor} of the RTT rules
     * @param floorNanos the lowest {@code floor_seconds} of the RTT rules
     */
    public record RttThreshold(double factor, long floorNanos) {
        boolean isRisen(long medianNanos, long baselineNanos) {
            return 2 * (medianNanos - baselineNanos) > Math.max(baselineNanos * (factor - 1), (double) floorNanos);
        }
    }

    /** @param urgent whether any link is abnormal in this very window */
    public record Report(List<LinkSummary> detailed, HealthyLinksRecord healthy, boolean urgent) {}

    /**
     * Judges one closed window of all links.
     *
     * @param replicated so many long-standing links are sent in full even if healthy, for the voters' copy of the history
     */
    public Report judge(List<LinkSummary> window, RttThreshold threshold, int replicated) {
        List<LinkSummary> oldestFirst = new ArrayList<>(window);
        oldestFirst.sort(Comparator.comparingLong(LinkSummary::stateSinceUnixMillis)
                .thenComparing(summary -> summary.link().to()));
        LinkSummary.Window period = window.get(0).window();
        Map<NodeId, Streak> next = new HashMap<>();
        List<LinkSummary> detailed = new ArrayList<>();
        List<HealthyLinks.Entry> healthy = new ArrayList<>();
        boolean urgent = false;
        for (LinkSummary summary : oldestFirst) {
            Streak before = streaks.getOrDefault(summary.link().to(), new Streak(0, false));
            boolean abnormal = isAbnormal(summary, threshold);
            Streak streak = abnormal
                    ? new Streak(0, true)
                    : new Streak(Math.min(LinkTrack.WINDOWS, before.windows() + 1), before.afterAbnormal());
            boolean measured = summary.state() == LinkState.UP
                    && summary.rtt().isPresent()
                    && summary.counts().sent() > 0
                    && summary.window().equals(period);
            boolean settled = !streak.afterAbnormal() || streak.windows() == LinkTrack.WINDOWS;
            if (next.size() >= replicated && measured && settled) {
                healthy.add(new HealthyLinks.Entry(summary, streak.windows()));
            } else {
                detailed.add(summary);
            }
            next.put(summary.link().to(), streak);
            urgent |= abnormal;
        }
        streaks = next;
        return new Report(List.copyOf(detailed), HealthyLinks.encode(period, healthy), urgent);
    }

    private static boolean isAbnormal(LinkSummary summary, RttThreshold threshold) {
        ProbeCounts counts = summary.counts();
        boolean risen = summary.rtt().isPresent()
                && summary.baselineRttNanos().isPresent()
                && threshold.isRisen(
                        summary.rtt().get().p50(), summary.baselineRttNanos().getAsLong());
        return risen
                || summary.state() == LinkState.DOWN
                || summary.state() == LinkState.DEGRADED
                || summary.selfImpaired()
                || counts.lost() + counts.late() + counts.duplicates() + counts.reordered() > 0
                || summary.traits().loss().extraLost() > 0
                || summary.traits().mtu().filter(PathMtu::isBlackHole).isPresent()
                || summary.traits().classes().stream()
                        .map(PathClass::fate)
                        .anyMatch(fate -> fate == PathClass.Fate.LOST || fate == PathClass.Fate.REMARKED_LATELY);
    }
}
