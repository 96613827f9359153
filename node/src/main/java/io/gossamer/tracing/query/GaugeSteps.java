package io.gossamer.tracing.query;

import io.gossamer.core.time.TimeRange;
import io.gossamer.proto.AppMetricSeries.Point;
import io.gossamer.storage.trace.MetricPoint;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The mean of a gauge's minutes. The writers of an up-down counter are added, except one that a restart replaced in that minute. */
final class GaugeSteps extends MetricSteps {
    private record Sample(long startNanos, long timeNanos, double value) {}

    private final Map<Long, DoubleSummaryStatistics> steps = new TreeMap<>();
    private final Map<Long, Sample> writers = new HashMap<>();
    private Map<Long, Sample> previousWriters = Map.of();
    private long minute;

    GaugeSteps(TimeRange range, long stepNanos) {
        super(range, stepNanos);
    }

    @Override
    public void accept(MetricPoint point, long timeNanos) {
        if (point.minuteNanos() != minute) {
            closeMinute();
            minute = point.minuteNanos();
        }
        writers.put(point.startNanos(), new Sample(point.startNanos(), timeNanos, point.value()));
    }

    private void closeMinute() {
        if (!writers.isEmpty() && range.contains(minute)) {
            long newestStart = writers.values().stream()
                    .mapToLong(sample -> Math.min(sample.startNanos(), sample.timeNanos()))
                    .max()
                    .orElseThrow();
            steps.computeIfAbsent(stepOf(minute), absent -> new DoubleSummaryStatistics())
                    .accept(writers.values().stream()
                            .filter(sample -> sample.timeNanos() >= newestStart)
                            .mapToDouble(Sample::value)
                            .sum());
        }
        previousWriters = Map.copyOf(writers);
        writers.clear();
    }

    @Override
    List<Point> finish() {
        // A writer that has not exported in the newest minute yet keeps its value, or that minute would always dip.
        long newest =
                writers.values().stream().mapToLong(Sample::timeNanos).max().orElse(0);
        previousWriters.values().stream()
                .filter(sample -> newest - sample.timeNanos() <= TimeRange.MINUTE_NANOS)
                .forEach(sample -> writers.putIfAbsent(sample.startNanos(), sample));
        closeMinute();
        return steps.entrySet().stream()
                .map(step -> point(step.getKey(), step.getValue().getAverage()).build())
                .toList();
    }
}
