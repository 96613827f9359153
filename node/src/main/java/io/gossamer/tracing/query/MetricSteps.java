package io.gossamer.tracing.query;

import com.google.protobuf.util.Timestamps;
import io.gossamer.core.time.TimeRange;
import io.gossamer.proto.AppMetricSeries.Point;
import io.gossamer.storage.database.StorageException;
import io.gossamer.storage.trace.MetricPoint;
import io.gossamer.storage.trace.MetricSeries;
import io.gossamer.storage.trace.internal.MetricSource;
import io.gossamer.text.Escape;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;

/** Turns a series' stored points into points to plot: a gauge's mean, a counter's rate, or a histogram's mean and quantiles. */
abstract class MetricSteps implements ObjLongConsumer<MetricPoint> {
    /** Points are read this far on both sides of the range, which is also the longest export interval that gives a rate. */
    static final long MARGIN_NANOS = 65 * TimeRange.MINUTE_NANOS;

    /** Whole minutes. */
    final TimeRange range;

    final long stepNanos;

    /** Predicates of sentences about the metric. */
    final Set<String> caveats = new LinkedHashSet<>();

    private long readings;
    private long resets;

    MetricSteps(TimeRange range, long stepNanos) {
        this.range = range.widenedTo(TimeRange.MINUTE_NANOS);
        this.stepNanos = stepNanos;
    }

    static String type(MetricSeries series) {
        return switch (series.type()) {
            case GAUGE -> "gauge";
            case SUM -> series.monotonic() || !series.cumulative() ? "counter" : "gauge";
            case HISTOGRAM, SUMMARY -> "histogram";
        };
    }

    static List<Point> read(
            MetricSource store, MetricSeries series, TimeRange range, long stepNanos, Consumer<String> warnings)
            throws StorageException {
        MetricSteps steps = switch (type(series)) {
            case "gauge" -> new GaugeSteps(range, stepNanos);
            case "counter" -> new RateSteps(range, stepNanos, series.cumulative());
            default -> new HistogramSteps(range, stepNanos, series.cumulative());
        };
        store.points(
                series.id(),
                Math.max(0, range.fromNanos() - MARGIN_NANOS),
                range.toNanos() + MARGIN_NANOS,
                steps::acceptIfUsable);
        List<Point> points = steps.finish();
        if (steps.resets >= 3 && steps.resets * 5 > steps.readings) {
            steps.caveats.add("falls again and again and has no start times, so its figures may be far too high."
                    + " If several processes write it, give each its own service.instance.id.");
        }
        steps.caveats.forEach(caveat -> warnings.accept(Escape.truncate(series.name(), 100) + " " + caveat));
        return points.stream()
                .filter(point -> Double.isFinite(point.getValue()))
                .toList();
    }

    /** A reading that is not finite would spoil its whole step, and for a counter the next one too. */
    private void acceptIfUsable(MetricPoint point, long timeNanos) {
        if (this instanceof HistogramSteps || Double.isFinite(point.value())) {
            accept(point, timeNanos);
        } else if (range.contains(point.minuteNanos())) {
            caveats.add("has values that are NaN or infinite, which are left out.");
        }
    }

    /** Called once, after all points were passed in order of their minute. */
    abstract List<Point> finish();

    /** Counts the points that have no start time. Two writers of such a series look like one that keeps restarting. */
    void noteReading(MetricPoint point, boolean reset) {
        if (point.startNanos() == 0) {
            readings++;
            resets += reset ? 1 : 0;
        }
    }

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
