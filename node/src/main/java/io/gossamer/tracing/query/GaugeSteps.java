package io.gossamer.tracing.query;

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
        if (range.contains(minute)) {
            writers.put(point.startNanos(), new Sample(point.startNanos(), timeNanos, point.value()));
        }
    }

    private void closeMinute() {
        if (!writers.isEmpty()) {
            long newestStart = writers.values().stream()
                    .mapToLong(sample -> Math.min(sample.startNanos(), sample.timeNanos()))
                    .max()
                    .orElseThrow();
            steps.computeIfAbsent(stepOf(minute), absent -> new DoubleSummaryStatistics())
                    .accept(writers.values().stream()
                            .filter(sample -> sample.timeNanos() >= newestStart)
                            .mapToDouble(Sample::value)
                            .sum());
            writers.clear();
        }
    }

    @Override
    List<Point> finish() {
        closeMinute();
        return steps.entrySet().stream()
                .map(step -> point(step.getKey(), step.getValue().getAverage()).build())
                .toList();
    }
}
