package io.gossamer.services;

/** How unlikely a share is by chance, in standard deviations: the signed root of a G-test. */
public final class Surprise {
    private Surprise() {}

    /** How far {@code share} of {@code count} lies above {@code usualShare} of {@code usualCount}; 0 if it does not. */
    public static double between(double share, double count, double usualShare, double usualCount) {
        if (share <= usualShare || count <= 0 || usualCount <= 0) {
            return 0;
        }
        double pooled = (count * share + usualCount * usualShare) / (count + usualCount);
        return root(count * divergence(share, pooled) + usualCount * divergence(usualShare, pooled));
    }

    /** A share that the true one exceeds with 95% confidence: the lower end of Wilson's interval. */
    public static double atLeast(double share, double count) {
        if (count <= 0) {
            return 0;
        }
        double weight = 1.645 * 1.645 / count;
        return Math.max(
                0, (share + weight / 2 - Math.sqrt(weight * (share * (1 - share) + weight / 4))) / (1 + weight));
    }

    /** The log-likelihood ratio behind {@link #between}. */
    static double natsBetween(double share, double count, double usualShare, double usualCount) {
        double deviations = between(share, count, usualShare, usualCount);
        return deviations * deviations / 2;
    }

    /** The log-likelihood ratio of {@code share} of {@code count} against a fixed limit; 0 if it is not above that. */
    static double natsOver(double share, double count, double limit) {
        return share <= limit ? 0 : count * divergence(share, Math.max(1e-6, limit));
    }

    /**
     * The log-likelihood ratio of a count that is lower than expected, under a negative binomial distribution.
     *
     * @param variation the squared coefficient of variation of the rate
     */
    static double natsUnder(double count, double expected, double variation) {
        double shape = 1 / variation;
        return count >= expected
                ? 0
                : (count == 0 ? 0 : count * Math.log(count / expected))
                        - (count + shape) * Math.log((count + shape) / (expected + shape));
    }

    private static double root(double logLikelihoodRatio) {
        return Math.sqrt(Math.max(0, 2 * logLikelihoodRatio));
    }

    private static double divergence(double p, double q) {
        return (p <= 0 ? 0 : p * Math.log(p / q)) + (p >= 1 || q >= 1 ? 0 : (1 - p) * Math.log((1 - p) / (1 - q)));
    }
}
