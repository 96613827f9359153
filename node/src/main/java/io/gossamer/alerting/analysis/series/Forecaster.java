package io.gossamer.alerting.analysis.series;

import com.google.protobuf.util.Timestamps;
import io.gossamer.proto.ForecastPoint;
import io.gossamer.proto.RttForecast;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Forecasts a series from its level, its trend if it has one, and its seasonal profile. */
final class Forecaster {
    private static final List<Integer> TREND_LENGTHS = List.of(84, 36, 12);
    private static final int COARSE_STEP = 12;
    private static final int POINTS = 12;
    /** A trend is extrapolated for at most this multiple of the time it has lasted. */
    static final double REACH = 8;

    private final Samples fine;
    private final Samples coarse = new Samples(TREND_LENGTHS.get(0));
    private final SeasonalProfile seasons;
    private int sinceCoarse;
    private Optional<Trend> trend = Optional.empty();

    /** Reads {@code samples} and {@code seasons}, which the caller keeps up to date. */
    Forecaster(Samples samples, SeasonalProfile seasons) {
        this.fine = samples;
        this.seasons = seasons;
    }

    /** Called after each sample. */
    void update(double floor) {
        if (++sinceCoarse == COARSE_STEP) {
            sinceCoarse = 0;
            coarse.add(fine.time(COARSE_STEP / 2), fine.median(0, COARSE_STEP));
        }
        double level = fine.median(0, 3);
        trend = Optional.empty();
        for (Samples samples : List.of(coarse, fine)) {
            for (int length : TREND_LENGTHS) {
                trend = trend.or(() -> Trend.of(samples, length, fine.time(0), Math.max(floor, 0.05 * level))
                        .filter(found -> Math.abs(found.level() - level) < 0.2 * found.slope() * found.spanSeconds()));
            }
        }
    }

    Optional<Trend> trend() {
        return trend;
    }

    RttForecast forecast(Duration horizon, double threshold, double noise) {
        RttForecast.Builder forecast = RttForecast.newBuilder().setThresholdSeconds(threshold);
        trend.ifPresent(found -> forecast.setSecondsToThreshold(found.secondsTo(threshold)));
        long now = fine.time(0);
        double level = trend.map(Trend::level).orElse(fine.median(0, 7));
        double memorySeconds = Math.max(1, (now - fine.time(fine.size() - 1)) / 1e3);
        for (int point = 0; point <= POINTS; point++) {
            long at = now + horizon.toMillis() * point / POINTS;
            double seconds = (at - now) / 1e3;
            double change = trend.map(found -> found.slope() * Math.min(seconds, REACH * found.spanSeconds()))
                    .orElseGet(() -> seasons.change(now, at));
            double value = Math.max(0, level + change);
            double margin = noise * Math.sqrt(1 + seconds / memorySeconds) + Math.abs(change) / 6;
            // Queues only add delay, so the band reaches further up than down.
            forecast.addPoints(ForecastPoint.newBuilder()
                    .setAt(Timestamps.fromMillis(at))
                    .setRttSeconds(value)
                    .setLowSeconds(Math.max(0, value - 1.5 * margin))
                    .setHighSeconds(value + 3 * margin));
        }
        return forecast.build();
    }
}
