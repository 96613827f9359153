package io.gossamer.history.series;

import io.gossamer.core.time.TimeRange;
import io.gossamer.storage.archive.TieredHistory;
import io.gossamer.text.Durations;
import java.util.stream.LongStream;

/** Fits steps and ranges to the windows in which history is stored. Steps are in milliseconds. */
public final class HistorySteps {
    private HistorySteps() {}

    /** Parses a step, which must be a whole number of windows. */
    public static long parse(String text) {
        long millis = Durations.parse(text).toMillis();
        if (millis <= 0
                || millis % TieredHistory.WINDOW_MILLIS != 0
                || millis > TimeRange.DAYS_MAX * TimeRange.DAY_MILLIS) {
            throw new IllegalArgumentException("step must be a multiple of 10s, such as 1m, 1h or 1d");
        }
        return millis;
    }

    /** A round step that divides the range into at most about 60 parts. */
    public static long forChart(TimeRange range) {
        return LongStream.of(10, 60, 300, 1800, 3600, 3 * 3600, 6 * 3600, 86_400, 7 * 86_400)
                .map(seconds -> seconds * 1000)
                .filter(step -> range.lengthMillis() <= 62 * step)
                .findFirst()
                .orElse(60 * TimeRange.DAY_MILLIS);
    }

    /** The range with both ends rounded down to a window, so that the window still open is not counted as a gap. */
    public static TimeRange wholeWindows(TimeRange range) {
        int window = TieredHistory.WINDOW_MILLIS;
        long start = range.startMillis() / window * window;
        return TimeRange.checkedMillis(start, Math.max(start + window, range.endMillis() / window * window));
    }
}
