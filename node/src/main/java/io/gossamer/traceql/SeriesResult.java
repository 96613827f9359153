package io.gossamer.traceql;

import com.google.protobuf.util.Timestamps;
import io.gossamer.proto.TraceQlReply;
import io.gossamer.proto.TraceQlSeries;
import io.gossamer.proto.TraceQlValue;
import io.gossamer.traceql.SeriesTally.Group;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Turns merged groups into the series of a reply. */
final class SeriesResult {
    static final int SERIES_MAX = 10_000;
    private static final int POINTS_MAX = 100_000;

    /** One series. Its values are computed when they are needed, because there may be too many to hold. */
    private static final class Line {
        final Group group;
        final double quantile;
        final long spans;
        final String name;
        final BitSet removed = new BitSet(0);

        Line(Group group, double quantile) {
            this.group = group;
            this.quantile = quantile;
            spans = Arrays.stream(group.steps)
                    .filter(Objects::nonNull)
                    .mapToLong(values -> values.spans)
                    .sum();
            name = group.labels.stream().map(TraceQlValue::getText).collect(Collectors.joining(" "));
        }
    }

    private record Point(Line line, double value) {}

    private final Metric.Series metric;
    private final Steps steps;
    private final double unit;
    private final List<Line> lines = new ArrayList<>();

    SeriesResult(Metric.Series metric, Steps steps, Collection<Group> groups) {
        this.metric = metric;
        this.steps = steps;
        unit = metric.value().type() == Type.DURATION ? 1e9 : 1;
        for (Group group : groups) {
            (metric.quantiles().isEmpty() ? List.of(0.0) : metric.quantiles())
                    .forEach(quantile -> lines.add(new Line(group, quantile)));
        }
        lines.removeIf(line -> line.spans == 0
                && !(line.group.labels.isEmpty() && metric.function().counts()));
        lines.sort(Comparator.<Line>comparingLong(line -> -line.spans).thenComparing(line -> line.name));
    }

    void describe(TraceQlReply.Builder reply, int exemplars, Consumer<String> warnings) {
        if (!metric.cuts().isEmpty()) {
            IntStream.range(0, steps.count()).forEach(this::cut);
            lines.removeIf(line -> line.removed.cardinality() == steps.count());
        }
        int shown = 0;
        for (long points = 0; shown < Math.min(lines.size(), SERIES_MAX) && points < POINTS_MAX; shown++) {
            Line line = lines.get(shown);
            points += IntStream.range(0, steps.count())
                    .filter(index -> has(line, index))
                    .count();
        }
        if (shown < lines.size()) {
            warnings.accept("Only the " + shown + " of " + lines.size()
                    + " series with the most spans are shown. Narrow the filter, add topk() or use a longer step.");
        }
        List<Line> kept = new ArrayList<>(lines.subList(0, shown));
        int[] quotas = new int[shown];
        if (metric.function() == Metric.Function.HISTOGRAM_OVER_TIME) {
            kept.sort(Comparator.comparingDouble(line ->
                    Double.parseDouble(line.group.labels.get(metric.by().size()).getText())));
        }
        Arrays.setAll(quotas, i -> exemplars / quotas.length + (i < exemplars % quotas.length ? 1 : 0));
        for (int i = 0; i < shown; i++) {
            reply.addSeries(series(kept.get(i), quotas[i]));
        }
        reply.setType("metrics")
                .setStepSeconds(steps.stepNanos() == 0 ? steps.seconds(0) : steps.stepNanos() / 1e9)
                .setUnit(
                        metric.function() == Metric.Function.RATE
                                ? "spans/s"
                                : metric.function().counts() ? "spans" : unit > 1 ? "seconds" : "");
    }

    private void cut(int index) {
        List<Point> points = new ArrayList<>();
        for (Line line : lines) {
            if (has(line, index)) {
                points.add(new Point(line, value(line, index)));
            }
            line.removed.set(index);
        }
        Metric.Cut.apply(metric.cuts(), points, Point::value);
        points.forEach(point -> point.line.removed.clear(index));
    }

    private boolean has(Line line, int index) {
        return !line.removed.get(index)
                && (line.group.steps[index] != null || metric.function().counts());
    }

    private double value(Line line, int index) {
        StepValues values = line.group.steps[index];
        if (values == null) {
            return 0;
        }
        return switch (metric.function()) {
            case RATE -> values.spans / steps.seconds(index);
            case COUNT_OVER_TIME, HISTOGRAM_OVER_TIME -> (double) values.spans;
            case SUM_OVER_TIME -> values.sum / unit;
            case MIN_OVER_TIME -> values.min / unit;
            case MAX_OVER_TIME -> values.max / unit;
            case AVG_OVER_TIME -> values.sum / values.spans / unit;
            case QUANTILE_OVER_TIME -> values.quantile(line.quantile) / unit;
        };
    }

    /** The value that a step's exemplar should have. */
    private double typical(Line line, StepValues values) {
        return switch (metric.function()) {
            case QUANTILE_OVER_TIME -> values.quantile(line.quantile);
            case MIN_OVER_TIME -> values.min;
            default -> values.max;
        };
    }

    private TraceQlSeries series(Line line, int exemplars) {
        TraceQlSeries.Builder series =
                TraceQlSeries.newBuilder().addAllLabels(line.group.labels).setSpans(line.spans);
        if (!metric.quantiles().isEmpty()) {
            series.addLabels(Values.describe("p", Type.NUMBER, line.quantile));
        }
        List<StepValues.Example> examples = new ArrayList<>();
        for (int index = 0; index < steps.count(); index++) {
            if (has(line, index)) {
                series.addPoints(TraceQlSeries.Point.newBuilder()
                        .setTime(Timestamps.fromNanos(steps.start(index)))
                        .setValue(value(line, index)));
                StepValues values = line.group.steps[index];
                StepValues.Example example = values == null ? null : values.nearest(typical(line, values));
                if (example != null) {
                    examples.add(example);
                }
            }
        }
        examples.sort(Comparator.comparingDouble(example -> -example.value()));
        for (StepValues.Example example : examples.subList(0, Math.min(exemplars, examples.size()))) {
            series.addExemplars(TraceQlSeries.Exemplar.newBuilder()
                    .setTraceId(example.trace().toString())
                    .setTime(Timestamps.fromNanos(example.nanos()))
                    .setValue(example.value() / unit));
        }
        return series.build();
    }
}
