package io.gossamer.diagnosis.spans;

import io.gossamer.services.Surprise;
import java.util.Arrays;

/**
 * The share of observations that meet a condition. Every signal is tested in this form, which assumes no distribution and cannot be
 * swayed by one outlier.
 *
 * @param count independent observations: those of one trace count as one
 * @param correlation how alike observations of the same period are. Traffic and load drift, so beyond {@code 1 / correlation} more
 *     observations add little certainty.
 */
record Rate(double count, double share, double correlation) {
    /** A baseline is cut into this many periods to see how much it varies by itself. */
    private static final int BLOCKS = 16;

    private static final int BLOCK_SIZE_MIN = 6;

    /** A period that differs this much from the rest of the baseline was an incident of its own. */
    private static final double EPISODE_SURPRISE = 3;

    private static final double CORRELATION_MIN = 0.004;

    /**
     * Measures a baseline from observations in order of time, of which {@code count} are independent. No baseline is perfectly healthy,
     * so up to a quarter of its periods are left out if they stand out from the others.
     */
    static Rate of(boolean[] hits, double count) {
        int blocks = blocks(count);
        double[] shares = new double[blocks];
        for (int block = 0; block < blocks; block++) {
            int from = block * hits.length / blocks;
            int to = (block + 1) * hits.length / blocks;
            int sum = 0;
            for (int i = from; i < to; i++) {
                sum += hits[i] ? 1 : 0;
            }
            shares[block] = (double) sum / (to - from);
        }
        Arrays.sort(shares);
        double size = count / blocks;
        boolean rare = shares[blocks / 2] < 0.5;
        for (int episodes = blocks / 4; episodes > 0; episodes--) {
            Rate rest = pool(Arrays.copyOfRange(shares, rare ? 0 : episodes, rare ? blocks - episodes : blocks), size);
            double surprise = rare
                    ? rest.surprise(shares[blocks - episodes], size)
                    : rest.complement().surprise(1 - shares[episodes - 1], size);
            if (surprise >= EPISODE_SURPRISE) {
                return rest;
            }
        }
        return pool(shares, size);
    }

    static int blocks(double count) {
        return Math.max(1, Math.min(BLOCKS, (int) count / BLOCK_SIZE_MIN));
    }

    /** Fits a beta-binomial distribution by the method of moments. */
    private static Rate pool(double[] shares, double size) {
        double share = Math.min(1, Arrays.stream(shares).average().orElseThrow());
        double spread = Arrays.stream(shares)
                        .map(each -> (each - share) * (each - share))
                        .sum()
                / Math.max(1, shares.length - 1);
        double variance = share * (1 - share);
        double correlation = shares.length == 1 || variance < 1e-9 ? 0 : (spread * size / variance - 1) / (size - 1);
        return new Rate(size * shares.length, share, Math.max(CORRELATION_MIN, Math.min(1, correlation)));
    }

    static Rate never(double count) {
        return new Rate(count, 0, CORRELATION_MIN);
    }

    Rate complement() {
        return new Rate(count, 1 - share, correlation);
    }

    /** How far a share lies above this one, in standard deviations (the signed root of a G-test); 0 if it does not. */
    double surprise(double shareNow, double countNow) {
        if (shareNow <= share || count == 0 || countNow == 0) {
            return 0;
        }
        double now = countNow / (1 + (countNow - 1) * correlation);
        double before = count / (1 + Math.max(0, count / BLOCKS - 1) * correlation);
        return Surprise.between(shareNow, now, share, before);
    }
}
