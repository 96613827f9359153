package io.gossamer.traceql;

import io.gossamer.proto.SpanAggregate;
import io.gossamer.proto.TraceQlReply;
import io.gossamer.proto.TraceQlValue;
import io.gossamer.storage.trace.SpanView;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Aggregates spans by group and step. New groups are refused at half the memory limit, so that the earlier ones stay complete. */
final class SeriesTally implements Tally {
    static final String BUCKET = "__bucket";

    /** The spans with the same labels. */
    static final class Group {
        final List<TraceQlValue> labels;
        final @Nullable StepValues[] steps;

        Group(List<TraceQlValue> labels, int steps) {
            this.labels = labels;
            this.steps = new StepValues[steps];
        }
    }

    private final Metric.Series metric;
    private final Steps steps;
    private final long bytesMax;
    private final Evaluator evaluator = new Evaluator();
    private final Evaluator.SpanFunction valueOf;
    private final List<Evaluator.SpanFunction> keysOf;
    private final boolean histogram;
    private final boolean sketched;
    private final Map<@Nullable Object, Group> groups = new HashMap<>();
    /** The current span's key; copied when it starts a group. */
    private final List<@Nullable Object> key;

    private long bytes;
    /** Examples have an allowance of their own, so that they never displace values. */
    private long exampleBytes;

    private long dropped;
    private int step;
    private long stepStart = Long.MAX_VALUE;

    SeriesTally(Metric.Series metric, Steps steps, long bytesMax) {
        this.metric = metric;
        this.steps = steps;
        this.bytesMax = bytesMax;
        valueOf = evaluator.function(metric.value());
        keysOf = metric.by().stream().map(evaluator::function).toList();
        histogram = metric.function() == Metric.Function.HISTOGRAM_OVER_TIME;
        sketched = metric.function() == Metric.Function.QUANTILE_OVER_TIME;
        key = new ArrayList<>(Arrays.asList(new Object[keysOf.size() + (histogram ? 1 : 0)]));
    }

    @Override
    public void add(SpanView span) {
        double value = metric.value() == Intrinsic.DURATION ? (double) span.durationNanos() : number(span);
        if (!Double.isFinite(value)) {
            return;
        }
        boolean several = false;
        for (int i = 0; i < keysOf.size(); i++) {
            Object part = keysOf.get(i).apply(span);
            several |= part instanceof List;
            key.set(i, part);
        }
        if (histogram) {
            key.set(keysOf.size(), bucket(value));
        }
        if (several) {
            for (List<@Nullable Object> variant : SubRecord.split(metric.by(), key, span)) {
                Collections.copy(key, variant);
                addToGroup(value, span);
            }
        } else {
            addToGroup(value, span);
        }
    }

    private void addToGroup(double value, SpanView span) {
        Group group = groups.get(key.size() == 1 ? key.get(0) : key);
        if (group == null && bytes < bytesMax / 2) {
            group = newGroup(key.size() == 1 ? key.get(0) : new ArrayList<>(key), labels());
        }
        if (group == null || bytes > bytesMax) {
            dropped++;
            return;
        }
        StepValues values = values(group, stepOf(span.startNanos()));
        values.add(value, span);
        if (sketched) {
            int bins = values.bins();
            bytes += values.sketch(value);
            if (values.bins() > bins && exampleBytes < bytesMax / 4) {
                exampleBytes += values.offer(StepValues.Example.of(value, span));
            }
        } else if (metric.function() == Metric.Function.MIN_OVER_TIME && value == values.min) {
            values.keepOnly(StepValues.Example.of(value, span));
        }
    }

    private double number(SpanView span) {
        Object value = valueOf.apply(span);
        if (value instanceof String) {
            evaluator.noteMistyped(metric.value(), true);
        } else if (value instanceof List) {
            evaluator.noteSeveral(metric.value());
        }
        return value instanceof Number number ? number.doubleValue() : Double.NaN;
    }

    /** Consecutive spans mostly share a step, which saves two divisions. */
    private int stepOf(long nanos) {
        if (nanos < stepStart || nanos - stepStart >= steps.stepNanos()) {
            step = steps.indexOf(nanos);
            stepStart = steps.start(step);
        }
        return step;
    }

    /** The least power of two that is not below the value, or zero if that is not positive. */
    private double bucket(double value) {
        double bound = value <= 0 ? 0 : Math.scalb(1.0, Math.getExponent(Math.nextDown(value)) + 1);
        return metric.value().type() == Type.DURATION ? bound / 1e9 : bound;
    }

    private List<TraceQlValue> labels() {
        List<TraceQlValue> labels = new ArrayList<>();
        for (int i = 0; i < key.size(); i++) {
            labels.add(
                    i < keysOf.size()
                            ? Values.describe(metric.by().get(i), key.get(i))
                            : Values.describe(BUCKET, Type.NUMBER, key.get(i)));
        }
        return labels;
    }

    private Group newGroup(@Nullable Object identity, List<TraceQlValue> labels) {
        Group group = new Group(labels, steps.count());
        groups.put(identity, group);
        bytes += 128
                + 4L * group.steps.length
                + labels.stream()
                        .mapToLong(label -> 128 + 2L * label.getSerializedSize())
                        .sum();
        return group;
    }

    private StepValues values(Group group, int index) {
        StepValues values = group.steps[index];
        if (values == null) {
            values = new StepValues();
            group.steps[index] = values;
            bytes += StepValues.BYTES;
        }
        return values;
    }

    @Override
    public SpanAggregate.Builder partial(boolean withExemplars) {
        SpanAggregate.Builder partial = SpanAggregate.newBuilder().setDroppedSpans(dropped);
        for (Group group : groups.values()) {
            SpanAggregate.Group.Builder out = SpanAggregate.Group.newBuilder().addAllLabels(group.labels);
            for (int index = 0; index < group.steps.length; index++) {
                StepValues values = group.steps[index];
                if (values != null) {
                    out.addSteps(values.encode(withExemplars).setIndex(index));
                }
            }
            partial.addGroups(out);
        }
        return partial;
    }

    @Override
    public List<String> warnings() {
        return evaluator.warnings();
    }

    @Override
    public void merge(SpanAggregate partial) {
        dropped += partial.getDroppedSpans();
        for (SpanAggregate.Group sent : partial.getGroupsList()) {
            Group group = groups.get(sent.getLabelsList());
            if (group == null && bytes < bytesMax / 2) {
                group = newGroup(sent.getLabelsList(), sent.getLabelsList());
            }
            for (SpanAggregate.Step values : sent.getStepsList()) {
                if (group == null || bytes > bytesMax) {
                    dropped += values.getSpans();
                } else {
                    StepValues merged = values(group, values.getIndex());
                    bytes += merged.merge(values);
                    for (int i = 0; i < values.getExamplesCount() && exampleBytes < bytesMax / 4; i++) {
                        exampleBytes += merged.offer(StepValues.Example.decode(values.getExamples(i)));
                    }
                }
            }
        }
    }

    @Override
    public void finish(TraceQlReply.Builder reply, int exemplars, Consumer<String> warnings) {
        if (dropped > 0) {
            warnings.accept(
                    "Too many groups and steps: " + dropped
                            + " spans are left out, so series may be missing or too low. Narrow the filter, group by fewer values or use a longer step.");
        }
        if (key.isEmpty() && groups.isEmpty() && metric.function().counts()) {
            var unused = newGroup(null, List.of());
        }
        new SeriesResult(metric, steps, groups.values()).describe(reply, exemplars, warnings);
    }
}
