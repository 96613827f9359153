package io.gossamer.promql;

import io.gossamer.promql.model.Buckets;
import io.gossamer.promql.model.Histogram;
import io.gossamer.promql.model.Labels;
import io.gossamer.promql.model.Samples;
import io.gossamer.promql.syntax.Steps;
import io.gossamer.proto.PromQlHistogram;
import io.gossamer.proto.PromQlSeries;
import io.gossamer.proto.PromQlSteps;
import java.util.Arrays;
import java.util.List;

/** Converts between the engine's values and their messages. */
public final class Wire {
    private Wire() {}

    static PromQlSteps toProto(Steps steps) {
        return PromQlSteps.newBuilder()
                .setStartMillis(steps.start())
                .setEndMillis(steps.end())
                .setIntervalMillis(steps.interval())
                .build();
    }

    static Steps steps(PromQlSteps steps) {
        return new Steps(steps.getStartMillis(), steps.getEndMillis(), steps.getIntervalMillis());
    }

    static Labels labels(PromQlSeries series) {
        return Labels.of(series.getLabelsList().toArray(String[]::new));
    }

    static PromQlSeries toProto(StepSeries series) {
        PromQlSeries.Builder out = PromQlSeries.newBuilder()
                .addAllLabels(Arrays.asList(series.labels.toArray()))
                .setDropName(series.dropName);
        for (int step = 0; step < series.values.length; step++) {
            out.addValues(series.values[step]);
            Histogram histogram = series.histogram(step);
            if (histogram != null) {
                out.putHistograms(step, toProto(histogram));
            }
        }
        return out.build();
    }

    static StepSeries stepSeries(PromQlSeries in) {
        StepSeries series = new StepSeries(new double[in.getValuesCount()]).begin(labels(in), in.getDropName());
        Arrays.setAll(series.values, in::getValues);
        in.getHistogramsMap().forEach((step, histogram) -> series.set(step, 0, histogram(histogram)));
        return series;
    }

    static PromQlSeries toProto(Labels labels, Samples samples) {
        PromQlSeries.Builder out = PromQlSeries.newBuilder().addAllLabels(Arrays.asList(labels.toArray()));
        if (samples.rolledUpUntil() != Long.MIN_VALUE) {
            out.setRolledUpUntilMillis(samples.rolledUpUntil());
        }
        for (int i = 0; i < samples.size(); i++) {
            out.addTimeDeltas(samples.time(i) - (i == 0 ? 0 : samples.time(i - 1)))
                    .addValues(samples.value(i));
            Histogram histogram = samples.histogram(i);
            if (histogram != null) {
                out.putHistograms(i, toProto(histogram));
            }
        }
        return out.build();
    }

    static Samples samples(PromQlSeries in) {
        Samples samples = new Samples();
        long time = 0;
        for (int i = 0; i < in.getValuesCount(); i++) {
            time += in.getTimeDeltas(i);
            samples.add(time, in.getValues(i));
        }
        in.getHistogramsMap().forEach((index, histogram) -> samples.set(index, histogram(histogram)));
        samples.setRolledUpUntil(in.hasRolledUpUntilMillis() ? in.getRolledUpUntilMillis() : Long.MIN_VALUE);
        return samples;
    }

    public static PromQlHistogram toProto(Histogram histogram) {
        return PromQlHistogram.newBuilder()
                .setSchema(histogram.schema())
                .setCount(histogram.count())
                .setSum(histogram.sum())
                .setZeroThreshold(histogram.zeroThreshold())
                .setZeroCount(histogram.zeroCount())
                .setPositive(toProto(histogram.positive()))
                .setNegative(toProto(histogram.negative()))
                .addAllBounds(histogram.bounds())
                .setHint(PromQlHistogram.Hint.valueOf("HINT_" + histogram.hint().name()))
                .build();
    }

    public static Histogram histogram(PromQlHistogram in) {
        Histogram.Hint hint = switch (in.getHint()) {
            case HINT_RESET -> Histogram.Hint.RESET;
            case HINT_NOT_RESET -> Histogram.Hint.NOT_RESET;
            case HINT_GAUGE -> Histogram.Hint.GAUGE;
            default -> Histogram.Hint.UNKNOWN;
        };
        return new Histogram(
                in.getSchema(),
                in.getCount(),
                in.getSum(),
                in.getZeroThreshold(),
                in.getZeroCount(),
                buckets(in.getPositive()),
                buckets(in.getNegative()),
                List.copyOf(in.getBoundsList()),
                hint);
    }

    private static PromQlHistogram.Buckets toProto(Buckets buckets) {
        PromQlHistogram.Buckets.Builder out = PromQlHistogram.Buckets.newBuilder();
        for (int i = 0; i < buckets.size(); i++) {
            out.addIndexes(buckets.index(i)).addCounts(buckets.count(i));
        }
        return out.build();
    }

    private static Buckets buckets(PromQlHistogram.Buckets in) {
        Buckets.Builder buckets = new Buckets.Builder();
        for (int i = 0; i < in.getIndexesCount(); i++) {
            buckets.add(in.getIndexes(i), in.getCounts(i));
        }
        return buckets.build();
    }
}
