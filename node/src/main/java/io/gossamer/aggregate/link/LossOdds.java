package io.gossamer.aggregate.link;

import org.jspecify.annotations.NullMarked;

/**
 * The statistic of the sequential probability ratio test for packet loss (A. Wald, "Sequential tests of statistical hypotheses", 1945):
 * the log-likelihood ratio of a path that loses {@value #FAULTY} against one that loses {@value #HEALTHY}.
 *
 * <p>On a path that loses at most {@value #HEALTHY} independently, it ever reaches x nats with a probability of at most e^-x. That
 * holds however often it is looked at, and however the pace of probing depends on earlier losses.
 */
@NullMarked
public final class LossOdds {
    public static final double HEALTHY = 0.001;
    public static final double FAULTY = 0.05;

    /**
     * Enough for an alert. A healthy direction carries 172,800 regular packets a day. It loses at most 173 and about 20 extra
     * probes, and each loss may begin a test. That is at most 193 e^-20, or 4 in 10 million, false verdicts per direction and day.
     */
    public static final double ALERT_NATS = 20;

    private static final double PER_LOSS = StrictMath.log(FAULTY / HEALTHY);
    private static final double PER_DELIVERY = StrictMath.log((1 - FAULTY) / (1 - HEALTHY));

    private LossOdds() {}

    /** @param losses separate ones: a burst counts once, and the loss that began the test not at all */
    public static double nats(int losses, int delivered) {
        return losses * PER_LOSS + delivered * PER_DELIVERY;
    }

    /** The same for a path that loses {@code ratio}, which is kept between twice {@value #HEALTHY} and {@value #FAULTY}. */
    public static double nats(double ratio, int losses, int delivered) {
        double faulty = Math.max(2 * HEALTHY, Math.min(FAULTY, ratio));
        return losses * StrictMath.log(faulty / HEALTHY) + delivered * StrictMath.log((1 - faulty) / (1 - HEALTHY));
    }
}
