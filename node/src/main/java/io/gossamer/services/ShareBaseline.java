package io.gossamer.services;

import io.gossamer.proto.ServiceBaseline;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Learns how often, and in what bursts, one service's requests have one defect. It follows the current trouble so as not to learn that. */
final class ShareBaseline {
    /** Per window. The counts lose half their weight in about six hours. */
    private static final double FADING = 0.998;

    /** A quiet service keeps this many requests, however old they are. */
    private static final double COUNT_MIN = 2_000;

    /** Bad requests count as independent until more than about this many have shown otherwise. */
    private static final double PRIOR_BAD = 10;

    /** Younger bursts may be the beginning of the present trouble. */
    private static final int BURST_HOURS_MIN = 2;

    /** Trouble of this length must be over for just as long. Shorter trouble needs far less, and longer trouble more. */
    private static final double HOLD_SCALE_MILLIS = Duration.ofMinutes(30).toMillis();

    private static final long HOLD_MILLIS_MAX = Duration.ofHours(2).toMillis();

    /** Long trouble that has returned within a day is likely to return again, so it is held this many times as long. */
    private static final int RELAPSE_FACTOR = 4;

    private static final int RESUMED_STEPS = 2 * SymptomLimits.WINDOW_STEPS;

    final Defect defect;

    private final long stepMillis;
    private double count;
    private double bad;

    /** The squared differences between each window's bad requests and their expected number. */
    private double squares;

    private WeekHistory bursts = new WeekHistory();
    private double burstSeconds;
    private long burstHour;

    private int windowSteps;
    private double windowCount;
    private double windowBad;

    private long relapseUntilMillis = Long.MIN_VALUE;
    private boolean untested;
    private boolean suspected;
    private @Nullable Episode episode;

    /** Trouble from its first suspicion until it is safely over. */
    private static final class Episode {
        final long startMillis;
        long ripeMillis;
        long heldUntilMillis;
        double spoiledSteps;

        Episode(long nowMillis) {
            startMillis = nowMillis;
            ripeMillis = nowMillis;
            heldUntilMillis = nowMillis;
        }
    }

    ShareBaseline(Defect defect, long stepMillis) {
        this.defect = defect;
        this.stepMillis = stepMillis;
    }

    void restore(ServiceBaseline.Share stored) {
        count = stored.getCount();
        bad = stored.getBad();
        squares = stored.getSquares();
        bursts = WeekHistory.of(stored.getBursts());
        burstHour = 0;
    }

    /** A restart loses the evidence of the current trouble, which is not over until there has been time to find it again. */
    void resume(long nowMillis) {
        episode = new Episode(nowMillis);
        episode.heldUntilMillis = nowMillis + RESUMED_STEPS * stepMillis;
    }

    ServiceBaseline.Share stored() {
        return ServiceBaseline.Share.newBuilder()
                .setCount((float) count)
                .setBad((float) bad)
                .setSquares((float) squares)
                .setBursts(bursts.stored())
                .build();
    }

    ShareEvidence.Usual usual() {
        return new ShareEvidence.Usual(
                count, bad, Math.max(1, (squares + PRIOR_BAD) / (bad + PRIOR_BAD)), burstSeconds);
    }

    /** Adds the spans of one healthy step. */
    void learn(double spans, double badSpans) {
        count += spans;
        bad += badSpans;
        windowCount += spans;
        windowBad += badSpans;
        if (++windowSteps == SymptomLimits.WINDOW_STEPS) {
            double difference = windowBad - windowCount * bad / Math.max(1, count);
            double fading = count > COUNT_MIN && windowCount > 0 ? FADING : 1;
            squares = fading * (squares + difference * difference);
            count *= fading;
            bad *= fading;
            windowSteps = 0;
            windowCount = 0;
            windowBad = 0;
        }
    }

    void noteBad() {
        untested = true;
    }

    /** Returns whether trouble is suspected. Only a bad request can raise a suspicion, so a healthy service is seldom tested. */
    boolean test(
            ShareEvidence.Counts counts, ServiceAlertConfig.Thresholds thresholds, long nowMillis, long unixMillis) {
        if (untested || suspected) {
            if (burstHour != WeekHistory.hour(unixMillis)) {
                burstHour = WeekHistory.hour(unixMillis);
                burstSeconds = SymptomLimits.RECORD_FACTOR
                        * WeekHistory.decode(bursts.secondLargest(unixMillis, BURST_HOURS_MIN, WeekHistory.CODE_MAX));
            }
            ShareEvidence evidence = new ShareEvidence(defect, counts, usual(), thresholds, stepMillis);
            suspected = evidence.level != ShareEvidence.Level.NONE;
            if (suspected && untested) {
                extend(evidence, nowMillis);
            }
            untested = false;
        }
        if (episode != null && !suspected && !isRecovering(nowMillis)) {
            long burstMillisMax = stepMillis * SymptomLimits.STEPS_PER_SLOT * SymptomLimits.BURST_SLOTS_MAX;
            if (episode.spoiledSteps > 0 && episode.ripeMillis - episode.startMillis <= burstMillisMax) {
                bursts.raise(unixMillis, WeekHistory.encode(episode.spoiledSteps * stepMillis / 1e3));
            }
            if (episode.ripeMillis - episode.startMillis >= HOLD_SCALE_MILLIS) {
                relapseUntilMillis = nowMillis + SymptomLimits.ADOPTION_MILLIS;
            }
            episode = null;
        }
        return suspected;
    }

    private void extend(ShareEvidence evidence, long nowMillis) {
        if (episode == null) {
            episode = new Episode(nowMillis);
        }
        if (evidence.level != ShareEvidence.Level.SUSPECTED && evidence.run.hasEnoughBad()) {
            episode.spoiledSteps = Math.max(episode.spoiledSteps, evidence.slots.spoiledSteps());
        }
        if (evidence.level == ShareEvidence.Level.RIPE) {
            double length = (double) (nowMillis - episode.startMillis);
            // The end of an outage is plain to see, while slowness and rare failures waver.
            double doubt = defect == Defect.FAILED ? 1 - evidence.run.runShare() : 1;
            doubt *= length >= HOLD_SCALE_MILLIS && episode.startMillis < relapseUntilMillis ? RELAPSE_FACTOR : 1;
            episode.ripeMillis = nowMillis;
            episode.heldUntilMillis =
                    nowMillis + (long) (doubt * Math.min(HOLD_MILLIS_MAX, length * length / HOLD_SCALE_MILLIS));
        }
    }

    /** Whether long trouble ended too recently to be sure that it is over. */
    boolean isRecovering(long nowMillis) {
        return episode != null && nowMillis < episode.heldUntilMillis;
    }

    /** Whether the current trouble has been enough for an alert. */
    boolean hasBeenRipe() {
        return episode != null && episode.ripeMillis > episode.startMillis;
    }

    boolean hasEpisode() {
        return episode != null;
    }

    /** Forgets the usual share, so that the present becomes the new one. */
    void reset() {
        count = 0;
        bad = 0;
        squares = 0;
        windowCount = 0;
        windowBad = 0;
        suspected = false;
        episode = null;
    }
}
