package io.gossamer.tracing.query;

import com.google.protobuf.util.Timestamps;
import io.gossamer.proto.AppMetricSeries;
import io.gossamer.storage.trace.MetricPoint;
import io.gossamer.storage.trace.MetricSeries;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Turns a series' stored minutes into points to plot: a gauge's mean, a counter's rate, or a histogram's mean and quantiles. */
final class MetricSteps {
    private double sum;
    /** What the sum is divided by: samples of a gauge, seconds of a counter, observations of a histogram. */
    private double weight;

    private List<Double> bounds = List.of();
    private long[] buckets = {};

    private MetricSteps() {}

    static String type(MetricSeries series) {
        return switch (series.type()) {
            case GAUGE -> "gauge";
            case SUM -> series.monotonic() || !series.cumulative() ? "counter" : "gauge";
            case HISTOGRAM, SUMMARY -> "histogram";
        };
    }

    static List<AppMetricSeries.Point> of(
            MetricSeries series, List<MetricPoint> points, long fromNanos, long stepNanos) {
        String type = type(series);
        Map<Long, MetricSteps> steps = new TreeMap<>();
        MetricPoint previous = null;
        for (MetricPoint point : points) {
            if (point.minuteNanos() >= fromNanos) {
                steps.computeIfAbsent(point.minuteNanos() / stepNanos * stepNanos, absent -> new MetricSteps())
                        .add(type, series.cumulative(), point, previous);
            }
            previous = point;
        }
        return steps.entrySet().stream()
                .filter(step -> Double.isFinite(step.getValue().sum / step.getValue().weight))
                .map(step -> step.getValue()
                        .point(type)
                        .setTime(Timestamps.fromNanos(step.getKey()))
                        .build())
                .toList();
    }

    private void add(String type, boolean cumulative, MetricPoint point, @Nullable MetricPoint previous) {
        if (type.equals("gauge")) {
            sum += point.value();
            weight++;
            return;
        }
        boolean counter = type.equals("counter");
        if (cumulative && previous == null && point.startNanos() == 0) {
            return; // A running total of unknown age has no rate.
        }
        // After a reset, the whole value is the increase.
        MetricPoint base = cumulative
                        && previous != null
                        && previous.startNanos() == point.startNanos()
                        && (counter ? point.value() >= previous.value() : point.count() >= previous.count())
                ? previous
                : null;
        sum += point.value() - (base == null ? 0 : base.value());
        if (counter) {
            long since =
                    previous != null ? previous.minuteNanos() : cumulative ? point.startNanos() : point.minuteNanos();
            weight += Math.max(60, (point.minuteNanos() - since) / 1e9);
        } else {
            weight += point.count() - (base == null ? 0 : base.count());
            addBuckets(point, 1);
            if (base != null) {
                addBuckets(base, -1);
            }
        }
    }

    /** An exponential histogram's bounds change over time, so buckets are matched by their upper bound. */
    private void addBuckets(MetricPoint point, int sign) {
        if (bounds.isEmpty()) {
            bounds = point.bounds();
            buckets = new long[bounds.size() + 1];
        }
        for (int i = 0; i < point.buckets().size(); i++) {
            int found = i < point.bounds().size()
                    ? Collections.binarySearch(bounds, point.bounds().get(i))
                    : bounds.size();
            buckets[found < 0 ? -found - 1 : found] += sign * point.buckets().get(i);
        }
    }

    private AppMetricSeries.Point.Builder point(String type) {
        AppMetricSeries.Point.Builder point = AppMetricSeries.Point.newBuilder().setValue(sum / weight);
        if (type.equals("histogram")) {
            point.setCount(weight);
        }
        return bounds.isEmpty()
                ? point
                : point.setP50(quantile(0.5)).setP95(quantile(0.95)).setP99(quantile(0.99));
    }

    /** Interpolates within a bucket; the overflow bucket gives the highest bound. */
    private double quantile(double share) {
        double rank = share * weight;
        for (int i = 0; i < bounds.size(); i++) {
            if (rank <= buckets[i]) {
                double lower = i == 0 ? Math.min(0, bounds.get(0)) : bounds.get(i - 1);
                return lower + (bounds.get(i) - lower) * rank / buckets[i];
            }
            rank -= buckets[i];
        }
        return bounds.get(bounds.size() - 1);
    }
}
