package io.gossamer.promql;

import io.gossamer.promql.model.Formats;
import io.gossamer.promql.model.Histogram;
import io.gossamer.promql.model.Labels;
import io.gossamer.promql.model.Samples;
import io.gossamer.promql.syntax.Expr;
import io.gossamer.promql.syntax.Parser;
import io.gossamer.promql.syntax.QueryException;
import io.gossamer.promql.syntax.Steps;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** What the operators of one query share on one node: its text, its limits and its annotations. Not thread-safe. */
final class Evaluation {
    /** Roughly the number of values handled between two looks at the deadline. */
    private static final int WORK_PER_CHECK = 50_000;

    final String text;
    final Steps query;
    final Expr root;
    final Set<String> warnings = new LinkedHashSet<>();
    final Set<String> infos = new LinkedHashSet<>();

    /** The nodes that did not answer, each with the reason. */
    final Map<String, String> unreached = new TreeMap<>();

    private final QueryLimits limits;
    private long held;
    private long work = WORK_PER_CHECK;

    Evaluation(String text, Steps query, QueryLimits limits) {
        this.text = text;
        this.query = query;
        this.limits = limits;
        checkRange(query, QueryLimits.STEPS_MAX);
        root = Parser.parse(text, query);
    }

    static void checkRange(Steps steps, int stepsMax) {
        String problem = null;
        if (LongStream.of(steps.start(), steps.end(), steps.interval())
                .anyMatch(millis -> millis < -Steps.MILLIS_MAX || millis > Steps.MILLIS_MAX)) {
            problem = "the time is out of range";
        } else if (steps.end() < steps.start()) {
            problem = "end timestamp must not be before start time";
        } else if (steps.interval() < 0 || (steps.isInstant() && steps.end() != steps.start())) {
            problem = "the step must be at least one millisecond";
        } else if (steps.longCount() > stepsMax + 1L) {
            problem = "exceeded maximum resolution of " + stepsMax + " points per series; use a longer step";
        }
        if (problem != null) {
            throw new QueryException(QueryException.Kind.INVALID, problem);
        }
    }

    /** Counts memory that stays in use until the query ends. */
    void hold(long samples) {
        held += samples;
        if (held > limits.samplesMax()) {
            throw new QueryException(
                    QueryException.Kind.LIMIT,
                    "the query would hold more than " + limits.samplesMax()
                            + " samples in memory; aggregate it"
                            + (query.isInstant()
                                    ? " or select fewer series"
                                    : ", select fewer series or use a longer step"));
        }
    }

    void hold(@Nullable Histogram histogram) {
        if (histogram != null) {
            hold(QueryLimits.SERIES_OVERHEAD
                    + 2L * (histogram.positive().size() + histogram.negative().size()));
        }
    }

    void hold(StepSeries series) {
        hold(QueryLimits.SERIES_OVERHEAD + (long) series.values.length);
        for (int step = 0; step < series.values.length; step++) {
            hold(series.histogram(step));
        }
    }

    void hold(Samples samples) {
        hold(QueryLimits.SERIES_OVERHEAD + 2L * samples.size());
        for (int i = 0; samples.mayHaveHistograms() && i < samples.size(); i++) {
            hold(samples.histogram(i));
        }
    }

    /** Counts work towards the next look at the deadline. */
    void spend(long values) {
        work += values;
        if (work >= WORK_PER_CHECK) {
            work = 0;
            if (limits.expired().getAsBoolean()) {
                throw new QueryException(
                        QueryException.Kind.TIMEOUT, "the query timed out; select fewer series or a shorter range");
            }
        }
    }

    double[] allocate(int size) {
        hold(size + (long) QueryLimits.SERIES_OVERHEAD);
        spend(size);
        return new double[size];
    }

    StepSeries newSeries(int steps) {
        return new StepSeries(allocate(steps)).beginEmpty(Labels.EMPTY, false);
    }

    StepSeries retain(StepSeries series) {
        hold(series);
        StepSeries copy = new StepSeries(new double[series.values.length]).begin(series.labels, series.dropName);
        for (int step = 0; step < copy.values.length; step++) {
            copy.set(step, series.values[step], series.histogram(step));
        }
        return copy;
    }

    void warn(Expr about, String message) {
        add(warnings, "PromQL warning: " + message + " (" + about.span().position(text) + ")");
    }

    void inform(Expr about, String message) {
        add(infos, "PromQL info: " + message + " (" + about.span().position(text) + ")");
    }

    static void add(Set<String> annotations, String message) {
        if (annotations.size() < QueryLimits.ANNOTATIONS_MAX) {
            annotations.add(message);
        } else if (!annotations.contains(message)) {
            annotations.add("further annotations were omitted");
        }
    }

    /** The end of an annotation that names the metric, if there is one. */
    static String forMetric(Labels labels) {
        return labels.metricName().isEmpty() ? "" : " for metric name " + Formats.quote(labels.metricName());
    }

    void warnOfMixedSchemas(Expr about, Labels labels) {
        warn(
                about,
                "vector contains a mix of histograms with exponential and custom buckets schemas" + forMetric(labels));
    }

    void informOfReconciling(Expr about, String operation) {
        inform(about, "mismatched custom buckets were reconciled during " + operation);
    }

    void checkQuantile(Expr about, double quantile) {
        if (!(quantile >= 0 && quantile <= 1)) {
            warn(about, "quantile value should be between 0 and 1, got " + Formats.general(quantile));
        }
    }
}
