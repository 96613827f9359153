package io.gossamer.tracing.query;

import io.gossamer.core.time.TimeRange;
import io.gossamer.proto.AppMetricSeries.Point;
import io.gossamer.storage.trace.MetricPoint;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** The mean and quantiles of the observations reported in each step. Buckets keep their own bounds, which change as an exponential histogram rescales. */
final class HistogramSteps extends MetricSteps {
    /** Holds the values above {@code lower}, up to {@code upper}. */
    private record Bucket(double lower, double upper) {
        double middle() {
            return Double.isInfinite(upper) ? lower : Double.isInfinite(lower) ? upper : (lower + upper) / 2;
        }

        double shareUpTo(double value) {
            return value >= upper ? 1 : value <= lower ? 0 : (value - lower) / (upper - lower);
        }
    }

    private final boolean cumulative;
    private final List<Point> points = new ArrayList<>();

    /** The last point of each writer, by its start time. */
    private final Map<Long, MetricPoint> writers = new HashMap<>();

    private final Map<Bucket, Long> buckets = new HashMap<>();
    private long step;
    private double sum;
    private boolean sumKnown = true;
    private long count;

    HistogramSteps(TimeRange range, long stepNanos, boolean cumulative) {
        super(range, stepNanos);
        this.cumulative = cumulative;
    }

    @Override
    public void accept(MetricPoint point, long timeNanos) {
        MetricPoint previous = cumulative ? writers.put(point.startNanos(), point) : null;
        if (!range.contains(point.minuteNanos())
                || (cumulative && previous == null && !startedRecently(point, timeNanos))) {
            return;
        }
        if (stepOf(point.minuteNanos()) != step) {
            closeStep();
            step = stepOf(point.minuteNanos());
        }
        // After a reset, all observations are new.
        MetricPoint base = previous == null || isReset(previous, point) ? null : previous;
        noteReading(point, previous != null && base == null);
        sumKnown &= hasSum(point) && (base == null || hasSum(base));
        sum += point.value() - (base == null ? 0 : base.value());
        count += point.count() - (base == null ? 0 : base.count());
        List<Double> bounds = point.bounds();
        if (bounds.isEmpty()) {
            return;
        }
        long[] counts = new long[bounds.size() + 1];
        add(counts, bounds, point, 1);
        if (base != null) {
            add(counts, bounds, base, -1);
        }
        for (int i = 0; i < counts.length; i++) {
            if (counts[i] > 0) {
                // The overflow bucket stands at the highest bound.
                double upper = bounds.get(Math.min(i, bounds.size() - 1));
                buckets.merge(new Bucket(i == 0 ? Math.min(0, upper) : bounds.get(i - 1), upper), counts[i], Long::sum);
            }
        }
    }

    /** One observation of NaN or infinity spoils a cumulative sum for good, but not the counts. */
    private static boolean hasSum(MetricPoint point) {
        return point.hasValue() && Double.isFinite(point.value());
    }

    /** A new process may have passed the old one's count already, but rarely in every bucket. */
    private static boolean isReset(MetricPoint previous, MetricPoint point) {
        int comparable = point.bounds().equals(previous.bounds())
                ? Math.min(point.buckets().size(), previous.buckets().size())
                : 0;
        return point.count() < previous.count()
                || IntStream.range(0, comparable)
                        .anyMatch(
                                i -> point.buckets().get(i) < previous.buckets().get(i));
    }

    /** A cumulative histogram only ever merges buckets, so each earlier bucket lies within one of {@code bounds}. */
    private static void add(long[] counts, List<Double> bounds, MetricPoint point, int sign) {
        for (int i = 0; i < point.buckets().size(); i++) {
            int found = i < point.bounds().size()
                    ? Collections.binarySearch(bounds, point.bounds().get(i))
                    : bounds.size();
            counts[found < 0 ? -found - 1 : found] += sign * point.buckets().get(i);
        }
    }

    private void closeStep() {
        if (count > 0 && !sumKnown) {
            caveats.add(
                    buckets.isEmpty()
                            ? "has points with neither a sum nor buckets, which cannot be plotted."
                            : "has no sum, so its mean is estimated from its buckets.");
        }
        if (count > 0 && (sumKnown || !buckets.isEmpty())) {
            Point.Builder point =
                    point(step, sumKnown ? sum / count : meanOfBuckets()).setCount((double) count);
            double[] edges = buckets.keySet().stream()
                    .flatMapToDouble(bucket -> DoubleStream.of(bucket.lower(), bucket.upper()))
                    .filter(Double::isFinite)
                    .distinct()
                    .sorted()
                    .toArray();
            if (edges.length > 0) {
                point.setP50(quantile(edges, 0.5)).setP95(quantile(edges, 0.95)).setP99(quantile(edges, 0.99));
            }
            points.add(point.build());
        }
        buckets.clear();
        sum = 0;
        sumKnown = true;
        count = 0;
    }

    private double meanOfBuckets() {
        double total = 0;
        double observations = 0;
        for (Map.Entry<Bucket, Long> bucket : buckets.entrySet()) {
            total += bucket.getKey().middle() * bucket.getValue();
            observations += bucket.getValue();
        }
        return total / observations;
    }

    /** Values are taken to be spread evenly within their bucket. */
    private double quantile(double[] edges, double share) {
        double rank =
                share * buckets.values().stream().mapToDouble(Long::doubleValue).sum();
        int low = 0;
        int high = edges.length - 1;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (countUpTo(edges[middle]) >= rank) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        if (high == 0) {
            return edges[0];
        }
        double below = countUpTo(edges[high - 1]);
        double between = countUpTo(Math.nextDown(edges[high])) - below;
        return rank - below >= between
                ? edges[high]
                : edges[high - 1] + (edges[high] - edges[high - 1]) * (rank - below) / between;
    }

    private double countUpTo(double value) {
        return buckets.entrySet().stream()
                .mapToDouble(bucket -> bucket.getValue() * bucket.getKey().shareUpTo(value))
                .sum();
    }

    @Override
    List<Point> finish() {
        closeStep();
        return points;
    }
}
