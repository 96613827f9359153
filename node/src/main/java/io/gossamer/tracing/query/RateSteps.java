package io.gossamer.tracing.query;

import io.gossamer.core.time.TimeRange;
import io.gossamer.proto.AppMetricSeries.Point;
import io.gossamer.storage.trace.MetricPoint;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A counter's increase per second. Each increase is spread evenly over the time in which it happened, and writers are added. */
final class RateSteps extends MetricSteps {
    /** Consecutive deltas of one writer may overlap by this much. */
    private static final long JITTER_NANOS = 50_000_000;

    private record Increase(long from, long to, double amount) {}

    private record Reading(long timeNanos, double value) {}

    private final boolean cumulative;
    private final List<Increase> increases = new ArrayList<>();

    /** The last reading of each writer, by its start time. */
    private final Map<Long, Reading> writers = new HashMap<>();

    private long lastNanos;

    RateSteps(TimeRange range, long stepNanos, boolean cumulative) {
        super(range, stepNanos);
        this.cumulative = cumulative;
    }

    @Override
    public void accept(MetricPoint point, long timeNanos) {
        if (!cumulative) {
            boolean hasStart = point.startNanos() != 0 && point.startNanos() < timeNanos;
            boolean follows = lastNanos < timeNanos && timeNanos - lastNanos <= MARGIN_NANOS;
            if (hasStart || follows) {
                increases.add(new Increase(hasStart ? point.startNanos() : lastNanos, timeNanos, point.value()));
            } else {
                increases.add(new Increase(timeNanos - TimeRange.MINUTE_NANOS, timeNanos, point.value()));
            }
            lastNanos = Math.max(lastNanos, timeNanos);
            return;
        }
        Reading previous = writers.get(point.startNanos());
        noteReading(point, previous != null && point.value() < previous.value());
        if (previous == null && startedRecently(point, timeNanos)) {
            previous = new Reading(point.startNanos(), 0);
        }
        if (previous != null && previous.timeNanos() < timeNanos) {
            // After a reset, the whole value is the increase.
            increases.add(new Increase(
                    previous.timeNanos(),
                    timeNanos,
                    point.value() - (point.value() < previous.value() ? 0 : previous.value())));
        }
        writers.put(point.startNanos(), new Reading(timeNanos, point.value()));
    }

    @Override
    List<Point> finish() {
        long first = Math.max(
                range.fromNanos(),
                increases.stream().mapToLong(Increase::from).min().orElse(0));
        long lastStart = increases.stream().mapToLong(Increase::from).max().orElse(0);
        long lastEnd = increases.stream().mapToLong(Increase::to).max().orElse(0);
        long last = Math.min(range.toNanos(), lastEnd);
        Map<Long, Double> amounts = new TreeMap<>();
        for (Increase increase : increases) {
            long length = increase.to() - increase.from();
            // A writer whose next export is not due yet keeps its rate, or the newest step would always dip.
            boolean awaited = increase.to() > lastStart + JITTER_NANOS && lastEnd - increase.to() <= length;
            long from = Math.max(first, increase.from());
            long to = Math.min(last, awaited ? lastEnd : increase.to());
            for (long step = stepOf(from); from < to && step < to; step += stepNanos) {
                amounts.merge(step, increase.amount() * overlap(step, from, to) / length, Double::sum);
            }
        }
        return amounts.entrySet().stream()
                .map(step -> point(step.getKey(), step.getValue() * 1e9 / overlap(step.getKey(), first, last))
                        .build())
                .toList();
    }

    private double overlap(long step, long from, long to) {
        return (double) (Math.min(to, step + stepNanos) - Math.max(from, step));
    }
}
