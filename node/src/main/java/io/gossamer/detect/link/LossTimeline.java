package io.gossamer.detect.link;

import io.gossamer.aggregate.link.LinkEvidence;
import io.gossamer.model.LossDetail;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The packets of some directed paths window by window, extra probes included: when their loss began, and how much it has been since.
 * Windows are placed by their arrival at this voter, so no two clocks are compared.
 */
@NullMarked
public final class LossTimeline {
    private static final long SECOND = 1_000_000_000L;
    private static final long MILLI = 1_000_000L;

    /** Loss in fewer separate seconds, or over a shorter time, may be one blip. */
    static final int LOSSY_SECONDS_MIN = 7;

    /** From the first lossy second to the last, so that they cover ten. */
    private static final int SPAN_SECONDS_MIN = 9;

    /** More than the windows of a pool, since links report at different times. */
    private static final int AGES = 12;

    /** The evidence that loss has stopped: odds of 150 to 1. */
    private static final double STOPPED_NATS = 5;

    /** The evidence that loss has grown. It is higher, because the best of several moments is chosen. */
    private static final double GROWN_NATS = 7;

    private final List<Slice> slices;

    /** One window of one path, as one end measured it. */
    record Slice(long endNanos, long lengthNanos, int sent, int lost, int extraLost, int lossySeconds) {}

    /** The newest {@code windows} windows up to {@code endNanos}, after leaving out the {@code skipped} newest. */
    public record Period(long endNanos, long windowNanos, int skipped, int windows) {
        /** A phrase for an alert's summary. */
        public String words() {
            return "over " + Math.round((double) windows * windowNanos / SECOND) + " s";
        }

        private boolean contains(Slice slice) {
            long ageNanos = endNanos - slice.endNanos() + slice.lengthNanos() / 2;
            return ageNanos < (skipped + windows) * windowNanos && (skipped == 0 || ageNanos >= skipped * windowNanos);
        }

        private Period part(int newest, int beyondOldest) {
            return new Period(endNanos, windowNanos, newest, beyondOldest - newest);
        }
    }

    /**
     * Sums over a period.
     *
     * @param lossySeconds the number of seconds in which a run of losses began; 0 from nodes older than 0.4
     * @param spanNanos from the first of those to the last
     */
    public record Totals(int sent, int lost, int extraLost, int lossySeconds, long spanNanos) {
        /** Whether this is more than a blip, a burst or an outage. */
        public boolean isLasting() {
            return lossySeconds >= LOSSY_SECONDS_MIN && spanNanos >= SPAN_SECONDS_MIN * SECOND;
        }
    }

    private LossTimeline(List<Slice> slices) {
        this.slices = slices;
    }

    public static LossTimeline of(WayLosses.Count way) {
        return new LossTimeline(way.slices());
    }

    public static LossTimeline of(Collection<WayLosses.Count> ways) {
        List<Slice> all = new ArrayList<>();
        ways.forEach(way -> all.addAll(way.slices()));
        return new LossTimeline(all);
    }

    /** Adds the windows of a link's probes ({@code forward}) or of their replies. */
    static void addSlices(LinkEvidence link, boolean forward, List<Slice> slices) {
        long lengthNanos = link.windowMillis() * MILLI;
        if (link.latest().isEmpty() || lengthNanos == 0) {
            return;
        }
        long newestNanos = link.latest().get().arrivedNanos();
        for (LinkEvidence.LossWindow window : link.lossWindows()) {
            int lost = forward ? window.lostForward() : window.lostReverse();
            slices.add(new Slice(
                    newestNanos - window.ageMillis() * MILLI,
                    lengthNanos,
                    forward ? window.sent() : window.sent() - window.lostForward(),
                    lost,
                    Math.min(lost, window.extraLost()),
                    lost > 0 ? window.lossySeconds() : 0));
        }
        LinkEvidence.Pooled pooled = link.pooled();
        for (int age = 0; link.lossWindows().isEmpty() && pooled.lost() == 0 && age < pooled.windows(); age++) {
            slices.add(
                    new Slice(newestNanos - age * lengthNanos, lengthNanos, pooled.sent() / pooled.windows(), 0, 0, 0));
        }
    }

    /** The period since the most likely onset of the loss, to the nearest window. Empty if there is no loss above the background. */
    public Optional<Period> sinceOnset() {
        if (slices.isEmpty()) {
            return Optional.empty();
        }
        Slice newest = slices.get(0);
        for (Slice slice : slices) {
            newest = slice.endNanos() - newest.endNanos() > 0 ? slice : newest;
        }
        int[] sent = new int[AGES];
        int[] lost = new int[AGES];
        for (Slice slice : slices) {
            long age = (newest.endNanos() - slice.endNanos() + slice.lengthNanos() / 2) / newest.lengthNanos();
            if (age < AGES) {
                sent[(int) age] += slice.sent();
                lost[(int) age] += slice.lost();
            }
        }
        Optional<Period> best = Optional.empty();
        double bestNats = 0;
        int sentSince = 0;
        int lostSince = 0;
        for (int age = 0; age < AGES; age++) {
            sentSince += sent[age];
            lostSince += lost[age];
            double nats = Significance.nats(lostSince, sentSince);
            if (nats > bestNats) {
                bestNats = nats;
                best = Optional.of(new Period(newest.endNanos(), newest.lengthNanos(), 0, age + 1));
            }
        }
        return best;
    }

    /**
     * The part of a period since the onset whose loss an alert should state. It leaves out the windows after the loss clearly stopped, and
     * those before it clearly grew, because either would understate the fault.
     */
    public Period atLatestLevel(Period sinceOnset) {
        int end = sinceOnset.windows();
        int clean = 0;
        while (clean < end - 1 && in(sinceOnset.part(0, clean + 1)).lost() == 0) {
            clean++;
        }
        boolean stopped = clean > 0 && dropNats(sinceOnset.part(clean, end), sinceOnset.part(0, clean)) >= STOPPED_NATS;
        int newest = stopped ? clean : 0;
        Period best = sinceOnset.part(newest, end);
        double bestNats = GROWN_NATS;
        for (int split = newest + 1; split < end; split++) {
            double nats = dropNats(sinceOnset.part(newest, split), sinceOnset.part(split, end));
            if (nats > bestNats) {
                bestNats = nats;
                best = sinceOnset.part(newest, split);
            }
        }
        return best;
    }

    /** The log-likelihood ratio of two levels of loss against one; 0 unless the first period has the higher one. */
    private double dropNats(Period higher, Period lower) {
        Totals high = in(higher);
        Totals low = in(lower);
        if ((long) high.lost() * low.sent() <= (long) low.lost() * high.sent()) {
            return 0;
        }
        return logLikelihood(high.lost(), high.sent())
                + logLikelihood(low.lost(), low.sent())
                - logLikelihood(high.lost() + low.lost(), high.sent() + low.sent());
    }

    private static double logLikelihood(int lost, int sent) {
        double ratio = (double) lost / sent;
        return lost <= 0 || lost >= sent ? 0 : lost * StrictMath.log(ratio) + (sent - lost) * StrictMath.log(1 - ratio);
    }

    /** Whether packets were counted, and at most this share of all of them was lost. */
    boolean losesAtMost(double ratio) {
        return !slices.isEmpty()
                && slices.stream().mapToInt(Slice::lost).sum()
                        <= ratio * slices.stream().mapToInt(Slice::sent).sum();
    }

    public Totals in(Period period) {
        int sent = 0;
        int lost = 0;
        int extraLost = 0;
        BitSet secondsAgo = new BitSet(0);
        for (Slice slice : slices) {
            if (period.contains(slice)) {
                sent += slice.sent();
                lost += slice.lost();
                extraLost += slice.extraLost();
                long startAgo = (period.endNanos() - slice.endNanos() + slice.lengthNanos() + SECOND / 2) / SECOND;
                for (int second = 0; slice.lossySeconds() >>> second != 0 && second < LossDetail.SECONDS; second++) {
                    if ((slice.lossySeconds() >>> second & 1) != 0) {
                        secondsAgo.set((int) Math.max(0, startAgo - second));
                    }
                }
            }
        }
        long span = secondsAgo.isEmpty() ? 0 : secondsAgo.length() - 1L - secondsAgo.nextSetBit(0);
        // A window's seconds are those of both directions, so there may be more of them than this one's losses.
        return new Totals(sent, lost, extraLost, Math.min(lost, secondsAgo.cardinality()), span * SECOND);
    }
}
