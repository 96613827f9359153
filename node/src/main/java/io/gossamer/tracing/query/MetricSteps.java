package io.gossamer.tracing.query;

import com.google.protobuf.util.Timestamps;
import io.gossamer.proto.AppMetricSeries.Point;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.MetricPoint;
import io.gossamer.storage.trace.MetricSeries;
import io.gossamer.storage.trace.TraceStore;
import java.util.List;
import java.util.function.ObjLongConsumer;

/** Turns a series' stored points into points to plot: a gauge's mean, a counter's rate, or a histogram's mean and quantiles. */
abstract class MetricSteps implements ObjLongConsumer<MetricPoint> {
    /** Points are read this far on both sides of the range, which is also the longest export interval that gives a rate. */
    static final long MARGIN_NANOS = 65 * TimeRange.MINUTE_NANOS;

    /** Whole minutes. */
    final TimeRange range;

    final long stepNanos;

    MetricSteps(TimeRange range, long stepNanos) {
        this.range =
                new TimeRange(range.firstMinute() * TimeRange.MINUTE_NANOS, range.endMinute() * TimeRange.MINUTE_NANOS);
        this.stepNanos = stepNanos;
    }

    static String type(MetricSeries series) {
        return switch (series.type()) {
            case GAUGE -> "gauge";
            case SUM -> series.monotonic() || !series.cumulative() ? "counter" : "gauge";
            case HISTOGRAM, SUMMARY -> "histogram";
        };
    }

    static List<Point> read(TraceStore store, MetricSeries series, TimeRange range, long stepNanos)
            throws StorageException {
        MetricSteps steps =
                switch (type(series)) {
                    case "gauge" -> new GaugeSteps(range, stepNanos);
                    case "counter" -> new RateSteps(range, stepNanos, series.cumulative());
                    default -> new HistogramSteps(range, stepNanos, series.cumulative());
                };
        store.points(series.id(), Math.max(0, range.fromNanos() - MARGIN_NANOS), range.toNanos() + MARGIN_NANOS, steps);
        return steps.finish().stream()
                .filter(point -> Double.isFinite(point.getValue()))
                .toList();
    }

    /** Called once, after all points were passed in order of their minute. */
    abstract List<Point> finish();

    long stepOf(long nanos) {
        return nanos / stepNanos * stepNanos;
    }

    static Point.Builder point(long step, double value) {
        return Point.newBuilder().setTime(Timestamps.fromNanos(step)).setValue(value);
    }

    /** Whether a writer's first point counts from zero. A running total of great or unknown age is only a baseline. */
    static boolean startedRecently(MetricPoint point, long timeNanos) {
        return point.startNanos() != 0
                && point.startNanos() < timeNanos
                && timeNanos - point.startNanos() <= MARGIN_NANOS;
    }
}
