package io.gossamer.alerting.analysis.series;

import java.time.Duration;

/**
 * What the operator sets for every series.
 *
 * @param adoptAfter a new level that is steady for this long becomes the baseline
 * @param factor with {@code floorSeconds}, the threshold that forecasts count down to: that of the rule {@code link_rtt}
 */
public record SeriesSettings(Duration adoptAfter, double factor, double floorSeconds) {
    public static final SeriesSettings DEFAULT = new SeriesSettings(Duration.ofHours(1), 2, 0.005);

    /** The same, but no new level becomes the baseline. */
    public SeriesSettings withoutAdoption() {
        return new SeriesSettings(Duration.ofMillis(Long.MAX_VALUE), factor, floorSeconds);
    }

    double threshold(double baseline) {
        return Math.max(factor * baseline, baseline + floorSeconds);
    }
}
