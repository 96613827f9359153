package io.gossamer.alerting.analysis.series;

import java.util.Arrays;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A steady rise that is still going on.
 *
 * @param slope seconds of RTT per second
 * @param level the fitted value now
 * @param spanSeconds how far back it was seen
 */
record Trend(double slope, double level, double spanSeconds) {
    private static final int PARTS = 4;
    private static final double STEP_SHARE_MIN = 0.5;
    private static final double RESIDUAL_MULTIPLE = 10;

    /** Fits the newest {@code count} samples. The median must rise about equally from each quarter to the next, which no step does. */
    static Optional<Trend> of(Samples samples, int count, long nowMillis, double riseMin) {
        if (samples.size() < count) {
            return Optional.empty();
        }
        int part = count / PARTS;
        double[] medians = new double[PARTS];
        Arrays.setAll(medians, i -> samples.median(i * part, part));
        double rise = medians[0] - medians[PARTS - 1];
        long anchor = samples.time(part / 2);
        double seconds = (anchor - samples.time((PARTS - 1) * part + part / 2)) / 1e3;
        if (rise < riseMin
                || seconds <= 0
                || IntStream.range(1, PARTS)
                        .anyMatch(i -> medians[i - 1] - medians[i] < STEP_SHARE_MIN * rise / (PARTS - 1))) {
            return Optional.empty();
        }
        double slope = rise / seconds;
        double[] residuals = IntStream.range(0, count)
                .mapToDouble(
                        age -> Math.abs(samples.value(age) - medians[0] - slope * (samples.time(age) - anchor) / 1e3))
                .sorted()
                .toArray();
        return rise < RESIDUAL_MULTIPLE * Samples.quantile(residuals, 0.5)
                ? Optional.empty()
                : Optional.of(new Trend(
                        slope,
                        medians[0] + slope * (nowMillis - anchor) / 1e3,
                        (nowMillis - samples.time(count - 1)) / 1e3));
    }

    double secondsTo(double threshold) {
        return Math.max(0, (threshold - level) / slope);
    }
}
