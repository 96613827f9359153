package io.gossamer.detect.link;

import io.gossamer.aggregate.link.LinkEvidence;
import io.gossamer.model.LinkId;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.TreeMap;

/**
 * What was lost on each directed way lately, by the probes of both its ends: those of the one on their way there, and the answers
 * to those of the other on their way back. That is twice as much as either end alone knows, and each way stands for itself.
 */
public final class WayLosses {
    /** So many windows with a loss at least: one short outage is in two of them, and is no loss that goes on. */
    public static final int LOSSY_WINDOWS_MIN = 3;

    private final TreeMap<LinkId, Count> counts = new TreeMap<>();
    private int lostProbes;

    /** Of one directed way. A packet is a probe or an answer. */
    public static final class Count {
        private int sent;
        private int lost;
        private int lossyWindows;
        private int windows;
        private final List<LinkEvidence> byProbes = new ArrayList<>(1);
        private final List<LinkEvidence> byReplies = new ArrayList<>(1);

        public int sent() {
            return sent;
        }

        public int lost() {
            return lost;
        }

        /** One bit a window, as in {@link LinkEvidence.Pooled}. */
        public int lossyWindows() {
            return lossyWindows;
        }

        /** Of the end that has more of them. */
        int windows() {
            return windows;
        }

        public boolean isLasting() {
            return Integer.bitCount(lossyWindows) >= LOSSY_WINDOWS_MIN;
        }

        /** Whether either end lost an extra probe, in either direction. */
        public boolean hasExtraLoss() {
            return byProbes.stream().anyMatch(WayLosses::lostExtraProbes)
                    || byReplies.stream().anyMatch(WayLosses::lostExtraProbes);
        }

        List<LossTimeline.Slice> slices() {
            List<LossTimeline.Slice> slices = new ArrayList<>();
            byProbes.forEach(link -> LossTimeline.addSlices(link, true, slices));
            byReplies.forEach(link -> LossTimeline.addSlices(link, false, slices));
            return slices;
        }

        private void add(int moreSent, int moreLost, LinkEvidence.Pooled pooled) {
            sent += moreSent;
            lost += moreLost;
            lossyWindows |= moreLost > 0 ? pooled.lossyWindows() : 0;
            windows = Math.max(windows, pooled.windows());
        }
    }

    /** A link's probes whose loss has no direction count for neither way; one on which most losses have none says nothing. */
    public void add(LinkEvidence evidence) {
        LinkEvidence.Pooled pooled = evidence.pooled();
        lostProbes += badness(evidence);
        int untold = pooled.lostSomewhere();
        boolean directed = pooled.sent() > 0 && 2 * untold <= pooled.lost();
        // Extra probes always have a direction.
        if (directed || lostExtraProbes(evidence)) {
            of(evidence.link()).byProbes.add(evidence);
            of(evidence.link().reversed()).byReplies.add(evidence);
        }
        if (!directed) {
            return;
        }
        int sent = pooled.sent() - untold;
        int there = Math.min(sent, orNone(pooled.lostForward()));
        int back = Math.min(sent - there, orNone(pooled.lostReverse()));
        of(evidence.link()).add(sent, there, pooled);
        of(evidence.link().reversed()).add(sent - there, back, pooled);
    }

    /** The lost probes of all links that were added, regular and extra. */
    int lostProbes() {
        return lostProbes;
    }

    private static boolean lostExtraProbes(LinkEvidence evidence) {
        return badness(evidence) > evidence.pooled().lost();
    }

    /** Ranks links for the sample of a large mesh: their lost probes, regular and extra. */
    public static int badness(LinkEvidence evidence) {
        int lost = evidence.pooled().lost();
        for (LinkEvidence.LossWindow window : evidence.lossWindows()) {
            lost += window.extraLost();
        }
        return lost;
    }

    private static int orNone(OptionalInt count) {
        return count.orElse(0);
    }

    private Count of(LinkId way) {
        return counts.computeIfAbsent(way, unseen -> new Count());
    }

    /** Ordered by way. */
    public TreeMap<LinkId, Count> all() {
        return counts;
    }
}
