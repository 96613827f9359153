package io.gossamer.aggregate.link;

import io.gossamer.model.LinkId;
import io.gossamer.model.LinkState;
import io.gossamer.model.PathTraits;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * What the recent windows of one directed link say together. Replayed and late windows, and those in which the measuring
 * node was itself impaired, are not pooled: they are no evidence.
 *
 * @param latest its newest window; absent unless fresh
 * @param recentRtt medians of the pooled windows that had one, newest first
 * @param baselineRttNanos the measuring node's own, of its newest window
 * @param lossWindows the pooled windows one by one, newest first; empty if nothing was lost in any
 */
public record LinkEvidence(
        LinkId link,
        Optional<Latest> latest,
        Pooled pooled,
        Medians recentRtt,
        OptionalLong baselineRttNanos,
        List<LossWindow> lossWindows) {

    /** Without single windows. */
    public LinkEvidence(
            LinkId link, Optional<Latest> latest, Pooled pooled, Medians recentRtt, OptionalLong baselineRttNanos) {
        this(link, latest, pooled, recentRtt, baselineRttNanos, List.of());
    }

    /**
     * One window's regular and extra probes together, without the lost ones whose direction is unknown.
     *
     * @param ageMillis how long before the newest window it began
     * @param extraLost how many of the lost were extra probes
     * @param lossySeconds as in {@link io.gossamer.model.LossDetail}
     */
    public record LossWindow(
            int ageMillis, int sent, int lostForward, int lostReverse, int extraLost, int lossySeconds) {}

    /** The length of its windows; 0 if unknown. */
    public int windowMillis() {
        return pooled.recent().millis() / Math.max(1, Math.min(pooled.windows(), LinkTrack.WINDOWS / 2));
    }

    /** The newest window. @param arrivedNanos when it came in, by the receiver's monotonic clock */
    public record Latest(
            LinkState state,
            long arrivedNanos,
            int received,
            OptionalInt lostForward,
            OptionalInt lostReverse,
            boolean selfImpaired,
            PathTraits traits) {
        Latest directed(OptionalInt forward, OptionalInt reverse) {
            return new Latest(state, arrivedNanos, received, forward, reverse, selfImpaired, traits);
        }
    }

    /**
     * Sums over the windows that count, without those through which nothing came at all: what was lost in an outage is no share.
     *
     * @param windows with outages; 0 when there is no evidence
     * @param lost what came late is not among them
     * @param lostForward of the lost, from → to, as far as the direction is known; absent where it is known of none
     * @param lossyWindows a bit for each window in which anything was lost: of the same ten seconds on every link the same one
     */
    public record Pooled(
            int windows,
            int sent,
            int lost,
            OptionalInt lostForward,
            OptionalInt lostReverse,
            int lossyWindows,
            Recent recent) {
        /** Without separate sums for the newest windows. */
        public Pooled(
                int windows, int sent, int lost, OptionalInt lostForward, OptionalInt lostReverse, int lossyWindows) {
            this(windows, sent, lost, lostForward, lostReverse, lossyWindows, Recent.NONE);
        }

        static final Pooled NONE = new Pooled(0, 0, 0, OptionalInt.empty(), OptionalInt.empty(), 0);

        /** With losses in as many windows as there can be. */
        public Pooled(int windows, int sent, int lost, OptionalInt lostForward, OptionalInt lostReverse) {
            this(windows, sent, lost, lostForward, lostReverse, (1 << Math.min(windows, lost)) - 1);
        }

        /** Of the lost, those of which nobody can tell which way. */
        public int lostSomewhere() {
            return Math.max(0, lost - lostForward.orElse(0) - lostReverse.orElse(0));
        }
    }

    /** Sums over the newer half of the pooled windows, which cover {@code millis}. */
    public record Recent(int sent, int lost, int millis) {
        static final Recent NONE = new Recent(0, 0, 0);
    }

    static LinkEvidence none(LinkId link) {
        return new LinkEvidence(link, Optional.empty(), Pooled.NONE, Medians.NONE, OptionalLong.empty());
    }
}
